# The pictures of `--plot`.
add_library(signet_plot STATIC
  axis.cpp confusion_plot.cpp forecast_plot.cpp logs.cpp page.cpp panel.cpp plot.cpp
  recent_forecasts.cpp scatter_plot.cpp score_plot.cpp time_line.cpp)
add_library(signet::plot ALIAS signet_plot)
target_link_libraries(signet_plot PUBLIC signet::predict PRIVATE signet::console signet::platform signet::warnings)

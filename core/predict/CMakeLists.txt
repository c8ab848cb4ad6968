# Whether a result is any good. The coordinator uses it without the readers of data.
add_library(signet_quality STATIC quality.cpp verdict.cpp)
add_library(signet::quality ALIAS signet_quality)
target_link_libraries(signet_quality PUBLIC signet::core_model signet::data PRIVATE signet::config signet::warnings)

add_library(signet_predict STATIC
  alarm_counts.cpp alarms.cpp board_baseline.cpp
  data_figures.cpp evaluation.cpp forecast_fallback.cpp forecast_steps.cpp held_out_errors.cpp intervals.cpp lacking_known.cpp
  normal_errors.cpp past_forecasts.cpp predict.cpp predict_options.cpp prediction_text.cpp predictor.cpp
  threshold.cpp trained_inputs.cpp worst_part.cpp)
add_library(signet::predict ALIAS signet_predict)
target_link_libraries(signet_predict
  PUBLIC signet::config signet::core_input signet::job signet::model_file signet::quality
  PRIVATE signet::warnings nlohmann_json::nlohmann_json)

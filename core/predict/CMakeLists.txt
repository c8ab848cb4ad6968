add_library(signet_predict STATIC
  data_figures.cpp evaluation.cpp normal_errors.cpp predict.cpp predict_options.cpp prediction_text.cpp predictor.cpp)
add_library(signet::predict ALIAS signet_predict)
target_link_libraries(signet_predict
  PUBLIC signet::config signet::core_input signet::job signet::model_file
  PRIVATE signet::warnings nlohmann_json::nlohmann_json)

add_library(signet_model_file STATIC data_card.cpp eras_card.cpp gaps_card.cpp external_file.cpp model_card.cpp
  past_errors_text.cpp safetensors.cpp starting_point.cpp tensor_values.cpp trained_model.cpp)
add_library(signet::model_file ALIAS signet_model_file)
target_link_libraries(signet_model_file
  PUBLIC signet::core_model
  PRIVATE signet::warnings signet::json)

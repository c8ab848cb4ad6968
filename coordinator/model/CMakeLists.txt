add_library(signet_evaluator STATIC evaluator.cpp)
add_library(signet::evaluator ALIAS signet_evaluator)
target_link_libraries(signet_evaluator PUBLIC signet::data signet::core_model signet::job signet::quality PRIVATE signet::warnings)

# The model that a run starts from.
add_library(signet_given_model STATIC given_model.cpp start_meaning.cpp)
add_library(signet::given_model ALIAS signet_given_model)
target_link_libraries(signet_given_model
  PUBLIC signet::job signet::model_file signet::round PRIVATE signet::config signet::warnings)

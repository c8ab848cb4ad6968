# The command line of `signet`: a file for each command. It is a library, for tests.
add_library(signet_commands STATIC options.cpp shared_options.cpp
  agents.cpp alarms.cpp deploy.cpp evaluate.cpp export.cpp forget.cpp init.cpp label.cpp models.cpp notify.cpp
  page.cpp
  predict.cpp rename.cpp resume.cpp retire.cpp revoke.cpp rounds.cpp runs.cpp set.cpp simulate.cpp
  start.cpp status.cpp stop.cpp token.cpp upgrade.cpp)
add_library(signet::commands ALIAS signet_commands)
target_link_libraries(signet_commands
  PUBLIC signet::cli signet::init signet::simulate
  PRIVATE signet::export signet::given_model signet::onnx signet::plot signet::command_parser signet::warnings)

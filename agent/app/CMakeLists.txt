add_executable(signet-agent broker_option.cpp main.cpp measure_job.cpp predict_command.cpp record_command.cpp)
target_link_libraries(signet-agent
  PRIVATE signet::agent_bench signet::agent_daemon signet::agent_doctor signet::agent_finder signet::agent_follow signet::agent_join signet::board_data signet::external_trainer signet::large_pages signet::predict
  signet::agent_label signet::agent_privacy signet::agent_record signet::live_error signet::start signet::warnings)
set_target_properties(signet-agent PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/agent)

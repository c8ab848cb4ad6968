add_executable(signet-coordinator continuation.cpp
  end_run.cpp event_loop.cpp main.cpp open_fleet.cpp open_mqtt.cpp open_page.cpp open_run.cpp
  run_once.cpp serve.cpp served_models.cpp served_runs.cpp service.cpp)
target_link_libraries(signet-coordinator
  PRIVATE signet::coordinator_config signet::coordinator_daemon signet::given_model signet::large_pages signet::reserved_files signet::mqtt
          signet::start signet::warnings)
set_target_properties(signet-coordinator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/coordinator)

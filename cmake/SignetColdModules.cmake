# Release builds optimise these modules for size. They have no loops over rows, samples or parameters that would take a
# noticeable part of training or predicting.
set(signet_cold_modules
  broker_address command_parser config export identity job model_file mqtt_link onnx platform
  agent_board agent_config agent_daemon agent_doctor agent_finder agent_follow agent_join agent_label agent_model
  agent_offers agent_privacy agent_record agent_session board_data external_trainer guest live_error own_model
  console coordinator_config
  cli commands plot simulate)
list(TRANSFORM signet_cold_modules PREPEND signet_)

# The linker keeps one copy of each function of std::string, which may be that of a cold module. On x86, gcc would copy
# its text with `rep movsb`, which is slow for short texts.
set(signet_cold_options -Os)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  list(APPEND signet_cold_options -mstringop-strategy=libcall)
endif()

if(CMAKE_BUILD_TYPE STREQUAL "Release")
  signet_precompile(signet_precompiled_cold "${signet_cold_options}")
  foreach(target ${signet_cold_modules} signet-agent signet-coordinator signet)
    target_compile_options(${target} PRIVATE ${signet_cold_options})
    set_target_properties(${target} PROPERTIES SIGNET_HEADERS signet_precompiled_cold)
  endforeach()
endif()

# Recording MQTT messages in daily files.
add_library(signet_agent_record STATIC daily_files.cpp record.cpp record_line.cpp recorded_topics.cpp)
add_library(signet::agent_record ALIAS signet_agent_record)
target_link_libraries(signet_agent_record
  PUBLIC signet::agent_board signet::config signet::mqtt_link signet::platform
  PRIVATE signet::warnings signet::json)

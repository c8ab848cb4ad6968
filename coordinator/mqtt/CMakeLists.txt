# Home Assistant, over MQTT.
add_library(signet_mqtt STATIC home_assistant.cpp mqtt_client.cpp mqtt_link.cpp)
add_library(signet::mqtt ALIAS signet_mqtt)
target_link_libraries(signet_mqtt
  PUBLIC signet::coordinator_config signet::page
  PRIVATE signet::platform signet::warnings nlohmann_json::nlohmann_json Threads::Threads PkgConfig::MOSQUITTO)

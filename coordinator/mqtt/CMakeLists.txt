# Home Assistant, over MQTT.
add_library(signet_mqtt STATIC home_assistant.cpp)
add_library(signet::mqtt ALIAS signet_mqtt)
target_link_libraries(signet_mqtt
  PUBLIC signet::coordinator_config signet::mqtt_link signet::page
  PRIVATE signet::platform signet::warnings signet::json)

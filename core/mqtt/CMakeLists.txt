# Addresses of brokers, for configurations; it does not need libmosquitto.
add_library(signet_broker_address STATIC broker_address.cpp)
add_library(signet::broker_address ALIAS signet_broker_address)
target_link_libraries(signet_broker_address PUBLIC signet::base PRIVATE signet::warnings)

add_library(signet_mqtt_link STATIC mqtt_client.cpp mqtt_link.cpp mqtt_message.cpp)
add_library(signet::mqtt_link ALIAS signet_mqtt_link)
target_link_libraries(signet_mqtt_link
  PUBLIC signet::broker_address
  PRIVATE signet::platform signet::warnings Threads::Threads PkgConfig::MOSQUITTO)

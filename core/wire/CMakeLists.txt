add_library(signet_wire STATIC agent_set.cpp alarm_codec.cpp alarm_messages.cpp alarm_rules.cpp codec.cpp enrolment.cpp messages.cpp
  model_codec.cpp tensors_codec.cpp upkeep_codec.cpp upkeep_messages.cpp)
add_library(signet::wire ALIAS signet_wire)
target_link_libraries(signet_wire PUBLIC signet::signs signet::data
                      PRIVATE signet::schemas signet::warnings)

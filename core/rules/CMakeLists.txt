add_library(signet_rules STATIC counting_rule.cpp round_statistics.cpp table.cpp vote_rule.cpp
  weight_decay.cpp carry_state.cpp carry.cpp learned_weights.cpp majority.cpp
  rotated.cpp rotated_encoder.cpp rotated_screening.cpp rotated_state.cpp sample_shares.cpp tensor_shapes.cpp
  verdict.cpp)
add_library(signet::rules ALIAS signet_rules)
target_link_libraries(signet_rules
  PUBLIC signet::core_vote signet::job signet::optim signet::wire PRIVATE signet::warnings)
signet_hot(signet_rules)
signet_neon_floats(rotated_encoder.cpp weight_decay.cpp)

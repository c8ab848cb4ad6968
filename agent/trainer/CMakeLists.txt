add_library(signet_trainer STATIC adaptation.cpp batch_gradient.cpp batch_source.cpp batch_spread.cpp held_out.cpp learner.cpp learner_steps.cpp
  own_layers.cpp own_scale.cpp privacy_budget.cpp private_gradient.cpp private_votes.cpp renewal.cpp secant.cpp)
add_library(signet::agent_trainer ALIAS signet_trainer)
target_link_libraries(signet_trainer
  PUBLIC signet::data signet::job signet::core_model signet::optim signet::rules PRIVATE signet::warnings)
signet_hot(signet_trainer)

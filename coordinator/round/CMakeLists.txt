add_library(signet_round STATIC admission.cpp agent_notes.cpp agents_job.cpp awaited_boards.cpp catch_up_server.cpp data_comparison.cpp
  data_terms.cpp holdout_best.cpp
  holdout_result.cpp round_machine.cpp evaluations.cpp file_server.cpp ready_data.cpp lobby.cpp run_context.cpp run_end.cpp round_machine_joining.cpp
  round_machine_rounds.cpp round_machine_status.cpp round_machine_votes.cpp start_terms.cpp tensor_merger.cpp)
add_library(signet::round ALIAS signet_round)
target_link_libraries(signet_round
  PUBLIC signet::job signet::optim signet::roster signet::rules signet::wire PRIVATE signet::warnings)

add_library(signet_round STATIC
  agent_notes.cpp attendance.cpp board_hold.cpp catch_up_server.cpp file_server.cpp member_marks.cpp round_closing.cpp
  round_machine.cpp round_machine_joining.cpp
  round_machine_rounds.cpp round_machine_status.cpp round_machine_votes.cpp run_context.cpp run_end.cpp
  tensor_merger.cpp vote_counts.cpp
  admission/admission.cpp admission/agents_job.cpp admission/awaited_boards.cpp admission/data_comparison.cpp
  admission/data_terms.cpp admission/ready_data.cpp admission/release_check.cpp admission/start_terms.cpp
  evaluation/class_recall.cpp evaluation/early_end.cpp
  evaluation/evaluations.cpp evaluation/holdout_best.cpp evaluation/holdout_result.cpp)
add_library(signet::round ALIAS signet_round)
target_link_libraries(signet_round
  PUBLIC signet::quality signet::job signet::optim signet::roster signet::rules signet::wire PRIVATE signet::warnings)

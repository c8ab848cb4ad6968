include(${CMAKE_CURRENT_LIST_DIR}/config.cmake)

add_library(signet_trainer STATIC trainer/held_out.cpp trainer/learner.cpp trainer/local_steps.cpp trainer/own_layers.cpp
  trainer/renewal.cpp
  trainer/secant.cpp trainer/vote_packer.cpp)
add_library(signet::agent_trainer ALIAS signet_trainer)
target_link_libraries(signet_trainer
  PUBLIC signet::data signet::job signet::core_model signet::optim PRIVATE signet::warnings)

add_library(signet_agent_session STATIC
  session/agent_session.cpp session/agent_session_holdout.cpp session/agent_session_joining.cpp session/agent_session_pace.cpp
  session/broadcast_watch.cpp session/catch_up.cpp session/link_pace.cpp)
add_library(signet::agent_session ALIAS signet_agent_session)
target_link_libraries(signet_agent_session
  PUBLIC signet::agent_trainer signet::wire PRIVATE signet::warnings)

# State of the board from files of the kernel.
add_library(signet_agent_board STATIC board/board_files.cpp board/board_watch.cpp board/wall_clock.cpp)
add_library(signet::agent_board ALIAS signet_agent_board)
target_link_libraries(signet_agent_board
  PUBLIC signet::guest signet::platform PRIVATE signet::warnings)

# The event loop without main(), for the agent and the benchmark of rounds.
add_library(signet_agent_daemon STATIC daemon.cpp daemon_data.cpp daemon_model.cpp)
add_library(signet::agent_daemon ALIAS signet_agent_daemon)
target_link_libraries(signet_agent_daemon
  PUBLIC signet::agent_board signet::agent_config signet::agent_session signet::platform
  PRIVATE signet::onnx signet::predict signet::warnings)

# Gradients of the user's own program.
add_library(signet_external_trainer STATIC
  external/external_trainer.cpp external/trainer_link.cpp external/trainer_message.cpp)
add_library(signet::external_trainer ALIAS signet_external_trainer)
target_link_libraries(signet_external_trainer
  PUBLIC signet::platform signet::agent_trainer PRIVATE signet::warnings)

# Enrolment of a board.
add_library(signet_agent_join STATIC join/enrol.cpp join/join.cpp join/joined_config.cpp)
add_library(signet::agent_join ALIAS signet_agent_join)
target_link_libraries(signet_agent_join
  PUBLIC signet::agent_config signet::identity
  PRIVATE signet::platform signet::warnings signet::wire)

# Finds the coordinator by mDNS.
add_library(signet_agent_finder STATIC finder/announcements.cpp finder/finder.cpp)
add_library(signet::agent_finder ALIAS signet_agent_finder)
target_link_libraries(signet_agent_finder
  PUBLIC signet::base PRIVATE signet::config signet::platform signet::warnings)

# Diagnosis and benchmark of a board.
add_library(signet_agent_doctor STATIC doctor/doctor.cpp doctor/finding.cpp doctor/judgements.cpp doctor/look_at_data.cpp
  doctor/look_at_pictures.cpp)
add_library(signet::agent_doctor ALIAS signet_agent_doctor)
target_link_libraries(signet_agent_doctor
  PUBLIC signet::agent_config signet::data signet::platform
  PRIVATE signet::agent_finder signet::board_data signet::kernels signet::warnings)

add_library(signet_agent_bench STATIC bench/bench.cpp bench/figures.cpp bench/measurements.cpp bench/models.cpp)
add_library(signet::agent_bench ALIAS signet_agent_bench)
target_link_libraries(signet_agent_bench
  PUBLIC signet::agent_config signet::core_model PRIVATE signet::optim signet::platform signet::warnings)

# The board's data, kept between runs.
add_library(signet_board_data STATIC main_data.cpp main_data_file.cpp main_files.cpp main_sources.cpp main_tables.cpp)
add_library(signet::board_data ALIAS signet_board_data)
target_link_libraries(signet_board_data
  PUBLIC signet::agent_config signet::data PRIVATE signet::agent_board signet::platform signet::warnings)

add_executable(signet-agent main.cpp main_predict.cpp)
target_link_libraries(signet-agent
  PRIVATE signet::agent_bench signet::agent_daemon signet::agent_doctor signet::agent_finder signet::agent_join signet::board_data signet::external_trainer signet::large_pages signet::predict
  signet::start signet::warnings)

signet_cold(signet-agent signet_agent_bench signet_agent_board signet_agent_config signet_agent_daemon signet_agent_doctor
  signet_agent_finder signet_agent_join signet_agent_session)
signet_hot(signet_trainer)
signet_join(signet-agent signet_agent_bench signet_agent_board signet_agent_daemon signet_agent_doctor signet_agent_finder
  signet_agent_join signet_agent_session signet_board_data signet_external_trainer)

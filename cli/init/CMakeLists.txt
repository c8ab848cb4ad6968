# `signet init`: a job from one board's data.
add_library(signet_init STATIC
  column_uses.cpp giveaways.cpp init.cpp job_draft.cpp media_job.cpp networks.cpp partial_columns.cpp stretch_choice.cpp table_job.cpp
  board_paths.cpp class_list.cpp counters.cpp device_column.cpp recordings.cpp table_layout.cpp table_survey.cpp table_times.cpp
  examined_files.cpp fast_logs.cpp run_cost.cpp
  fault_job.cpp known_rules.cpp long_tables.cpp split_sensors.cpp time_cells.cpp time_doubts.cpp time_spelling.cpp trial_table.cpp)
add_library(signet::init ALIAS signet_init)
target_link_libraries(signet_init
  PUBLIC signet::config signet::core_input
  PRIVATE signet::console signet::control signet::data_file signet::job signet::platform signet::predict signet::warnings)

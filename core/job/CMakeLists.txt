add_library(signet_job STATIC board_figures.cpp data_keys.cpp data_values.cpp external_model.cpp job.cpp job_card.cpp job_checks.cpp
  job_keys.cpp layers.cpp media_checks.cpp open_sizes.cpp privacy_checks.cpp privacy_keys.cpp privacy_plan.cpp
  retired_keys.cpp rotated_checks.cpp short_run.cpp vote_method.cpp)
add_library(signet::job ALIAS signet_job)
target_link_libraries(signet_job PUBLIC signet::model_file signet::privacy PRIVATE signet::config signet::core_input signet::warnings)

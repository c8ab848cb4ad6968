signet_add_tests(agent_config SOURCES config/config_keep_test.cpp config/config_paths_test.cpp config/config_test.cpp LINK signet::agent_config)
signet_add_tests(agent_session
  SOURCES session/catch_up_test.cpp session/disclosure_test.cpp session/ending_test.cpp session/far_board_test.cpp session/holdout_test.cpp session/identity_test.cpp session/joining_test.cpp session/new_data_test.cpp session/missed_updates_test.cpp
          session/pausing_test.cpp session/random_events_test.cpp session/rounds_test.cpp session/slow_link_test.cpp
          session/next_run_test.cpp session/preparation_test.cpp session/sync_states_test.cpp session/tensor_exchange_test.cpp
          session/month_test.cpp
  LINK signet::agent_session signet::platform)
signet_add_tests(agent_privacy
  SOURCES privacy/audit_test.cpp privacy/budget_test.cpp privacy/causes_test.cpp privacy/clipping_test.cpp privacy/messages_test.cpp
  LINK signet::agent_privacy signet::agent_session signet::board_data signet::platform)
signet_add_tests(agent_model SOURCES model/adapted_files_test.cpp model/comparison_test.cpp model/later_rows_test.cpp
  model/external_choice_test.cpp model/kept_start_test.cpp model/model_keeper_test.cpp model/offer_client_test.cpp LINK signet::agent_daemon)
signet_add_tests(agent_follow SOURCES follow/outage_watch_test.cpp follow/live_error_test.cpp follow/log_reader_test.cpp
  follow/new_files_test.cpp follow/publishing_test.cpp
  LINK signet::agent_follow signet::live_error signet::json)
signet_add_tests(guest PROGRAM agent SOURCES guest/guest_test.cpp guest/hours_test.cpp
  LINK signet::guest)
signet_add_tests(agent_board PROGRAM agent SOURCES board/board_files_test.cpp
  LINK signet::agent_board)
signet_add_tests(trainer SOURCES trainer/adaptation_test.cpp trainer/batch_spread_test.cpp trainer/held_out_test.cpp trainer/learner_test.cpp trainer/own_layers_test.cpp trainer/renewal_test.cpp
  trainer/own_scale_test.cpp trainer/rotated_steps_test.cpp trainer/secant_test.cpp trainer/threads_test.cpp
  LINK signet::platform signet::agent_trainer)
signet_add_tests(external_trainer
  SOURCES external/external_trainer_test.cpp external/trainer_message_test.cpp external/trainer_secant_test.cpp
  LINK signet::external_trainer signet::agent_session)
signet_add_tests(agent_join PROGRAM agent SOURCES board/enrolled_name_test.cpp board/saved_route_test.cpp join/joined_config_test.cpp
  LINK signet::agent_join signet::platform)
signet_add_tests(agent_record PROGRAM agent SOURCES record/recording_test.cpp
  LINK signet::agent_record)
signet_add_tests(agent_doctor PROGRAM agent SOURCES doctor/finding_test.cpp doctor/judgements_test.cpp
  LINK signet::agent_doctor)
signet_add_tests(agent_bench PROGRAM agent SOURCES bench/bench_test.cpp
  LINK signet::agent_bench signet::data signet::job)
signet_add_tests(agent_finder PROGRAM agent SOURCES finder/announcements_test.cpp
  LINK signet::agent_finder)
signet_add_tests(agent_periods SOURCES data/marked_data_test.cpp label/contrast_test.cpp
  LINK signet::agent_label signet::board_data)
signet_add_tests(board_data SOURCES data/growing_data_test.cpp data/board_data_test.cpp data/rotated_logs_test.cpp
  data/data_cache_test.cpp data/retention_test.cpp
  LINK signet::board_data signet::platform signet_made_pictures)

if(NOT CMAKE_CROSSCOMPILING)
  set(programs $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator> $<TARGET_FILE_DIR:signet>)
  # The quick suite's fleet of real processes with keys.
  signet_add_script("broker: first_model" broker/first_model_test.py ${programs})
  foreach(script alarms health home_assistant predictions recording)
    signet_add_script("broker: ${script}" broker/${script}_test.py ${programs} LONG)
  endforeach()
  signet_add_script("board_data: data.memory bounds each kind of job" data/memory_test.py ${programs} LONG REAL_TIME
    TIMEOUT 900)
  function(signet_add_trainer_test name script)
    signet_add_script("trainer: ${name}" external/${script} ${ARGN})
    set_tests_properties("trainer: ${name}" PROPERTIES ENVIRONMENT OPENBLAS_NUM_THREADS=1)
  endfunction()
  signet_add_trainer_test("signet.py passes on refusals and finds wrong gradients" signet_module_test.py)
  signet_add_trainer_test("pip installs signet.py from its folder and from git" pip_test.py LONG)
  signet_add_trainer_test("signet.py takes the usual PyTorch models and data" torch_module_test.py SLOW)
  signet_add_trainer_test("a PyTorch model comes out as it was evaluated" torch_fleet_test.py ${programs} SLOW)
  signet_add_trainer_test("random PyTorch models load as they were reported" torch_models_test.py
    $<TARGET_FILE_DIR:signet> SLOW)
  signet_add_trainer_test("the rate follows the measured smoothness" rate_test.py ${programs} SLOW)
  signet_add_trainer_test("the orthogonal outcome survives a kill" outcome_test.py ${programs} SLOW)
  signet_add_trainer_test("the agent takes the local steps of rotated votes" rotated_test.py ${programs} SLOW)
  signet_add_trainer_test("each night has new data, and no needless download" nights_test.py ${programs} SLOW)
  signet_add_trainer_test("a bad night replaces no good model" retraining_test.py ${programs} SLOW)
  signet_add_trainer_test("the NumPy commands of docs/trainer.md work" trainer_page_test.py numpy ${programs} SLOW)
  signet_add_trainer_test("the PyTorch commands of docs/trainer.md work" trainer_page_test.py torch ${programs} SLOW)
endif()

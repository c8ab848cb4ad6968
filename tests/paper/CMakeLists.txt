signet_add_tests(paper SOURCES algorithm_1_test.cpp algorithm_2_test.cpp equation_1_test.cpp
                 figure_1_test.cpp proposition_3_test.cpp theorem_1_test.cpp
                 LINK signet::paper signet::agent_trainer signet::core_vote)

# The studies of ./dev paper.
signet_add_script("paper: the studies run what they should, once" studies_test.py SLOW)
signet_add_script("paper: the recall in a fleet counts rows and episodes of other boards' faults" fleet_scores_test.py)
if(NOT CMAKE_CROSSCOMPILING)
  # Sanitizers make minutes of its training, and have seen the same code in other tests.
  signet_add_script("paper: each study shows on small data what it is there to show"
    small_studies_test.py --binaries ${PROJECT_BINARY_DIR} LONG TIMEOUT 1500 NEEDS signet_programs signet-figure-1)
  signet_add_script("paper: a PyTorch autoencoder comes close to AdamW without a setting"
    models_test.py ${PROJECT_BINARY_DIR} LONG NEEDS signet_programs)
  signet_add_script("paper: a run keeps its fit after it switches to a carry"
    switch_test.py ${PROJECT_BINARY_DIR} SLOW NEEDS signet_programs)
  signet_add_script("paper: the replay scores the models that boards use"
    replay_test.py ${PROJECT_BINARY_DIR} LONG TIMEOUT 900 NEEDS signet_programs)
endif()

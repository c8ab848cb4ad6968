signet_add_tests(golden
  SOURCES golden_test.cpp model_test.cpp v2_test.cpp v3_test.cpp v4_test.cpp v5_test.cpp v6_test.cpp v7_test.cpp v8_test.cpp
          v9_test.cpp v10_test.cpp v11_test.cpp v12_test.cpp v13_test.cpp v14_test.cpp
  LINK signet::agent_model signet::control signet::job signet::json signet::onnx signet::platform signet::predict signet::privacy
       signet::store signet::wire)

function(signet_add_golden_script script name)
  signet_add_script("golden: ${name}" ${script}
    $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:signet> ${ARGN})
endfunction()

if(NOT CMAKE_CROSSCOMPILING)
  foreach(version 2 3)
    signet_add_golden_script(v${version}_runs_test.py
      "the runs of version ${version} continue, and its models work" SLOW)
  endforeach()
  signet_add_golden_script(models_test.py "the models of versions 4 to 7 give the same predictions")
  signet_add_golden_script(v4_fleet_test.py "the coordinator and the boards of version 4 continue" SLOW)
  signet_add_golden_script(v5_runs_test.py "the continued, withheld and stopped runs of version 5 go on" SLOW)
  signet_add_golden_script(v6_runs_test.py "the killed and the withheld run of version 6 go on" SLOW)
  signet_add_golden_script(v7_runs_test.py "the measured rate and the absence of version 7 go on" SLOW)
  signet_add_golden_script(v8_runs_test.py "the vote counts, outcomes and odd boards of version 8 go on" SLOW)
  signet_add_golden_script(v9_runs_test.py "the marks, the schedule and the retired job of version 9 go on" SLOW)
  signet_add_golden_script(v10_runs_test.py "the levels, periods and first rows of version 10 go on" SLOW)
  signet_add_golden_script(v11_runs_test.py "the alarm, the first rows and the unequal run of version 11 go on" SLOW)
  signet_add_golden_script(v12_runs_test.py "the fleet and the killed runs of version 12 go on" SLOW)
  signet_add_golden_script(v13_runs_test.py "the declined, withheld and rolled-back runs of version 13 go on" SLOW)
  signet_add_golden_script(v14_runs_test.py "the alarms and marks of version 14 stay, and its boards go on" SLOW)
endif()

add_executable(write_golden EXCLUDE_FROM_ALL write_golden.cpp)
target_link_libraries(write_golden PRIVATE signet::platform signet::wire signet::warnings)

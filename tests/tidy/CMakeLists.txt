signet_add_tests(tidy SOURCES source_file.cpp arrows.cpp rules.cpp rules_test.cpp schema_fields_test.cpp tidy_test.cpp unity_line_test.cpp
                 LINK signet::base)

# Scripts of ./dev, which runs where things are built.
if(NOT CMAKE_CROSSCOMPILING)
  add_test(NAME "tidy: a deliberate error counts as found when the simulation says where or dies, not when it never ran"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/sim_test.sh)
  add_test(NAME "tidy: programs that passed their tests under qemu are tested again when they change, not when packed"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/cross_test.sh)
  add_test(NAME "tidy: each command of README.md and docs/boards.md is one that the tests of packages and images run"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/guides_test.sh)
  if(SIGNET_GIT)
    add_test(NAME "tidy: a version counts commits, and packages of later ones are later for dpkg"
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/version_test.sh)
    add_test(NAME "tidy: CI keeps to its minutes, names what it leaves out, and ends with the number of tests"
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/ci_test.sh)
  endif()
endif()

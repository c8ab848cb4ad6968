signet_add_tests(tidy SOURCES source_file.cpp arrows.cpp rules.cpp rules_test.cpp schema_fields_test.cpp tidy_test.cpp unity_line_test.cpp
                 LINK signet::base)

# The manual, and the scripts of ./dev, which runs where things are built.
if(NOT CMAKE_CROSSCOMPILING)
  find_program(SIGNET_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
  add_test(NAME "tidy: the links of the Markdown files resolve, and sources name only pages that exist"
    COMMAND ${SIGNET_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/links_test.py)
  add_test(NAME "tidy: a deliberate error counts as found when the simulation says where or dies, not when it never ran"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/sim_test.sh)
  add_test(NAME "tidy: programs that passed their tests under qemu are tested again when they change, not when packed"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/cross_test.sh)
  add_test(NAME "tidy: packages are built on Debian 12 from any Debian or Ubuntu, and other systems are refused at once"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/systems_test.sh)
  add_test(NAME "tidy: each command of README.md and docs/boards.md is one that the tests of packages and images run"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/guides_test.sh)
  add_test(NAME "tidy: purging a package deletes the files that its service made, and no others"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/purge_test.sh ${signet_packages_dir})
  add_test(NAME "tidy: a complete test run fails if a test is skipped for an unexpected reason"
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/skips_test.sh)
  if(SIGNET_GIT)
    set(name "tidy: lint checks all new and changed files, and remembers only those that passed")
    add_test(NAME ${name} COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.sh)
    set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 4)
    add_test(NAME "tidy: a version counts commits, and packages of later ones are later for dpkg"
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/version_test.sh)
    add_test(NAME "tidy: a release has the files of all architectures with checksums, and the version of its tag"
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/release_test.sh)
    add_test(NAME "tidy: CI fails unless its required steps finish, and names the optional ones that it leaves out"
      COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/ci_test.sh)
  endif()
endif()

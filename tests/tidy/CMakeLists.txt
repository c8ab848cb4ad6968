signet_add_tests(tidy SOURCES source_file.cpp arrows.cpp rules.cpp rules_test.cpp schema_fields_test.cpp tidy_test.cpp
                         type_names.cpp unity_line_test.cpp
                 LINK signet::base)

# The manual, and the scripts of ./dev, which runs where things are built.
if(NOT CMAKE_CROSSCOMPILING)
  signet_add_script("tidy: the links of the Markdown files resolve, and sources name only pages that exist"
    links_test.py)
  signet_add_script("tidy: a deliberate error counts as found when the simulation says where or dies, not when it never ran"
    sim_test.sh)
  signet_add_script("tidy: programs that passed their tests under qemu are tested again when they change, not when packed"
    cross_test.sh)
  signet_add_script("tidy: packages are built on Debian 12 from any Debian or Ubuntu, and other systems are refused at once"
    systems_test.sh)
  signet_add_script("tidy: each command of README.md and docs/boards.md is one that the tests of packages and images run"
    guides_test.sh)
  signet_add_script("tidy: the demo finds the ports that are in use without connecting to them" demo_ports_test.py)
  signet_add_script("tidy: the commands that install a package or an archive upgrade it when they are repeated"
    reinstall_test.sh)
  signet_add_script("tidy: no function of ./dev replaces another" functions_test.sh)
  signet_add_script("tidy: ./dev help fits on a screen, and ./dev help all has each command" help_test.sh)
  signet_add_script("tidy: purging a package deletes the files that its service made, and no others"
    purge_test.sh ${signet_packages_dir} SLOW)
  signet_add_script("tidy: an upgrade restarts the agent, its trainer and its other services, and an installation none"
    upgrade_test.sh ${signet_packages_dir})
  signet_add_script("tidy: a node of the Helm chart keeps its privacy budget" helm_join_test.sh)
  signet_add_script("tidy: a complete test run fails if a test is skipped for an unexpected reason"
    skips_test.sh)
  signet_add_script("tidy: ./dev test builds and runs the quick suite, a folder, or all tests"
    suites_test.sh)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    signet_add_script("tidy: a second clone takes its compiled files from the cache, also with precompiled headers"
      shared_cache_test.sh ${CMAKE_CXX_COMPILER})
  endif()
  if(SIGNET_GIT)
    signet_add_script("tidy: lint checks all new and changed files, and remembers only those that passed"
      lint_test.sh SLOW REAL_TIME)
    if(CMAKE_LIBRARY_ARCHITECTURE STREQUAL "x86_64-linux-gnu")
      signet_add_script("tidy: check32 finds a narrowing in changed files, and 32-bit builds have 64-bit file offsets"
        check32_test.sh)
    endif()
    signet_add_script("tidy: a version counts commits, and packages of later ones are later for dpkg"
      version_test.sh ${PROJECT_BINARY_DIR})
    signet_add_script("tidy: a release has the files of all architectures with checksums, the version of its tag, and small agents"
      release_test.sh)
    signet_add_script("tidy: each group of CI is a job, and fails unless all its steps pass"
      ci_test.sh SLOW REAL_TIME)
  endif()
endif()

# Adds tests, with the labels by which ./dev test selects them:
#
#   tests/FOLDER   the folder of the test's source
#   quick          the suite of ./dev test; all tests but those with the option SLOW or LONG, or the Catch2 tag [slow]
#   long           tests with the option LONG, which CI does not repeat under the sanitizers
#   realtime       tests that wait for processes, threads or sockets: those in the folders of signet_real_time_folders,
#                  and scripts with the option REAL_TIME
#   parsers        the programs of signet_parser_tests
#   threads        the programs of signet_thread_tests, and scripts that set this label
#
# For ./dev, each line of suites.list has a folder, "quick", "slow" or "realtime", and the targets that these tests need.
set(signet_suites ${CMAKE_CURRENT_BINARY_DIR}/suites.list)
file(WRITE ${signet_suites} "")

# ./dev gives ctest two slots for each of two cores. A test that computes takes two, and one of real time, which mostly
# waits, takes one.
set(signet_busy_slots 2)

# The folder of a file, from the root of the tree.
function(signet_folder_of result file)
  get_filename_component(folder ${CMAKE_CURRENT_SOURCE_DIR}/${file} DIRECTORY)
  cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
  set(${result} ${folder} PARENT_SCOPE)
endfunction()

# True if the folder is one of signet_real_time_folders, or below one.
function(signet_has_real_time result folder)
  set(${result} OFF PARENT_SCOPE)
  foreach(listed ${signet_real_time_folders})
    if("${folder}/" MATCHES "^tests/${listed}/")
      set(${result} ON PARENT_SCOPE)
    endif()
  endforeach()
endfunction()

function(signet_add_test_program program)
  add_executable(${program})
  target_link_libraries(${program} PRIVATE signet_test_main signet::warnings Catch2::Catch2)
  set_target_properties(${program} PROPERTIES SIGNET_HEADERS signet_precompiled_tests SIGNET_OWN_VERSION ON)
  # At -O1 gcc 12 sees sizes that wrap around in vector::resize().
  target_compile_options(${program} PRIVATE ${signet_test_options} $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>)
endfunction()

# Adds one ctest for each TEST_CASE that is in these sources, matches `tags` and is not hidden. Catch2 ignores
# the folder of a source, so that the sources of a program need different names.
function(signet_discover_tests program module folder speed tags)
  file(APPEND ${signet_suites} "${folder} ${speed} ${program}\n")
  list(TRANSFORM ARGN REPLACE "^(.*/)?([^/]*)[.]cpp$" "[#\\2]${tags}~[.]" OUTPUT_VARIABLE filters)
  list(JOIN filters "," filter)
  if(program IN_LIST signet_parser_tests)
    set(parsers LABELS parsers)
  endif()
  if(program IN_LIST signet_thread_tests)
    set(threads LABELS threads)
  endif()
  signet_has_real_time(has_real_time ${folder})
  set(slots ${signet_busy_slots})
  if(has_real_time)
    set(slots 1)
    set(real_time LABELS realtime)
    file(APPEND ${signet_suites} "${folder} realtime ${program}\n")
  endif()
  # Skipped tests are counted as such: SKIP of tests/support/catch.hpp, unless something failed.
  catch_discover_tests(${program} TEST_PREFIX "${module}: " TEST_SPEC "${filter}"
    PROPERTIES SKIP_REGULAR_EXPRESSION "no failure, something was skipped" TIMEOUT ${signet_test_seconds}
               PROCESSORS ${slots} LABELS ${folder} LABELS ${speed} ${parsers} ${threads} ${real_time})
endfunction()

# signet_add_tests(MODULE [PROGRAM NAME] [SLOW] SOURCES files... LINK targets...): Catch2 tests in the program
# test_MODULE. Small modules of one CMakeLists.txt share test_NAME, because each program takes seconds to build.
function(signet_add_tests module)
  cmake_parse_arguments(ARG "SLOW" "PROGRAM" "SOURCES;LINK" ${ARGN})
  set(program test_${module})
  if(ARG_PROGRAM)
    set(program test_${ARG_PROGRAM})
  endif()
  if(NOT TARGET ${program})
    signet_add_test_program(${program})
  endif()
  target_sources(${program} PRIVATE ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_LINK})
  # Tests index vectors by 64-bit rounds; where sizes have 32 bits that is a conversion, and harmless.
  if(CMAKE_SIZEOF_VOID_P EQUAL 4)
    set_source_files_properties(${ARG_SOURCES} PROPERTIES COMPILE_OPTIONS -Wno-conversion)
  endif()

  set(folders "")
  foreach(source ${ARG_SOURCES})
    signet_folder_of(folder ${source})
    list(APPEND folders ${folder})
    list(APPEND sources_${folder} ${source})
    # Catch2 complains of a filter that matches nothing. A folder's first [slow] test stays quick until CMake runs again.
    file(STRINGS ${source} tagged REGEX "\\[slow\\].*\"" LIMIT_COUNT 1)
    if(tagged)
      set(has_slow_${folder} ON)
    endif()
  endforeach()
  list(REMOVE_DUPLICATES folders)
  foreach(folder ${folders})
    if(ARG_SLOW)
      signet_discover_tests(${program} ${module} ${folder} slow "" ${sources_${folder}})
    elseif(has_slow_${folder})
      signet_discover_tests(${program} ${module} ${folder} quick "~[slow]" ${sources_${folder}})
      signet_discover_tests(${program} ${module} ${folder} slow "[slow]" ${sources_${folder}})
    else()
      signet_discover_tests(${program} ${module} ${folder} quick "" ${sources_${folder}})
    endif()
  endforeach()
endfunction()

# signet_add_script(NAME SCRIPT [ARGUMENTS...] [SLOW|LONG] [REAL_TIME] [TIMEOUT SECONDS] [NEEDS targets...]): a test in
# Python or bash, which exits with 4 if it is skipped. It also needs the targets whose files its arguments name.
function(signet_add_script name script)
  cmake_parse_arguments(ARG "SLOW;LONG;REAL_TIME" "TIMEOUT" "NEEDS" TIMEOUT ${signet_test_seconds} ${ARGN})
  if(ARG_TIMEOUT LESS signet_test_seconds)
    set(ARG_TIMEOUT ${signet_test_seconds})
  endif()
  set(interpreter bash)
  if(script MATCHES "[.]py$")
    set(interpreter ${SIGNET_PYTHON} -B)
  endif()
  add_test(NAME ${name} COMMAND ${interpreter} ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARG_UNPARSED_ARGUMENTS})

  set(speed quick)
  if(ARG_SLOW OR ARG_LONG)
    set(speed slow)
  endif()
  signet_folder_of(folder ${script})
  set_tests_properties(${name} PROPERTIES TIMEOUT ${ARG_TIMEOUT} SKIP_RETURN_CODE 4 LABELS "${folder};${speed}")
  # ctest starts the tests with the highest cost first, so that no long one runs alone at the end.
  if(ARG_LONG)
    set_property(TEST ${name} APPEND PROPERTY LABELS long)
    set_tests_properties(${name} PROPERTIES COST 200)
  elseif(ARG_SLOW)
    set_tests_properties(${name} PROPERTIES COST 50)
  endif()
  foreach(argument ${ARG_UNPARSED_ARGUMENTS})
    if(argument MATCHES "<TARGET_FILE(_DIR)?:(.*)>")
      list(APPEND ARG_NEEDS ${CMAKE_MATCH_2})
    endif()
  endforeach()
  list(JOIN ARG_NEEDS " " needs)
  file(APPEND ${signet_suites} "${folder} ${speed} ${needs}\n")
  signet_has_real_time(has_real_time ${folder})
  if(has_real_time OR ARG_REAL_TIME)
    set_property(TEST ${name} APPEND PROPERTY LABELS realtime)
    file(APPEND ${signet_suites} "${folder} realtime ${needs}\n")
  else()
    set_tests_properties(${name} PROPERTIES PROCESSORS ${signet_busy_slots})
  endif()
endfunction()

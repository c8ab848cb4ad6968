# The version of this tree: 0.14.COMMITS, so that a package of a later commit is a later one for apt. A shallow clone and
# an archive (git archive, a release's tarball) cannot count: there it is 0.14.0+TIME, the time of the commit.
# python/setup.py has a copy of the series, which a test compares.
set(signet_series 0.14)

# 0.14.0+20260131170000 of seconds since 1970.
function(signet_version_of_time seconds out)
  set(before "$ENV{SOURCE_DATE_EPOCH}")
  set(ENV{SOURCE_DATE_EPOCH} ${seconds})
  string(TIMESTAMP time "%Y%m%d%H%M%S" UTC)
  set(ENV{SOURCE_DATE_EPOCH} "${before}")
  if(before STREQUAL "")
    unset(ENV{SOURCE_DATE_EPOCH})
  endif()
  set(${out} ${signet_series}.0+${time} PARENT_SCOPE)
endfunction()

# signet_find_version(FOLDER OUT HISTORY): HISTORY is the file that git changes with each commit, or empty.
function(signet_find_version folder out history)
  set(${out} ${signet_series}.0 PARENT_SCOPE)
  set(${history} "" PARENT_SCOPE)
  set(commits "")
  set(time "")
  find_program(SIGNET_GIT git)
  if(SIGNET_GIT AND EXISTS ${folder}/.git)
    execute_process(COMMAND ${SIGNET_GIT} rev-parse --is-shallow-repository --git-path logs/HEAD
      WORKING_DIRECTORY ${folder} OUTPUT_VARIABLE known ERROR_VARIABLE why RESULT_VARIABLE code)
    if(NOT code EQUAL 0)
      message(STATUS "The version is ${signet_series}.0, because git does not count the commits: ${why}")
      return()
    endif()
    string(REGEX MATCH "^([a-z]+)\n(.*)\n$" known "${known}")
    set(shallow ${CMAKE_MATCH_1})
    get_filename_component(log "${CMAKE_MATCH_2}" ABSOLUTE BASE_DIR ${folder})
    if(EXISTS ${log})
      set(${history} ${log} PARENT_SCOPE)
    endif()
    if(shallow STREQUAL "true")
      execute_process(COMMAND ${SIGNET_GIT} log -1 --format=%ct WORKING_DIRECTORY ${folder}
        OUTPUT_VARIABLE time OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    else()
      execute_process(COMMAND ${SIGNET_GIT} rev-list --count HEAD WORKING_DIRECTORY ${folder}
        OUTPUT_VARIABLE commits OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
    endif()
  elseif(EXISTS ${folder}/cmake/archived_commit)
    file(STRINGS ${folder}/cmake/archived_commit time LIMIT_COUNT 1)  # git archive writes it
  endif()
  if(commits MATCHES "^[0-9]+$")
    set(${out} ${signet_series}.${commits} PARENT_SCOPE)
  elseif(time MATCHES "^[0-9]+$")
    signet_version_of_time(${time} version)
    set(${out} ${version} PARENT_SCOPE)
  endif()
endfunction()

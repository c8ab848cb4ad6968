# Package builds compile the modules that are optimised for size in few, large units, because each unit instantiates the
# same templates again. Other builds keep small units, which are compiled sooner after an edit.
if(NOT SIGNET_BUNDLED OR NOT CMAKE_UNITY_BUILD)
  return()
endif()

set(signet_no_code ${PROJECT_BINARY_DIR}/no_code.cpp)
file(CONFIGURE OUTPUT ${signet_no_code} CONTENT "// The code of this module is in another library.\n")

# signet_join_modules(FIRST OTHER...): the first module also compiles the sources of the others, which then only link it.
# All must have the same compiler options, and belong to the same programs.
function(signet_join_modules first)
  foreach(module ${ARGN})
    signet_sources_to_join(signet_${module} sources options)
    get_target_property(libraries signet_${module} LINK_LIBRARIES)
    list(REMOVE_ITEM libraries signet::${first})
    target_sources(signet_${first} PRIVATE ${sources})
    target_link_libraries(signet_${first} PRIVATE ${libraries})
    set_target_properties(signet_${module} PROPERTIES SOURCES ${signet_no_code} UNITY_BUILD OFF)
    target_link_libraries(signet_${module} PRIVATE signet_${first})
  endforeach()
endfunction()

signet_join_modules(agent_daemon agent_model agent_offers agent_privacy)
signet_join_modules(agent_follow agent_record live_error)
signet_join_modules(agent_join agent_doctor agent_finder)
signet_join_modules(board_data agent_board agent_config)

# With so many files, a compiler needs about the gigabyte that ./dev allows for it.
set_target_properties(${signet_cold_modules} signet_data signet_input signet_model signet_predict
                      PROPERTIES UNITY_BUILD_BATCH_SIZE 26)

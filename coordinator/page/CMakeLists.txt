# The page that shows the fleet and its runs in a browser, and its server. Its files are compiled into the program.
set(signet_page_folder ${CMAKE_CURRENT_SOURCE_DIR})
set(signet_page_sources ${signet_page_folder}/web/index.html ${signet_page_folder}/web/page.css)
foreach(script alarms board_results boards chart contact copy data dom fleet health job models page readings results runs upgrades words)  # made from web/src by ./dev page
  list(APPEND signet_page_sources ${signet_page_folder}/web/built/${script}.js)
endforeach()
set(signet_page_code ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp)
add_custom_command(OUTPUT ${signet_page_code}
  COMMAND ${CMAKE_COMMAND} -DOUT=${signet_page_code} "-DFILES=${signet_page_sources}" -P ${signet_page_folder}/embed.cmake
  DEPENDS ${signet_page_sources} ${signet_page_folder}/embed.cmake VERBATIM)
# A unity file would include it by another path, so that Ninja would only notice a change in the following build.
set_source_files_properties(${signet_page_code} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(signet_page STATIC ${signet_page_code} alarm_view.cpp answer_strips.cpp compressed.cpp fleet_json.cpp learning.cpp
  metrics.cpp page_access.cpp page_feed.cpp page_json.cpp page_server.cpp round_history.cpp run_archive.cpp)
add_library(signet::page ALIAS signet_page)
target_link_libraries(signet_page
  PUBLIC signet::control signet::coordinator_config signet::round signet::runs
  PRIVATE signet::platform signet::warnings signet::json Threads::Threads ZLIB::ZLIB ${CIVETWEB_LIBRARY})
target_include_directories(signet_page SYSTEM PRIVATE ${CIVETWEB_INCLUDE})

# The state file of a run, and a store in memory for the simulation, which does not need SQLite.
add_library(signet_store STATIC fleet_file.cpp round_journal.cpp set_aside.cpp sqlite_handle.cpp sqlite_round_rows.cpp
  sqlite_schema.cpp sqlite_store.cpp thinning.cpp vote_journal.cpp)
add_library(signet::store ALIAS signet_store)
target_link_libraries(signet_store
  PUBLIC signet::base signet::identity
  PRIVATE signet::platform signet::warnings PkgConfig::SQLITE)

add_library(signet_memory_store STATIC memory_store.cpp)
add_library(signet::memory_store ALIAS signet_memory_store)
target_link_libraries(signet_memory_store PUBLIC signet::base PRIVATE signet::warnings)

# Saves the actions of the round machine in a store.
add_library(signet_persistence STATIC persistence.cpp)
add_library(signet::persistence ALIAS signet_persistence)
target_link_libraries(signet_persistence PUBLIC signet::round PRIVATE signet::warnings)

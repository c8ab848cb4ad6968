signet_add_tests(store
  SOURCES fleet_file_test.cpp kill_test.cpp memory_store_test.cpp round_journal_test.cpp sqlite_store_test.cpp
          store_contract_test.cpp store_faults_test.cpp thinning_test.cpp write_budget_test.cpp
  LINK signet::runs signet::store signet::memory_store signet::platform)

# A disk that breaks. Objects, not a library: they come before the platform's files, which they stand in for.
add_library(signet_crash_disk OBJECT crash_disk.cpp crash_files.cpp crash_vfs.cpp)
target_link_libraries(signet_crash_disk
  PUBLIC signet::store signet::platform PRIVATE PkgConfig::SQLITE signet::warnings)
# The platform's own may be linked all the same, for what else is in their files: the first one counts.
target_link_options(signet_crash_disk PUBLIC LINKER:--allow-multiple-definition)
signet_add_tests(crash_disk SOURCES crash_disk_test.cpp LINK signet_crash_disk)

add_library(signet_data STATIC
  array.cpp baseline.cpp batch.cpp changes.cpp dataset.cpp dataset_windows.cpp derived_names.cpp error_counts.cpp feature_rows.cpp
  holdout.cpp keys.cpp names.cpp outlying_boards.cpp running.cpp sampler.cpp saved_dataset.cpp spec.cpp summary.cpp trivial_answer.cpp
  spectrum.cpp statistics.cpp steps.cpp window_holdout.cpp)
add_library(signet::data ALIAS signet_data)
target_link_libraries(signet_data PUBLIC signet::base PRIVATE signet::eigen signet::warnings)
# Sounds and vibrations spend their time in this file.
set_source_files_properties(spectrum.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O2>")
# Every round copies its batch with functions of this file.
set_source_files_properties(dataset.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>")
# Eigen takes as long to compile as all the rest.
set_source_files_properties(baseline.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

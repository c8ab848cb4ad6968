add_library(signet_data STATIC
  array.cpp batch.cpp dataset.cpp dataset_windows.cpp era_shifts.cpp eras.cpp feature_rows.cpp level_samples.cpp
  levels.cpp names.cpp outlying_boards.cpp
  sampler.cpp saved_dataset.cpp summary.cpp training_draws.cpp trivial_answer.cpp usual_gaps.cpp whitening.cpp
  anomaly/baseline.cpp anomaly/error_counts.cpp anomaly/running.cpp anomaly/usual_day.cpp
  derived/changes.cpp derived/derived_names.cpp derived/logarithms.cpp derived/patterns.cpp derived/spectrum.cpp
  derived/statistics.cpp
  holdout/holdout.cpp holdout/stretches.cpp holdout/window_holdout.cpp
  settings/keys.cpp settings/spec.cpp settings/steps.cpp settings/time_pattern.cpp
  storage/column_ends.cpp storage/column_moments.cpp storage/packed_numbers.cpp storage/row_collector.cpp)
add_library(signet::data ALIAS signet_data)
target_link_libraries(signet_data PUBLIC signet::base PRIVATE signet::eigen signet::warnings)
# Sounds and vibrations spend their time in these files.
set_source_files_properties(derived/patterns.cpp derived/spectrum.cpp storage/packed_numbers.cpp
  PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O2>")
# Every round copies its batch with functions of these files.
set_source_files_properties(dataset.cpp whitening.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>")
# Each night scores all rows of an anomaly job several times.
set_source_files_properties(anomaly/baseline.cpp anomaly/usual_day.cpp
  PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>")
# Each reading passes all values several times. gcc vectorises that loop only if it need not keep exception flags.
set_source_files_properties(storage/column_moments.cpp
  PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>;-fno-trapping-math")
# Eigen takes as long to compile as all the rest.
set_source_files_properties(anomaly/baseline.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

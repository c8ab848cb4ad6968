add_library(signet_input STATIC
  description.cpp forecast_targets.cpp gap_counter.cpp known_table.cpp load.cpp log_order.cpp trained_inputs.cpp
  outliers.cpp reading.cpp repeated_rows.cpp rotated_logs.cpp row_codec.cpp
  row_intervals.cpp sizes.cpp sources.cpp stream.cpp survey.cpp time_zone.cpp
  arrays/feature_array.cpp arrays/idx_file.cpp arrays/npy_file.cpp arrays/npy_header.cpp
  bytes/byte_stream.cpp bytes/composed_text.cpp bytes/file_ends.cpp bytes/file_names.cpp
  bytes/file_text.cpp bytes/gunzip.cpp bytes/zip.cpp
  derived/changes.cpp derived/derived_samples.cpp derived/deriver.cpp derived/known_inputs.cpp derived/running.cpp
  derived/statistics.cpp derived/stored_changes.cpp derived/training_windows.cpp derived/window_changes.cpp
  features/backbone.cpp features/categories.cpp features/column_order.cpp features/forecast.cpp features/labels.cpp
  features/missing.cpp features/model_checks.cpp features/recent.cpp features/row_interval.cpp features/row_order.cpp
  features/bad_readings.cpp features/dead_column_watch.cpp features/time_split.cpp
  features/known_columns.cpp features/logarithms.cpp features/recordings.cpp features/resample.cpp
  features/periods.cpp features/time_order.cpp
  periods/kept_rows.cpp periods/log_periods.cpp periods/period.cpp periods/period_files.cpp periods/period_table.cpp
  periods/answer_command.cpp periods/log_times.cpp periods/new_line.cpp periods/period_times.cpp periods/unused_marks.cpp
  resampling/interval_means.cpp resampling/log_pace.cpp
  resampling/log_silences.cpp resampling/sensor_rhythm.cpp
  features/step.cpp features/time_features.cpp features/windows.cpp
  formats/audio.cpp formats/csv.cpp formats/format.cpp formats/idx.cpp formats/images.cpp formats/npy.cpp
  media/aided_pass.cpp media/backbone_file.cpp media/survey_sounds.cpp
  table/columns.cpp table/csv_number.cpp table/csv_reader.cpp table/csv_table.cpp table/date_order.cpp
  table/header.cpp table/numbered_columns.cpp table/other_files.cpp table/piece_index.cpp table/time_joiner.cpp
  table/interval_rows.cpp table/interval_table.cpp table/json_lines.cpp table/line_splitter.cpp table/reading_columns.cpp
  table/reading_times.cpp table/row_parser.cpp table/time_columns.cpp table/time_tokens.cpp table/written_time.cpp)
add_library(signet::core_input ALIAS signet_input)
target_link_libraries(signet_input PUBLIC signet::backbone signet::data signet::sound
  PRIVATE signet::pictures signet::warnings signet::json $<TARGET_NAME_IF_EXISTS:ZLIB::ZLIB>)
# A user's build needs this package only if it links signet::input (library/CMakeLists.txt).
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(signet_input PRIVATE signet::utf8proc Iconv::Iconv)
endif()
# These loop over the window of each sample.
set_source_files_properties(derived/running.cpp derived/window_changes.cpp
  PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>;-fno-trapping-math")

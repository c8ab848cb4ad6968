signet_add_tests(input SOURCES
  fashion_mnist_test.cpp guesses_test.cpp load_test.cpp outliers_test.cpp same_samples_test.cpp sizes_test.cpp storage_test.cpp
  synthetic_test.cpp time_zone_test.cpp arrays/idx_file_test.cpp arrays/npy_file_test.cpp bytes/composed_text_test.cpp
  bytes/file_text_test.cpp bytes/gunzip_test.cpp features/windows_test.cpp formats/csv_test.cpp formats/images_test.cpp
  table/csv_reader_test.cpp table/encodings_test.cpp table/tables_test.cpp table/written_time_test.cpp
  features/categories_test.cpp features/forecast_test.cpp table/interval_table_test.cpp table/logs_test.cpp table/exports_test.cpp
  derived/statistics_test.cpp features/row_interval_test.cpp derived/changes_test.cpp derived/curves_test.cpp
  derived/running_test.cpp table/piece_index_test.cpp
  LINK signet::core_input signet::platform signet_made_pictures ZLIB::ZLIB)
signet_add_tests(resampling SOURCES resampling/resampling_test.cpp resampling/sensor_rhythm_test.cpp
  LINK signet::core_input)
signet_add_tests(log_files SOURCES log_order_test.cpp LINK signet::core_input)
signet_add_tests(independent_rows SOURCES independent_rows_test.cpp LINK signet::core_input signet::job ZLIB::ZLIB)
signet_add_tests(periods SOURCES periods/labelling_test.cpp periods/marked_samples_test.cpp
  periods/period_table_test.cpp LINK signet::core_input)

signet_add_tests(input SOURCES
  fashion_mnist_test.cpp load_test.cpp storage_test.cpp synthetic_test.cpp bytes/composed_text_test.cpp
  bytes/gunzip_test.cpp features/outliers_test.cpp features/windows_test.cpp formats/csv_test.cpp formats/idx_test.cpp
  formats/npy_test.cpp formats/picture_folder_test.cpp table/csv_reader_test.cpp table/tables_test.cpp
  table/written_time_test.cpp
  LINK signet::core_input signet_made_pictures ZLIB::ZLIB)

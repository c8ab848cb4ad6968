add_library(signet_input STATIC
  description.cpp left_out.cpp load.cpp bytes/composed_text.cpp bytes/file_pieces.cpp bytes/file_text.cpp
  bytes/gunzip.cpp bytes/zip.cpp features/outliers.cpp features/recent.cpp features/series.cpp features/windows.cpp
  formats/csv.cpp formats/idx.cpp formats/idx_rows.cpp formats/npy.cpp formats/npy_header.cpp
  formats/picture_folder.cpp formats/picture_tree.cpp table/csv_columns.cpp table/csv_number.cpp table/csv_reader.cpp
  table/label_words.cpp table/table_text.cpp table/time_columns.cpp table/time_tokens.cpp table/written_time.cpp)
add_library(signet::core_input ALIAS signet_input)
target_link_libraries(signet_input PUBLIC signet::data PRIVATE signet::pictures signet::warnings ZLIB::ZLIB)

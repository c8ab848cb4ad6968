add_library(signet_data STATIC
  array.cpp batch.cpp composed_text.cpp csv.cpp csv_columns.cpp csv_number.cpp csv_reader.cpp dataset.cpp
  description.cpp feature_rows.cpp file_pieces.cpp file_text.cpp gunzip.cpp holdout.cpp idx.cpp idx_rows.cpp join.cpp
  label_words.cpp left_out.cpp names.cpp npy.cpp npy_header.cpp outliers.cpp picture_folder.cpp picture_tree.cpp recent.cpp sampler.cpp
  saved_dataset.cpp series.cpp source.cpp summary.cpp table_text.cpp time_columns.cpp time_tokens.cpp windows.cpp
  written_time.cpp zip.cpp)
add_library(signet::data ALIAS signet_data)
target_link_libraries(signet_data PUBLIC signet::base PRIVATE signet::pictures signet::warnings ZLIB::ZLIB)
# Every round copies its batch with functions of this file.
set_source_files_properties(dataset.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>")

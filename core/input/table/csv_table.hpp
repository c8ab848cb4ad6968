#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/input/bytes/byte_stream.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/header.hpp"

namespace signet {

/// The header and the records of a CSV file or pipe, in any encoding. It keeps one piece in memory.
class CsvTable {
 public:
  CsvTable(Reading& reading, ByteStream& bytes);

  /// Reads the first lines, or those that a pipe has sent, and finds the header. A file without one
  /// takes that of its predecessor, which logrotate has renamed. Fails with Malformed (no table, no
  /// header), or like the file.
  Result<TableStart> read_start();

  /// Visits the records below the header, after read_start(). Calls `idle` before it waits for a
  /// pipe. Fails like the file, CsvReader and the two functions.
  Status read_records(const std::function<Status(const CsvRecord&)>& visit,
                      const std::function<Status()>& idle);

 private:
  Status read_piece();
  Status read_first_lines();
  Result<bool> split_first_lines();
  bool has_header_and_row() const;
  std::size_t header_index() const;
  bool lacks_header() const;
  bool borrow_header(TableStart& start);

  Reading& reading_;
  ByteStream& bytes_;
  Cells wanted_;
  TextDecoder decoder_;
  std::string text_;  // not split yet
  std::vector<TableLine> lines_;
  char separator_ = ',';
  std::size_t header_line_ = 0;
  std::uint64_t rows_expected_ = 0;
  bool ended_ = false, is_whole_ = false, growing_;
};

}  // namespace signet

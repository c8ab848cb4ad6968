#pragma once

#include <functional>
#include <memory>

#include "core/input/bytes/byte_stream.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/header.hpp"
#include "core/input/table/row_parser.hpp"

namespace signet {

using VisitRecord = std::function<Status(const CsvRecord&)>;

/// The header and the records of a file or pipe.
class Table {
 public:
  virtual ~Table() = default;

  /// Reads the first lines, or those that a pipe has sent, and finds the header. Fails with
  /// Malformed (no table, no header), Mismatch, or like the file.
  virtual Result<TableStart> read_start() = 0;

  /// Visits the records below the header, after read_start(). Calls `idle` before it waits for a
  /// pipe. Fails like read_start() and the two functions.
  virtual Status read_records(const VisitRecord& visit, const std::function<Status()>& idle) = 0;
  /// In place of read_records(): gives the rows to `parser`.
  virtual Status parse_rows(RowParser& parser) {
    return read_records([&](const CsvRecord& record) { return parser.add(record); },
                        [&] { return parser.idle(); });
  }
};

/// The table as it is written or, with data.interval, with one row for each interval.
std::unique_ptr<Table> open_table(Reading& reading, ByteStream& bytes);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/input/table/json_lines.hpp"
#include "core/input/table/table.hpp"
#include "core/input/table/time_joiner.hpp"

namespace signet {

/// A file or pipe of CSV or JSON lines as it is written, in Reading::encoding(). It keeps one piece
/// in memory. It skips the repeated rows of Reading::source.
class CsvTable final : public Table {
 public:
  CsvTable(Reading& reading, ByteStream& bytes);
  /// `wanted` are the names by which the header is found, in place of the job's.
  CsvTable(Reading& reading, ByteStream& bytes, Cells wanted);

  /// A file without a header takes data.header, or that of its predecessor, which logrotate has
  /// renamed.
  Result<TableStart> read_start() override;
  Status read_records(const VisitRecord& visit, const std::function<Status()>& idle) override;
  /// Visits the records of one more piece. Returns false at the end of the file.
  Result<bool> read_some(const VisitRecord& visit);
  /// For bookmarks. Null before the first read_some(), and for JSON lines, which have none.
  CsvReader* reader() { return csv_.get(); }

 private:
  Result<TableStart> find_start();
  Status read_piece();
  Status find_kind();
  Status check_notes_above() const;
  Status read_first_lines();
  Result<bool> split_first_lines();
  Result<bool> split_first_lines(RecordSplitter& splitter);
  Result<bool> split_first_csv_lines(char separator, bool joins_times);
  Result<bool> try_spaces(bool enough);
  bool has_names_for(std::size_t width) const;
  Cells absent_keys() const;
  bool has_header_and_row() const;
  std::size_t header_index() const;
  std::string stated(std::string_view name) const;
  std::optional<std::int32_t> stated_offset_ms() const;
  bool lacks_header() const;
  bool borrow_header(TableStart& start);
  Status take_given_header(TableStart& start);
  Status take_json_header(TableStart& start);

  Reading& reading_;
  ByteStream& bytes_;
  Cells wanted_;
  TextDecoder decoder_;
  std::string text_;  // not split yet
  std::vector<TableLine> lines_;
  std::unique_ptr<CsvReader> csv_;  // one of these two splits the records
  std::unique_ptr<JsonLines> json_;
  Cells json_columns_;
  TimeJoiner times_;
  RepeatedRows repeated_;
  std::uint64_t end_line_ = UINT64_MAX;  // see DataFiles::end_lines
  std::optional<Error> first_problem_;   // of the first lines
  char separator_ = ',';
  std::size_t header_line_ = 0;
  bool has_sections_ = false;
  std::uint64_t rows_expected_ = 0;
  bool ended_ = false, is_whole_ = false, is_json_ = false, joins_times_ = false, growing_;
};

}  // namespace signet

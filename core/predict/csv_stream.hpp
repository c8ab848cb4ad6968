#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/model/file/model_card.hpp"
#include "core/predict/window_stream.hpp"

namespace signet {

/// Some records of a table, or an invalid one. Both if the model has windows, in which such a
/// record is a row without values.
struct CsvPiece {
  std::optional<Dataset> data;  ///< features in the order of the model's inputs
  std::vector<WindowEnd> ends;  ///< one per sample, if these are windows
  std::string problem;          ///< error of an unreadable record, with file and line
};

/// Parses a table for a model while it arrives, with the rules of parse_csv(). Columns are found by
/// name: they may have any order, and columns that the model does not use are ignored.
///
/// Memory: the bytes that were fed and not yet read. A record may have up to 64 MiB.
class CsvStream {
 public:
  /// `card` must outlive the stream; `file` is the name of the table in errors.
  CsvStream(const ModelCard& card, std::string file)
      : card_(card), file_(std::move(file)), windows_(card) {}

  void feed(ByteView bytes);
  /// Ends the input. The remaining bytes are a record, even without a line break.
  void finish();

  /// The next complete records, up to about 1 MiB, or nothing if there are none yet. Fails with
  /// Malformed or Mismatch if a record does not end, or if the header does not suit the model; the
  /// message names missing and unknown columns.
  Result<std::optional<CsvPiece>> next();

 private:
  std::string_view rest() const { return std::string_view(text_).substr(read_); }
  void scan();
  Status read_header();
  Status match_columns(const std::vector<std::string>& names);
  std::size_t take_records();
  Result<CsvRows> parse(std::string_view records);
  CsvPiece samples_of(CsvRows rows);
  void add_gap(CsvPiece& piece);
  std::string at_own_line(const std::string& message) const;

  const ModelCard& card_;
  std::string file_;
  std::string text_;               // bytes that were fed, without those that were dropped
  std::size_t read_ = 0;           // bytes of it that have been read
  std::size_t scanned_ = 0;        // bytes that were searched for line breaks
  std::vector<std::size_t> ends_;  // ends of the complete records in text_
  std::size_t next_end_ = 0;       // index of the next record that has not been read
  bool in_quotes_ = false, field_begins_ = true, finished_ = false;

  std::string header_;   // with its line break; empty until it was read
  char separator_ = 0;   // 0 until it was detected
  DataSpec spec_;        // reads features without changing them
  SeriesReader series_;  // for a model with windows
  WindowStream windows_;
  std::size_t line_ = 1;    // line of the next record
  std::size_t singly_ = 0;  // number of records to read one by one, to find an invalid one
};

}  // namespace signet

#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/input/bytes/file_pieces.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/table/csv_reader.hpp"

namespace signet {

/// The text of a table in UTF-8, of which only a part is in memory. UTF-16 is read as a whole.
class TableText {
 public:
  /// The complete text; `bytes` must outlive this object.
  explicit TableText(ByteView bytes);
  /// The first 4 MiB of the text. Fails like FilePieces::next().
  static Result<std::unique_ptr<TableText>> begin(FilePieces pieces);
  TableText(const TableText&) = delete;
  TableText& operator=(const TableText&) = delete;

  /// The part in memory. The first part begins with the table.
  std::string_view text() const { return text_; }
  bool complete() const { return !pieces_; }
  bool was_utf16() const { return whole_ && whole_->was_utf16(); }
  /// Estimated length of all parts in bytes.
  std::uint64_t expected() const { return pieces_ ? pieces_->expected() : text_.size(); }

  /// Removes the first `used` bytes and reads at least `wanted` more, unless the text ends before.
  /// Fails like FilePieces::next().
  Status read_more(std::size_t used, std::size_t wanted);

 private:
  explicit TableText(FilePieces pieces) : pieces_(std::move(pieces)) {}

  std::optional<FilePieces> pieces_;  // none: the text is complete
  std::string buffer_;
  std::optional<FileText> whole_;
  std::string_view text_;
  std::size_t mark_ = 0;  // length of a byte order mark in the buffer
};

/// Opens a table from its beginning. May be called repeatedly.
using OpenTable = std::function<Result<std::unique_ptr<TableText>>()>;

/// Reads the records of a table like CsvReader, across the parts of its text.
class CsvRecords {
 public:
  CsvRecords(TableText& text, const std::string& file) : text_(text), reader_(text.text(), file) {}

  /// Like CsvReader::next(). After the last record, status() has the error of the file, if any.
  Result<bool> next(CsvRecord& record);
  const Status& status() const { return status_; }
  char separator() const { return reader_.separator(); }

 private:
  TableText& text_;
  CsvReader reader_;
  Status status_;
};

}  // namespace signet

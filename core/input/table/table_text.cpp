#include "core/input/table/table_text.hpp"

#include <algorithm>
#include <utility>

namespace signet {
namespace {

/// Bytes to read at once, and the longest record whose closing quote is searched for.
constexpr std::size_t kTextStep = std::size_t{1} << 20, kLongestRecord = std::size_t{8} << 20;
/// Bytes for detecting the columns.
constexpr std::size_t kFirstText = std::size_t{4} << 20;

bool is_wide(std::string_view text) {
  return FileText(view_bytes(text.substr(0, 4096))).was_utf16();
}

}  // namespace

TableText::TableText(ByteView bytes) : whole_(std::in_place, bytes), text_(whole_->text()) {}

Result<std::unique_ptr<TableText>> TableText::begin(FilePieces pieces) {
  std::unique_ptr<TableText> table(new TableText(std::move(pieces)));
  if (auto done = table->read_more(0, kFirstText); !done) return done.error();
  constexpr std::string_view mark = "\xEF\xBB\xBF";
  if (is_wide(table->buffer_)) {
    if (auto done = table->read_more(0, std::string::npos / 2); !done) return done.error();
    table->text_ = table->whole_.emplace(view_bytes(table->buffer_)).text();
  } else if (table->text_.starts_with(mark)) {
    table->mark_ = mark.size();
    table->text_.remove_prefix(mark.size());
  }
  return table;
}

Status TableText::read_more(std::size_t used, std::size_t wanted) {
  if (complete()) return {};
  buffer_.erase(0, std::exchange(mark_, 0) + used);
  for (const std::size_t enough = buffer_.size() + wanted; buffer_.size() < enough;) {
    const auto piece = pieces_->next();
    if (!piece) return piece.error();
    if (piece->empty()) {
      pieces_.reset();
      break;
    }
    buffer_.append(reinterpret_cast<const char*>(piece->data()), piece->size());
  }
  text_ = buffer_;
  return {};
}

Result<bool> CsvRecords::next(CsvRecord& record) {
  while (true) {
    const std::size_t start = reader_.at(), line = reader_.line();
    auto more = reader_.next(record);
    const std::size_t length = text_.text().size() - start;
    const bool too_long = !more && length > kLongestRecord;
    if (!reader_.reached_end() || text_.complete() || too_long) return more;
    // The record may be incomplete: read it again with more text.
    status_ = text_.read_more(start, std::max(kTextStep, length));
    if (!status_) return false;
    reader_.continue_with(text_.text(), line);
  }
}

}  // namespace signet

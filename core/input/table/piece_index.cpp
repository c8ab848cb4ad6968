#include "core/input/table/piece_index.hpp"

#include <algorithm>
#include <utility>

namespace signet {

void PieceIndex::add_time(std::int64_t time) {
  open_.first = std::min(open_.first, time);
  open_.last = std::max(open_.last, time);
}

void PieceIndex::end_piece(const CsvBookmark& end) {
  open_.bytes = end.position - (pieces_.empty() ? 0 : pieces_.back().end.position);
  open_.end = end;
  pieces_.push_back(std::exchange(open_, {}));
}

std::optional<std::int64_t> PieceIndex::begin_pass(std::int64_t after) {
  next_ = 0;
  const bool follows_first = pass_bytes_ == 0;
  std::vector<std::pair<std::int64_t, std::uint64_t>> open;  // first times, and bytes
  for (const Piece& piece : pieces_) {
    if (follows_first && piece.first <= after) pass_bytes_ += piece.bytes;
    if (piece.last > after) open.emplace_back(piece.first, piece.bytes);
  }
  std::ranges::sort(open);
  std::uint64_t sum = 0;
  for (const auto& [first, bytes] : open)
    if (sum += bytes; sum > pass_bytes_ && first > after + 1) return first;
  return std::nullopt;
}

void PieceIndex::skip_others(std::int64_t after, std::int64_t until, CsvReader& reader) {
  // The table may end within the last piece, so that one is always read.
  for (; next_ + 1 < pieces_.size(); ++next_) {
    const Piece& piece = pieces_[next_];
    if (piece.end.position <= reader.position()) continue;
    if (piece.is_always_read || (piece.last > after && piece.first <= until)) return;
    reader.skip_to(piece.end);
  }
}

}  // namespace signet

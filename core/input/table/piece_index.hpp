#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/input/table/csv_reader.hpp"

namespace signet {

/// Notes the times in each piece of a file during the first pass over it. Each later pass takes the
/// times of one range, and splits only the pieces that have some. An export with one sensor after
/// the other is therefore split twice, however many passes it needs.
///
/// Times may have any unit. A range excludes its start `after`, and includes its end `until`.
class PieceIndex {
 public:
  void add_time(std::int64_t time);
  /// The open piece has a header, which all passes need.
  void add_header() { open_.is_always_read = true; }
  void end_piece(const CsvBookmark& end);

  /// Begins a later pass. Returns a time before which the pass finds about as many bytes as the
  /// first pass has used; none if the rest of the file is no larger. It lies beyond `after` + 1.
  std::optional<std::int64_t> begin_pass(std::int64_t after);
  /// Lets the reader of that pass skip the next pieces if they lie outside its range.
  void skip_others(std::int64_t after, std::int64_t until, CsvReader& reader);

 private:
  struct Piece {
    std::int64_t first = INT64_MAX, last = INT64_MIN;  ///< the earliest and the latest time
    std::uint64_t bytes = 0;
    CsvBookmark end = {};
    bool is_always_read = false;
  };

  std::vector<Piece> pieces_;
  Piece open_;
  std::size_t next_ = 0;          // the first piece that this pass has neither read nor skipped
  std::uint64_t pass_bytes_ = 0;  // of the pieces that had times for the first pass
};

}  // namespace signet

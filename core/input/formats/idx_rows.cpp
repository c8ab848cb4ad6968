#include "core/input/formats/idx_rows.hpp"

#include <algorithm>
#include <utility>

#include "core/data/array.hpp"
#include "core/input/bytes/file_pieces.hpp"
#include "core/input/formats/idx.hpp"
#include "core/input/row_collector.hpp"

namespace signet {
namespace {

/// Selects the rows of one shard from pieces of any length.
class ShardFilter {
 public:
  ShardFilter(std::size_t width, std::size_t rows, const DataStorage& storage)
      : width_(width), bytes_(std::uint64_t{rows} * width), storage_(storage) {}

  /// Appends the values of the shard to `to`. Counts bytes after the last row.
  void add(ByteView piece, std::vector<std::uint8_t>& to) {
    while (!piece.empty() && at_ < bytes_) {
      const std::size_t left = width_ - static_cast<std::size_t>(at_ % width_);
      const std::size_t count = std::min(left, piece.size());
      if (at_ / width_ % storage_.shards == storage_.shard) {
        const auto* from = reinterpret_cast<const std::uint8_t*>(piece.data());
        to.insert(to.end(), from, from + count);
      }
      piece = piece.subspan(count);
      at_ += count;
    }
    beyond_ += piece.size();
  }
  std::uint64_t seen() const { return at_ + beyond_; }

 private:
  std::size_t width_;
  std::uint64_t bytes_, at_ = 0, beyond_ = 0;
  const DataStorage& storage_;
};

/// The beginning of the file, which includes the header.
Result<Bytes> read_start(FilePieces& pieces) {
  constexpr std::size_t header_max = 4 + 4 * 255;
  Bytes start;
  while (start.size() < header_max) {
    const auto piece = pieces.next();
    if (!piece) return piece.error();
    if (piece->empty()) break;
    start.insert(start.end(), piece->begin(), piece->end());
  }
  return start;
}

}  // namespace

Result<std::optional<IdxRows>> read_idx_rows(const std::string& path,
                                             const std::vector<std::size_t>& input,
                                             const DataFiles& files, const DataStorage& storage) {
  auto pieces = FilePieces::open(path, files);
  if (!pieces) return pieces.error();
  auto start = read_start(*pieces);
  if (!start) return start.error();
  const auto header = parse_idx_header(*start, pieces->path());
  if (!header) return header.error();
  if (!header->of_bytes) return std::optional<IdxRows>();
  auto sample = sample_shape_for(pieces->path(), header->shape, input);
  if (!sample) return sample.error();
  const auto width = element_count(*sample);
  if (!width) return check_file_size(pieces->path(), 0, header->size, header->shape, 1).error();

  ShardFilter filter(*width, header->shape[0], storage);
  RowCollector<std::uint8_t> rows(*width, storage);
  // The header may be wrong, so the length of the file limits the reserved memory. That of a
  // compressed file is an estimate, and with too little memory all rows would be copied.
  const std::uint64_t there = pieces->expected() / *width * 9 / 8 + 1;
  rows.prepare(static_cast<std::size_t>(std::min<std::uint64_t>(there, header->shape[0])) /
                   storage.shards +
               1);
  filter.add(ByteView(*start).subspan(header->size), rows.tail());
  start->clear();
  while (true) {
    const auto piece = pieces->next();
    if (!piece) return piece.error();
    if (piece->empty()) break;
    filter.add(*piece, rows.tail());
    if (auto done = rows.flush(); !done) return done.error();
  }
  const auto seen = static_cast<std::size_t>(header->size + filter.seen());
  if (auto fits = check_file_size(pieces->path(), seen, header->size, header->shape, 1); !fits)
    return fits.error();
  auto kept = std::move(rows).finish();
  if (!kept) return kept.error();
  return std::optional(
      IdxRows{pieces->path(), *std::move(sample), header->shape[0], *std::move(kept)});
}

}  // namespace signet

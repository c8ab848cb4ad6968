// A row is the step of its line, its head if that has changed, the step of its clock, and its
// values. The head has all other fields.
#include "core/input/row_codec.hpp"

#include <algorithm>
#include <variant>

#include "core/base/compact_bytes.hpp"

namespace signet {
namespace {

/// Calls `each` with the fields of a head, both for writing and for reading.
template <typename Row, typename Each>
void for_head_fields(Row& row, Each& each) {
  each(row.label), each(row.group), each(row.unfinished), each(row.is_reading);
  if (each.has(row.label_text)) each(*row.label_text);
  if (each.has(row.time)) {
    [[maybe_unused]] auto& [day, other, clock, offset, dated, clocked, zoned, against] = *row.time;
    each(day), each(other), each(offset), each(dated), each(clocked), each(zoned), each(against);
    if (row.time->is_ambiguous()) each(row.time_text);  // Errors quote it.
  }
  if (!each.has(row.problem)) return;
  auto& [kind, cause, message, place, remedy, lacking_column] = *row.problem;
  each(kind), each(cause), each(message), each(remedy);
  each(place.file), each(place.line), each(place.column);
}

}  // namespace

void RowEncoder::add(const InputRow& row) {
  using Floats = std::span<const float>;
  const Floats features = row.has_features() ? std::get<Floats>(row.features) : Floats();
  head_.clear();
  CompactWriter head(head_), write(bytes_);
  for_head_fields(row, head);
  head(row.targets.size()), head(features.size()), head(row.words.size());
  for (const std::string_view word : row.words) head(word);
  const bool is_new = head_ != last_head_;
  write(2 * static_cast<std::int64_t>(row.line - std::exchange(line_, row.line)) +
        (is_new ? 1 : 0));
  if (is_new) bytes_ += last_head_ = head_;
  const auto clock_ms = static_cast<std::uint32_t>(row.time ? row.time->clock_ms : 0);
  write(clock_ms - std::exchange(clock_ms_, clock_ms));
  write.floats(row.targets), write.floats(features);
}

Status decode_rows(ByteView bytes, const std::function<Status(InputRow& row)>& visit) {
  InputRow head;
  std::vector<float> targets, features;
  std::vector<std::string_view> words;
  std::uint32_t clock_ms = 0;
  for (CompactReader read(bytes); !read.at_end();) {
    const auto step = static_cast<std::int64_t>(read.number());
    head.line += static_cast<std::uint64_t>(step >> 1);
    if (step % 2 != 0) {
      for_head_fields(head, read);
      targets.resize(read.count()), features.resize(read.count()), words.resize(read.count());
      for (std::string_view& word : words) read(word);
      head.targets = targets, head.features = std::span<const float>(features), head.words = words;
    }
    clock_ms += static_cast<std::uint32_t>(read.number());
    read.floats(targets), read.floats(features);
    if (!read.is_valid())
      return Error{ErrorKind::Corrupt, "rows that were kept in a file are damaged; check the disk"};
    InputRow row = head;
    if (row.time) row.time->clock_ms = static_cast<std::int32_t>(clock_ms);
    if (auto visited = visit(row); !visited) return visited;
  }
  return {};
}

}  // namespace signet

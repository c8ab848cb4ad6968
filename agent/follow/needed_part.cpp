#include "agent/follow/needed_part.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "agent/follow/outage_watch.hpp"
#include "core/input/log_order.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {
namespace {

/// A place in the joined files of a log, with the times of the rows before it.
struct Milestone {
  std::uint64_t bytes = 0;
  RowSpan span;
};

std::uint64_t size_of(const std::string& path) {
  const auto state = file_state(path);
  return state ? state->size : 0;
}

/// The span that the table would have if it ended after `size` bytes.
RowSpan span_before(const FollowedPath& followed, const std::string& path, std::uint64_t size) {
  DataFiles files = followed.files;
  files.open = [&](const std::string& name) {
    auto file = followed.files.open(name);
    if (file) file->size = std::min(file->size, size);
    return file;
  };
  return spans_of_tables(followed.spec, files, {{path}}).front();
}

/// The end of each file, and places in the current one that lie ever closer to its end.
std::vector<Milestone> milestones_of(const FollowedPath& followed,
                                     const std::vector<std::string>& earlier,
                                     const std::string& current) {
  constexpr std::uint64_t kBlock = 4096;
  std::vector<Milestone> found;
  std::uint64_t before = 0;
  const auto add = [&](const std::string& path, std::uint64_t size) {
    const RowSpan span = span_before(followed, path, size);
    if (size > 0) found.push_back({before + size, span});
  };
  for (const std::string& path : earlier) {
    const std::uint64_t size = size_of(path);
    add(path, size);
    before += size;
  }
  const std::uint64_t size = size_of(current);
  for (std::uint64_t rest = size / 4 * 3; rest > kRowContextBytes / 2; rest = rest / 4 * 3)
    add(current, (size - rest) / kBlock * kBlock);
  add(current, size);
  return found;
}

bool is_dated(const Milestone& one) {
  return one.span.has(one.span.last_ms);
}

/// The number of bytes at the start of the log whose rows are too old to matter.
std::uint64_t bytes_too_old(const std::vector<Milestone>& milestones,
                            std::optional<std::int64_t> scored_ms) {
  static_assert(OutageWatch::kRestDays >= kAlarmDays);
  const auto newest = std::find_if(milestones.rbegin(), milestones.rend(), is_dated);
  if (newest == milestones.rend()) return 0;
  const std::int64_t needed_ms =
      std::min(newest->span.last_ms, scored_ms.value_or(newest->span.last_ms)) -
      OutageWatch::kRestDays * kMsPerDay;
  std::uint64_t bytes = 0;
  std::int64_t before_ms = std::numeric_limits<std::int64_t>::min();
  for (const Milestone& one : milestones) {
    const std::int64_t ms = one.span.last_ms;
    if (!is_dated(one) || ms >= needed_ms || ms <= std::exchange(before_ms, ms)) break;
    bytes = one.bytes;
  }
  return bytes;
}

}  // namespace

NeededPart part_to_watch(const FollowedPath& followed, std::vector<std::string> earlier,
                         const std::string& current) {
  if (followed.spec.table.resamples()) return {std::move(earlier)};
  const WatchedRows watched = followed.watched();
  const std::uint64_t rows =
      rows_recalled(followed.spec) + followed.spec.series.rows + watched.silence_rows;
  const std::uint64_t old =
      bytes_too_old(milestones_of(followed, earlier, current), watched.scored_ms);
  std::uint64_t passed = old - std::min(old, std::max(kRowContextBytes, rows * kLongLineBytes));
  auto first = earlier.begin();
  for (; first != earlier.end() && size_of(*first) <= passed; ++first) passed -= size_of(*first);
  return {{first, earlier.end()}, first == earlier.end() ? passed : 0};
}

}  // namespace signet

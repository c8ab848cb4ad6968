#include "core/input/time_zone.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iterator>
#include <map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace time_zone_detail {

/// Offsets by the moments from which they apply, both in seconds.
using Changes = std::map<std::int64_t, std::int64_t>;

/// A signed big-endian number; 0 beyond the end.
std::int64_t number_at(ByteView bytes, std::uint64_t at, std::size_t size) {
  if (at + size > bytes.size()) return 0;
  std::uint64_t value = 0;
  for (const std::byte part : bytes.subspan(static_cast<std::size_t>(at), size))
    value = value << 8 | std::to_integer<std::uint64_t>(part);
  return size == 4 ? static_cast<std::int32_t>(value) : static_cast<std::int64_t>(value);
}

/// Takes the number that follows `mark`; `otherwise` if `text` does not begin with that mark.
std::int64_t take_number(const char*& text, std::string_view mark, std::int64_t otherwise) {
  if (!std::string_view(text).starts_with(mark)) return otherwise;
  char* end = nullptr;
  const long number = std::strtol(text + mark.size(), &end, 10);
  return std::exchange(text, end) == end ? otherwise : std::clamp(number, -200L, 200L);
}

/// The same for hours with optional minutes, as seconds.
std::int64_t take_clock(const char*& text, std::string_view mark, std::int64_t otherwise_s) {
  const char* const before = text;
  const std::int64_t hours = take_number(text, mark, 0), minutes = take_number(text, ":", 0);
  return text == before ? otherwise_s : 3600 * hours + (hours < 0 ? -60 : 60) * minutes;
}

/// Skips a name such as CET or <+03>, and takes the offset after it, which counts westwards.
std::int64_t take_offset(const char*& text, std::int64_t otherwise_s) {
  const std::string_view rest = text;
  text += std::min(rest.size(), rest.starts_with('<') ? rest.find('>') + 1
                                                      : rest.find_first_of("+-0123456789,"));
  return -take_clock(text, "", -otherwise_s);
}

/// Continues the changes by a rule such as CET-1CEST,M3.5.0,M10.5.0/3.
void add_later_changes(const char* rule, Changes& changes) {
  using namespace std::chrono;
  const std::int64_t listed_s = changes.rbegin()->first;
  std::int64_t before_s = take_offset(rule, 0), after_s = take_offset(rule, before_s + 3600);
  for (; std::string_view(rule).starts_with(",M"); std::swap(before_s, after_s)) {
    const month in(static_cast<unsigned>(take_number(rule, ",M", 1)));
    const auto week = static_cast<unsigned>(take_number(rule, ".", 1));
    const weekday on(static_cast<unsigned>(take_number(rule, ".", 0)));
    const std::int64_t clock_s = take_clock(rule, "/", 7200);
    for (year each(1970); each < year(2100); ++each) {
      const sys_days date =
          week == 5 ? sys_days(each / in / on[last]) : sys_days(each / in / on[week]);
      const std::int64_t at_s = seconds(date.time_since_epoch()).count() + clock_s - before_s;
      if (at_s > listed_s) changes[at_s] = after_s;
    }
  }
}

/// Empty if the file is damaged. A block with times of 32 bits precedes the one that counts.
Changes changes_in(ByteView file) {
  constexpr std::uint64_t kHeadBytes = 44;
  const auto count = [&](std::uint64_t place) -> std::uint64_t {
    return static_cast<std::uint32_t>(number_at(file, 20 + 4 * place, 4));
  };
  const auto block_bytes = [&](std::uint64_t time_bytes) {
    return kHeadBytes + count(0) + count(1) + count(2) * (time_bytes + 4) +
           count(3) * (time_bytes + 1) + count(4) * 6 + count(5);
  };
  if (!to_text(file).starts_with("TZif") || block_bytes(4) >= file.size()) return {};
  file = file.subspan(static_cast<std::size_t>(block_bytes(4)));
  if (block_bytes(8) >= file.size()) return {};
  const std::uint64_t kinds = kHeadBytes + 8 * count(3), offsets = kinds + count(3);
  Changes changes{{INT64_MIN, number_at(file, offsets, 4)}};
  for (std::uint64_t i = 0; i < count(3); ++i)
    changes[number_at(file, kHeadBytes + 8 * i, 8)] =
        number_at(file, offsets + 6 * static_cast<std::uint64_t>(number_at(file, kinds + i, 1)), 4);
  add_later_changes(to_text(file.subspan(static_cast<std::size_t>(block_bytes(8)) + 1)).c_str(),
                    changes);
  return changes;
}

}  // namespace time_zone_detail

Result<ZoneOffset> read_time_zone(const std::string& name, const DataFiles& files) {
  // The name comes from a data file, and must not lead out of the folder.
  const auto file =
      !name.contains('.') ? files.read("/usr/share/zoneinfo/" + name) : Result<Bytes>(Bytes());
  auto changes = time_zone_detail::changes_in(file ? ByteView(*file) : ByteView());
  if (changes.empty())
    return make_error(
        file ? ErrorKind::Malformed : ErrorKind::Missing,
        "the time zone " + quoted_text(name) + " is not in /usr/share/zoneinfo",
        "install the package tzdata (tzdata-legacy for an old name), or correct the name");
  return ZoneOffset([all = std::move(changes)](std::int64_t utc_ms) {
    return static_cast<std::int32_t>(1000 * std::prev(all.upper_bound(utc_ms / 1000))->second);
  });
}

}  // namespace signet

#include "agent/data/fault_keeper.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/data/level_samples.hpp"
#include "core/data/levels.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/periods/kept_rows.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/reading.hpp"
#include "core/input/repeated_rows.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/table/line_splitter.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

/// The rows that are to be kept for a fault.
struct WantedRows {
  RowSpan fault, rows;
};

/// The lines of one file that have such rows.
struct Excerpt {
  RowSpan rows;
  std::string text = {};
  std::size_t headings = 0;  ///< how many of the file's later headers it has seen
};

/// Calls `visit` with the number and the text of each line, in UTF-8, until it returns false.
template <typename Visit>
Status for_each_line(const Reading& reading, const std::string& path, Visit visit) {
  auto bytes = ByteStream::open(path, reading.files);
  if (!bytes) return bytes.error();
  LineSplitter splitter(reading.encoding());
  std::size_t number = 0;
  while (true) {
    const auto piece = bytes->next();
    if (!piece) return piece.error();
    if (piece->empty()) return {};  // A last line without an end may be incomplete.
    const auto lines = splitter.add(to_text(*piece));
    if (!lines) return lines.error();
    for (std::string_view rest = *lines; !rest.empty();) {
      const std::string_view line = rest.substr(0, rest.find('\n') + 1);
      if (!visit(++number, line)) return {};
      rest.remove_prefix(line.size());
    }
  }
}

class FaultKeeper {
 public:
  FaultKeeper(const DataSpec& spec, const DataFiles& files, std::string folder)
      : spec_(spec),
        files_(files),
        folder_(std::move(folder)),
        kept_(kept_files_in(folder_, files.list)) {}

  /// Finds the faults that have samples which are not kept. Returns false if there are none.
  bool look_at(const Dataset& samples) {
    // Two days show the level, with a day of healthy rows to spare. Fast logs keep less.
    constexpr std::int64_t kRowsBeforeMax = 20'000, kSamplesBeforeMin = 50, kFaultRowsMax = 100'000;
    const std::vector<std::int64_t>& ms = samples.origins().ms;
    const auto normal = label_named(spec_.normal_class, samples.notes().classes);
    std::vector<std::int64_t> faulty_ms;
    for (std::size_t i = 0; i < ms.size(); ++i)
      if (samples.labels()[i] != normal) faulty_ms.push_back(ms[i]);
    if (faulty_ms.empty()) return false;
    std::ranges::sort(faulty_ms);
    const std::int64_t step_ms = std::max<std::int64_t>(1, usual_step_ms(ms));
    const std::int64_t before_ms =
        std::max(std::min(2 * kMsPerDay, kRowsBeforeMax * step_ms),
                 (kSamplesBeforeMin + static_cast<std::int64_t>(spec_.series.rows)) * step_ms);
    for (std::size_t first = 0, end = 0; first < faulty_ms.size(); first = end) {
      RowSpan fault{faulty_ms[first], faulty_ms[first]};
      bool is_lacking = false;
      for (; end < faulty_ms.size() &&
             (end == first || faulty_ms[end] - faulty_ms[end - 1] < before_ms);
           ++end) {
        if (faulty_ms[end] - fault.first_ms > kFaultRowsMax * step_ms) continue;
        fault.last_ms = faulty_ms[end];
        is_lacking = is_lacking || !is_kept(fault.last_ms, spec_.table.interval_ms);
      }
      const std::int64_t last_row_ms =
          fault.last_ms + std::max<std::int64_t>(0, spec_.table.interval_ms - 1);
      if (is_lacking) wanted_.push_back({fault, {fault.first_ms - before_ms, last_row_ms}});
    }
    return !wanted_.empty();
  }

  Status copy_from(const std::vector<Source>& sources) {
    for (const KeptFile& file : kept_) {
      std::error_code failed;
      const auto size = std::filesystem::file_size(folder_ + file.name, failed);
      bytes_ += failed ? 0 : size;
    }
    const std::vector<RowSpan> spans = spans_of_tables(spec_, files_, sources);
    for (std::size_t i = 0; i < sources.size(); ++i) {
      const auto overlaps = [&](const WantedRows& one) {
        return one.rows.first_ms <= spans[i].last_ms && spans[i].first_ms <= one.rows.last_ms;
      };
      if (std::ranges::none_of(wanted_, overlaps)) continue;
      if (auto copied = copy_from(sources[i]); !copied) return copied;
    }
    return {};
  }

 private:
  static constexpr std::size_t kNoExcerpt = static_cast<std::size_t>(-1);

  bool is_kept(std::int64_t ms, std::int64_t margin_ms = 0) const {
    return std::ranges::any_of(kept_, [&](const KeptFile& file) {
      return file.rows.first_ms - margin_ms <= ms && ms <= file.rows.last_ms + margin_ms;
    });
  }

  std::size_t excerpt_for(std::int64_t ms) const {
    const auto last_ms = [](const WantedRows& one) { return one.rows.last_ms; };
    const auto found = std::ranges::lower_bound(wanted_, ms, {}, last_ms);
    if (found == wanted_.end() || !found->rows.has(ms) || is_kept(ms)) return kNoExcerpt;
    return static_cast<std::size_t>(found - wanted_.begin());
  }

  /// The lines above the first row. A rotated file may have them in an older one.
  static Result<std::string> head_of(Reading& reading, std::string path) {
    if (const auto other = reading.found.header_files.find(path);
        other != reading.found.header_files.end())
      path = other->second;
    std::size_t first_row = 0;
    visit_dated_rows(reading, path, [&](const DatedRow& row) {
      first_row = row.line;
      return false;
    });
    std::string head = "\uFEFF";  // The mark keeps the text from being converted again.
    const Status read =
        for_each_line(reading, path, [&](std::size_t number, std::string_view line) {
          if (number < first_row) head += line;
          return number < first_row;
        });
    return read ? Result(head) : read.error();
  }

  Status copy_from(const Source& source) {
    Reading reading{spec_, files_, {.answers = false, .several = true}};
    std::map<std::size_t, Excerpt> excerpts;
    std::map<std::size_t, std::size_t> turns;  // the excerpt from each line on
    visit_dated_rows(reading, source.path, [&](const DatedRow& row) {
      const std::size_t number = source.repeated.has(row.line) ? kNoExcerpt : excerpt_for(row.ms);
      if (turns.empty() || turns.rbegin()->second != number) turns[row.line] = number;
      if (number == kNoExcerpt) return true;
      RowSpan& rows = excerpts.try_emplace(number, Excerpt{{row.ms, row.ms}}).first->second.rows;
      rows = {std::min(rows.first_ms, row.ms), std::max(rows.last_ms, row.ms)};
      return true;
    });
    if (excerpts.empty()) return {};
    const auto head = head_of(reading, source.path);
    if (!head) return head.error();
    if (auto read = collect_lines(reading, source.path, turns, excerpts); !read) return read;
    for (const auto& [number, excerpt] : excerpts)
      if (auto written = write(kept_file_name(wanted_[number].fault, excerpt.rows, source.path),
                               *head + excerpt.text);
          !written)
        return written;
    return {};
  }

  /// A later header may give the columns another order, so an excerpt has the last one before it.
  Status collect_lines(const Reading& reading, const std::string& path,
                       const std::map<std::size_t, std::size_t>& turns,
                       std::map<std::size_t, Excerpt>& excerpts) {
    std::string heading;
    std::size_t headings = 0;
    Status read = for_each_line(reading, path, [&](std::size_t number, std::string_view line) {
      const auto next = turns.upper_bound(number);
      if (next == turns.begin()) return true;
      if (is_heading(line)) {
        heading = line;
        ++headings;
      } else if (const std::size_t own = std::prev(next)->second; own != kNoExcerpt) {
        Excerpt& excerpt = excerpts[own];
        if (std::exchange(excerpt.headings, headings) != headings) excerpt.text += heading;
        excerpt.text += line;
        bytes_ += line.size();
      }
      return bytes_ <= kKeptBytesMax;
    });
    if (bytes_ <= kKeptBytesMax) return read;
    return make_error(
        ErrorKind::Full,
        folder_ + " would have more than " + std::to_string(kKeptBytesMax / 1'000'000) + " MB",
        "withdraw old marks, or keep the log's files");
  }

  Status write(const std::string& name, const std::string& text) const {
    std::error_code ignored;  // The write then fails, with the reason.
    std::filesystem::create_directory(folder_, ignored);
    return write_file_atomically(folder_ + name, view_bytes(text));
  }

  const DataSpec& spec_;
  const DataFiles& files_;
  std::string folder_;
  std::vector<KeptFile> kept_;
  std::vector<WantedRows> wanted_;  // in the order of their times
  std::uint64_t bytes_ = 0;
};

/// A period without an offset may be in any time zone.
bool marks_fault_in(const LogPeriods& periods, const RowSpan& fault, const DataSpec& spec) {
  const std::int64_t margin_ms = 15 * kMsPerHour + spec.table.interval_ms;
  const WrittenTime epoch{.has_date = true, .has_clock = true};
  for (const auto& [path, table] : periods.tables())
    for (const Period& period : table.periods)
      if (!period.label.empty() && !periods.is_normal(period) &&
          period.touches(time_after(epoch, fault.first_ms), time_after(epoch, fault.last_ms),
                         margin_ms))
        return true;
  return false;
}

}  // namespace

void keep_fault_rows(const Dataset& samples, const DataSpec& spec, const std::string& path,
                     const DataFiles& files) {
  const std::string folder = kept_rows_folder(spec, path, files);
  if (folder.empty() || samples.labels().empty()) return;
  FaultKeeper keeper(spec, files, folder);
  if (!keeper.look_at(samples)) return;
  auto sources = find_with_periods(spec, path, Part::Train, files, true);
  if (!sources) return;  // The next reading reports that.
  const RotatedLogs logs(spec, files, path, *sources);
  logs.remove_copies(*sources);
  logs.put_in_order(*sources);
  if (auto copied = keeper.copy_from(sources->files); !copied)
    log_warning(
        "the rows of marked faults are lost when the log is rotated, because they cannot be "
        "copied: {}",
        copied.error().message);
}

void drop_unmarked_rows(const DataSpec& spec, const std::string& path, const DataFiles& files) {
  const std::string folder = kept_rows_folder(spec, path, files);
  const auto kept = folder.empty() ? std::vector<KeptFile>() : kept_files_in(folder, files.list);
  if (kept.empty()) return;
  const auto sources = find_with_periods(spec, path, Part::Train, files, true);
  if (!sources || std::ranges::none_of(sources->files, exists, &Source::path)) return;
  // A table that logrotate has renamed withdraws nothing.
  if (!rotated_copies_of(period_table_of_path(path, files.list), files.list).empty()) return;
  const LogPeriods periods(spec, sources->files, files, LogPeriods::Use::Labels);
  if (!periods.problem()) return;
  for (const KeptFile& file : kept)
    if (!marks_fault_in(periods, file.fault, spec))
      if (auto removed = remove_file(folder + file.name); !removed)
        log_warning("{}", removed.error().message);
}

}  // namespace signet

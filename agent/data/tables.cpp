#include "agent/data/tables.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "agent/board/wall_clock.hpp"
#include "core/data/join.hpp"
#include "core/input/bytes/gunzip.hpp"
#include "core/input/features/recent.hpp"
#include "core/input/formats/csv.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace main_tables_detail {

using FileTime = std::filesystem::file_time_type;

/// True if the last change of the file was at least `age` before `now`.
bool is_older(const std::string& path, Duration age, FileTime now) {
  std::error_code failed;
  const FileTime changed = std::filesystem::last_write_time(path, failed);
  return !failed && now - changed > age;
}

class TableReader {
 public:
  TableReader(const DataSpec& spec, const KeepRules& rules, const ReadFile& read)
      : spec_(spec), rules_(rules), read_(read), now_(wall_clock()) {}

  std::vector<Dataset> parts;  // newest first
  std::size_t samples = 0;

  /// Fails like parse_csv(). Returns false if all data of the file are too old.
  Result<bool> add(const std::string& path, bool is_written) {
    auto bytes = read_(path);
    if (!bytes) return bytes.error();
    const bool packed = is_gzip(*bytes);
    if (packed) bytes = gunzip(*bytes, path);
    if (!bytes) return bytes.error();
    if (!has_rows(*bytes)) return true;
    const auto age = std::chrono::duration_cast<std::chrono::milliseconds>(rules_.age).count();
    const Bytes recent =
        recent_lines(spec_, std::move(*bytes), path, now_, age, is_written && !packed);
    if (!has_rows(recent)) return rules_.age == Duration::zero();
    auto data = parse_csv(spec_, recent, path);
    // None of its series is long enough yet.
    if (!data && data.error().kind == ErrorKind::Missing) return true;
    if (!data) return data.error();
    samples += data->size();
    parts.push_back(std::move(*data));
    return true;
  }

 private:
  const DataSpec& spec_;
  const KeepRules& rules_;
  const ReadFile& read_;
  WallClock now_;
};

}  // namespace main_tables_detail

Result<Dataset> read_tables(const DataSpec& spec, const std::vector<std::string>& files,
                            const KeepRules& rules,
                            const std::function<bool(const std::string&)>& is_written,
                            const ReadFile& read, std::vector<std::string>& spent) {
  main_tables_detail::TableReader reader(spec, rules, read);
  const std::vector<std::string> newest_first(files.rbegin(), files.rend());
  for (const std::string& file : newest_first) {
    const bool old =
        rules.age > Duration::zero() &&
        main_tables_detail::is_older(file, rules.age, main_tables_detail::FileTime::clock::now());
    const bool enough = rules.samples > 0 && reader.samples >= rules.samples;
    const auto counts = old || enough ? Result<bool>(false) : reader.add(file, is_written(file));
    if (!counts) return counts.error();
    if (!*counts) spent.push_back(file);
  }
  if (reader.parts.empty())
    return Error{ErrorKind::Missing,
                 "no samples in " + std::to_string(files.size()) + " files such as " +
                     (files.empty() ? "" : files.back()) +
                     (rules.any() ? "; they are empty, or older than data.keep allows"
                                  : "; they are empty, or too short for a sample")};
  std::ranges::reverse(reader.parts);
  auto all = joined(std::move(reader.parts));
  if (!all || rules.samples == 0 || rules.samples >= all->size()) return all;
  return newest(std::move(*all), static_cast<std::size_t>(rules.samples));
}

void delete_spent(const std::vector<std::string>& spent, const std::vector<std::string>& files,
                  const KeepRules& rules) {
  std::error_code failed;
  if (files.empty()) return;
  const auto newest = std::filesystem::last_write_time(files.back(), failed);
  if (failed) return;
  for (const std::string& path : spent) {
    if (path == files.back() || !main_tables_detail::is_older(path, rules.age, newest)) continue;
    std::filesystem::remove(path, failed);
    if (failed) {
      log_warning(
          "{}: data.delete_old cannot delete it: {}; give this user write access to its "
          "folder",
          path, failed.message());
    } else {
      log_info("{}: deleted, as data.delete_old says: data.keep leaves nothing of it", path);
    }
  }
}

}  // namespace signet

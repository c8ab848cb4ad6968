#include "agent/follow/log_files.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/input/bytes/file_names.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/sources.hpp"
#include "core/platform/files/access.hpp"

namespace signet {
namespace {

constexpr std::size_t kEarlierFilesMax = 512;  // three weeks of hourly files

std::string without_numbers(const std::string& path) {
  std::string name = folder_part(path) + unrotated(name_part(path));
  std::erase_if(name,
                [](char c) { return (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.'; });
  return name;
}

std::vector<LogFile> files_at(const FollowedPath& followed) {
  std::vector<LogFile> files;
  const auto sources =
      find_sources(followed.spec, {followed.path}, Part::Train, followed.files.list);
  if (!sources) return files;
  for (const Source& source : sources->files)
    if (const auto state = file_state(source.path)) files.push_back({source.path, *state});
  std::ranges::stable_sort(files, {}, [](const LogFile& file) { return file.state.written_ns; });
  return files;
}

}  // namespace

bool is_same_log(const std::string& a, const std::string& b) {
  return without_numbers(a) == without_numbers(b);
}

std::vector<LogFile> LogFiles::list() const {
  std::vector<LogFile> files = files_at(followed_);
  std::set<std::string> originals{followed_.path};
  for (const LogFile& file : files) originals.insert(file.path);
  const bool is_pattern = followed_.path.find_first_of("*?[") != std::string::npos;
  std::erase_if(files, [&](const LogFile& file) {
    if (without_gz(file.path) != file.path) return true;
    const std::string original = folder_part(file.path) + unrotated(name_part(file.path));
    if (original == file.path || file.path == followed_.path) return false;
    // A pattern such as log-* may stand for daily files whose names end with their dates.
    return !is_pattern || originals.contains(original);
  });
  return files;
}

Status LogFiles::check_access() const {
  if (auto reachable = check_reachable(followed_.path); !reachable) return reachable;
  const auto sources =
      find_sources(followed_.spec, {followed_.path}, Part::Train, followed_.files.list);
  if (sources) return check_reachable(sources->files.front().path);
  return sources.error().kind == ErrorKind::Denied ? Status(sources.error()) : Status();
}

void LogFiles::carry_over(std::vector<LogFile>& found,
                          const std::optional<LogFile>& current) const {
  std::map<FileId, std::uint64_t> by_id;
  std::map<std::string, std::uint64_t> by_path;
  std::set<FileId> copies;
  for (const LogFile& file : files_) {
    by_id[file.state.id] = file.seen;
    if (file.is_copy && (!current || file.state.id != current->state.id))
      copies.insert(file.state.id);
    if (!current || file.path != current->path) by_path[file.path] = file.seen;
  }
  if (current) by_id[current->state.id] = current->seen;
  for (LogFile& file : found) {
    file.is_copy = copies.contains(file.state.id);
    const auto same = by_id.find(file.state.id);
    file.seen = same != by_id.end() ? same->second : by_path[file.path];
    // A file that has lost most of its length was begun again; otherwise it was edited.
    if (file.state.size < file.seen)
      file.seen = 2 * file.state.size < file.seen ? 0 : file.state.size;
  }
}

const std::vector<LogFile>& LogFiles::scan(const std::optional<LogFile>& current) {
  const FileId folder = nearest_folder(followed_.path);
  std::vector<LogFile> found = list();
  const bool was_watched = std::exchange(folder_, folder) == folder;
  const bool are_recordings = followed_.spec.series.whole_recordings ||
                              followed_.spec.table.label_from != LabelSource::Column;
  if (are_recordings && was_watched) disks_.insert(folder.device);
  if (found.empty()) return none_;  // The files may come back, as on a network drive.
  carry_over(found, current);
  const std::set<std::uint64_t> earlier_disks = disks_;
  for (LogFile& file : found) {
    const std::uint64_t disk = nearest_folder(folder_part(file.path)).device;
    if (!earlier_disks.contains(disk)) file.seen = file.state.size;
    disks_.insert(disk);
  }
  return files_ = std::move(found);
}

void LogFiles::mark_copy(const FileId& id) {
  for (LogFile& file : files_)
    if (file.state.id == id) file = {file.path, file.state, file.state.size, true};
}

std::vector<Source> LogFiles::log_of(const LogFile& file) const {
  auto all = find_log(followed_.spec, followed_.path, Part::Train, followed_.files);
  if (!all) return {};
  const auto own = std::ranges::find(all->files, file.path, &Source::path);
  const std::uint32_t log = own == all->files.end() ? 0 : own->log;
  std::erase_if(all->files, [&](const Source& other) {
    return log > 0 ? other.log != log : !is_same_log(other.path, file.path);
  });
  if (log == 0)  // The rows have no dates.
    std::ranges::stable_sort(all->files, {}, [](const Source& one) {
      const auto state = file_state(one.path);
      return state ? state->written_ns : 0;
    });
  return std::move(all->files);
}

const LogFile& LogFiles::newest() const {
  const std::vector<Source> log = log_of(files_.back());
  for (auto each = log.rbegin(); each != log.rend() && each->log > 0; ++each)
    if (const auto found = std::ranges::find(files_, each->path, &LogFile::path);
        found != files_.end())
      return *found;
  return files_.back();
}

std::vector<std::string> LogFiles::earlier_than(const LogFile& file, std::uint64_t bytes) const {
  std::vector<std::string> paths;
  std::uint64_t sum = file.state.size;
  const std::vector<Source> log = log_of(file);
  for (auto each = std::ranges::find(log, file.path, &Source::path);
       each != log.begin() && sum < bytes && paths.size() < kEarlierFilesMax;) {
    const auto state = file_state((--each)->path);
    if (!state || state->id == file.state.id || each->repeated.are_all) continue;
    paths.push_back(each->path);
    sum += state->size;
  }
  std::ranges::reverse(paths);
  return paths;
}

}  // namespace signet

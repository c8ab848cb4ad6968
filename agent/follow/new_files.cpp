#include "agent/follow/new_files.hpp"

#include <algorithm>
#include <utility>

#include "core/base/random.hpp"
#include "core/input/sources.hpp"
#include "core/platform/clock.hpp"

namespace signet {
namespace {

// A file is complete if it has not changed for this time.
constexpr Duration kClosedFileQuiet = std::chrono::milliseconds(300),
                   kOpenFileQuiet = std::chrono::seconds(10);
constexpr Duration kScanPause = std::chrono::milliseconds(50), kScanEvery = std::chrono::seconds(1);

std::uint64_t version_of(const FileState& file) {
  return mix(mix(file.id.inode, file.size), static_cast<std::uint64_t>(file.written_ns));
}

}  // namespace

NewFiles::NewFiles(FollowedPath followed, const FolderWatch& watch)
    : followed_(std::move(followed)), watch_(watch) {
  scan(Instant());
}

std::vector<NewFile> NewFiles::next(Instant now) {
  // Large folders take at most a fifth of the time while they change, and else a hundredth.
  const bool busy = changes_ != watch_.changes() || !found_.empty();
  due_ = scanned_ + (busy ? std::max(kScanPause, 5 * cost_) : std::max(kScanEvery, 100 * cost_));
  if (now < due_) return {};
  changes_ = watch_.changes();
  const Instant begun = steady_now();
  std::vector<NewFile> files = scan(now);
  cost_ = steady_now() - begun;
  due_ = scanned_ = now;
  return files;
}

std::vector<NewFile> NewFiles::scan(Instant now) {
  const FileId folder = nearest_folder(followed_.path);
  const auto sources =
      find_sources(followed_.spec, {followed_.path}, Part::Unlabelled, followed_.files.list);
  if (folder != nearest_folder(followed_.path)) return {};  // It was mounted during the listing.
  const std::set<std::uint64_t> earlier_disks = disks_;
  // A folder that cannot be read is not known to be empty.
  if (sources || sources.error().kind == ErrorKind::Missing) disks_.insert(folder.device);
  if (!sources) {  // The files may come back, as on a network drive.
    const Error& error = sources.error();
    if (error.kind != ErrorKind::Missing && std::exchange(warned_, error.message) != error.message)
      followed_.warn(error.message);
    found_.clear();
    return {};
  }
  std::vector<NewFile> files;
  std::vector<std::uint64_t> known;
  std::map<std::uint64_t, Instant> found;
  for (const Source& source : sources->files) {
    const auto state = file_state(source.path);
    if (!state || state->size == 0) continue;
    const std::uint64_t version = version_of(*state);
    bool is_new = !std::ranges::binary_search(known_, version);
    if (is_new) {
      const std::uint64_t disk = nearest_folder(source.path).device;
      is_new = earlier_disks.contains(disk);
      disks_.insert(disk);
    }
    if (is_new) {
      const Instant since = found_.try_emplace(version, now).first->second;
      if (now - since <
          (watch_.is_being_written(source.path) ? kOpenFileQuiet : kClosedFileQuiet)) {
        found.emplace(version, since);
        continue;
      }
      files.push_back({source.path, state->written_ns});
    }
    known.push_back(version);
  }
  std::ranges::sort(known);
  if (!known.empty()) known_ = std::move(known);
  found_ = std::move(found);
  std::ranges::stable_sort(files, {}, &NewFile::written_ns);
  return files;
}

}  // namespace signet

#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/input/reading.hpp"

namespace signet {

/// The rotated versions among the training files of a path. A board trains on them as far as they
/// fit; the newest file of each log is always read.
class RotatedLogs {
 public:
  /// `found` are the files at `path`, with their rotated versions. `spec` and `files` must outlive
  /// this object.
  RotatedLogs(const DataSpec& spec, const DataFiles& files, const std::string& path,
              const Sources& found);

  /// False for the newest file of each log.
  bool is_version(const Source& file) const { return versions_.contains(file.path); }
  /// Removes the versions with which a newer one begins, as between logrotate's copy and its
  /// truncation.
  void remove_copies(Sources& sources) const;
  /// Puts the files of each log together, the oldest first: by order_by_rows(), or else by their
  /// names.
  void put_in_order(Sources& sources) const;

  /// Adds the kept rows (kept_rows.hpp) that the files lack, as further versions.
  void add_kept_rows(Sources& sources);

  /// Returns reader(sources), a Result. If that fails, it tries again without the versions that do
  /// not fit, and then without any. Each of them gets a remark.
  template <typename Reader>
  auto read(Sources sources, const Reader& reader) {
    auto result = reader(sources);
    if (!result && remove_misfits(sources)) result = reader(sources);
    if (!result && remove_versions(sources, result.error())) result = reader(sources);
    return result;
  }
  /// True if read() has left out a file.
  bool has_left_out() const { return has_left_out_; }

 private:
  using Paths = std::vector<std::string>;

  bool remove_misfits(Sources& sources);
  bool remove_versions(Sources& sources, const Error& error);

  const DataSpec& spec_;
  const DataFiles& files_;
  std::string path_;
  std::vector<Paths> logs_;         // those with several files, the oldest first
  std::set<std::string> versions_;  // these files without the newest of each log
  bool has_left_out_ = false;
};

/// The files at `path` with their rotated versions, without copies, and the oldest first. If `path`
/// is one file that a model is applied to, its versions only supply history. Fails like
/// find_sources().
Result<Sources> find_log(const DataSpec& spec, const std::string& path, Part part,
                         const DataFiles& files);

/// Finds the files of `part` at `path`, and returns reader(sources). Training data include rotated
/// versions; see RotatedLogs. Fails like find_sources().
template <typename Reader>
auto read_part(const DataSpec& spec, const std::string& path, Part part, const DataFiles& files,
               const Reader& reader) -> decltype(reader(Sources())) {
  auto sources = part == Part::Train ? find_with_periods(spec, path, part, files, true)
                                     : find_log(spec, path, part, files);
  if (!sources) return sources.error();
  if (part != Part::Train) return reader(*sources);
  RotatedLogs logs(spec, files, path, *sources);
  logs.remove_copies(*sources);
  logs.put_in_order(*sources);
  logs.add_kept_rows(*sources);
  return logs.read(*std::move(sources), reader);
}

}  // namespace signet

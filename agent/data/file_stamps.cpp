#include "agent/data/file_stamps.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <system_error>
#include <utility>

#include <glob.h>

#include "core/input/load.hpp"

namespace signet {
namespace main_files_detail {

/// The name of a file without its folder, in lower case.
std::string name_in(std::string_view path) {
  std::string name(path.substr(path.rfind('/') + 1));
  for (char& c : name)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return name;
}

std::vector<std::string> matches(const std::string& pattern) {
  ::glob_t found{};
  std::vector<std::string> paths;
  if (::glob(pattern.c_str(), GLOB_NOSORT, nullptr, &found) == 0)
    paths.assign(found.gl_pathv, found.gl_pathv + found.gl_pathc);
  ::globfree(&found);
  std::error_code ignored;
  std::erase_if(paths, [&](const std::string& path) {
    return !std::filesystem::is_regular_file(path, ignored);
  });
  return paths;
}

std::vector<std::string> tables_in(const std::string& folder) {
  std::vector<std::string> paths;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(folder, failed), end; !failed && at != end;
       at.increment(failed))
    if (std::error_code ignored; at->is_regular_file(ignored) && is_table(at->path().string()))
      paths.push_back(at->path().string());
  return paths;
}

/// Training tables of a folder.
std::vector<std::string> training_tables(const std::string& folder) {
  auto paths = tables_in(folder);
  const auto begins = [](std::string_view word) {
    return [word](const std::string& path) { return name_in(path).starts_with(word); };
  };
  // A train.csv takes precedence over all other files, as in earlier releases.
  for (const char* name : {"train.csv", "train.csv.gz"})
    for (const std::string& path : paths)
      if (name_in(path) == name) return {path};
  if (std::ranges::any_of(paths, begins("train"))) {
    std::erase_if(paths, std::not_fn(begins("train")));
  } else {
    std::erase_if(paths, begins("test"));
  }
  return paths;
}

/// Suffixes that logrotate appends: ".1", "-20240531" or ".2.gz".
bool is_rotation(std::string_view rest) {
  if (rest.ends_with(".gz")) rest.remove_suffix(3);
  if (rest.size() < 2 || (rest[0] != '.' && rest[0] != '-')) return false;
  return rest.find_first_not_of("0123456789-_", 1) == std::string_view::npos;
}

void add_rotated(std::vector<std::string>& paths) {
  for (std::size_t i = 0, count = paths.size(); i < count; ++i) {
    const std::string path = paths[i];
    const std::string folder = path.substr(0, path.rfind('/') + 1);
    const std::string current = path.substr(folder.size());
    std::error_code failed;
    for (std::filesystem::directory_iterator at(folder.empty() ? "." : folder, failed), end;
         !failed && at != end; at.increment(failed)) {
      const std::string name = at->path().filename().string();
      if (name.starts_with(current) && is_rotation(name.substr(current.size())))
        paths.push_back(folder + name);
    }
  }
}

}  // namespace main_files_detail

FileStamp stamp_of(const std::string& path) {
  std::error_code ignored;
  FileStamp stamp{path, std::filesystem::file_size(path, ignored), {}};
  stamp.changed = std::filesystem::last_write_time(path, ignored);
  return stamp;
}

std::vector<std::string> table_files(const std::string& path, bool rotated) {
  using namespace main_files_detail;
  std::error_code ignored;
  std::vector<std::string> paths;
  if (std::filesystem::is_directory(path, ignored)) {
    paths = training_tables(path);
  } else if (std::filesystem::exists(path, ignored)) {
    if (is_table(path)) paths = {path};
  } else {
    paths = matches(path);
  }
  if (rotated) add_rotated(paths);
  // Files that are equally old are sorted by name, and rotated ones come before the current file.
  std::ranges::sort(paths, {}, [](const std::string& each) { return each + '\xff'; });
  paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
  std::vector<std::pair<std::filesystem::file_time_type, std::string>> dated;
  dated.reserve(paths.size());
  for (std::string& each : paths) dated.emplace_back(stamp_of(each).changed, std::move(each));
  std::ranges::stable_sort(dated, {}, [](const auto& each) { return each.first; });
  paths.clear();
  for (auto& each : dated) paths.push_back(std::move(each.second));
  return paths;
}

std::string example_of(const std::string& path) {
  const auto tables = table_files(path, false);
  const bool usual =
      tables.empty() ||
      (tables.size() == 1 && main_files_detail::name_in(tables[0]).starts_with("train.csv"));
  return usual ? path : tables.back();
}

}  // namespace signet

#include "cli/init/board_paths.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/periods/period_files.hpp"

namespace signet {
namespace board_paths_detail {

using Paths = std::vector<std::string>;

bool is_folder(const std::string& entry) {
  return entry.ends_with('/');
}

/// Empty if `path` is no folder.
Paths names_in(const std::string& path, const DataFiles& files) {
  auto names = files.list(path);
  if (!names) return {};
  std::erase_if(*names, is_system_file);
  std::erase_if(*names, is_period_file);
  return *std::move(names);
}

/// The files and folders that `simulate --boards` takes as boards.
Paths entries_of(const std::string& folder, const DataFiles& files) {
  Paths entries = names_in(folder, files);
  const auto is_other = [](const std::string& entry) {
    return !is_folder(entry) && !text_format().has_ending(entry);
  };
  if (!std::ranges::all_of(entries, is_other)) std::erase_if(entries, is_other);
  const std::set<std::string> names(entries.begin(), entries.end());
  std::erase_if(entries, [&](const std::string& entry) {
    return with_rotation_last(entry) != entry &&
           names.contains(unrotated(with_rotation_last(entry)));
  });
  return entries;
}

bool has_training_part(const Paths& entries) {
  return std::ranges::any_of(entries, [](const std::string& entry) {
    const std::string lower = lower_case(entry);
    return lower == "train/" || lower == "training/" || lower.starts_with("train.");
  });
}

/// True if two of these folders have a subfolder, or with `also_files` a file, of the same name.
bool names_recur(const Paths& paths, bool also_files, const DataFiles& files) {
  std::set<std::string> seen;
  for (const std::string& path : paths) {
    std::set<std::string> own;
    for (const std::string& name : names_in(path, files))
      if (also_files || is_folder(name)) own.insert(is_folder(name) ? name : series_of_name(name));
    seen.merge(own);
    if (!own.empty()) return true;
  }
  return false;
}

}  // namespace board_paths_detail

bool is_named_boards(const std::string& folder) {
  return lower_case("/" + as_folder(folder)).ends_with("/boards/");
}

std::vector<std::string> find_board_paths(const InitCommand& command, const Format* format,
                                          const Sources& sources, const DataFiles& files,
                                          Findings& findings) {
  using namespace board_paths_detail;
  const std::string folder = as_folder(command.data);
  Paths paths = entries_of(folder, files);
  std::erase(paths, name_part(command.known_file.value_or("")));
  if (command.faults) std::erase_if(paths, is_misnamed_period_file);
  if (!command.boards && has_training_part(paths)) return {};
  if (format != nullptr && format->file_is_sample) std::erase_if(paths, std::not_fn(is_folder));
  for (std::string& path : paths) path = folder + path;
  const bool named = is_named_boards(folder);
  const bool only_folders = std::ranges::all_of(paths, is_folder);
  bool are_boards = command.boards;
  if (format == nullptr) {
    are_boards = are_boards || named || only_folders;
  } else if (format->file_is_sample) {
    // The folder of a class may have subfolders, too.
    const bool nested = names_recur(paths, false, files);
    are_boards =
        are_boards ||
        (named && (nested || command.anomalies || command.label_from == LabelSource::File));
    if (nested && !are_boards && !command.anomalies)
      findings.warnings.emplace_back(
          "each subfolder is treated as a class; if each holds the data of one board, add "
          "--boards");
  } else if (command.label_from != LabelSource::Column) {
    are_boards = are_boards || (only_folders &&
                                names_recur(paths, command.label_from == LabelSource::File, files));
  } else {
    // The files of one board follow each other; those of several boards cover the same times.
    const auto parallel = std::ranges::count(sources.files, true, &Source::is_parallel);
    // A file beside folders of months may repeat some of their rows.
    const bool is_mixed =
        !only_folders && std::ranges::any_of(sources.files, [&](const Source& file) {
          return folder_part(file.path) != folder;
        });
    are_boards = are_boards || named || (!is_mixed && 2 * parallel >= std::ssize(paths));
  }
  return are_boards ? paths : Paths();
}

}  // namespace signet

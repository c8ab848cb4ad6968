#include "coordinator/runs/find_model.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "core/export/model_files.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

using Path = std::filesystem::path;

/// The folders in which a file that was in `saved` is, if it has moved with the state file. The
/// moved folder is one of those above the state file, and an end of `saved` leads from there to the
/// file. The nearest come first, so that a copy does not name the files of its original.
std::vector<Path> folders_after_move(const std::string& state_file, const Path& saved) {
  std::vector<Path> folders;
  for (Path above = std::filesystem::absolute(state_file).lexically_normal();
       above.has_relative_path();) {
    above = above.parent_path();
    const Path below = saved.lexically_normal().relative_path();
    for (auto first = below.begin(); first != below.end(); ++first) {
      Path& folder = folders.emplace_back(above);
      std::for_each(first, below.end(), [&folder](const Path& part) { folder /= part; });
    }
    folders.push_back(above);
  }
  return folders;
}

bool is_model_of(const std::string& path, const std::string& run) {
  const auto labels = read_labels(path);
  return labels && labels->run() == run;
}

/// The model of `run` that has or had this name in `folder`; "" if there is none.
std::string model_in(const Path& folder, const std::string& name, const std::string& run) {
  if (is_model_of(folder / name, run)) return folder / name;
  auto others = names_in(folder, kModelSuffix);
  if (!others) return "";
  const bool best = name.ends_with(".best.safetensors");
  std::ranges::reverse(*others);  // the newest first
  for (const std::string& other : *others)
    if (is_dated_name(other) && other.ends_with(".best.safetensors") == best &&
        !other.contains(".diverged.") && is_model_of(folder / other, run))
      return folder / other;
  return "";
}

}  // namespace

std::string find_model(const std::string& state_file, const std::string& saved,
                       const std::string& run) {
  if (saved.empty()) return "";
  const Path path = saved;
  std::vector<Path> folders = folders_after_move(state_file, path.parent_path());
  folders.push_back(path.parent_path());
  for (const Path& folder : folders)
    if (std::string found = model_in(folder, path.filename(), run); !found.empty()) return found;
  // A file that names no run is not known to be another one.
  const auto labels = read_labels(saved);
  return exists(saved) && (!labels || labels->run().empty()) ? saved : "";
}

}  // namespace signet

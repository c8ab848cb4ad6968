#include "core/input/formats/picture_tree.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace signet {
namespace {

/// Limit of nested folders, because links may form a cycle.
constexpr std::size_t kFoldersDeepMax = 8;

std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return lower;
}

bool is_one_of(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, name) != names.end();
}

/// True for files and folders that operating systems, cameras and network drives create. `name` is
/// in lower case.
bool is_system_file(std::string_view name) {
  return name.starts_with('.') ||
         is_one_of(name, {"thumbs.db", "ehthumbs.db", "desktop.ini", "@eadir/", "#recycle/",
                          "$recycle.bin/", "__macosx/", "lost+found/", "__pycache__/",
                          "system volume information/"});
}

/// Finds all pictures below a folder.
class PictureWalk {
 public:
  PictureWalk(const ListFolder& list, std::size_t& others) : list_(list), others_(others) {}

  Status walk(const std::string& folder, const std::string& below, std::size_t depth,
              std::vector<std::string>& found) {
    const auto names = list_(folder + below);
    if (!names) return names.error();
    for (const std::string& name : *names) {
      const std::string lower = lower_case(name);
      if (is_system_file(lower)) continue;
      if (name.ends_with('/')) {
        if (depth == kFoldersDeepMax) continue;
        if (auto done = walk(folder, below + name, depth + 1, found); !done) return done;
      } else if (is_picture_name(name)) {
        found.push_back(below + name);
      } else {
        ++others_;
      }
    }
    return {};
  }

 private:
  const ListFolder& list_;
  std::size_t& others_;
};

/// The folder of this part among `names`; "" if there is none.
std::string folder_of_part(const std::vector<std::string>& names, Part part) {
  const std::array train{"train/", "training/", "", ""};
  const std::array test{"test/", "val/", "valid/", "validation/"};
  for (const std::string_view wanted : part == Part::Train ? train : test)
    for (const std::string& name : names)
      if (!wanted.empty() && lower_case(name) == wanted) return name;
  return "";
}

/// True if `path` has subfolders: then "test" has the test data, otherwise it is a class with that
/// name.
bool has_folders(const std::string& path, const ListFolder& list) {
  const auto names = list(path);
  return names && std::ranges::any_of(*names, [](const std::string& name) {
           return name.ends_with('/') && !is_system_file(lower_case(name));
         });
}

}  // namespace

bool is_picture_name(const std::string& name) {
  const std::string ending = lower_case(name.substr(name.rfind('.') + 1));
  return ending.size() < name.size() &&
         is_one_of(ending, {"jpg", "jpeg", "jpe", "jfif", "png", "heic", "heif", "avif", "webp",
                            "gif", "bmp", "tif", "tiff"});
}

Result<std::vector<std::string>> pictures_below(const std::string& folder, const ListFolder& list) {
  const std::string start = folder.ends_with('/') ? folder : folder + "/";
  std::size_t others = 0;
  std::vector<std::string> found;
  if (auto done = PictureWalk(list, others).walk(start, "", 1, found); !done) return done.error();
  for (std::string& name : found) name.insert(0, start);
  return found;
}

std::size_t PictureTree::size() const {
  std::size_t count = 0;
  for (const PictureClass& each : classes) count += each.pictures.size();
  return count;
}

Result<PictureTree> find_pictures(const std::string& path, Part part, const ListFolder& list) {
  PictureTree tree;
  tree.path = path.ends_with('/') ? path : path + "/";
  auto names = list(tree.path);
  if (!names) return names.error();
  const std::string own = folder_of_part(*names, part);
  if (own.empty() && part == Part::Test)
    return Error{ErrorKind::Missing,
                 tree.path +
                     "test: there is no such folder; put the test pictures there, a folder "
                     "for each class"};
  if (!own.empty()) {
    tree.path += own;
    names = list(tree.path);
    if (!names) return names.error();
  }
  PictureWalk walk(list, tree.others);
  for (const std::string& name : *names) {
    const std::string lower = lower_case(name);
    if (is_system_file(lower) ||
        (own.empty() && lower == "test/" && has_folders(tree.path + name, list)))
      continue;
    if (!name.ends_with('/')) {
      if (is_picture_name(name)) tree.unsorted.push_back(name);
      continue;
    }
    PictureClass found{name.substr(0, name.size() - 1), tree.path + name, {}};
    if (auto done = walk.walk(found.path, "", 1, found.pictures); !done) return done.error();
    if (!found.pictures.empty()) tree.classes.push_back(std::move(found));
  }
  return tree;
}

}  // namespace signet

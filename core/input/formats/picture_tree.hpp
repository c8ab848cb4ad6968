#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/load.hpp"

namespace signet {

/// The pictures of one folder and its subfolders.
struct PictureClass {
  std::string name;                   ///< of the folder, as the system returns it
  std::string path;                   ///< ends with "/"
  std::vector<std::string> pictures;  ///< paths below `path`, in order
};

/// One part of a data set of pictures.
struct PictureTree {
  std::string path;                   ///< ends with "/"
  std::vector<PictureClass> classes;  ///< folders with pictures, in the order of their names
  std::vector<std::string> unsorted;  ///< pictures outside these folders
  std::size_t others = 0;             ///< files without the name of a picture

  std::size_t size() const;  ///< number of pictures in classes
};

/// True if the name has the ending of a picture. Includes formats that cannot be read, so that they
/// are reported.
bool is_picture_name(const std::string& name);

/// Paths of all pictures in a folder and its subfolders. Fails like `list`.
Result<std::vector<std::string>> pictures_below(const std::string& folder, const ListFolder& list);

/// Finds the pictures of `part` below `path`. Train: in the folder "train", or in `path` itself.
/// Test: in the folder "test", "val", "valid" or "validation". Letter case does not matter.
///
/// Ignores files that systems create, such as Thumbs.db, @eaDir and names that begin with a dot.
/// Fails with Missing (no such folder) or like `list`.
Result<PictureTree> find_pictures(const std::string& path, Part part, const ListFolder& list);

}  // namespace signet

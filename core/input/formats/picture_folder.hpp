#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Loads the pictures of a folder with a subfolder for each class (see find_pictures()), in the
/// form spec.input: [1 or 3, height, width], with 8 bits per value (see read_picture()).
///
/// The names of the subfolders are the classes: those of spec.class_names in any order, numbers
/// below spec.classes, or any names if the job gathers them. For jobs without classes, all pictures
/// below the folder are samples. Pictures that cannot be read are ignored, up to the share
/// spec.unreadable_max.
///
/// Fails with Missing (no pictures), Malformed (too many unreadable pictures) or Mismatch (a
/// subfolder that is not a class of the job).
Result<Dataset> load_pictures(const DataSpec& spec, const std::string& path, Part part,
                              const DataFiles& files, const DataStorage& storage = {});

/// Converts one picture to a sample of a model with this input. Fails like load_pictures().
Result<std::vector<std::uint8_t>> picture_for(const std::vector<std::size_t>& input, ByteView bytes,
                                              const std::string& file);

/// Describes the training pictures at `path` without a job: the classes with their numbers of
/// pictures, and the errors of up to `tried_max` pictures that it tries to read.
struct PictureSurvey {
  std::string path;
  std::vector<std::string> classes;  ///< "cats  120"
  std::size_t pictures = 0, tried = 0;
  std::vector<std::string> problems;
};
Result<PictureSurvey> survey_pictures(const std::string& path, const DataFiles& files,
                                      std::size_t tried_max = 100);

}  // namespace signet

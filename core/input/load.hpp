#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/data/dataset.hpp"
#include "core/data/spec.hpp"
#include "core/input/features/series.hpp"

namespace signet {

enum class Part { Train, Test };

/// True for the name of a CSV file, in upper or lower case, compressed or not.
bool is_table(std::string_view path);

/// Errors for a missing file, and for a compressed file without ".gz" in its name.
Error missing_file(const std::string& path);
Error not_named_gz(const std::string& path);

/// Loads one part of a data set. `storage` selects the samples, and memory or a file.
///
/// IDX: `path` is a folder with train-images-idx3-ubyte, train-labels-idx1-ubyte,
/// t10k-images-idx3-ubyte and t10k-labels-idx1-ubyte, optionally with ".gz". Bytes or 32-bit floats
/// of any rank. Labels are not read for a reconstruction.
/// Images: see load_pictures().
///
/// CSV: `path` is a folder with train.csv and test.csv, optionally with ".gz", or one .csv file for
/// Train.
///
/// NPY: `path` is a folder with train-features.npy, train-labels.npy or train-targets.npy, and the
/// same for test-*, optionally with ".gz"; or with train.npz and test.npz, which contain arrays of
/// these names; or one .npz file with features_train and so on. Without classes and target columns,
/// targets are loaded if their file exists; callers must compare Dataset::targets_count() with the
/// needs of the loss.
///
/// The number of features must be that of spec.input. Without dimensions of 1, the shapes must be
/// equal, or one of them flat: {1, 28, 28} accepts 28x28, 784 and 1x28x28.
///
/// Fails with Missing (naming all paths that were tried), Malformed (a truncated or invalid file;
/// names the file and the byte, or line and column) or Mismatch (sample shape, labels outside the
/// classes, number of labels). The message names both values and a remedy.
Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const DataFiles& files, const DataStorage& storage = {});
/// The same for every format but Images.
Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const ReadFile& read_file);

/// Summary of the training table at `path` without a job; see describe_csv(). Fails like
/// load_dataset().
Result<std::vector<std::string>> describe_table(const std::string& path, const ReadFile& read_file);

}  // namespace signet

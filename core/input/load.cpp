#include "core/input/load.hpp"

#include <limits>
#include <optional>
#include <utility>

#include "core/data/array.hpp"
#include "core/input/bytes/file_pieces.hpp"
#include "core/input/bytes/gunzip.hpp"
#include "core/input/bytes/zip.hpp"
#include "core/input/description.hpp"
#include "core/input/features/outliers.hpp"
#include "core/input/features/windows.hpp"
#include "core/input/formats/csv.hpp"
#include "core/input/formats/idx.hpp"
#include "core/input/formats/idx_rows.hpp"
#include "core/input/formats/npy.hpp"
#include "core/input/formats/picture_folder.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

/// Contents of a file, expanded, and the path at which it was found.
struct FoundFile {
  std::string path;
  Bytes bytes;
};

Result<FoundFile> expand_file(std::string path, Bytes bytes) {
  if (path.ends_with(".gz")) {
    auto expanded = gunzip(bytes, path);
    if (!expanded) return expanded.error();
    return FoundFile{std::move(path), *std::move(expanded)};
  }
  if (is_gzip(bytes)) return not_named_gz(path);
  return FoundFile{std::move(path), std::move(bytes)};
}

/// Reads `path`, or `path`.gz if that does not exist. If `path` itself is a compressed file, an
/// uncompressed one beside it is not used.
Result<FoundFile> find_file(const std::string& path, const ReadFile& read_file) {
  std::vector<std::string> names{path};
  if (!path.ends_with(".gz")) names.push_back(path + ".gz");
  for (const std::string& name : names) {
    auto bytes = read_file(name);
    if (bytes) return expand_file(name, *std::move(bytes));
    if (bytes.error().kind != ErrorKind::Missing) return bytes.error();
  }
  return missing_file(path);
}

std::string join_path(const std::string& folder, const std::string& name) {
  return folder.empty() || folder.ends_with('/') ? folder + name : folder + "/" + name;
}

Error count_mismatch(const FoundFile& samples, std::size_t samples_count, const FoundFile& others,
                     std::size_t others_count, const char* what) {
  return {ErrorKind::Mismatch, others.path + " has " + std::to_string(others_count) + " " + what +
                                   ", " + samples.path + " has " + std::to_string(samples_count) +
                                   " samples; both must be of the same set: copy both again"};
}

/// Checks and conversions for all arrays of features.
Result<std::vector<std::size_t>> check_features(const DataSpec& spec, const FoundFile& file,
                                                const FeatureArray& array) {
  auto sample = sample_shape_for(file.path, array.shape, spec.input);
  if (!sample) return sample;
  if (const auto* floats = std::get_if<std::vector<float>>(&array.values)) {
    const std::size_t width = floats->size() / array.shape[0];
    if (auto finite = check_finite(file.path, *floats, width, true); !finite) return finite.error();
  }
  return sample;
}

using LabelParser = Result<std::vector<std::int64_t>> (*)(ByteView, const std::string&);

Result<std::vector<std::int32_t>> load_labels(const DataSpec& spec, const Result<FoundFile>& file,
                                              const FoundFile& samples, std::size_t samples_count,
                                              LabelParser parse) {
  if (!file) return file.error();
  const auto labels = parse(file->bytes, file->path);
  if (!labels) return labels.error();
  if (labels->size() != samples_count)
    return count_mismatch(samples, samples_count, *file, labels->size(), "labels");
  return labels_within(file->path, *labels, spec.classes);
}

DataNotes notes_of_arrays(const DataSpec& spec) {
  DataNotes notes;
  notes.targets = spec.target_columns;
  notes.classes = spec.class_names;
  return notes;
}

/// Labels of all samples; empty if the job has no classes.
Result<std::vector<std::int32_t>> load_idx_labels(const DataSpec& spec, const std::string& stem,
                                                  const FoundFile& samples,
                                                  std::size_t samples_count,
                                                  const ReadFile& read_file) {
  if (spec.classes == 0) return std::vector<std::int32_t>();
  return load_labels(spec, find_file(stem + "-labels-idx1-ubyte", read_file), samples,
                     samples_count, parse_idx_labels);
}

/// Reads images in pieces. None if the file must be read as a whole.
Result<std::optional<Dataset>> load_idx_in_pieces(const DataSpec& spec, const std::string& stem,
                                                  const DataFiles& files,
                                                  const DataStorage& storage) {
  auto images = read_idx_rows(stem + "-images-idx3-ubyte", spec.input, files, storage);
  if (!images) return images.error();
  if (!*images) return std::optional<Dataset>();
  IdxRows& found = **images;
  const auto all = load_idx_labels(spec, stem, {found.path, {}}, found.samples, files.read);
  if (!all) return all.error();
  std::vector<std::int32_t> labels;
  for (std::size_t i = storage.shard; i < all->size(); i += storage.shards)
    labels.push_back((*all)[i]);
  return std::optional(Dataset(std::move(found.sample_shape), std::move(found.rows),
                               std::move(labels), {}, notes_of_arrays(spec)));
}

Result<Dataset> load_idx(const DataSpec& spec, const std::string& path, Part part,
                         const ReadFile& read_file) {
  const std::string stem = join_path(path, part == Part::Train ? "train" : "t10k");
  auto file = find_file(stem + "-images-idx3-ubyte", read_file);
  if (!file) return file.error();
  auto array = parse_idx(file->bytes, file->path);
  file->bytes = Bytes();  // releases memory early, for small boards
  if (!array) return array.error();
  auto sample = check_features(spec, *file, *array);
  if (!sample) return sample.error();
  auto labels = load_idx_labels(spec, stem, *file, array->shape[0], read_file);
  if (!labels) return labels.error();
  return Dataset(*std::move(sample), std::move(array->values), *std::move(labels), {},
                 notes_of_arrays(spec));
}

/// The arrays of one part of a data set: one .npy file each, or all in one .npz file.
class NpyArrays {
 public:
  NpyArrays(const std::string& path, Part part, const ReadFile& read_file)
      : part_(part == Part::Train ? "train" : "test"),
        stem_(join_path(path, part_)),
        archive_path_(path.ends_with(".npz") ? path : stem_ + ".npz"),
        only_archive_(path.ends_with(".npz")),
        read_file_(read_file) {}

  /// `kind` is "features", "labels" or "targets"; `others` are alternative names in archives.
  Result<FoundFile> find(const std::string& kind, const std::vector<std::string>& others) {
    auto file = only_archive_ ? Result<FoundFile>(Error{ErrorKind::Missing, ""})
                              : find_file(stem_ + "-" + kind + ".npy", read_file_);
    if (file || file.error().kind != ErrorKind::Missing) return file;
    if (auto opened = open_archive(); !opened)
      return opened.error().kind == ErrorKind::Missing && !only_archive_ ? file.error()
                                                                         : opened.error();
    std::vector<std::string> names{kind, part_ + "_" + kind, kind + "_" + part_};
    for (const std::string& other : others)
      names.insert(names.end(), {other, other + "_" + part_, part_ + "_" + other});
    std::string there;
    for (const ZipEntry& entry : entries_) {
      there += (there.empty() ? "" : ", ") + quoted_text(entry.name);
      for (const std::string& name : names) {
        if (entry.name != name + ".npy") continue;
        auto bytes = unzip(entry, archive_path_);
        if (!bytes) return bytes.error();
        return FoundFile{archive_path_ + "/" + entry.name, *std::move(bytes)};
      }
    }
    return Error{ErrorKind::Missing, archive_path_ + " has no array " + quoted_text(names[0]) +
                                         ", only " + there + "; save it under that name"};
  }

 private:
  Status open_archive() {
    if (!archive_.empty()) return {};
    auto bytes = read_file_(archive_path_);
    if (!bytes) return bytes.error();
    archive_ = *std::move(bytes);
    auto entries = read_zip(archive_, archive_path_);
    if (!entries) return entries.error();
    entries_ = *std::move(entries);
    return {};
  }

  std::string part_, stem_, archive_path_;
  bool only_archive_;
  const ReadFile& read_file_;
  Bytes archive_;
  std::vector<ZipEntry> entries_;  // views into archive_
};

/// Targets of `samples`. If the job names no target columns, the file may be missing: the job is
/// then a reconstruction.
Result<std::vector<float>> load_npy_targets(const DataSpec& spec, const Result<FoundFile>& file,
                                            const FoundFile& samples, std::size_t samples_count) {
  if (!file) {
    if (file.error().kind == ErrorKind::Missing && spec.target_columns.empty())
      return std::vector<float>();
    return file.error();
  }
  auto targets = parse_npy_targets(file->bytes, file->path);
  if (!targets) return targets.error();
  const std::size_t rows = targets->shape.empty() ? 0 : targets->shape[0];
  if (rows != samples_count)
    return count_mismatch(samples, samples_count, *file, rows, "rows of targets");
  const std::size_t width = targets->values.size() / rows;
  const std::size_t named = spec.target_columns.size();
  if (width == 0 || (named > 0 && width != named))
    return Error{ErrorKind::Mismatch,
                 file->path + ": " + std::to_string(width) + " targets for each sample, the job " +
                     (named > 0 ? "names " + std::to_string(named) : "needs at least 1") +
                     "; correct the file or the job"};
  if (auto finite = check_finite(file->path, targets->values, width, false); !finite)
    return finite.error();
  return std::move(targets->values);
}

/// Replaces the job's codes for missing values by NaN, which requires floats.
void take_out_codes(const DataSpec& spec, FeatureArray& array) {
  const MissingCodes codes(spec.missing_codes);
  if (codes.empty()) return;
  if (const auto* bytes = std::get_if<std::vector<std::uint8_t>>(&array.values); bytes != nullptr)
    array.values = std::vector<float>(bytes->begin(), bytes->end());
  for (float& value : std::get<std::vector<float>>(array.values))
    if (codes.has(double{value})) value = std::numeric_limits<float>::quiet_NaN();
}

/// If samples are rows of numbers, each position is a column.
void replace_outliers_by_column(const std::vector<std::size_t>& sample, FeatureArray& array,
                                DataNotes& notes) {
  auto* values = std::get_if<std::vector<float>>(&array.values);
  if (values == nullptr || sample.size() != 1) return;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < sample[0]; ++i) names.push_back("feature " + std::to_string(i));
  replace_outliers(*values, names, notes.remarks);
}

Result<Dataset> load_npy(const DataSpec& spec, const std::string& path, Part part,
                         const ReadFile& read_file) {
  NpyArrays arrays(path, part, read_file);
  auto file = arrays.find("features", {"x", "X", "data"});
  if (!file) return file.error();
  auto array = parse_npy(file->bytes, file->path);
  file->bytes = Bytes();
  if (!array) return array.error();
  if (spec.channels_last) put_channels_first(spec.input, *array);
  take_out_codes(spec, *array);
  auto sample = check_features(spec, *file, *array);
  if (!sample) return sample.error();
  DataNotes notes = notes_of_arrays(spec);
  if (spec.outliers == OutlierRule::Replace) replace_outliers_by_column(*sample, *array, notes);
  const std::size_t count = array->shape[0];
  if (spec.classes > 0) {
    auto labels =
        load_labels(spec, arrays.find("labels", {"y", "label"}), *file, count, parse_npy_labels);
    if (!labels) return labels.error();
    return Dataset(*std::move(sample), std::move(array->values), *std::move(labels), {},
                   std::move(notes));
  }
  const bool named = !spec.target_columns.empty();
  const std::vector<std::string> others =
      named ? std::vector<std::string>{"y", "target"} : std::vector<std::string>();
  auto targets = load_npy_targets(spec, arrays.find("targets", others), *file, count);
  if (!targets) return targets.error();
  return Dataset(*std::move(sample), std::move(array->values), {}, *std::move(targets),
                 std::move(notes));
}

/// Reads a table in pieces.
Result<Dataset> load_csv_in_pieces(const DataSpec& spec, const std::string& path,
                                   const DataFiles& files, const DataStorage& storage) {
  auto first = FilePieces::open(path, files);
  if (!first) return first.error();
  const std::string found = first->path();
  return parse_csv(
      spec,
      [&]() -> Result<std::unique_ptr<TableText>> {
        auto pieces = FilePieces::open(found, files);
        if (!pieces) return pieces.error();
        return TableText::begin(*std::move(pieces));
      },
      found, storage);
}

Result<Dataset> load_csv(const DataSpec& spec, const std::string& path, Part part,
                         const DataFiles& files, const DataStorage& storage) {
  const bool one_file = is_table(path);
  if (one_file && part == Part::Test)
    return Error{ErrorKind::Missing,
                 path +
                     ": one file holds the training part only; give the path of a folder with "
                     "train.csv and test.csv"};
  const std::string table =
      one_file ? path : join_path(path, part == Part::Train ? "train.csv" : "test.csv");
  if (files.open) return load_csv_in_pieces(spec, table, files, storage);
  const auto file = find_file(table, files.read);
  if (!file) return file.error();
  return parse_csv(spec, file->bytes, file->path);
}

/// Selects the shard of data that were read as a whole, and moves it to a file if it is too large.
Result<Dataset> stored(Result<Dataset> data, const DataStorage& storage) {
  if (!data) return data;
  if (storage.shards > 1) data = data->shard(storage.shard, storage.shards);
  if (auto moved = data->move_to_storage(storage); !moved) return moved.error();
  return data;
}

/// Checks for contradictions between keys of the job, independent of the files.
std::optional<Error> check_spec(const DataSpec& spec) {
  const auto mismatch = [](const char* what) { return Error{ErrorKind::Mismatch, what}; };
  if (spec.classes > 0 && !spec.target_columns.empty())
    return mismatch("the job has both classes and target columns; keep the ones it learns");
  if (spec.format == "idx" && !spec.target_columns.empty())
    return mismatch("IDX files have no targets; use CSV or NPY for regression");
  if (spec.format == "images" && !spec.target_columns.empty())
    return mismatch("pictures have no targets; use CSV or NPY for regression");
  if (spec.format == "csv" && spec.classes > 0 && spec.label_column.empty())
    return mismatch("the job has classes but names no label column; name it");
  if (spec.format == "csv" && spec.classes == 0 && !spec.label_column.empty())
    return mismatch("the job names a label column but no classes; give their number");
  return std::nullopt;
}

}  // namespace

bool is_table(std::string_view path) {
  for (const std::string_view ending : {".csv", ".CSV", ".csv.gz", ".CSV.GZ"})
    if (path.ends_with(ending)) return true;
  return false;
}

Error missing_file(const std::string& path) {
  return {ErrorKind::Missing, "no file " + path +
                                  (path.ends_with(".gz") ? "" : " or " + path + ".gz") +
                                  "; put the data there, or correct the path of the data in this "
                                  "machine's configuration"};
}

Error not_named_gz(const std::string& path) {
  return {ErrorKind::Malformed, path + ": is compressed with gzip; add .gz to its name"};
}

Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const DataFiles& files, const DataStorage& storage) {
  if (auto error = check_spec(spec)) return *std::move(error);
  if (spec.format == "idx") {
    const std::string stem = join_path(path, part == Part::Train ? "train" : "t10k");
    if (files.open) {
      auto images = load_idx_in_pieces(spec, stem, files, storage);
      if (!images) return images.error();
      if (*images) return **std::move(images);
    }
    return stored(load_idx(spec, path, part, files.read), storage);
  }
  if (spec.format == "csv") return stored(load_csv(spec, path, part, files, storage), storage);
  if (spec.format == "npy") {
    DataSpec of_rows = spec;
    of_rows.input = row_shape(spec);
    auto rows = load_npy(of_rows, path, part, files.read);
    if (rows)
      if (auto moved = rows->move_to_storage(storage); !moved) return moved.error();
    return stored(rows ? into_windows(spec, std::move(*rows), {}, path) : std::move(rows), storage);
  }
  if (spec.format == "images") {
    SIGNET_CHECK(files.list != nullptr, "pictures need a function that lists folders");
    return load_pictures(spec, path, part, files, storage);
  }
  return Error{ErrorKind::Mismatch,
               "the data format " + quoted_text(spec.format) + " is not known"};
}

Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const ReadFile& read_file) {
  return load_dataset(spec, path, part, DataFiles{read_file, {}});
}

Result<std::vector<std::string>> describe_table(const std::string& path,
                                                const ReadFile& read_file) {
  const auto file = find_file(is_table(path) ? path : join_path(path, "train.csv"), read_file);
  if (!file) return file.error();
  return describe_csv(file->bytes, file->path);
}

}  // namespace signet

// NumPy's arrays: NAME-features.npy with NAME-labels.npy or NAME-targets.npy, or a .npz archive.
#include <algorithm>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/arrays/npy_file.hpp"
#include "core/input/bytes/zip.hpp"
#include "core/input/formats/format.hpp"

namespace signet {
namespace {

struct NamedBytes {
  std::string name;
  Bytes bytes;
};

/// Finds the arrays that belong together.
class NpyArrays {
 public:
  NpyArrays(const DataFiles& files, Part part) : files_(files), parts_{"test", "", "train"} {
    if (part == Part::Train) parts_ = {"train", ""};
    if (part == Part::Test) parts_ = {"test"};
    if (part == Part::Evaluation) parts_ = {"test", ""};
  }

  /// `bytes` must outlive the result. `name` gets that of the array.
  Result<NpyFeatures> features(ByteStream& bytes, std::string& name) {
    name = path_ = bytes.name();
    const bool is_archive = bytes.start().starts_with("PK") || path_.ends_with(".npz");
    // The length must be checked against the header first, and only a plain file states it.
    if (const std::uint64_t size = bytes.is_compressed() ? 0 : bytes.expected();
        !is_archive && size > 0 && std::in_range<std::size_t>(size))
      return NpyFeatures::open(name, static_cast<std::size_t>(size), {},
                               [&bytes] { return bytes.next(); });
    auto all = bytes.rest();
    if (!all) return all.error();
    auto array = is_archive ? features_in(*std::move(all)) : NamedBytes{path_, *std::move(all)};
    if (!array) return array.error();
    name = array->name;
    const std::size_t size = array->bytes.size();
    return NpyFeatures::open(name, size, std::move(array->bytes), {});
  }

  /// `names` are the usual name of an array, and its alternatives in archives.
  Result<NamedBytes> find(const std::vector<std::string>& names) {
    if (!archive_.empty()) return find_in_archive(names);
    const auto path = file_beside(path_, "features", names[0]);
    auto bytes = path ? read_expanded(*path, files_) : path.error();
    if (!bytes) return bytes.error();
    return NamedBytes{*path, *std::move(bytes)};
  }

 private:
  Result<NamedBytes> features_in(Bytes archive) {
    archive_ = std::move(archive);
    auto entries = read_zip(archive_, path_);
    if (!entries) return entries.error();
    entries_ = *std::move(entries);
    return find({"features", "x", "data"});
  }

  const ZipEntry* entry_of(const std::string& part, const std::vector<std::string>& names) const {
    for (const ZipEntry& entry : entries_) {
      const std::string own = lower_case(entry.name);
      for (const std::string& name : names)
        if (part.empty() ? own == name + ".npy"
                         : own == name + "_" + part + ".npy" || own == part + "_" + name + ".npy")
          return &entry;
    }
    return nullptr;
  }

  Result<NamedBytes> find_in_archive(const std::vector<std::string>& names) {
    for (const std::string& part : parts_)
      if (const ZipEntry* entry = entry_of(part, names)) {
        if (!part.empty()) parts_ = {part, ""};  // The answers must be of the same part.
        auto bytes = unzip(*entry, path_);
        if (!bytes) return bytes.error();
        return NamedBytes{path_ + "/" + entry->name, *std::move(bytes)};
      }
    std::vector<std::string> there(entries_.size());
    std::ranges::transform(entries_, there.begin(), &ZipEntry::name);
    return make_error(
        ErrorKind::Missing,
        path_ + " has no array " + quoted_text(names[0]) + ", only " + names_text(there),
        "save the array as " + quoted_text(names[0]));
  }

  const DataFiles& files_;
  std::vector<std::string> parts_;  // in the names of arrays, by preference
  std::string path_;
  Bytes archive_;
  std::vector<ZipEntry> entries_;  // views into archive_
};

/// If the job names no targets, their file may be missing.
Result<std::vector<float>> npy_targets(Reading& reading, NpyArrays& arrays,
                                       const std::string& features, std::size_t samples) {
  const std::size_t named = reading.spec.target_columns.size();
  const auto file = named > 0 ? arrays.find({"targets", "y", "target"}) : arrays.find({"targets"});
  if (!file && named == 0 && file.error().kind == ErrorKind::Missing) return std::vector<float>();
  auto targets = file ? parse_npy_targets(file->bytes, file->name) : file.error();
  if (!targets) return targets.error();
  const std::size_t rows = targets->shape.empty() ? 0 : targets->shape[0];
  if (rows != samples)
    return count_mismatch(file->name, rows, "rows of targets", features, samples);
  const std::size_t width = targets->values.size() / rows;
  if (width == 0 || (named > 0 && width != named))
    return error_in({file->name}, ErrorKind::Mismatch,
                    "has " + counted(width, "target") + " for each sample, but the job " +
                        (named > 0 ? "names " + std::to_string(named) : "needs at least 1"),
                    "correct the file or the job");
  if (auto finite = accept_values(reading, file->name, targets->values, width); !finite)
    return finite.error();
  return std::move(targets->values);
}

/// Those of all samples; both are empty if no answers are read.
struct NpyAnswers {
  std::vector<std::int32_t> labels = {};
  std::vector<float> targets = {};
};

Result<NpyAnswers> npy_answers(Reading& reading, NpyArrays& arrays, const std::string& features,
                               std::size_t samples) {
  const DataSpec& spec = reading.spec;
  if (!reading.options.answers) return NpyAnswers();
  if (spec.classes == 0) {
    auto targets = npy_targets(reading, arrays, features, samples);
    if (!targets) return targets.error();
    return NpyAnswers{.targets = *std::move(targets)};
  }
  const auto other = arrays.find({"labels", "y", "label"});
  if (!other) return other.error();
  auto labels =
      checked_labels(spec, parse_npy_labels(other->bytes, other->name, has_independent_rows(spec)),
                     other->name, features, samples);
  if (!labels) return labels.error();
  return NpyAnswers{*std::move(labels)};
}

Status read_npy(Reading& reading, const Source& source, ByteStream& bytes, RowSink& sink) {
  const DataSpec& spec = reading.spec;
  NpyArrays arrays(reading.files, source.part);
  std::string name;
  auto features = arrays.features(bytes, name);
  if (!features) return features.error();
  const auto next_block = [&] {
    auto block = features->next();
    if (block && spec.channels_last && !spec.series.windows())
      put_channels_first(spec.input, *block);
    return block;
  };
  auto block = next_block();
  if (!block) return block.error();
  if (auto begun = begin_array(reading, name, *block, sink); !begun) return begun;
  const auto answers = npy_answers(reading, arrays, name, block->file_samples());
  if (!answers) return answers.error();
  while (true) {
    if (auto added = add_array(*block, answers->labels, answers->targets, sink);
        !added || block->after == 0)
      return added;
    block = next_block();
    if (!block) return block.error();
    if (auto finite = accept_values(reading, name, *block); !finite) return finite;
  }
}

bool is_npy(std::string_view start) {
  // Spreadsheets are ZIP archives, too.
  return start.starts_with("\x93NUMPY") ||
         (start.starts_with("PK\x03\x04") && start.substr(0, 300).contains(".npy"));
}

}  // namespace

Format npy_format() {
  static constexpr std::string_view kEndings[] = {"features.npy", ".npz"};
  return {.name = "npy",
          .endings = kEndings,
          .train_file = "train-features.npy",
          .test_file = "test-features.npy",
          .archive = ".npz",
          .recognises = is_npy,
          .read = read_npy};
}

}  // namespace signet

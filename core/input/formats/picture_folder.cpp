#include "core/input/formats/picture_folder.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>

#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/formats/picture_tree.hpp"
#include "core/input/left_out.hpp"
#include "core/input/row_collector.hpp"
#include "core/pictures/picture.hpp"

namespace signet {
namespace {

/// Names of folders in composed UTF-8, because systems and archives encode them differently.
std::vector<std::string> class_names_of(const DataSpec& spec, const PictureTree& tree) {
  std::vector<std::string_view> written;
  for (const PictureClass& each : tree.classes) written.push_back(each.name);
  const CodePage* page = find_code_page(written, spec.class_names);
  std::vector<std::string> names;
  for (const std::string_view name : written) names.push_back(composed(to_utf8(name, page)));
  return names;
}

/// Numbers the classes of one folder.
class ClassNumbers {
 public:
  ClassNumbers(const DataSpec& spec, const PictureTree& tree)
      : spec_(spec), tree_(tree), names_(class_names_of(spec, tree)), known_(spec.class_names) {
    for (std::string& name : known_) name = composed(name);
    if (!spec.gathers_classes) return;
    known_ = names_;
    sort_classes(known_);
  }

  /// Fails with Mismatch if a folder is not a class of the job.
  Result<std::vector<std::int32_t>> numbers() const {
    std::vector<std::int32_t> numbers;
    for (const std::string& name : names_) {
      const auto number = known_.empty() ? number_in(name) : place_of(name);
      if (number < 0) return unknown(name);
      numbers.push_back(number);
    }
    return numbers;
  }

  const std::vector<std::string>& known() const { return known_; }

 private:
  std::int32_t place_of(const std::string& name) const {
    const auto at = std::ranges::find(known_, name);
    return at == known_.end() ? -1 : static_cast<std::int32_t>(at - known_.begin());
  }

  std::int32_t number_in(const std::string& name) const {
    std::int32_t number = -1;
    const char* end = name.data() + name.size();
    const auto read = std::from_chars(name.data(), end, number);
    const bool fits = read.ec == std::errc() && read.ptr == end &&
                      std::int64_t{number} <= largest_label(spec_.classes);
    return fits ? number : -1;
  }

  Error unknown(const std::string& name) const {
    const std::string start = tree_.path + ": the folder " + quoted_text(name) + " is ";
    if (known_.empty())
      return {
          ErrorKind::Mismatch,
          start + "not a number from 0 to " + std::to_string(largest_label(spec_.classes)) +
              "; list the classes in the job, such as classes = [\"cats\", \"dogs\"], or use the "
              "names of the folders with classes = \"gather\""};
    return {ErrorKind::Mismatch, start + "not one of the job's classes " + names_text(known_) +
                                     "; rename or move it, or correct data.classes in the job"};
  }

  const DataSpec& spec_;
  const PictureTree& tree_;
  std::vector<std::string> names_, known_;
};

/// For jobs without classes, the pictures of all folders are samples.
void unite_classes(PictureTree& tree) {
  if (!tree.unsorted.empty()) tree.classes.push_back({"", tree.path, std::move(tree.unsorted)});
  tree.unsorted.clear();
}

Error no_pictures(const PictureTree& tree, bool classes) {
  std::string message = tree.path + ": there are no pictures";
  if (!tree.unsorted.empty())
    message = tree.path + ": " + std::to_string(tree.unsorted.size()) +
              " pictures are there, but no folders with pictures";
  return {ErrorKind::Missing, message + (classes ? "; put the JPEG or PNG files of each class into "
                                                   "a folder with its name"
                                                 : "; put JPEG or PNG files there")};
}

/// Decodes one picture after the other into the values of a data set.
class PictureReader {
 public:
  PictureReader(const DataSpec& spec, std::size_t pictures, const ReadFile& read_file,
                const DataStorage& storage)
      : form_{spec.input[0], spec.input[1], spec.input[2]},
        read_file_(read_file),
        storage_(storage),
        left_out_(spec.unreadable_max, pictures, std::to_string(pictures) + " pictures"),
        rows_(form_.values(), storage) {
    rows_.prepare(pictures);
  }

  Status read(const PictureClass& each, std::int32_t number, bool has_classes) {
    for (const std::string& name : each.pictures) {
      if (seen_++ % storage_.shards != storage_.shard) continue;
      const std::string path = each.path + name;
      const auto picture = read_one(path);
      if (!picture) {
        if (auto error = left_out_.add(picture.error())) return *std::move(error);
        continue;
      }
      rows_.tail().insert(rows_.tail().end(), picture->begin(), picture->end());
      if (auto flushed = rows_.flush(); !flushed) return flushed;
      if (has_classes) labels_.push_back(number);
    }
    return {};
  }

  Result<Dataset> finish(const DataSpec& spec, std::size_t pictures, DataNotes notes) && {
    notes.lines = pictures;
    notes.lines_left_out = left_out_.count;
    notes.causes = std::move(left_out_.causes);
    auto rows = std::move(rows_).finish();
    if (!rows) return rows.error();
    return Dataset(spec.input, *std::move(rows), std::move(labels_), {}, std::move(notes));
  }

 private:
  Result<std::vector<std::uint8_t>> read_one(const std::string& path) const {
    const auto bytes = read_file_(path);
    if (!bytes) return bytes.error();
    return read_picture(*bytes, path, form_);
  }

  PictureForm form_;
  const ReadFile& read_file_;
  const DataStorage& storage_;
  std::size_t seen_ = 0;
  LeftOut left_out_;
  RowCollector<std::uint8_t> rows_;
  std::vector<std::int32_t> labels_;
};

Status check_input(const std::vector<std::size_t>& input) {
  if (input.size() == 3 && (input[0] == 1 || input[0] == 3)) return {};
  return Error{ErrorKind::Mismatch,
               "pictures need model.input = [1, height, width] for grey or [3, height, width] for "
               "colour, and it is " +
                   shape_text(input)};
}

DataNotes notes_of(const PictureTree& tree) {
  DataNotes notes;
  notes.of_pictures = true;
  if (!tree.unsorted.empty())
    notes.remarks.push_back(std::to_string(tree.unsorted.size()) +
                            " pictures are not in the folder of a class, and are ignored");
  if (tree.others > 0)
    notes.remarks.push_back(std::to_string(tree.others) +
                            " files do not have names of pictures, and are ignored");
  return notes;
}

}  // namespace

Result<Dataset> load_pictures(const DataSpec& spec, const std::string& path, Part part,
                              const DataFiles& files, const DataStorage& storage) {
  if (auto fits = check_input(spec.input); !fits) return fits.error();
  auto tree = find_pictures(path, part, files.list);
  if (!tree) return tree.error();
  const bool has_classes = spec.classes > 0;
  if (!has_classes) unite_classes(*tree);
  if (tree->size() == 0) return no_pictures(*tree, has_classes);
  const ClassNumbers classes(spec, *tree);
  const auto numbers = has_classes ? classes.numbers()
                                   : Result<std::vector<std::int32_t>>(std::vector<std::int32_t>());
  if (!numbers) return numbers.error();

  const std::size_t own =
      (tree->size() + storage.shards - 1 - storage.shard) / storage.shards;  // of this shard
  PictureReader reader(spec, own, files.read, storage);
  for (std::size_t i = 0; i < tree->classes.size(); ++i)
    if (auto done = reader.read(tree->classes[i], has_classes ? (*numbers)[i] : 0, has_classes);
        !done)
      return done.error();
  DataNotes notes = notes_of(*tree);
  if (has_classes) notes.classes = spec.gathers_classes ? classes.known() : spec.class_names;
  notes.classes_gathered = has_classes && spec.gathers_classes;
  return std::move(reader).finish(spec, own, std::move(notes));
}

Result<std::vector<std::uint8_t>> picture_for(const std::vector<std::size_t>& input, ByteView bytes,
                                              const std::string& file) {
  if (auto fits = check_input(input); !fits)
    return Error{ErrorKind::Mismatch, file + ": " + fits.error().message};
  return read_picture(bytes, file, {input[0], input[1], input[2]});
}

Result<PictureSurvey> survey_pictures(const std::string& path, const DataFiles& files,
                                      std::size_t tried_max) {
  auto tree = find_pictures(path, Part::Train, files.list);
  if (!tree) return tree.error();
  unite_classes(*tree);
  if (tree->size() == 0) return no_pictures(*tree, true);
  PictureSurvey survey;
  survey.path = tree->path;
  survey.pictures = tree->size();
  const std::size_t step = (survey.pictures + tried_max - 1) / tried_max;
  std::size_t next = 0;
  for (const PictureClass& each : tree->classes) {
    survey.classes.push_back(
        (each.name.empty() ? "(not in a folder)" : composed(to_utf8(each.name, nullptr))) + "  " +
        std::to_string(each.pictures.size()));
    for (std::size_t i = 0; i < each.pictures.size(); ++i, ++next) {
      if (next % step != 0) continue;
      ++survey.tried;
      const std::string file = each.path + each.pictures[i];
      const auto bytes = files.read(file);
      const auto read = bytes ? read_picture(*bytes, file, {1, 8, 8})
                              : Result<std::vector<std::uint8_t>>(bytes.error());
      if (!read) survey.problems.push_back(read.error().message);
    }
  }
  return survey;
}

}  // namespace signet

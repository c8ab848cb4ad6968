// Numbers the labels that are texts: cells of a table, or names of files or folders.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/arrays/feature_array.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/features/step.hpp"
#include "core/input/features/unlearned_classes.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

constexpr std::string_view kClassesExample = R"(["off", "on"])";
constexpr std::size_t kSpellingsMax = std::size_t{1} << 17;

std::string name_the_classes(std::string_view example) {
  return "to use the same class names on every board, list them in the job, as in classes = " +
         std::string(example) + ", or set classes = \"gather\"";
}

class LabelStep final : public RowFilter {
 public:
  LabelStep(Reading& reading, RowSink& next) : RowFilter(reading, next) {
    for (const std::string& name : spec().class_names) add_class(name);
  }

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    column_ = layout.label_column;
    column_text_ = layout.label_column_text;
    if (source_ == LabelSource::File) of_path_ = label_of_file(file_, spec().class_names);
    if (source_ == LabelSource::Folder) {
      const std::string folder = folder_part(file_);
      of_path_ = name_part(folder.substr(0, folder.find_last_not_of('/') + 1));
    }
    if (source_ != LabelSource::Column && of_path_.find_first_not_of('.') == std::string::npos)
      return error_in({file_}, ErrorKind::Mismatch,
                      "the path gives no label, although data.label_from takes labels from paths",
                      source_ == LabelSource::File ? "name the file after its class"
                                                   : "put the file in a folder named after its "
                                                     "class, and include that folder in the path");
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (source_ != LabelSource::Column) row.label_text = of_path_;
    if (!row.label_text || row.problem) return RowFilter::add(row);
    auto known = spellings_.find(*row.label_text);
    if (known == spellings_.end()) {
      if (row.unfinished && column_ > 0 && is_cut(*row.label_text)) {
        row.problem =
            in_label(row, {ErrorKind::Malformed, "the file ends in the middle of the label"});
        return RowFilter::add(row);
      }
      if (spellings_.size() == kSpellingsMax && has_independent_rows(spec())) spellings_.clear();
      if (spellings_.size() == kSpellingsMax)
        return in_label(row, make_error(ErrorKind::Mismatch,
                                        "there are more than " + std::to_string(kSpellingsMax) +
                                            " different labels",
                                        "check data.label"));
      known = spellings_.emplace(*row.label_text, Spelling{number_of(*row.label_text)}).first;
    }
    Spelling& spelling = known->second;
    row.label = spelling.number.value_or(-1);
    if (row.label >= 0) unlearned_.count_learned();
    if (spelling.number) return RowFilter::add(row);
    // The label of an unfinished line may be the start of a known one.
    if (unlearned_.are_left_out() && column_ > 0 && !row.unfinished) {
      unlearned_.count_unlearned(name_of_label(*row.label_text));
      return RowFilter::add(row);
    }
    row.problem = in_label(row, unknown(*row.label_text));
    if (has_independent_rows(spec())) return RowFilter::add(row);
    if (column_ == 0) return *row.problem;
    // A repeated unknown label is a class that the job lacks, not an error of one line.
    if (++spelling.rows == 1) spelling.first = row.problem;
    if (spelling.rows == 3 && lacking_) lacking_ = *spelling.first;
    return RowFilter::add(row);
  }

  Status finish() override {
    if (auto has_others = unlearned_.finish(); !has_others) return has_others;
    Status finished = lacking_ ? RowFilter::finish() : lacking_;
    if (finished || finished.error().cause != Cause::UnnamedClass) return finished;
    return with_remedy(without_remedy(finished.error()), name_the_classes(classes_found()));
  }

 private:
  struct Spelling {
    std::optional<std::int32_t> number;  ///< -1: missing; none: unknown
    std::size_t rows = 0;
    std::optional<Error> first = {};
  };

  std::vector<std::string>& classes() const { return reading().found.notes.classes; }
  Error in_label(const InputRow& row, const Error& error) const {
    if (column_ == 0) return with_place({file_}, error);
    return with_place({file_, row.line, column_}, with_prefix(column_text_ + ": ", error));
  }

  std::int32_t add_class(const std::string& name) {
    const auto number = static_cast<std::int32_t>(classes().size());
    classes().push_back(name);
    numbers_[composed(name)] = number;
    numbers_.emplace(plain_word(name), number);
    similar_.emplace(lower_case(composed(name)), number);
    return number;
  }

  bool is_cut(std::string_view text) const {
    return spec().gathers_classes && !text.empty() && !whole_number(text) &&
           !numbers_.contains(std::string(text)) &&
           std::ranges::any_of(classes(),
                               [&](const std::string& name) { return name.starts_with(text); });
  }

  static std::string name_of_label(std::string_view text) { return composed(trimmed(text)); }

  std::optional<std::int32_t> number_of(std::string_view text) {
    if (!is_utf8(text)) return std::nullopt;
    const bool is_cell = column_ > 0;
    const std::string name = is_cell ? plain_word(name_of_label(text)) : name_of_label(text);
    if (missing_.has(text) && std::ranges::count(spec().class_names, name) == 0) return -1;
    if (const auto found = numbers_.find(name); found != numbers_.end()) return found->second;
    const auto number = whole_number(name);
    const bool numbered = classes().empty() && !spec().gathers_classes;
    if (numbered && number && *number >= 0 && *number <= largest_label(spec().classes))
      return static_cast<std::int32_t>(*number);
    const std::string lower = lower_case(name);
    const auto similar = similar_.find(lower);
    if (!spec().gathers_classes && similar_.count(lower) == 1) return similar->second;
    if (const auto value = parse_number(name); value && missing_.has(*value)) return -1;
    // pandas, too, takes these for words, and "None" for a missing value.
    const bool word =
        spec().gathers_classes && (name == "none" || lower == "nil" || lower == "missing");
    if (is_cell && is_missing(name) && !word) {
      if (spec().gathers_classes && lower == "none")
        reading().remark(
            "the label " + quoted_text(name) +
            " is treated as missing; if it is a class, list the classes in data.classes");
      return -1;
    }
    if (!spec().gathers_classes) return std::nullopt;
    if (is_cell && word)
      reading().remark("the label " + quoted_text(name) +
                       " is treated as a class; if it means missing, add it to data.missing");
    if (similar != similar_.end())
      reading().remark("the labels " +
                       names_text({classes()[static_cast<std::size_t>(similar->second)], name}) +
                       " differ only in letter case, but count as two classes; to merge them, list "
                       "the classes in data.classes");
    return add_class(name);
  }

  Error unknown(std::string_view label) const {
    const std::string start =
        (column_ == 0 && source_ != LabelSource::File ? "the folder " : "the label ") +
        quoted_text(label);
    if (!is_utf8(label))  // The table has checked its cells, so this label is from a path.
      return make_error(ErrorKind::Mismatch, start + " is not valid UTF-8",
                        source_ == LabelSource::File ? "rename the file" : "rename the folder",
                        Cause::UnknownClass);
    if (!classes().empty())
      return make_error(
          ErrorKind::Mismatch, start + " is none of the job's classes " + names_text(classes()),
          "correct the name, or add it to data.classes in the job", Cause::UnknownClass);
    const std::string range = "0 to " + std::to_string(largest_label(spec().classes));
    if (whole_number(label))
      return make_error(ErrorKind::Mismatch, start + " is outside " + range,
                        "number the classes from 0, or correct data.classes in the job",
                        Cause::UnknownClass);
    return make_error(column_ == 0 ? ErrorKind::Mismatch : ErrorKind::Malformed,
                      start + " is not a number from " + range, name_the_classes(kClassesExample),
                      Cause::UnnamedClass);
  }

  /// The labels as the value of data.classes, for users to copy, if they are few and plain.
  std::string classes_found() const {
    std::vector<std::string> words;
    for (const auto& [word, spelling] : spellings_)
      if (spelling.number != -1) words.push_back(word);
    const auto is_plain = [](const std::string& word) {
      return word.size() <= 64 && std::ranges::all_of(word, [](char c) {
               return c >= ' ' && c <= '~' && c != '"' && c != '\\';
             });
    };
    if (words.size() < 2 || words.size() > 20 || !std::ranges::all_of(words, is_plain))
      return std::string(kClassesExample);
    sort_classes(words);
    std::string list;
    for (const std::string& word : words) list += (list.empty() ? "[\"" : ", \"") + word + "\"";
    return list + "]";
  }

  MissingCodes missing_{spec().missing_codes};
  LabelSource source_ = spec().table.label_from;
  std::string file_, column_text_, of_path_;
  std::size_t column_ = 0;  // 0: the path gives the label
  std::map<std::string, Spelling, std::less<>> spellings_;
  std::map<std::string, std::int32_t> numbers_;
  std::multimap<std::string, std::int32_t> similar_;  // by their names in lower case
  UnlearnedClasses unlearned_{reading()};
  Status lacking_;
};

}  // namespace

std::unique_ptr<RowSink> make_labels(Reading& reading, RowSink& next) {
  const bool needed = reading.has_labels() && !takes_labels_from_periods(reading.spec);
  return needed ? std::make_unique<LabelStep>(reading, next) : nullptr;
}

}  // namespace signet

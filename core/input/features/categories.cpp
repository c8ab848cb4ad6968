// Appends an input of 0 or 1 for each word of data.categories, and collects the words that are
// still to be gathered. An unknown word counts as missing, because a model that has
// never seen a row of zeros may answer it with anything.
#include <cmath>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/features/step.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

struct SpellingHash : std::hash<std::string_view> {
  using is_transparent = void;  // NOLINT(readability-identifier-naming): the standard's name
};

/// The words of one column.
class Vocabulary {
 public:
  static constexpr std::int32_t kMissing = -1, kUnknown = -2;

  Vocabulary(const Category& category, const DataSpec& spec)
      : category_(category), missing_(spec.missing_codes) {
    for (const std::string& word : category.words) {
      const auto number = static_cast<std::int32_t>(similar_.size());
      numbers_.emplace(plain_word(composed(word)), number);
      similar_.emplace(lower_case(composed(word)), number);
    }
  }

  const Category& category() const { return category_; }
  const std::set<std::string>& gathered() const { return gathered_; }

  /// Appends the inputs for a cell. Fails with Mismatch past the limits of gathered words.
  Status append(std::string_view cell, std::vector<float>& values) {
    constexpr std::size_t spellings_max = 4096;
    const auto known = spellings_.find(cell);
    const std::int32_t number = known != spellings_.end() ? known->second : number_of(cell);
    if (known == spellings_.end()) {
      if (spellings_.size() < spellings_max) spellings_.emplace(cell, number);
      if (number == kUnknown && category_.words.empty()) return gather(word_of(cell));
    }
    if (category_.words.empty()) return {};
    ++cells_;
    if (number == kUnknown && ++unknown_ == 1) first_unknown_ = word_of(cell);
    const std::size_t first = values.size();
    const bool is_missing_word = number == kMissing || (number == kUnknown && !is_flag());
    values.resize(first + category_.words.size(), is_missing_word ? NAN : 0.0F);
    if (number >= 0) values[first + static_cast<std::size_t>(number)] = 1;
    return {};
  }

  /// "" if all words were known. `counted` adds their number.
  std::string remark(bool counted) const {
    if (unknown_ == 0) return "";
    return (counted ? std::to_string(unknown_) + " of " + std::to_string(cells_) + " " : "") +
           "rows have a word in column " + quoted_text(category_.column) +
           " that data.categories does not list, such as " + quoted_text(first_unknown_) +
           (is_flag()
                ? "; in these rows, the model gets 0 for this column"
                : "; unlisted words count as missing values, so the model gets average inputs for "
                  "this column");
  }

 private:
  /// A single word, such as "on", would give a constant input if all others were missing.
  bool is_flag() const { return category_.words.size() == 1; }

  static std::string word_of(std::string_view cell) { return plain_word(composed(trimmed(cell))); }

  std::int32_t number_of(std::string_view cell) const {
    const std::string word = word_of(cell);
    if (missing_.has(cell)) return kMissing;
    if (const auto found = numbers_.find(word); found != numbers_.end()) return found->second;
    if (const std::string lower = lower_case(word); similar_.count(lower) == 1)
      return similar_.find(lower)->second;
    if (const auto value = parse_number(word); value && missing_.has(*value)) return kMissing;
    // As for labels, "none" is a word and "None" a missing value.
    return is_missing(word) && word != "none" ? kMissing : kUnknown;
  }

  Status gather(std::string word) {
    const bool is_long = word.size() > kCategoryWordBytesMax;
    gathered_.insert(std::move(word));
    if (!is_long && gathered_.size() <= kCategoryWordsMax) return {};
    return make_error(
        ErrorKind::Mismatch,
        "column " + quoted_text(category_.column) + " has " +
            (is_long ? "a word of more than " + std::to_string(kCategoryWordBytesMax) + " bytes"
                     : "more than " + std::to_string(kCategoryWordsMax) + " different words") +
            ", which is over the limit for a category column",
        "list the words that matter in data.categories, or move the column to data.ignore");
  }

  const Category& category_;
  MissingCodes missing_;
  std::map<std::string, std::int32_t, std::less<>> numbers_;
  std::unordered_map<std::string, std::int32_t, SpellingHash, std::equal_to<>> spellings_;
  std::multimap<std::string, std::int32_t> similar_;  // by the words in lower case
  std::set<std::string> gathered_;
  std::string first_unknown_;
  std::uint64_t cells_ = 0, unknown_ = 0;
};

class CategoryStep final : public RowFilter {
 public:
  CategoryStep(Reading& reading, RowSink& next) : RowFilter(reading, next) {
    for (const Category& category : spec().table.categories)
      columns_.emplace_back(category, spec());
  }

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    // Arrays have no words, and must contain these features.
    if (!layout.has_words) return RowFilter::begin(layout);
    RowLayout wider = layout;
    for (std::string& name : category_feature_names(spec().table))
      wider.columns.push_back(std::move(name));
    wider.shape = {wider.columns.size()};
    return RowFilter::begin(wider);
  }

  Status add(InputRow& row) override {
    if (row.words.empty()) return RowFilter::add(row);
    values_.clear();
    append_floats(row.features, values_);
    for (std::size_t i = 0; i < columns_.size(); ++i)
      if (auto done = columns_[i].append(row.words[i], values_); !done)
        return with_place({file_, row.line}, done.error());
    row.features = std::span<const float>(values_);
    row.words = {};
    return RowFilter::add(row);
  }

  Status idle() override {
    report(false);  // A pipe may never end.
    return RowFilter::idle();
  }

  Status finish() override {
    report(true);
    for (const Vocabulary& column : columns_)
      if (column.category().words.empty())
        reading().found.notes.words[column.category().column].assign(column.gathered().begin(),
                                                                     column.gathered().end());
    return RowFilter::finish();
  }

 private:
  void report(bool counted) {
    for (const Vocabulary& column : columns_)
      if (const std::string text = column.remark(counted); !text.empty()) reading().remark(text);
  }

  std::vector<Vocabulary> columns_;
  std::string file_;
  std::vector<float> values_;
};

}  // namespace

std::unique_ptr<RowSink> make_categories(Reading& reading, RowSink& next) {
  return reading.spec.table.categories.empty() ? nullptr
                                               : std::make_unique<CategoryStep>(reading, next);
}

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "core/data/settings/sizes.hpp"
#include "core/data/settings/spec.hpp"

/// The types of the values of data keys. core/job/data_keys.cpp converts each type to and from
/// TOML, and core/model/file/data_card.cpp to and from the metadata of a model file.
namespace signet::key_type {

/// A member of DataSpec or of one of its parts, such as &SeriesSpec::gap_s.
template <typename T>
class Field {
 public:
  template <typename Part>
  Field(T Part::* member)  // NOLINT: implicit
      : find_([member](DataSpec& data) -> T& {
          const auto parts = std::tie(data, data.series, data.table, data.media, data.media.sound);
          return std::get<Part&>(parts).*member;
        }) {}

  T& in(DataSpec& data) const { return find_(data); }
  const T& in(const DataSpec& data) const { return find_(const_cast<DataSpec&>(data)); }

 private:
  std::function<T&(DataSpec&)> find_;
};

/// One of some words, or a list of them if the member is a vector.
struct Word {
  template <typename T>
  using Choices = std::vector<std::pair<std::string_view, std::type_identity_t<T>>>;

  /// The default of the member needs no word.
  template <typename T, typename Part>
  Word(T Part::* member, const Choices<T>& choices) {
    for (const auto& choice : choices) words.emplace_back(choice.first);
    const Field<T> field(member);
    choose = [=](DataSpec& data, std::size_t word) { field.in(data) = choices[word].second; };
    chosen = [=](const DataSpec& data) { return words_of<T>({&field.in(data), 1}, choices); };
  }
  template <typename T, typename Part>
  Word(std::vector<T> Part::* member, const Choices<T>& choices) : is_list(true) {
    for (const auto& choice : choices) words.emplace_back(choice.first);
    const Field<std::vector<T>> field(member);
    choose = [=](DataSpec& data, std::size_t word) {
      field.in(data).push_back(choices[word].second);
    };
    chosen = [=](const DataSpec& data) { return words_of<T>(field.in(data), choices); };
  }

  std::vector<std::string> words;
  bool is_list = false;
  /// Sets the member to the value of words[word], or appends that value to a list.
  std::function<void(DataSpec&, std::size_t word)> choose;
  /// The words for the value of the member.
  std::function<std::vector<std::string>(const DataSpec&)> chosen;

 private:
  template <typename T>
  static std::vector<std::string> words_of(std::span<const T> values, const Choices<T>& choices) {
    std::vector<std::string> found;
    for (const T& value : values)
      for (const auto& choice : choices)
        if (choice.second == value) found.emplace_back(choice.first);
    return found;
  }
};

/// The texts that a job may have; by default, names of columns.
struct TextLimit {
  static bool is_name(std::string_view text) { return !text.empty() && text.size() <= 256; }
  static TextLimit of_classes() {
    return {"a class's name of 1 to 1,000 bytes", [](std::string_view text) {
              return !text.empty() && text.size() <= kClassNameBytesMax;
            }};
  }

  const char* allowed = "a column's name of 1 to 256 bytes";
  bool (*accepts)(std::string_view) = is_name;  ///< null: any text
};

struct Text {
  Field<std::string> field;
  TextLimit limit = {};
};

/// A list of different texts.
struct Texts {
  /// Whether a job may have "a" in place of ["a"], and whether its canonical text has that form.
  enum class Single { Refused, Accepted, Written };

  Field<std::vector<std::string>> field;
  TextLimit limit = {};
  Single single = Single::Refused;
  bool accepts_numbers = false;  ///< in place of their texts
  std::size_t count_max = SIZE_MAX;
  /// If it is set, a job may have { log = "a" } in place of "a", which also adds "a" to this list.
  std::optional<Field<std::vector<std::string>>> logarithms = {};
};

struct Integer {
  Field<std::size_t> field;
  std::int64_t low, high;
  const char* unit = "";
};

struct Integers {
  Field<std::vector<std::size_t>> field;
  std::int64_t low, high;
  const char* form;  ///< describes the lists that `accepts` takes
  bool (*accepts)(std::span<const std::size_t>);
};

struct Number {
  Field<double> field;
  double low, high;
  const char* unit = "";
  bool above_low = false;  ///< `low` is excluded
};

/// A text such as "5min". With `rows`, an integer is a number of rows instead, which a model file
/// has under the key's name plus "_rows". That key, data.ahead, may also have several steps.
struct TimeSpan {
  static constexpr std::int64_t kRowsMax = 1'000'000;

  Field<std::int64_t> ms;
  std::optional<Field<std::size_t>> rows = {};
};

/// Columns with their words.
struct Categories {
  Field<std::vector<Category>> field;
};

/// Such as { rows = 50, step = 10 }. Each member is a key of its own, such as data.window.rows.
struct Table {};

using Any = std::variant<Word, Text, Texts, Integer, Integers, Number, TimeSpan, Categories, Table>;

}  // namespace signet::key_type

#include "core/job/table_keys.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace signet {
namespace table_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;

// These keys are written only if they are set, so that earlier versions can read all other jobs.

config::TextRule name_rule() {
  return {"a column's name of 1 to 256 bytes",
          [](std::string_view text) { return !text.empty() && text.size() <= 256; }};
}

config::TextRule word_rule() {
  return {
      "a word of 1 to " + std::to_string(kCategoryWordBytesMax) + " bytes",
      [](std::string_view text) { return !text.empty() && text.size() <= kCategoryWordBytesMax; }};
}

std::string texts_of(std::vector<std::string> texts) {
  for (std::string& text : texts) text = config::toml_text(text);
  return "[" + config::join(texts) + "]";
}

void read_category(const config::Entry& entry, const Place& place, std::vector<Category>& all) {
  const Place inside{place.problems, place.path + "." + config::printable(entry.key), entry.line};
  if (!config::read_text(Value{entry.key, entry.line}, name_rule(), inside)) return;
  auto words = config::read_texts(entry.value, word_rule(), inside);
  if (!words) return;
  if (words->size() > kCategoryWordsMax)
    return inside.refuse("has " + std::to_string(words->size()) + " words; allowed: at most " +
                         std::to_string(kCategoryWordsMax) + ", so list those that matter");
  all.push_back({entry.key, *std::move(words)});
}

void read_categories(Job& job, const Value& value, const Place& place) {
  std::vector<Category> all;
  if (const auto* table = std::get_if<config::Table>(&value.data)) {
    for (const config::Entry& entry : *table) read_category(entry, place, all);
  } else if (const auto columns = config::read_texts(value, name_rule(), place)) {
    for (const std::string& column : *columns) all.push_back({column});
  }
  std::ranges::sort(all, {}, &Category::column);
  job.data.table.categories = std::move(all);
}

std::string categories_text(const Job& job) {
  std::vector<std::string> columns, entries;
  bool has_words = false;
  for (const auto& [column, words] : job.data.table.categories) {
    columns.push_back(column);
    entries.push_back(config::toml_text(column) + " = " + texts_of(words));
    has_words = has_words || !words.empty();
  }
  if (has_words) return "{ " + config::join(entries) + " }";
  return columns.empty() ? "" : texts_of(columns);
}

Key<Job> categories_key() {
  KeyInfo info{"data.categories",
               "Categorical columns and their values, which are one-hot encoded. If only the "
               "columns are listed, the values are collected from all boards before the run (csv).",
               R"({ wind = ["N", "E", "S", "W"] })"};
  info.type = "table or list of texts";
  info.allowed = "at most " + std::to_string(kCategoryWordsMax) + " words a column";
  return {info, read_categories, categories_text};
}

Key<Job> header_key() {
  KeyInfo info{"data.header", "Names of all columns of files that have no header (csv).",
               R"(["time", "celsius", "state"])"};
  info.type = "list of texts";
  info.allowed = name_rule().allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (auto names = config::read_texts(value, name_rule(), place))
              job.data.table.header = *std::move(names);
          },
          [](const Job& job) {
            return job.data.table.header.empty() ? std::string() : texts_of(job.data.table.header);
          }};
}

Key<Job> label_from_key() {
  static const std::vector<std::string> words{"column", "file", "folder"};
  KeyInfo info{"data.label_from",
               "Source of the labels: the column data.label, the file name (walk_01.csv) or the "
               "folder name (csv).",
               "\"file\""};
  info.type = "word";
  info.allowed = config::join(words);
  info.default_text = "\"column\"";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.data.table.label_from = static_cast<LabelSource>(*word);
          },
          [](const Job& job) {
            const auto word = static_cast<std::size_t>(job.data.table.label_from);
            return word == 0 ? std::string() : config::toml_text(words[word]);
          }};
}

Key<Job> interval_key() {
  static const config::TextRule rule{
      "a time such as \"30s\", \"5min\" or \"1h\"",
      [](std::string_view text) { return parse_time_span(text).has_value(); }};
  KeyInfo info{"data.interval",
               "Combine the readings in each interval of this length into one row. A long table "
               "(one line per reading) gets one column per sensor (csv).",
               "\"5min\""};
  info.type = "text";
  info.allowed = rule.allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto text = config::read_text(value, rule, place))
              job.data.table.interval_ms = parse_time_span(*text).value_or(0);
          },
          [](const Job& job) {
            const std::int64_t ms = job.data.table.interval_ms;
            return ms == 0 ? std::string() : config::toml_text(time_span_text(ms));
          }};
}

Key<Job> sensor_column_key() {
  KeyInfo info{"data.sensor_column",
               "Column of a long table that names the sensor, or several columns whose values are "
               "joined with dots; by default found by its name (csv).",
               "\"device\""};
  info.type = "text or list of texts";
  info.allowed = name_rule().allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            const bool one = std::holds_alternative<std::string>(value.data);
            if (auto names = config::read_texts(
                    one ? Value{config::List{value}, value.line} : value, name_rule(), place))
              job.data.table.sensor_columns = *std::move(names);
          },
          [](const Job& job) {
            const std::vector<std::string>& names = job.data.table.sensor_columns;
            return names.empty() ? std::string() : texts_of(names);
          }};
}

Key<Job> value_column_key() {
  KeyInfo info{"data.value_column",
               "Column of a long table with the value of a reading; by default found by its name "
               "(csv).",
               "\"measured\""};
  info.type = "text";
  info.allowed = name_rule().allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (auto name = config::read_text(value, name_rule(), place))
              job.data.table.value_column = *std::move(name);
          },
          [](const Job& job) {
            const std::string& name = job.data.table.value_column;
            return name.empty() ? std::string() : config::toml_text(name);
          }};
}

}  // namespace table_keys_detail

void add_table_keys(config::KeyTable<Job>& keys) {
  namespace detail = table_keys_detail;
  keys.custom(detail::categories_key());
  keys.custom(detail::header_key());
  keys.custom(detail::label_from_key());
  keys.custom(detail::interval_key());
  keys.custom(detail::sensor_column_key());
  keys.custom(detail::value_column_key());
}

}  // namespace signet

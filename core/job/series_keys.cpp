#include "core/job/series_keys.hpp"

#include <string>
#include <vector>

namespace signet {
namespace series_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;

constexpr std::int64_t kWindowMax = 65536;

// Only written if they are set, so that earlier versions can read all other jobs.

void read_window(Job& job, const Value& value, const Place& place) {
  const auto* table = std::get_if<config::Table>(&value.data);
  if (table == nullptr)
    return place.refuse("is " + std::string(config::kind_name(value)) +
                        "; expected a table such as { rows = 50, step = 10 }");
  for (const config::Entry& entry : *table) {
    const Place inside{place.problems, place.path + "." + config::printable(entry.key), entry.line};
    if (entry.key != "rows" && entry.key != "step") {
      inside.refuse("unknown key of data.window; it has rows and step");
    } else if (const auto rows =
                   config::read_integer(entry.value, {1, kWindowMax, "rows"}, inside)) {
      (entry.key == "rows" ? job.data.series.rows : job.data.series.step) =
          static_cast<std::size_t>(*rows);
    }
  }
  const bool has_rows = std::ranges::any_of(*table, [](const auto& e) { return e.key == "rows"; });
  if (!has_rows) place.refuse("lacks rows, such as { rows = 50, step = 10 }");
}

Key<Job> window_key() {
  KeyInfo info{"data.window",
               "Sliding window: each sample has `rows` consecutive rows, and a new one starts "
               "every `step` rows (csv, npy). model.input is then [features, rows].",
               "{ rows = 50, step = 10 }"};
  info.type = "table";
  info.allowed = "rows: 1 to 65536 rows; step: the same, default 1";
  return {info, read_window, [](const Job& job) {
            const SeriesSpec& series = job.data.series;
            if (!series.windows()) return std::string();
            return "{ rows = " + std::to_string(series.rows) +
                   ", step = " + std::to_string(series.step) + " }";
          }};
}

void read_ahead(Job& job, const Value& value, const Place& place) {
  constexpr std::int64_t rows_max = 1'000'000;
  SeriesSpec& series = job.data.series;
  const auto* text = std::get_if<std::string>(&value.data);
  if (text == nullptr) {
    if (const auto rows = config::read_integer(value, {1, rows_max, "rows"}, place))
      series.ahead_rows = static_cast<std::size_t>(*rows);
  } else if (const auto ms = parse_time_span(*text)) {
    series.ahead_ms = *ms;
  } else {
    place.refuse("is " + config::quoted(*text) +
                 R"(; allowed: a time such as "90s", "15min", "24h" or "7d", or a number of rows)");
  }
}

Key<Job> ahead_key() {
  KeyInfo info{"data.ahead",
               "Forecast horizon: predict the targets this long, or this many rows, after a "
               "window's last row. Past values of the targets are also inputs (csv).",
               "\"24h\""};
  info.type = "text or integer";
  info.allowed = "a time in ms, s, min, h, d or w, or 1 to 1000000 rows";
  return {info, read_ahead, [](const Job& job) {
            const SeriesSpec& series = job.data.series;
            if (series.ahead_ms > 0) return config::toml_text(time_span_text(series.ahead_ms));
            return series.ahead_rows > 0 ? std::to_string(series.ahead_rows) : std::string();
          }};
}

Key<Job> group_key() {
  static const config::TextRule rule{
      "a column's name of 1 to 256 bytes",
      [](std::string_view text) { return !text.empty() && text.size() <= 256; }};
  KeyInfo info{"data.group",
               "Column that identifies the series of a row, such as the name of a machine: windows "
               "never mix series (csv).",
               "\"machine\""};
  info.type = "text";
  info.allowed = rule.allowed;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (auto name = config::read_text(value, rule, place))
              job.data.series.group_column = std::move(*name);
          },
          [](const Job& job) {
            const std::string& name = job.data.series.group_column;
            return name.empty() ? std::string() : config::toml_text(name);
          }};
}

Key<Job> gap_key() {
  static const config::NumberRange range{0, 1e9, "s", true};
  KeyInfo info{
      "data.gap_s",
      "Maximum time between two rows of a window; a longer gap begins a new series. With "
      "data.interval, also the longest time without readings that is filled with rows (csv).",
      "5"};
  info.type = "number";
  info.allowed = config::allowed_text(range);
  info.unit = "s";
  info.default_text = "3 times the median interval";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto seconds = config::read_number(value, range, place))
              job.data.series.gap_s = *seconds;
          },
          [](const Job& job) {
            const double seconds = job.data.series.gap_s;
            return seconds == 0 ? std::string() : config::toml_number(seconds);
          }};
}

const std::vector<std::string>& time_words() {
  static const std::vector<std::string> words{"hour", "weekday"};
  return words;
}

void read_time_features(Job& job, const Value& value, const Place& place) {
  const auto texts = config::read_texts(value, {}, place);
  if (!texts) return;
  job.data.series.time_features.clear();
  for (const std::string& text : *texts)
    if (const auto word = config::read_word(Value{text, value.line}, time_words(), place))
      job.data.series.time_features.push_back(*word == 0 ? TimeFeature::Hour
                                                         : TimeFeature::Weekday);
}

Key<Job> time_key() {
  KeyInfo info{"data.time",
               "Features derived from the rows' times, as written in the file: sine and cosine of "
               "each (csv).",
               "[\"hour\", \"weekday\"]"};
  info.type = "list of words";
  info.allowed = "each one of " + config::join(time_words());
  return {
      info, read_time_features, [](const Job& job) {
        std::vector<std::string> words;
        for (const TimeFeature feature : job.data.series.time_features)
          words.push_back(config::toml_text(time_words()[feature == TimeFeature::Hour ? 0 : 1]));
        return words.empty() ? std::string() : "[" + config::join(words) + "]";
      }};
}

void read_time_columns(Job& job, const Value& value, const Place& place) {
  const bool one = std::holds_alternative<std::string>(value.data);
  auto names = config::read_texts(one ? Value{config::List{value}, value.line} : value, {}, place);
  if (!names) return;
  if (names->size() > 2) return place.refuse("can name at most two columns: date and time of day");
  job.data.series.time_columns = std::move(*names);
}

Key<Job> time_column_key() {
  KeyInfo info{"data.time_column",
               "Column with the times of the rows, or the columns of date and time of day; by "
               "default they are found by their contents (csv).",
               "\"timestamp\""};
  info.type = "text or list of texts";
  info.allowed = "one or two names of columns";
  return {info, read_time_columns, [](const Job& job) {
            std::vector<std::string> names = job.data.series.time_columns;
            for (std::string& name : names) name = config::toml_text(name);
            return names.size() > 1 ? "[" + config::join(names) + "]" : config::join(names);
          }};
}

Key<Job> dates_key() {
  static const std::vector<std::string> words{"day_first", "month_first"};
  KeyInfo info{"data.dates",
               "Order of day and month in dates such as 05/06/2024; required to derive the weekday "
               "from such dates (csv).",
               "\"day_first\""};
  info.type = "word";
  info.allowed = config::join(words);
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.data.series.dates = *word == 0 ? DateOrder::DayFirst : DateOrder::MonthFirst;
          },
          [](const Job& job) {
            if (job.data.series.dates == DateOrder::Unknown) return std::string();
            return config::toml_text(words[job.data.series.dates == DateOrder::DayFirst ? 0 : 1]);
          }};
}

}  // namespace series_keys_detail

void add_series_keys(config::KeyTable<Job>& keys) {
  namespace detail = series_keys_detail;
  keys.custom(detail::window_key());
  keys.custom(detail::ahead_key());
  keys.custom(detail::group_key());
  keys.custom(detail::gap_key());
  keys.custom(detail::time_key());
  keys.custom(detail::time_column_key());
  keys.custom(detail::dates_key());
}

std::size_t columns_count(const Job& job) {
  std::size_t inputs = 1;
  for (const std::size_t extent : job.model.input) inputs *= extent;
  return job.data.series.windows() ? inputs / job.data.series.rows : inputs;
}

}  // namespace signet

#include "core/predict/prediction_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <span>
#include <vector>

#include "core/data/derived_names.hpp"
#include "core/data/media_words.hpp"

namespace signet {
namespace prediction_text_detail {

constexpr int kDigits = 6;  // about the precision of a float32 model

std::string number_text(double value, int precision) {
  std::array<char, 32> digits;
  const auto [end, code] = std::to_chars(digits.data(), digits.data() + digits.size(), value,
                                         std::chars_format::general, precision);
  return std::string(digits.data(), end);
}

/// A name and its value: text in quotes, or a number without.
struct Field {
  std::string name, value;
  bool is_text = false;
};

std::string value_text(double value, int precision = kDigits) {
  return std::isfinite(value) ? number_text(value, precision) : std::string();
}

Field number_field(std::string name, double value) {
  return {std::move(name), value_text(value), false};
}

std::vector<Field> class_fields(const ModelCard& card, const PredictionFormat& format,
                                const Predictions& found, std::size_t sample) {
  const std::size_t classes = found.outputs.size() / found.samples;
  const std::size_t best = most_likely(found, sample);
  const auto row = std::span(found.outputs).subspan(sample * classes, classes);
  std::vector<Field> fields{
      {"class", name_or_number(card.class_names, best), !card.class_names.empty()},
      number_field("probability", static_cast<double>(row[best]))};
  for (std::size_t i = 0; format.all_probabilities && i < classes; ++i)
    fields.push_back(
        number_field("p_" + name_or_number(card.class_names, i), static_cast<double>(row[i])));
  return fields;
}

std::vector<Field> target_fields(const ModelCard& card, const Predictions& found,
                                 std::size_t sample) {
  const std::size_t targets = found.outputs.size() / found.samples;
  std::vector<Field> fields;
  for (std::size_t i = 0; i < targets; ++i) {
    const auto value = static_cast<double>(found.outputs[sample * targets + i]);
    // The forecast of a meter differs from its reading only in the last digits.
    const bool precise = card.data.series.derive == Derive::Changes && std::abs(value) >= 1000;
    fields.push_back({name_or_number(card.data.target_columns, i),
                      value_text(value, precise ? kDigits + 2 : kDigits)});
  }
  for (std::size_t i = 0; card.data.series.derive == Derive::Changes && i < targets; ++i) {
    const std::size_t at = sample * targets + i;
    const bool is_last = at < found.is_last_value.size() && found.is_last_value[at];
    fields.push_back({name_or_number(card.data.target_columns, i) + "_source",
                      is_last ? "last_value" : "model", true});
  }
  return fields;
}

/// A list in JSON, and one text in CSV.
Field names_field(std::string name, const std::vector<std::string>& names, bool json) {
  std::string text;
  for (const std::string& each : names)
    text += (text.empty() ? "" : json ? ", " : " + ") + (json ? json_text(each) : each);
  return {std::move(name), json ? "[" + text + "]" : text, !json};
}

std::string column_text(const ModelCard& card, std::size_t column) {
  const std::string name = name_or_number(card.feature_names, column);
  return card.data.series.derives() ? source_columns(card.data, {name}).at(0) : name;
}

std::vector<Field> error_fields(const ModelCard& card, const PredictionFormat& format,
                                const Predictions& found, std::size_t sample) {
  constexpr std::array kPhases{"off", "start", "on", "end"};
  const double error = found.errors[sample];
  const double fixed = format.threshold.value_or(0);
  // Errors that are not finite count as above the threshold.
  const AlarmState alarm =
      found.alarms.empty() ? AlarmState{fixed, !(error <= fixed)} : found.alarms[sample];
  std::vector<Field> fields{number_field("score", error)};
  if (format.threshold) fields.push_back({"anomaly", alarm.is_anomaly ? "1" : "0", false});
  fields.push_back({"most_different", column_text(card, found.most_different[sample]),
                    !card.feature_names.empty()});
  if (!format.threshold || !card.has_running_inputs()) return fields;
  fields.push_back(number_field("threshold", alarm.threshold));
  fields.push_back({"alarm", kPhases[static_cast<std::size_t>(alarm.phase)], true});
  fields.push_back(names_field("causes", alarm.causes, format.json));
  return fields;
}

std::vector<Field> fields_of(const ModelCard& card, const PredictionFormat& format,
                             const Predictions& found, std::size_t sample) {
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy: return class_fields(card, format, found, sample);
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError: return target_fields(card, found, sample);
    case LossKind::Reconstruction: break;
  }
  return error_fields(card, format, found, sample);
}

/// The fields of a sample that could not be read.
std::vector<Field> blank_fields(const ModelCard& card, const PredictionFormat& format) {
  Predictions none;
  none.samples = 1;
  none.outputs.assign(std::max<std::size_t>(1, card.model.outputs), NAN);
  none.errors = {NAN};
  none.most_different = {0};
  auto fields = fields_of(card, format, none, 0);
  for (Field& field : fields) field.value.clear();
  return fields;
}

std::string json_line(const std::vector<Field>& fields) {
  std::string line = "{";
  for (const auto& [name, value, is_text] : fields) {
    if (line.size() > 1) line += ", ";
    line += json_text(name) + ": ";
    line += is_text ? json_text(value) : value.empty() ? "null" : value;
  }
  return line + "}\n";
}

template <typename Text>
std::string csv_line(const std::vector<Field>& fields, Text text) {
  std::string line;
  for (const Field& field : fields) {
    if (&field != fields.data()) line += ',';
    line += text(field);
  }
  return line.empty() ? "\"\"\n" : line + "\n";  // Readers of CSV skip empty lines.
}

std::string csv_value(const Field& field) {
  return field.is_text ? csv_field(field.value) : field.value;
}

Field time_field(std::string name, const std::optional<WrittenTime>& time) {
  const bool known = time && !time->is_ambiguous();
  return {std::move(name), known ? iso_text(*time) : "", known};
}

/// Fields that precede a prediction: its file, the end of its window, and its times.
std::vector<Field> place_fields(const ModelCard& card, const PredictionFormat& format,
                                const SamplePlace* end) {
  std::vector<Field> fields;
  if (format.file) fields.push_back({"file", *format.file, true});
  if (card.data.format == kAudioFormat)
    fields.push_back({"start_s", end != nullptr ? end->time_text : "", false});
  const SeriesSpec& series = card.data.series;
  if (end != nullptr && series.windows())
    fields.push_back({"line", std::to_string(end->line), false});
  // Rows of intervals are not those of the file.
  const bool combined = card.data.table.interval_ms > 0;
  if (end != nullptr && !series.group_column.empty())
    fields.push_back({series.group_column, end->group, true});
  if (format.times || series.forecasts() || combined)
    fields.push_back(time_field("time", end != nullptr ? end->time : std::nullopt));
  if (end != nullptr && series.forecasts())
    fields.push_back(time_field("forecast_time", end->forecast_time));
  return fields;
}

/// A user's column may have the name of another field. Then the earlier one gets "_" appended.
std::vector<Field> joined(std::vector<Field> fields, std::vector<Field> more) {
  if (fields.empty()) return more;
  for (auto field = fields.rbegin(); field != fields.rend(); ++field) {
    const auto is_equal = [&](const Field& other) { return other.name == field->name; };
    while (std::any_of(fields.rbegin(), field, is_equal) || std::ranges::any_of(more, is_equal))
      field->name += '_';
  }
  for (Field& field : more) fields.push_back(std::move(field));
  return fields;
}

}  // namespace prediction_text_detail

std::string csv_field(std::string_view text) {
  double number = 0;
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = code == std::errc() && end == text.data() + text.size();
  const bool is_formula =
      !is_number && text.find_first_of("=+-@\t\r") == 0;  // these begin a formula in spreadsheets
  std::string field = is_formula ? "'" : "";
  for (const char c : text) field.append(c == '"' ? 2 : 1, c);
  return text.find_first_of(",;\t\"\r\n") == std::string_view::npos ? field : '"' + field + '"';
}

std::string name_or_number(const std::vector<std::string>& names, std::size_t index) {
  return index < names.size() ? names[index] : std::to_string(index);
}

std::string prediction_header(const ModelCard& card, const PredictionFormat& format) {
  using namespace prediction_text_detail;
  if (format.json) return "";
  const SamplePlace any;
  const auto fields = joined(place_fields(card, format, &any), blank_fields(card, format));
  return csv_line(fields, [](const Field& field) { return csv_field(field.name); });
}

std::string prediction_lines(const ModelCard& card, const PredictionFormat& format,
                             const Predictions& predictions, std::span<const SamplePlace> ends) {
  using namespace prediction_text_detail;
  std::string text;
  for (std::size_t sample = 0; sample < predictions.samples; ++sample) {
    auto fields = fields_of(card, format, predictions, sample);
    fields = joined(place_fields(card, format, ends.empty() ? nullptr : &ends[sample]),
                    std::move(fields));
    text += format.json ? json_line(fields) : csv_line(fields, csv_value);
  }
  return text;
}

std::string unreadable_line(const ModelCard& card, const PredictionFormat& format,
                            const std::string& problem) {
  using namespace prediction_text_detail;
  if (format.json)
    return json_line(joined(place_fields(card, format, nullptr), {{"error", problem, true}}));
  const SamplePlace unknown;
  return csv_line(joined(place_fields(card, format, &unknown), blank_fields(card, format)),
                  csv_value);
}

}  // namespace signet

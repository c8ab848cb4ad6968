#include "core/model/file/model_card.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <span>
#include <string_view>

#include <nlohmann/json.hpp>

#include "core/data/array.hpp"
#include "core/model/file/media_card.hpp"
#include "core/model/layers/layer_type.hpp"
#include "core/model/shape.hpp"

namespace signet {
namespace model_card_detail {

using Json = nlohmann::ordered_json;

/// The limits of a job, so that a model file cannot request more memory than a job.
constexpr std::size_t kLayersMax = 1000, kExtentMax = 65536, kValuesMax = std::size_t{1} << 24;

constexpr std::string_view kExternal = layer_kind_name(LayerKind::External);
constexpr std::array kLossKinds = {LossKind::SoftmaxCrossEntropy, LossKind::MeanSquaredError,
                                   LossKind::Reconstruction};

/// The stride including its default, so that other programs need not know the default.
Json written_size(const LayerSpec& layer, const SizeKey& key) {
  if (key.resolved == nullptr) return layer.*key.field;
  const HeightWidth extent = key.resolved(layer);
  if (key.height == nullptr || extent.height == extent.width) return extent.width;
  return Json::array({extent.height, extent.width});
}

std::string text_of(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

/// The shortest decimals that are parsed to the same bits.
template <typename Number>
std::string list_text(std::span<const Number> numbers) {
  std::string text = "[";
  std::array<char, 64> digits;
  for (const Number number : numbers) {
    if (text.size() > 1) text += ", ";
    const auto [end, code] = std::to_chars(digits.data(), digits.data() + digits.size(), number);
    text.append(digits.data(), end);
  }
  return text + "]";
}

constexpr const char* kSharedLayers = "shared layers";

std::string layers_json(const std::vector<LayerSpec>& layers) {
  Json list = Json::array();
  for (const LayerSpec& layer : layers) {
    Json one = {{"type", layer_kind_name(layer.kind)}};
    const LayerType& type = layer_type(layer.kind);
    // The tensors of an external model give its size.
    if (layer.kind != LayerKind::External)
      for (const SizeKey& key : type.sizes) one[key.name] = written_size(layer, key);
    for (const FractionKey& key : type.fractions) one[key.name] = layer.*key.field;
    list.push_back(std::move(one));
  }
  return text_of(list);
}

/// Adds the settings of series, with the keys of the job file.
void add_series(Metadata& metadata, const SeriesSpec& series) {
  if (series.windows())
    metadata.emplace_back("window", text_of(Json{{"rows", series.rows}, {"step", series.step}}));
  if (!series.group_column.empty()) metadata.emplace_back("group", series.group_column);
  if (series.gap_s > 0) metadata.emplace_back("gap_s", text_of(Json(series.gap_s)));
  Json words = Json::array();
  for (const TimeFeature feature : series.time_features)
    words.push_back(feature == TimeFeature::Hour ? "hour" : "weekday");
  if (!words.empty()) metadata.emplace_back("time", text_of(words));
  if (series.dates != DateOrder::Unknown)
    metadata.emplace_back("dates",
                          series.dates == DateOrder::DayFirst ? "day_first" : "month_first");
}

void add_names(Metadata& metadata, const char* key, const std::vector<std::string>& names) {
  if (!names.empty()) metadata.emplace_back(key, text_of(Json(names)));
}
void add_numbers(Metadata& metadata, const char* key, const std::vector<float>& numbers) {
  if (!numbers.empty()) metadata.emplace_back(key, list_text(std::span(numbers)));
}

/// Adds the settings for reading files that differ from their defaults.
void add_reading(Metadata& metadata, const DataSpec& data) {
  add_names(metadata, "time_column", data.series.time_columns);
  add_names(metadata, "missing_codes", data.missing_codes);
  if (data.channels_last) metadata.emplace_back("channels", "last");
  if (data.unreadable_max != kUnreadableMax)
    metadata.emplace_back("bad_lines", text_of(Json(data.unreadable_max)));
  if (data.outliers != OutlierRule::Auto)
    metadata.emplace_back("outliers", data.outliers == OutlierRule::Keep ? "keep" : "replace");
}

/// Earlier versions ignore keys that they do not know, and would give such a model wrong inputs or
/// take its forecasts for present values. They refuse this name in place of "csv".
constexpr const char* kTableWithSteps = "table";

std::string format_name(const DataSpec& data) {
  const bool has_steps =
      data.series.forecasts() || !data.table.categories.empty() || data.table.interval_ms > 0;
  return has_steps ? kTableWithSteps : data.format;
}

void add_table(Metadata& metadata, const DataSpec& data) {
  const TableSpec& table = data.table;
  if (data.series.ahead_ms > 0)
    metadata.emplace_back("ahead", time_span_text(data.series.ahead_ms));
  if (data.series.ahead_rows > 0)
    metadata.emplace_back("ahead_rows", std::to_string(data.series.ahead_rows));
  Json categories = Json::object();
  for (const auto& [column, words] : table.categories) categories[column] = words;
  if (!categories.empty()) metadata.emplace_back("categories", text_of(categories));
  add_names(metadata, "header", table.header);
  if (table.label_from != LabelSource::Column)
    metadata.emplace_back("label_from", table.label_from == LabelSource::File ? "file" : "folder");
  if (table.interval_ms > 0) metadata.emplace_back("interval", time_span_text(table.interval_ms));
  add_names(metadata, "sensor_column", table.sensor_columns);
  if (!table.value_column.empty()) metadata.emplace_back("value_column", table.value_column);
}

std::string quantiles_json(const std::vector<ErrorQuantile>& quantiles) {
  Json list = Json::array();
  for (const auto& [share, error] : quantiles) list.push_back({share, error});
  return text_of(list);
}

// ---------------------------------------------------------------- reading

Error key_error(ErrorKind kind, std::string_view key, const std::string& what) {
  return {kind, "the model's metadata: " + std::string(key) + ": " + what};
}
Error malformed(std::string_view key, const std::string& what) {
  return key_error(ErrorKind::Malformed, key,
                   what + "; the file is damaged or from a newer version");
}

/// Parses the metadata into a card, and keeps the first error.
class CardReader {
 public:
  explicit CardReader(const Metadata& metadata) : metadata_(metadata) {}

  const std::optional<Error>& error() const { return error_; }
  void refuse(Error error) {
    if (!error_) error_ = std::move(error);
  }

  const std::string* find(std::string_view key) const {
    const auto found = std::find_if(metadata_.begin(), metadata_.end(),
                                    [key](const auto& entry) { return entry.first == key; });
    return found == metadata_.end() ? nullptr : &found->second;
  }
  std::string text(std::string_view key) const {
    const std::string* found = find(key);
    return found == nullptr ? std::string() : *found;
  }

  /// A JSON list; empty if the key does not exist.
  Json list(std::string_view key) {
    const std::string* found = find(key);
    if (found == nullptr) return Json::array();
    Json parsed = Json::parse(*found, nullptr, false);
    if (parsed.is_array()) return parsed;
    refuse(malformed(key, "is not a JSON list"));
    return Json::array();
  }

  std::vector<std::string> names(std::string_view key) {
    std::vector<std::string> names;
    for (const Json& name : list(key)) {
      if (name.is_string()) {
        names.push_back(name.get<std::string>());
      } else {
        refuse(malformed(key, "must contain only strings"));
      }
    }
    return names;
  }

  std::vector<float> numbers(std::string_view key) {
    std::vector<float> numbers;
    for (const Json& number : list(key)) {
      const float value = number.is_number() ? number.get<float>() : NAN;
      if (!std::isfinite(value)) refuse(malformed(key, "must contain only finite numbers"));
      numbers.push_back(value);
    }
    return numbers;
  }

  /// An integer in [low, high].
  std::size_t size(std::string_view key, const Json& json, std::size_t low, std::size_t high) {
    if (json.is_number_unsigned()) {
      const auto value = json.get<std::uint64_t>();
      if (value >= low && value <= high) return static_cast<std::size_t>(value);
    }
    refuse(malformed(
        key, "is not an integer from " + std::to_string(low) + " to " + std::to_string(high)));
    return low;
  }

  /// An integer as plain text; 0 if the key does not exist.
  std::uint64_t count(std::string_view key) {
    const std::string* found = find(key);
    if (found == nullptr) return 0;
    std::uint64_t value = 0;
    const char* end = found->data() + found->size();
    const auto [stop, code] = std::from_chars(found->data(), end, value);
    if (code != std::errc() || stop != end) refuse(malformed(key, "is not an integer"));
    return value;
  }

 private:
  const Metadata& metadata_;
  std::optional<Error> error_;
};

double read_fraction(CardReader& reader, const Json& json, const std::string& place,
                     const char* key) {
  const auto found = json.find(key);
  const double value = found != json.end() && found->is_number() ? found->get<double>() : -1;
  if (!(value >= 0 && value < 1))
    reader.refuse(malformed(place + "." + key, "is not a number from 0 to below 1"));
  return value;
}

LayerSpec read_layer(CardReader& reader, const Json& json, std::size_t index) {
  const std::string place = "layers[" + std::to_string(index) + "]";
  LayerSpec layer;
  const std::string type = json.is_object() && json.contains("type") && json["type"].is_string()
                               ? json["type"].get<std::string>()
                               : "";
  if (type == kExternal) {
    reader.refuse({ErrorKind::Mismatch,
                   "another program trained this model, and only that program can use it: load the "
                   "file there (docs/trainer.md)"});
    return layer;
  }
  const auto row = std::ranges::find(kLayerTable, std::string_view(type), &LayerRow::name);
  if (row == kLayerTable.end()) {
    reader.refuse(malformed(place, "is of the unknown type " + quoted_text(type)));
    return layer;
  }
  layer.kind = row->kind;
  for (const SizeKey& key : row->type->sizes) {
    const auto size = json.find(key.name);
    const std::string at = place + "." + key.name;
    const bool is_pair =
        size != json.end() && size->is_array() && size->size() == 2 && key.height != nullptr;
    if (size == json.end()) {
      reader.refuse(malformed(at, "is missing"));
    } else if (is_pair) {
      layer.*key.height = reader.size(at, (*size)[0], key.low, key.high);
      layer.*key.field = reader.size(at, (*size)[1], key.low, key.high);
    } else {
      layer.*key.field = reader.size(at, *size, key.low, key.high);
    }
  }
  for (const FractionKey& key : row->type->fractions)
    layer.*key.field = read_fraction(reader, json, place, key.name);
  return layer;
}

void read_model(CardReader& reader, ModelSpec& model) {
  const Json layers = reader.list("layers"), input = reader.list("input");
  if (layers.size() > kLayersMax)
    return reader.refuse(malformed("layers", "has more than 1000 layers"));
  for (const Json& layer : layers)
    model.layers.push_back(read_layer(reader, layer, model.layers.size()));
  std::size_t values = 1;  // at most 2^48 after three extents
  if (input.size() != 1 && input.size() != 3)
    return reader.refuse(malformed("input", "must have 1 or 3 dimensions"));
  for (const Json& extent : input) {
    model.input.push_back(reader.size("input", extent, 1, kExtentMax));
    values = std::min(values * model.input.back(), kValuesMax * 2);
  }
  if (values > kValuesMax) reader.refuse(malformed("input", "has more than 2^24 values"));
  const std::string loss = reader.text("loss");
  const auto kind = std::find_if(kLossKinds.begin(), kLossKinds.end(),
                                 [&](LossKind each) { return loss_kind_name(each) == loss; });
  if (kind == kLossKinds.end())
    return reader.refuse(malformed("loss", quoted_text(loss) + " is not known"));
  model.loss = *kind;
  model.outputs =
      static_cast<std::size_t>(std::min<std::uint64_t>(reader.count("outputs"), kValuesMax));
}

void read_window(CardReader& reader, std::size_t inputs, SeriesSpec& series) {
  const std::string* text = reader.find("window");
  if (text == nullptr) return;
  const Json window = Json::parse(*text, nullptr, false);
  if (!window.is_object() || !window.contains("rows") || !window.contains("step"))
    return reader.refuse(malformed("window", "has no rows and step"));
  series.rows = reader.size("window.rows", window["rows"], 1, kExtentMax);
  series.step = reader.size("window.step", window["step"], 1, kExtentMax);
  if (inputs % series.rows != 0)
    reader.refuse(malformed("window", "does not fit the model's input"));
}

void read_series(CardReader& reader, std::size_t inputs, SeriesSpec& series) {
  read_window(reader, inputs, series);
  series.group_column = reader.text("group");
  for (const std::string& word : reader.names("time")) {
    if (word != "hour" && word != "weekday")
      return reader.refuse(malformed("time", quoted_text(word) + " is not known"));
    series.time_features.push_back(word == "hour" ? TimeFeature::Hour : TimeFeature::Weekday);
  }
  if (const std::string* text = reader.find("gap_s")) {
    const Json gap = Json::parse(*text, nullptr, false);
    series.gap_s = gap.is_number() ? gap.get<double>() : -1;
    if (!(series.gap_s > 0)) reader.refuse(malformed("gap_s", "is not a positive number"));
  }
  const std::string dates = reader.text("dates");
  if (dates == "day_first") series.dates = DateOrder::DayFirst;
  if (dates == "month_first") series.dates = DateOrder::MonthFirst;
}

void read_reading(CardReader& reader, DataSpec& data) {
  data.series.time_columns = reader.names("time_column");
  data.missing_codes = reader.names("missing_codes");
  data.channels_last = reader.text("channels") == "last";
  if (reader.text("outliers") == "keep") data.outliers = OutlierRule::Keep;
  if (reader.text("outliers") == "replace") data.outliers = OutlierRule::Replace;
  if (const std::string* text = reader.find("bad_lines")) {
    const Json share = Json::parse(*text, nullptr, false);
    data.unreadable_max = share.is_number() ? share.get<double>() : -1;
    if (!(data.unreadable_max >= 0 && data.unreadable_max <= 1))
      reader.refuse(malformed("bad_lines", "is not a number from 0 to 1"));
  }
}

std::int64_t read_time_span(CardReader& reader, const char* key) {
  const std::string* text = reader.find(key);
  const auto ms = text == nullptr ? 0 : parse_time_span(*text);
  if (!ms) reader.refuse(malformed(key, "is not a duration such as 24h"));
  return ms.value_or(0);
}

void read_categories(CardReader& reader, std::vector<Category>& categories) {
  const std::string* text = reader.find("categories");
  if (text == nullptr) return;
  // Unlike Json, this type sorts its keys.
  const auto all = nlohmann::json::parse(*text, nullptr, false);
  if (!all.is_object()) return reader.refuse(malformed("categories", "is not a JSON object"));
  for (const auto& [column, words] : all.items()) {
    if (!words.is_array() || words.empty() || words.size() > kCategoryWordsMax ||
        !std::all_of(words.begin(), words.end(), [](const auto& word) { return word.is_string(); }))
      return reader.refuse(
          malformed("categories", "has no list of words for " + quoted_text(column)));
    categories.push_back({column, words.get<std::vector<std::string>>()});
  }
}

void read_table(CardReader& reader, DataSpec& data) {
  if (data.format == kTableWithSteps) data.format = "csv";
  SeriesSpec& series = data.series;
  series.ahead_ms = read_time_span(reader, "ahead");
  series.ahead_rows =
      static_cast<std::size_t>(std::min<std::uint64_t>(reader.count("ahead_rows"), kValuesMax));
  if (series.forecasts() &&
      (!series.windows() || data.target_columns.empty() || data.format != "csv" ||
       (series.ahead_ms > 0 && series.ahead_rows > 0)))
    reader.refuse(malformed("ahead", "does not fit the window, the targets or the format"));
  TableSpec& table = data.table;
  read_categories(reader, table.categories);
  table.header = reader.names("header");
  if (reader.text("label_from") == "file") table.label_from = LabelSource::File;
  if (reader.text("label_from") == "folder") table.label_from = LabelSource::Folder;
  table.interval_ms = read_time_span(reader, "interval");
  table.sensor_columns = reader.names("sensor_column");
  table.value_column = reader.text("value_column");
}

void read_data(CardReader& reader, ModelCard& card) {
  card.data.format = reader.text("data_format");
  card.data.input = card.model.input;
  const bool classifies = card.model.loss == LossKind::SoftmaxCrossEntropy;
  card.data.classes = classifies ? card.model.outputs : 0;
  card.data.label_column = reader.text("label");
  card.data.target_columns = reader.names("targets");
  card.data.ignored_columns = reader.names("ignore");
  card.feature_names = reader.names("features");
  card.class_names = reader.names("classes");
  read_series(reader, card.inputs_count(), card.data.series);
  read_reading(reader, card.data);
  read_table(reader, card.data);
}

void read_quantiles(CardReader& reader, std::vector<ErrorQuantile>& quantiles) {
  constexpr const char* kKey = "normal_errors";
  for (const Json& pair : reader.list(kKey)) {
    const bool numbers =
        pair.is_array() && pair.size() == 2 && pair[0].is_number() && pair[1].is_number();
    if (!numbers) return reader.refuse(malformed(kKey, "must contain only pairs of numbers"));
    const ErrorQuantile next{pair[0].get<double>(), pair[1].get<double>()};
    const bool follows = quantiles.empty() || (next.share_above < quantiles.back().share_above &&
                                               next.error >= quantiles.back().error);
    if (!(next.share_above > 0 && next.share_above <= 1 && std::isfinite(next.error) && follows))
      return reader.refuse(malformed(kKey, "is not in order"));
    quantiles.push_back(next);
  }
}

void read_numbers(CardReader& reader, ModelCard& card) {
  card.normalisation = {reader.numbers("mean"), reader.numbers("deviation")};
  card.target_normalisation = {reader.numbers("target_mean"), reader.numbers("target_deviation")};
  card.missing = reader.numbers("missing");
  card.seen = {reader.numbers("lowest"), reader.numbers("highest")};
  read_quantiles(reader, card.normal_errors);
  card.job = reader.text("job");
  card.round = reader.count("round");
  card.digest = reader.text("digest");
  card.run = reader.text("run");
  card.shared_layers_only = reader.text("trained") == kSharedLayers;
  card.scales_on_boards = reader.text("normalise") == "board";
  const Json epsilon = Json::parse(reader.text("privacy_epsilon"), nullptr, false);
  const Json delta = Json::parse(reader.text("privacy_delta"), nullptr, false);
  if (epsilon.is_number() && delta.is_number())
    card.privacy = {epsilon.get<double>(), delta.get<double>()};
}

/// Checks that `length` is one of the allowed ones.
void check_length(CardReader& reader, const char* key, std::size_t length,
                  std::initializer_list<std::size_t> allowed) {
  if (std::find(allowed.begin(), allowed.end(), length) != allowed.end()) return;
  reader.refuse(key_error(ErrorKind::Mismatch, key,
                          "has " + std::to_string(length) + " entries, but the model needs " +
                              std::to_string(*(allowed.end() - 1)) + "; the file is damaged"));
}

void check_card(CardReader& reader, const ModelCard& card) {
  const std::size_t inputs = card.inputs_count(), outputs = card.model.outputs;
  check_length(reader, "mean", card.normalisation.mean.size(), {0, 1, inputs});
  check_length(reader, "deviation", card.normalisation.deviation.size(),
               {card.normalisation.mean.size()});
  check_length(reader, "target_mean", card.target_normalisation.mean.size(), {0, 1, outputs});
  check_length(reader, "target_deviation", card.target_normalisation.deviation.size(),
               {card.target_normalisation.mean.size()});
  check_length(reader, "missing", card.missing.size(), {0, 1, inputs});
  check_length(reader, "lowest", card.seen.low.size(), {0, 1, inputs});
  check_length(reader, "highest", card.seen.high.size(), {card.seen.low.size()});
  check_length(reader, "features", card.feature_names.size(), {0, card.columns_count()});
  if (card.model.loss == LossKind::SoftmaxCrossEntropy)
    check_length(reader, "classes", card.class_names.size(), {0, outputs});
  for (const float deviation : card.normalisation.deviation)
    if (!(deviation > 0))
      reader.refuse(malformed("deviation", "must contain only positive numbers"));
}

}  // namespace model_card_detail

std::size_t ModelCard::inputs_count() const {
  return count_elements(model.input).value_or(0);
}

std::size_t ModelCard::columns_count() const {
  return data.series.windows() ? inputs_count() / data.series.rows : inputs_count();
}

std::vector<float> ModelCard::missing_values() const {
  if (!missing.empty()) return missing;
  return normalisation.mean.empty() ? std::vector<float>{0} : normalisation.mean;
}

std::vector<std::vector<float>> ModelCard::missing_codes() const {
  const std::vector<std::string> derived = derived_features(data);
  std::vector<std::vector<float>> codes;
  for (const float code : missing_numbers(data)) {
    std::vector<float> columns(columns_count(), code);
    for (std::size_t i = 0; i < feature_names.size(); ++i)
      if (std::ranges::count(derived, feature_names[i]) > 0) columns[i] = NAN;
    codes.push_back(for_windows(columns, std::max<std::size_t>(1, data.series.rows)));
  }
  return codes;
}

std::string json_text(const std::string& text) {
  return model_card_detail::text_of(text);
}

Metadata to_metadata(const ModelCard& card) {
  using namespace model_card_detail;
  Metadata metadata{{"format", "signet"},
                    {"job", card.job},
                    {"round", std::to_string(card.round)},
                    {"digest", card.digest}};
  if (!card.run.empty()) metadata.emplace_back("run", card.run);
  if (card.shared_layers_only) metadata.emplace_back("trained", kSharedLayers);
  if (card.scales_on_boards) metadata.emplace_back("normalise", "board");
  if (card.privacy) {
    metadata.emplace_back("privacy_epsilon", text_of(Json(card.privacy->epsilon)));
    metadata.emplace_back("privacy_delta", text_of(Json(card.privacy->delta)));
  }
  add_numbers(metadata, "mean", card.normalisation.mean);
  add_numbers(metadata, "deviation", card.normalisation.deviation);
  metadata.emplace_back("input", text_of(Json(card.model.input)));
  metadata.emplace_back("layers", layers_json(card.model.layers));
  metadata.emplace_back("loss", loss_kind_name(card.model.loss));
  metadata.emplace_back("outputs", std::to_string(card.model.outputs));
  metadata.emplace_back("data_format", format_name(card.data));
  add_names(metadata, "features", card.feature_names);
  add_names(metadata, "classes", card.class_names);
  if (!card.data.label_column.empty()) metadata.emplace_back("label", card.data.label_column);
  add_names(metadata, "targets", card.data.target_columns);
  add_names(metadata, "ignore", card.data.ignored_columns);
  add_series(metadata, card.data.series);
  add_reading(metadata, card.data);
  add_table(metadata, card.data);
  add_media(metadata, card.data);
  add_numbers(metadata, "target_mean", card.target_normalisation.mean);
  add_numbers(metadata, "target_deviation", card.target_normalisation.deviation);
  add_numbers(metadata, "missing", card.missing_values());
  add_numbers(metadata, "lowest", card.seen.low);
  add_numbers(metadata, "highest", card.seen.high);
  if (!card.normal_errors.empty())
    metadata.emplace_back("normal_errors", quantiles_json(card.normal_errors));
  return metadata;
}

bool describes_model(const Metadata& metadata) {
  return std::any_of(metadata.begin(), metadata.end(),
                     [](const auto& entry) { return entry.first == "layers"; });
}

Result<ModelCard> card_from_metadata(const Metadata& metadata, const ModelCard* known) {
  using namespace model_card_detail;
  CardReader reader(metadata);
  ModelCard card;
  if (describes_model(metadata)) {
    read_model(reader, card.model);
    read_data(reader, card);
    if (auto read = read_media(metadata, card.data); !read) reader.refuse(read.error());
  } else if (known != nullptr) {
    card = *known;
  } else {
    return Error{ErrorKind::Missing,
                 "it has no layer metadata (as in signet 0.1.0); give the job that it was trained "
                 "with: --job FILE"};
  }
  if (!reader.error()) read_numbers(reader, card);
  if (!reader.error()) check_card(reader, card);
  if (reader.error()) return *reader.error();
  return card;
}

}  // namespace signet

#include "core/model/file/model_card.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <set>
#include <span>
#include <string_view>

#include "core/base/json.hpp"
#include "core/data/anomaly/running.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/data/settings/steps.hpp"
#include "core/model/file/card_reader.hpp"
#include "core/model/file/data_card.hpp"
#include "core/model/file/eras_card.hpp"
#include "core/model/file/gaps_card.hpp"
#include "core/model/file/past_errors_text.hpp"
#include "core/model/layers/layer_type.hpp"
#include "core/model/shape.hpp"

namespace signet {
namespace model_card_detail {

/// The limits of a job, so that a model file cannot request more memory than a job.
constexpr std::size_t kLayersMax = 1000, kExtentMax = 65536, kValuesMax = std::size_t{1} << 24;

constexpr std::string_view kExternal = layer_kind_name(LayerKind::External);
constexpr std::array kLossKinds = {LossKind::SoftmaxCrossEntropy, LossKind::MeanSquaredError,
                                   LossKind::Reconstruction, LossKind::MeanAbsoluteError};

/// The stride including its default, so that other programs need not know the default.
Json written_size(const LayerSpec& layer, const SizeKey& key) {
  if (key.resolved == nullptr) return layer.*key.field;
  const HeightWidth extent = key.resolved(layer);
  if (key.height == nullptr || extent.height == extent.width) return extent.width;
  return Json::array({extent.height, extent.width});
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
  return print_json(list);
}

void add_names(Metadata& metadata, const char* key, const std::vector<std::string>& names) {
  if (!names.empty()) metadata.emplace_back(key, print_json(Json(names)));
}
void add_numbers(Metadata& metadata, const char* key, const std::vector<float>& numbers) {
  if (!numbers.empty()) metadata.emplace_back(key, list_text(std::span(numbers)));
}

std::string quantiles_json(const std::vector<ErrorQuantile>& quantiles) {
  Json list = Json::array();
  for (const auto& [share, error] : quantiles) list.push_back({share, error});
  return print_json(list);
}

void add_baseline(Metadata& metadata, const Baseline& baseline) {
  if (baseline.empty()) return;
  metadata.emplace_back("baseline_blocks", print_json(Json(baseline.blocks)));
  add_numbers(metadata, "baseline_whitening", baseline.whitening);
  add_numbers(metadata, "baseline_mean", baseline.mean);
  add_numbers(metadata, "baseline_error_mean", baseline.error_mean);
  add_numbers(metadata, "baseline_error_scale", baseline.error_scale);
  add_numbers(metadata, "baseline_day", baseline.day.values);
}

// ---------------------------------------------------------------- reading

double read_fraction(CardReader& reader, const Json& json, const std::string& place,
                     const char* key) {
  const auto found = json.find(key);
  const double value = found != json.end() && found->is_number() ? found->get<double>() : -1;
  if (!(value >= 0 && value < 1))
    reader.malformed(place + "." + key, "is not a number from 0 to below 1");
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
  std::vector<std::string> types;
  types.reserve(kLayerTable.size());
  for (const LayerRow& each : kLayerTable) types.emplace_back(each.name);
  const auto position = reader.word(place + ".type", type, types);
  if (!position) return layer;
  const LayerRow& row = kLayerTable[*position];
  layer.kind = row.kind;
  for (const SizeKey& key : row.type->sizes) {
    const auto size = json.find(key.name);
    const std::string at = place + "." + key.name;
    const bool is_pair =
        size != json.end() && size->is_array() && size->size() == 2 && key.height != nullptr;
    if (size == json.end()) {
      reader.malformed(at, "is missing");
    } else if (is_pair) {
      layer.*key.height = reader.size(at, (*size)[0], key.low, key.high);
      layer.*key.field = reader.size(at, (*size)[1], key.low, key.high);
    } else {
      layer.*key.field = reader.size(at, *size, key.low, key.high);
    }
  }
  for (const FractionKey& key : row.type->fractions)
    layer.*key.field = read_fraction(reader, json, place, key.name);
  return layer;
}

void read_model(CardReader& reader, ModelSpec& model) {
  const Json layers = reader.list("layers"), input = reader.list("input");
  if (layers.size() > kLayersMax) return reader.malformed("layers", "has more than 1000 layers");
  for (const Json& layer : layers)
    model.layers.push_back(read_layer(reader, layer, model.layers.size()));
  std::size_t values = 1;  // at most 2^48 after three extents
  if (input.size() != 1 && input.size() != 3)
    return reader.malformed("input", "must have 1 or 3 dimensions");
  for (const Json& extent : input) {
    model.input.push_back(reader.size("input", extent, 1, kExtentMax));
    values = std::min(values * model.input.back(), kValuesMax * 2);
  }
  if (values > kValuesMax) reader.malformed("input", "has more than 2^24 values");
  std::vector<std::string> losses;
  losses.reserve(kLossKinds.size());
  for (const LossKind kind : kLossKinds) losses.emplace_back(loss_kind_name(kind));
  if (const auto loss = reader.word("loss", reader.text("loss"), losses))
    model.loss = kLossKinds[*loss];
  model.outputs =
      static_cast<std::size_t>(std::min<std::uint64_t>(reader.count("outputs"), kValuesMax));
}

void read_data(CardReader& reader, ModelCard& card) {
  DataSpec& data = card.data;
  data.input = card.model.input;
  data.classes = card.model.loss == LossKind::SoftmaxCrossEntropy ? card.model.outputs : 0;
  card.feature_names = reader.names("features");
  card.class_names = reader.names("classes");
  read_data_settings(reader, data);
  const SeriesSpec& series = data.series;
  if (series.keeps_windows() && card.inputs_count() % series.rows != 0)
    reader.malformed("window", "does not fit the model's input");
  if (series.forecasts() &&
      (!series.windows() || data.target_columns.empty() || data.format != "csv"))
    reader.malformed("ahead",
                     "does not fit the window, target or format settings stored in the file");
  const bool changes = series.derive == Derive::Changes;
  if (series.is_curve() && !changes) reader.malformed("ahead", "has several steps without derive");
  if (!series.known_columns.empty() &&
      (!changes || series.ahead_ms == 0 || series.row_interval_ms == 0))
    reader.malformed("known", "does not fit ahead, derive or row_interval");
  if (!series.derives() || reader.error()) return;
  if (!series.windows() || changes != series.forecasts() || card.feature_names.empty() ||
      (changes && (!is_regression(card.model.loss) ||
                   card.model.outputs != series.steps_count() * data.target_columns.size())) ||
      (card.has_running_inputs() &&
       (card.model.loss != LossKind::Reconstruction || series.rows < kRunningRowsMin)) ||
      input_names(data, source_columns(data, card.feature_names)) != card.feature_names)
    reader.malformed("derive",
                     "does not fit the window, target or feature settings stored in the file");
}

void read_quantiles(CardReader& reader, std::vector<ErrorQuantile>& quantiles) {
  constexpr const char* kKey = "normal_errors";
  for (const Json& pair : reader.list(kKey)) {
    const bool numbers =
        pair.is_array() && pair.size() == 2 && pair[0].is_number() && pair[1].is_number();
    if (!numbers) return reader.malformed(kKey, "must contain only pairs of numbers");
    const ErrorQuantile next{pair[0].get<double>(), pair[1].get<double>()};
    const bool follows = quantiles.empty() || (next.share_above < quantiles.back().share_above &&
                                               next.error >= quantiles.back().error);
    if (!(next.share_above > 0 && next.share_above <= 1 && std::isfinite(next.error) && follows))
      return reader.malformed(kKey, "is not in order");
    quantiles.push_back(next);
  }
}

void read_traits(CardReader& reader, RowTraits& rows) {
  if (const std::string* text = reader.find("seen_interval")) {
    rows.interval_ms = parse_time_span(*text).value_or(0);
    if (rows.interval_ms == 0) reader.malformed("seen_interval", "is not a duration such as 5min");
  }
  if (reader.find("longest_recording") != nullptr)
    rows.recording_rows_max = reader.count("longest_recording");
  if (reader.find("units") == nullptr) return;
  const Json units = reader.json("units");
  if (!units.is_object()) return reader.malformed("units", "is not a JSON object");
  for (const auto& [column, unit] : units.items()) {
    if (!unit.is_string()) return reader.malformed("units", "must contain only texts");
    rows.units[column] = unit.get<std::string>();
  }
}

void read_numbers(CardReader& reader, ModelCard& card) {
  read_traits(reader, card.rows);
  card.normalisation = {reader.numbers("mean"), reader.numbers("deviation")};
  card.target_normalisation = {reader.numbers("target_mean"), reader.numbers("target_deviation")};
  card.missing = reader.numbers("missing");
  card.seen = {reader.numbers("lowest"), reader.numbers("highest"),
               reader.has_word("range", "partial")};
  read_quantiles(reader, card.normal_errors);
  card.job = reader.text("job");
  card.round = reader.count("round");
  card.digest = reader.text("digest");
  card.run = reader.text("run");
  card.adapted_from = reader.text("adapted_from");
  card.shared_layers_only = reader.has_word("trained", kSharedLayers);
  card.levels_on_boards = reader.text("normalise") == "level";
  card.scales_on_boards = card.levels_on_boards || reader.has_word("normalise", "board");
  const Json epsilon = reader.json("privacy_epsilon"), delta = reader.json("privacy_delta");
  if (epsilon.is_number() && delta.is_number())
    card.privacy = {epsilon.get<double>(), delta.get<double>()};
}

/// Checks that `length` is one of the allowed ones.
void check_length(CardReader& reader, const char* key, std::size_t length,
                  std::initializer_list<std::size_t> allowed) {
  if (std::find(allowed.begin(), allowed.end(), length) != allowed.end()) return;
  reader.malformed(key,
                   "has " + std::to_string(length) + " entries, but the model needs " +
                       std::to_string(*(allowed.end() - 1)),
                   ErrorKind::Mismatch);
}

void read_baseline(CardReader& reader, ModelCard& card) {
  constexpr const char* kBlocks = "baseline_blocks";
  if (!card.has_running_inputs() || reader.find(kBlocks) == nullptr) return;
  const std::size_t inputs = card.inputs_count();
  Baseline& baseline = card.baseline;
  std::set<std::size_t> listed;
  for (const Json& block : reader.list(kBlocks)) {
    if (!block.is_array() || block.empty())
      return reader.malformed(kBlocks, "must contain only lists of inputs");
    baseline.blocks.emplace_back();
    for (const Json& input : block) {
      baseline.blocks.back().push_back(reader.size(kBlocks, input, 0, inputs - 1));
      if (!listed.insert(baseline.blocks.back().back()).second)
        return reader.malformed(kBlocks, "has an input twice");
    }
  }
  check_length(reader, kBlocks, listed.size(), {inputs});
  const auto numbers = [&](const char* key, std::size_t length) {
    std::vector<float> values = reader.numbers(key);
    check_length(reader, key, values.size(), {length});
    return values;
  };
  baseline.whitening = numbers("baseline_whitening", entries_count(baseline.blocks));
  baseline.mean = numbers("baseline_mean", inputs);
  baseline.error_mean = numbers("baseline_error_mean", inputs);
  baseline.error_scale = numbers("baseline_error_scale", inputs);
  if (reader.find("baseline_day") == nullptr) return;
  baseline.day = {DayClock(card.feature_names, card.normalisation),
                  numbers("baseline_day", 2 * kDaySlots * inputs)};
  if (baseline.day.clock.inputs.empty())
    reader.malformed("baseline_day", "needs the hour as an input");
}

std::optional<double> read_share(CardReader& reader, const char* key) {
  if (reader.find(key) == nullptr) return std::nullopt;
  const Json json = reader.json(key);
  const double share = json.is_number() ? json.get<double>() : -1;
  if (share <= 0 || share >= 1) reader.malformed(key, "is not a number above 0 and below 1");
  return share;
}

void read_held_out_errors(CardReader& reader, ModelCard& card) {
  constexpr const char* kErrors = "held_out_errors";
  card.false_alarms = read_share(reader, "false_alarms");
  card.fault_probability = read_share(reader, "fault_probability");
  if (reader.find("holdout") != nullptr) {
    const Json share = reader.json("holdout");
    card.holdout = share.is_number() ? share.get<double>() : -1;
    if (!(card.holdout >= 0 && card.holdout < 1))
      reader.malformed("holdout", "is not a number from 0 to below 1");
  }
  if (reader.find("trained_until_ms") != nullptr) {
    const Json ms = reader.json("trained_until_ms");
    if (!ms.is_number_integer()) return reader.malformed("trained_until_ms", "is not an integer");
    card.trained_until_ms = ms.get<std::int64_t>();
  }
  if (reader.find("trained_period_ms") != nullptr) {
    const Json ms = reader.json("trained_period_ms");
    if (!ms.is_array() || ms.size() != 2 || !ms[0].is_number_integer() ||
        !ms[1].is_number_integer())
      return reader.malformed("trained_period_ms", "is not a list of two integers");
    card.trained_period = {ms[0].get<std::int64_t>(), ms[1].get<std::int64_t>()};
  }
  if (reader.find("rests_at_zero") != nullptr) {
    const Json rests = reader.json("rests_at_zero");
    if (!rests.is_array() || !is_regression(card.model.loss) ||
        rests.size() != card.data.target_columns.size())
      return reader.malformed("rests_at_zero", "is not a list with an entry for each target");
    for (const Json& one : rests) card.rests_at_zero.push_back(one == true);
  }
  if (reader.find(kErrors) == nullptr) return;
  auto errors = parse_past_errors(reader.text(kErrors), card.errors_count());
  if (!errors) return reader.malformed(kErrors, "does not fit the model's outputs");
  card.held_out_errors = *std::move(errors);
}

/// Programs ignore the keys that they do not know, so those that change the answers need a version.
int version_of_answers(const ModelCard& card) {
  const bool has_new_keys = !card.baseline.day.values.empty() || !card.rests_at_zero.empty();
  return has_new_keys && card.data.format == "csv" ? 5 : 1;
}

void check_card(CardReader& reader, const ModelCard& card) {
  const std::size_t inputs = card.inputs_count(), outputs = card.model.outputs;
  check_length(reader, "mean", card.normalisation.mean.size(), {0, 1, inputs});
  if (card.levels_on_boards) check_length(reader, "mean", card.normalisation.mean.size(), {inputs});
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
  const TableSpec& table = card.data.table;
  if (!table.logarithms.empty() &&
      ((card.data.series.windows() && !card.has_running_inputs()) || card.model.input.size() != 1 ||
       logarithm_places(table, source_columns(card.data, card.feature_names)).size() !=
           table.logarithms.size()))
    reader.malformed("logarithms", "must name different features of single rows or running inputs");
  for (const float deviation : card.normalisation.deviation)
    if (!(deviation > 0)) reader.malformed("deviation", "must contain only positive numbers");
}

}  // namespace model_card_detail

std::size_t ModelCard::errors_count() const {
  const std::size_t steps = data.series.steps_count();
  return main_steps(steps).size() * (model.outputs / steps);
}

bool ModelCard::watches_gaps() const {
  return !ignores_gaps && data.format == "csv" &&
         (has_normal_verdict() || !rows.usual.gaps.empty());
}

std::size_t ModelCard::inputs_count() const {
  return count_elements(model.input).value_or(0);
}

std::size_t ModelCard::columns_count() const {
  return data.series.keeps_windows() ? inputs_count() / data.series.rows : inputs_count();
}

std::vector<float> ModelCard::missing_values() const {
  if (!missing.empty()) return missing;
  return normalisation.mean.empty() ? std::vector<float>{0} : normalisation.mean;
}

std::vector<std::vector<float>> ModelCard::missing_codes() const {
  const std::vector<std::string> derived = derived_features(data);
  std::vector<std::vector<float>> codes;
  if (data.series.derives()) return codes;
  for (const float code : missing_numbers(data)) {
    std::vector<float> columns(columns_count(), code);
    for (std::size_t i = 0; i < feature_names.size(); ++i)
      if (std::ranges::count(derived, feature_names[i]) > 0) columns[i] = NAN;
    codes.push_back(for_windows(columns, std::max<std::size_t>(1, data.series.rows)));
  }
  return codes;
}

std::string json_text(const std::string& text) {
  return print_json(text);
}

Metadata to_metadata(const ModelCard& card) {
  using namespace model_card_detail;
  Metadata metadata{{"format", "signet"},
                    {"job", card.job},
                    {"round", std::to_string(card.round)},
                    {"digest", card.digest}};
  if (!card.run.empty()) metadata.emplace_back("run", card.run);
  if (!card.adapted_from.empty()) metadata.emplace_back("adapted_from", card.adapted_from);
  if (card.shared_layers_only) metadata.emplace_back("trained", kSharedLayers);
  if (card.scales_on_boards)
    metadata.emplace_back("normalise", card.levels_on_boards ? "level" : "board");
  if (card.privacy) {
    metadata.emplace_back("privacy_epsilon", print_json(Json(card.privacy->epsilon)));
    metadata.emplace_back("privacy_delta", print_json(Json(card.privacy->delta)));
  }
  add_numbers(metadata, "mean", card.normalisation.mean);
  add_numbers(metadata, "deviation", card.normalisation.deviation);
  metadata.emplace_back("input", print_json(Json(card.model.input)));
  metadata.emplace_back("layers", layers_json(card.model.layers));
  metadata.emplace_back("loss", loss_kind_name(card.model.loss));
  metadata.emplace_back("outputs", std::to_string(card.model.outputs));
  metadata.emplace_back("data_format", format_in_model(card.data, version_of_answers(card)));
  add_names(metadata, "features", card.feature_names);
  if (card.rows.interval_ms > 0)
    metadata.emplace_back("seen_interval", time_span_text(card.rows.interval_ms));
  if (card.rows.recording_rows_max > 0)
    metadata.emplace_back("longest_recording", std::to_string(card.rows.recording_rows_max));
  if (!card.rows.units.empty()) metadata.emplace_back("units", print_json(Json(card.rows.units)));
  add_usual_gaps(metadata, card);
  add_eras(metadata, card);
  add_names(metadata, "classes", card.class_names);
  add_data_settings(metadata, card.data);
  add_numbers(metadata, "target_mean", card.target_normalisation.mean);
  add_numbers(metadata, "target_deviation", card.target_normalisation.deviation);
  add_numbers(metadata, "missing", card.missing_values());
  add_numbers(metadata, "lowest", card.seen.low);
  add_numbers(metadata, "highest", card.seen.high);
  if (card.seen.is_partial) metadata.emplace_back("range", "partial");
  if (!card.normal_errors.empty())
    metadata.emplace_back("normal_errors", quantiles_json(card.normal_errors));
  add_baseline(metadata, card.baseline);
  if (card.false_alarms)
    metadata.emplace_back("false_alarms", print_json(Json(*card.false_alarms)));
  if (card.fault_probability)
    metadata.emplace_back("fault_probability", print_json(Json(*card.fault_probability)));
  if (card.holdout > 0) metadata.emplace_back("holdout", print_json(Json(card.holdout)));
  if (const auto& period = card.trained_period)
    metadata.emplace_back("trained_period_ms",
                          print_json(Json::array({period->first, period->second})));
  if (!card.rests_at_zero.empty())
    metadata.emplace_back("rests_at_zero", print_json(Json(card.rests_at_zero)));
  if (card.trained_until_ms)
    metadata.emplace_back("trained_until_ms", std::to_string(*card.trained_until_ms));
  if (!card.held_out_errors.empty())
    metadata.emplace_back("held_out_errors", past_errors_text(card.held_out_errors));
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
  } else if (known != nullptr) {
    card = *known;
  } else {
    return Error{ErrorKind::Missing,
                 "the file does not describe the model's layers (signet 0.1.0 did not store them); "
                 "use --job FILE to specify the job file used for training"};
  }
  if (!reader.error()) read_numbers(reader, card);
  if (!reader.error()) check_card(reader, card);
  if (!reader.error()) read_usual_gaps(reader, card);
  if (!reader.error()) read_eras(reader, card);
  if (!reader.error()) read_baseline(reader, card);
  if (!reader.error()) read_held_out_errors(reader, card);
  if (reader.error()) return *reader.error();
  return card;
}

}  // namespace signet

// The values of data keys in a model file: texts as they are, all else as JSON.
#include "core/model/file/data_card.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/keys.hpp"
#include "core/data/settings/steps.hpp"

namespace signet {
namespace data_card_detail {

/// These keys come first, in another order than in the canonical text.
constexpr std::array<std::string_view, 13> kFirstKeys{
    "label", "targets",     "ignore",  "window",   "group",     "gap_s",   "time",
    "dates", "time_column", "missing", "channels", "bad_lines", "outliers"};

constexpr const char* kLogarithms = "logarithms";
/// The first kJobVersion that computes running inputs from logarithms.
constexpr int kRunningLogarithmsSince = 11;

/// The members of "backbone", and their keys.
constexpr std::array<std::pair<const char*, const char*>, 4> kBackboneMembers{
    {{"file", "backbone"},
     {"digest", "backbone_digest"},
     {"input", "backbone_input"},
     {"pixels", "backbone_pixels"}}};

std::vector<const DataKey*> keys_in_model() {
  std::vector<const DataKey*> keys;
  keys.reserve(data_keys().size());
  for (const std::string_view name : kFirstKeys) keys.push_back(&data_key(name));
  for (const DataKey& key : data_keys())
    if (key.in_model && !key.is_member() && std::ranges::count(keys, &key) == 0)
      keys.push_back(&key);
  return keys;
}

std::string name_in_model(const DataKey& key) {
  return std::string(key.model_name.empty() ? key.name() : key.model_name);
}

/// The name of a format in a model that needs this job version. Earlier versions refuse it.
std::string format_with(int version, std::string_view format) {
  return version == 2 ? "table" : std::string(format) + " " + std::to_string(version);
}

struct Writer {
  const DataKey& key;
  const DataSpec& data;

  template <typename Type>
  Json operator()(const Type& type) const {
    return type.field.in(data);
  }
  Json operator()(const key_type::Word& type) const {
    const std::vector<std::string> words = type.chosen(data);
    return type.is_list ? Json(words) : Json(words.at(0));
  }
  Json operator()(const key_type::TimeSpan& type) const {
    if (type.rows && data.series.is_curve()) return steps_text(data.series);
    const std::int64_t ms = type.ms.in(data);
    return ms > 0 || !type.rows ? Json(time_span_text(ms)) : Json(type.rows->in(data));
  }
  Json operator()(const key_type::Categories& type) const {
    Json all = Json::object();
    for (const auto& [column, words] : type.field.in(data)) all[column] = words;
    return all;
  }
  Json operator()(const key_type::Table& /*type*/) const {
    Json all = Json::object();
    for (const DataKey* member : key.members())
      if (member->is_written(data))
        all[member->member_name()] = std::visit(Writer{*member, data}, member->type);
    return all;
  }
};

/// Checks a value and stores it in `data`, or reports an error for `place`.
struct Reader {
  const DataKey& key;
  const Json& json;
  std::string place;
  CardReader& card;
  DataSpec& data;

  void read() const { std::visit(*this, key.type); }

  void operator()(const key_type::Word& type) const {
    for (const std::string& text : type.is_list ? card.names(place, json) : std::vector{text_of()})
      if (const auto word = card.word(place, text, type.words)) type.choose(data, *word);
  }
  void operator()(const key_type::Text& type) const { type.field.in(data) = text_of(); }
  void operator()(const key_type::Texts& type) const {
    type.field.in(data) = card.names(place, json);
  }
  void operator()(const key_type::Integer& type) const {
    type.field.in(data) = size_of(json, type.low, type.high);
  }
  void operator()(const key_type::Integers& type) const {
    std::vector<std::size_t>& sizes = type.field.in(data);
    for (const auto& item : json) sizes.push_back(size_of(item, type.low, type.high));
    if (!json.is_array() || !type.accepts(sizes))
      card.malformed(place, std::string("must be ") + type.form);
  }
  void operator()(const key_type::Number& type) const {
    const double number = json.is_number() ? json.get<double>() : std::nan("");
    if ((type.above_low ? number > type.low : number >= type.low) && number <= type.high) {
      type.field.in(data) = number;
    } else {
      card.malformed(place, std::string("is not a number ") +
                                (type.above_low ? "above " : "from ") + value_text(type.low) +
                                " to " + value_text(type.high));
    }
  }
  void operator()(const key_type::TimeSpan& type) const {
    if (type.rows && !json.is_string())
      return (*this)(key_type::Integer{*type.rows, 1, key_type::TimeSpan::kRowsMax});
    if (type.rows && names_several_steps(text_of())) {
      if (!read_steps(text_of(), data.series)) card.malformed(place, "has no valid steps");
      return;
    }
    const auto ms = parse_time_span(text_of());
    if (!ms) return card.malformed(place, "is not a duration such as 24h");
    type.ms.in(data) = *ms;
  }
  void operator()(const key_type::Categories& type) const {
    if (!json.is_object()) return card.malformed(place, "is not a JSON object");
    for (const auto& [column, words] : json.items()) {
      if (words.empty() || words.size() > kCategoryWordsMax)
        return card.malformed(place, "has no list of words for " + quoted_text(column));
      type.field.in(data).push_back({column, card.names(place, words)});
    }
    std::ranges::sort(type.field.in(data), {}, &Category::column);
  }
  void operator()(const key_type::Table& /*type*/) const {
    if (!json.is_object()) return card.malformed(place, "is not a JSON object");
    for (const DataKey* member : key.members())
      if (member->written == DataKey::Written::Always || json.contains(member->member_name()))
        read_member(member->member_name(), *member);
  }

  void read_member(const std::string& name, const DataKey& member) const {
    const auto found = json.find(name);
    if (found == json.end()) return card.malformed(place + "." + name, "is missing");
    Reader{member, *found, place + "." + name, card, data}.read();
  }
  std::string text_of() const {
    if (json.is_string()) return json.get<std::string>();
    card.malformed(place, "is not a string");
    return {};
  }
  std::size_t size_of(const Json& item, std::int64_t low, std::int64_t high) const {
    return card.size(place, item, static_cast<std::size_t>(low), static_cast<std::size_t>(high));
  }
};

bool is_plain_text(const key_type::Any& type) {
  if (const auto* word = std::get_if<key_type::Word>(&type)) return !word->is_list;
  return std::holds_alternative<key_type::Text>(type) ||
         std::holds_alternative<key_type::TimeSpan>(type);
}

void read_key(CardReader& card, const DataKey& key, DataSpec& data) {
  const std::string name = name_in_model(key);
  const bool required = key.written == DataKey::Written::WithItsFormats && key.is_for(data.format);
  if (const std::string* text = card.find(name)) {
    const auto json = is_plain_text(key.type) ? Json(*text) : card.json(name);
    Reader{key, json, name, card, data}.read();
  } else if (required) {
    card.malformed(name, "is missing");
  }
  const std::string rows = name + "_rows";
  const auto* span = std::get_if<key_type::TimeSpan>(&key.type);
  if (span == nullptr || !span->rows || card.find(rows) == nullptr) return;
  if (key.is_set(data)) return card.malformed(name, "is both a time and a number of rows");
  Reader{key, card.json(rows), rows, card, data}.read();
}

void read_format(CardReader& card, DataSpec& data) {
  constexpr const char* kName = "data_format";
  data.format = card.text(kName);
  for (const DataKey& key : data_keys())
    for (const std::string_view format : key.formats)
      if (key.changes_inputs && data.format == format_with(key.since, format)) data.format = format;
  for (const int version : {int{kLogarithmsSince}, kRunningLogarithmsSince})
    if (data.format == format_with(version, "csv")) data.format = "csv";
  if (card.find(kName) != nullptr)
    card.word(kName, data.format, std::get<key_type::Word>(data_key("format").type).words);
}

void read_backbone(CardReader& card, DataSpec& data) {
  if (card.find("backbone") == nullptr) return;
  const Json json = card.json("backbone");
  const Reader reader{data_key("backbone"), json, "backbone", card, data};
  for (const auto& [name, key] : kBackboneMembers) reader.read_member(name, data_key(key));
  if (!data.media.has_backbone() || data.media.backbone_digest.empty())
    card.malformed("backbone", "has an empty file name or digest");
}

}  // namespace data_card_detail

std::string format_in_model(const DataSpec& data, int version_min) {
  int version = version_min;
  for (const DataKey& key : data_keys())
    if (key.changes_inputs && key.is_set(data)) version = std::max<int>(version, key.since);
  if (!data.table.logarithms.empty())
    version = std::max(version, data.series.derives() ? data_card_detail::kRunningLogarithmsSince
                                                      : int{kLogarithmsSince});
  if (resamples_without_forecast(data)) version = std::max<int>(version, kAnyResamplingSince);
  return version < 2 ? data.format : data_card_detail::format_with(version, data.format);
}

void add_data_settings(Metadata& metadata, DataSpec data) {
  namespace detail = data_card_detail;
  MediaSpec& media = data.media;
  // Defaults are written out, so that other programs need not know them.
  if (media.sound.step_s == 0) media.sound.step_s = media.sound.seconds;
  if (!media.backbone_pixels) media.backbone_pixels = PixelScale::Imagenet;
  for (const DataKey* key : detail::keys_in_model()) {
    // Unlike the canonical text, a model file has no empty values.
    const bool always = key->written == DataKey::Written::Always;
    if (!(always ? key->is_set(data) : key->is_written(data))) continue;
    const Json json = std::visit(detail::Writer{*key, data}, key->type);
    const bool rows = json.is_number() && std::holds_alternative<key_type::TimeSpan>(key->type);
    metadata.emplace_back(detail::name_in_model(*key) + (rows ? "_rows" : ""),
                          json.is_string() ? json.get<std::string>() : print_json(json));
  }
  if (!data.table.logarithms.empty())
    metadata.emplace_back(detail::kLogarithms, print_json(Json(data.table.logarithms)));
  if (!media.has_backbone()) return;
  // The folders are those of the coordinator, and no concern of those who get the model.
  media.backbone_path.erase(0, media.backbone_path.rfind('/') + 1);
  Json backbone;
  for (const auto& [name, key] : detail::kBackboneMembers)
    backbone[name] = std::visit(detail::Writer{data_key(key), data}, data_key(key).type);
  metadata.emplace_back("backbone", print_json(backbone));
}

void read_data_settings(CardReader& reader, DataSpec& data) {
  namespace detail = data_card_detail;
  detail::read_format(reader, data);
  for (const DataKey* key : detail::keys_in_model()) detail::read_key(reader, *key, data);
  if (reader.find(detail::kLogarithms) != nullptr)
    data.table.logarithms = reader.names(detail::kLogarithms, reader.json(detail::kLogarithms));
  detail::read_backbone(reader, data);
  SoundSpec& sound = data.media.sound;
  if (sound.step_s == sound.seconds) sound.step_s = 0;
}

}  // namespace signet

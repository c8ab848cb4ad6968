#include "core/job/layers.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/config/checks.hpp"
#include "core/config/nearest.hpp"
#include "core/config/text.hpp"
#include "core/job/job.hpp"
#include "core/model/layers/layer_type.hpp"

namespace signet {

namespace layers_detail {

const config::NumberRange& fraction_range() {
  static const config::NumberRange range{0, 1, "", false, true};
  return range;
}

std::vector<std::string> type_names() {
  std::vector<std::string> words;
  words.reserve(kLayerTable.size());
  for (const auto& row : kLayerTable) words.emplace_back(row.name);
  return words;
}

/// All keys except "type".
std::vector<std::string> key_names(const LayerRow& row) {
  std::vector<std::string> names;
  for (const auto& key : row.type->sizes) names.emplace_back(key.name);
  for (const auto& key : row.type->fractions) names.emplace_back(key.name);
  if (has_parameters(row.kind)) names.emplace_back("trainable");
  return names;
}

const config::Entry* find_entry(const config::Table& table, std::string_view key) {
  const auto found = std::find_if(table.begin(), table.end(),
                                  [key](const config::Entry& entry) { return entry.key == key; });
  return found == table.end() ? nullptr : &*found;
}

config::Place inside(const config::Place& place, std::string_view key, std::size_t line) {
  return {place.problems, place.path + "." + std::string(key), line};
}

void refuse_unknown_keys(const config::Table& table, const LayerRow& row,
                         const config::Place& place) {
  const auto names = key_names(row);
  for (const auto& entry : table) {
    if (entry.key == "type" || std::find(names.begin(), names.end(), entry.key) != names.end())
      continue;
    const auto meant = config::nearest_word(entry.key, names);
    const std::string known =
        names.empty() ? "its only key is type" : "it has " + config::join(names);
    inside(place, printable(entry.key), entry.line)
        .refuse("unknown key of " + std::string(row.name) + "; " +
                (meant ? "did you mean " + *meant + "?" : known));
  }
}

/// [height, width]
void read_pair(const config::Value& value, const SizeKey& key, const config::IntegerRange& range,
               const config::Place& place, LayerSpec& layer) {
  const auto sizes = config::read_integers(value, range, place);
  if (!sizes) return;
  if (sizes->size() != 2)
    return place.refuse("has " + std::to_string(sizes->size()) +
                        " sizes; allowed: a single number, or [height, width]");
  layer.*key.field = static_cast<std::size_t>((*sizes)[1]);
  if ((*sizes)[0] != (*sizes)[1]) layer.*key.height = static_cast<std::size_t>((*sizes)[0]);
}

/// The units of a dense layer may be omitted; read_layers() checks that it is the last one.
void read_sizes(const config::Table& table, const LayerRow& row, const config::Place& place,
                LayerSpec& layer) {
  for (const auto& key : row.type->sizes) {
    const config::IntegerRange range{key.low, key.high, key.unit};
    const auto* entry = find_entry(table, key.name);
    if (entry == nullptr) {
      if (key.otherwise == nullptr && row.kind != LayerKind::Dense)
        inside(place, key.name, place.line)
            .refuse("is missing in " + std::string(row.name) +
                    "; allowed: " + config::allowed_text(range));
      continue;
    }
    const config::Place at = inside(place, key.name, entry->line);
    if (key.height != nullptr && std::holds_alternative<config::List>(entry->value.data)) {
      read_pair(entry->value, key, range, at, layer);
    } else if (const auto size = config::read_integer(entry->value, range, at)) {
      layer.*key.field = static_cast<std::size_t>(*size);
    }
  }
}

void read_fractions(const config::Table& table, const LayerRow& row, const config::Place& place,
                    LayerSpec& layer) {
  for (const auto& key : row.type->fractions) {
    const auto* entry = find_entry(table, key.name);
    if (entry == nullptr) {
      inside(place, key.name, place.line)
          .refuse("is missing in " + std::string(row.name) +
                  "; allowed: " + config::allowed_text(fraction_range()));
      continue;
    }
    const config::Place at = inside(place, key.name, entry->line);
    layer.*key.field = config::read_number(entry->value, fraction_range(), at).value_or(0);
  }
}

void read_trainable(const config::Table& table, const config::Place& place, LayerSpec& layer) {
  const auto* entry = find_entry(table, "trainable");
  if (entry == nullptr) return;
  const auto* word = std::get_if<std::string>(&entry->value.data);
  layer.local = word != nullptr && *word == "local";
  if (layer.local) {
    layer.trainable = false;
    return;
  }
  const auto* value = std::get_if<bool>(&entry->value.data);
  if (value == nullptr)
    return inside(place, "trainable", entry->line)
        .refuse(
            "is " +
            (word != nullptr ? quoted_text(*word) : std::string(config::kind_name(entry->value))) +
            "; allowed: true, false or \"local\"");
  layer.trainable = *value;
}

LayerSpec read_layer(const config::Value& value, const config::Place& place) {
  LayerSpec layer;
  layer.line = value.line;
  const auto* table = std::get_if<config::Table>(&value.data);
  if (table == nullptr) {
    place.refuse("is " + std::string(config::kind_name(value)) +
                 "; expected a layer such as { type = \"dense\", units = 10 }");
    return layer;
  }
  const auto words = type_names();
  const auto* type = find_entry(*table, "type");
  if (type == nullptr) {
    inside(place, "type", place.line).refuse("is missing; allowed: " + config::join(words));
    return layer;
  }
  const auto index = config::read_word(type->value, words, inside(place, "type", type->line));
  if (!index) return layer;
  const auto& row = kLayerTable[*index];
  layer.kind = row.kind;
  refuse_unknown_keys(*table, row, place);
  read_sizes(*table, row, place, layer);
  read_fractions(*table, row, place, layer);
  if (has_parameters(row.kind)) read_trainable(*table, place, layer);
  return layer;
}

void refuse_missing_units(const config::List& list, const std::vector<LayerSpec>& layers,
                          const config::Place& place) {
  bool later = false;  // a later layer has parameters
  for (std::size_t i = layers.size(); i-- > 0;) {
    const auto* table = std::get_if<config::Table>(&list[i].data);
    const auto* type = table == nullptr ? nullptr : find_entry(*table, "type");
    const auto* word = type == nullptr ? nullptr : std::get_if<std::string>(&type->value.data);
    if (word == nullptr) continue;
    if (later && *word == "dense" && find_entry(*table, "units") == nullptr)
      config::Place{place.problems, place.path + "[" + std::to_string(i) + "].units", list[i].line}
          .refuse(
              "is missing in this dense layer; only the last layer may leave it out; allowed: 1 "
              "to " +
              std::to_string(kDenseLayer.sizes[0].high) + " units");
    later = later || has_parameters(layers[i].kind);
  }
}

std::string layer_text(const LayerSpec& layer) {
  const LayerType& type = layer_type(layer.kind);
  std::string out = "{ type = " + config::toml_text(std::string(layer_kind_name(layer.kind)));
  for (const auto& key : type.sizes) {
    const std::string size = std::to_string(layer.*key.field);
    const bool is_pair = key.height != nullptr && (layer.*key.height).has_value();
    const bool optional = key.otherwise != nullptr || layer.kind == LayerKind::Dense;
    if (size == "0" && optional && !is_pair) continue;
    out += ", " + std::string(key.name) + " = " +
           (is_pair ? "[" + std::to_string(*(layer.*key.height)) + ", " + size + "]" : size);
  }
  for (const auto& key : type.fractions)
    out += ", " + std::string(key.name) + " = " + config::toml_number(layer.*key.field);
  if (!layer.trainable) out += layer.local ? ", trainable = \"local\"" : ", trainable = false";
  return out + " }";
}

std::string size_row(LayerKind kind, const SizeKey& key) {
  const config::IntegerRange range{key.low, key.high, key.unit};
  const std::string required = kind == LayerKind::Dense
                                   ? "required, except in the last layer, where it defaults to the "
                                     "number of classes, targets or inputs"
                                   : "required";
  const std::string otherwise =
      key.otherwise == nullptr ? required : "default: " + std::string(key.otherwise);
  return "`" + std::string(key.name) + "`: " + key.meaning + ", " + config::allowed_text(range) +
         ", " + otherwise;
}

}  // namespace layers_detail

std::vector<LayerSpec> read_layers(const config::Value& value, const config::Place& place) {
  constexpr std::size_t layers_max = 1000;
  const auto* list = std::get_if<config::List>(&value.data);
  if (list == nullptr) {
    place.refuse("is " + std::string(config::kind_name(value)) + "; expected a list of layers");
    return {};
  }
  if (list->empty() || list->size() > layers_max) {
    place.refuse("has " + std::to_string(list->size()) + " layers; allowed: 1 to " +
                 std::to_string(layers_max) + " layers");
    return {};
  }
  std::vector<LayerSpec> layers;
  for (std::size_t i = 0; i < list->size(); ++i) {
    const auto& item = (*list)[i];
    layers.push_back(layers_detail::read_layer(
        item, {place.problems, place.path + "[" + std::to_string(i) + "]", item.line}));
  }
  layers_detail::refuse_missing_units(*list, layers, place);
  return layers;
}

std::string layers_text(const std::vector<LayerSpec>& layers) {
  std::vector<std::string> texts;
  texts.reserve(layers.size());
  for (const auto& layer : layers) texts.push_back(layers_detail::layer_text(layer));
  return texts.empty() ? "" : "[" + config::join(texts) + "]";
}

std::string layers_text_long(const std::vector<LayerSpec>& layers) {
  std::string out = "[\n";
  for (const auto& layer : layers) out += "  " + layers_detail::layer_text(layer) + ",\n";
  return out + "]";
}

std::string layer_markdown() {
  std::string out = "| type | keys | what it does |\n| --- | --- | --- |\n";
  for (const auto& row : kLayerTable) {
    std::string keys;
    for (const auto& key : row.type->sizes)
      keys += (keys.empty() ? "" : "; ") + layers_detail::size_row(row.kind, key);
    for (const auto& key : row.type->fractions)
      keys += (keys.empty() ? "`" : "; `") + std::string(key.name) + "`: " + key.meaning + ", " +
              config::allowed_text(layers_detail::fraction_range()) + ", required";
    if (has_parameters(row.kind))
      keys +=
          "; `trainable`: true (default) trains the layer's parameters, false freezes them, "
          "\"local\" gives each board its own copy";
    out += "| `" + std::string(row.name) + "` | " + (keys.empty() ? "none" : keys) + " | " +
           row.type->meaning + " |\n";
  }
  return out;
}

}  // namespace signet

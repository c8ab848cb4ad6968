#include "core/model/file/eras_card.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/json.hpp"

namespace signet {
namespace {

constexpr const char* kErasKey = "eras";

std::optional<ColumnEras> column_eras_in(const Json& json) {
  if (!json.is_object() || !json.value("rest_limit", Json()).is_number() ||
      !json.value("older", Json()).is_array())
    return std::nullopt;
  ColumnEras column{json["rest_limit"].get<float>()};
  for (const Json& era : json["older"]) {
    if (!era.is_array() || era.size() != 2 || !era[0].is_number_integer() || !era[1].is_number())
      return std::nullopt;
    column.older.push_back({era[0].get<std::int64_t>(), era[1].get<float>()});
  }
  if (!std::ranges::is_sorted(column.older, {}, &ColumnEras::Era::until_ms)) return std::nullopt;
  return column;
}

}  // namespace

void add_eras(Metadata& metadata, const ModelCard& card) {
  if (card.eras.empty()) return;
  Json columns = Json::object();
  for (const auto& [name, column] : card.eras) {
    Json older = Json::array();
    for (const ColumnEras::Era& era : column.older)
      older.push_back(Json::array({era.until_ms, era.shift}));
    columns[name] = {{"rest_limit", column.rest_limit}, {"older", std::move(older)}};
  }
  metadata.emplace_back(kErasKey, print_json(columns));
}

void read_eras(CardReader& reader, ModelCard& card) {
  if (reader.find(kErasKey) == nullptr) return;
  const Json columns = reader.json(kErasKey);
  if (!columns.is_object()) return reader.malformed(kErasKey, "is not a JSON object");
  for (const auto& [name, json] : columns.items()) {
    auto column = column_eras_in(json);
    if (!column) return reader.malformed(kErasKey, "must give each column its eras in their order");
    card.eras[name] = *std::move(column);
  }
}

}  // namespace signet

#include "core/model/file/gaps_card.hpp"

#include <algorithm>
#include <utility>

#include "core/data/derived/derived_names.hpp"

namespace signet {
namespace gaps_card_detail {

constexpr const char *kKey = "usual_gaps", *kRepeatsKey = "usual_repeats",
                     *kOftenEmptyKey = "often_empty";

/// Files up to 0.11 show only which inputs never had a value.
std::vector<std::string> columns_without_values(const ModelCard& card) {
  const bool derives = card.data.series.derives();
  std::vector<std::string> columns =
      derives ? source_columns(card.data, card.feature_names) : card.feature_names;
  std::erase_if(columns, [&](const std::string& column) {
    const auto input = static_cast<std::size_t>(
        std::ranges::find(card.feature_names, derives ? derived_name(column, "last") : column) -
        card.feature_names.begin());
    return input == card.feature_names.size() ||
           has_range(card.seen, input * (card.inputs_count() / card.columns_count()));
  });
  return columns;
}

/// Up to 0.12, only models of faults had dead columns, and never those that were mostly empty.
void convert_earlier_file(CardReader& reader, ModelCard& card) {
  card.ignores_gaps = !is_of_faults(card.data) || card.feature_names.empty();
  if (card.ignores_gaps) return;
  ColumnGaps gaps;
  for (const std::string& column : reader.names("mostly_empty")) gaps[column] = kEndlessGap;
  if (gaps.empty() && card.seen.low.empty()) return;
  if (!card.seen.low.empty())
    for (const std::string& column : columns_without_values(card)) gaps[column] = kEndlessGap;
  card.rows.usual.gaps[group_key("")] = std::move(gaps);
}

std::string text_of(const UsualGaps& all) {
  Json groups = Json::object();
  for (const auto& [group, gaps] : all) {
    Json columns = Json::object();
    for (const auto& [column, rows] : gaps)
      columns[column] = rows == kEndlessGap ? Json(nullptr) : Json(rows);
    groups[std::to_string(group)] = std::move(columns);
  }
  return print_json(groups);
}

void read_lengths(CardReader& reader, const char* key, UsualGaps& all) {
  const Json groups = reader.json(key);
  if (!groups.is_object()) return reader.malformed(key, "is not a JSON object");
  for (const auto& [hash, columns] : groups.items()) {
    const auto group = from_text<std::uint64_t>(hash);
    if (!group || !columns.is_object())
      return reader.malformed(key, "must map the hash of each group to a JSON object");
    ColumnGaps& gaps = all[*group];
    for (const auto& [column, rows] : columns.items())
      gaps[column] =
          rows.is_null() && key == kKey ? kEndlessGap : reader.size(key, rows, 0, kGapRowsMax);
  }
}

}  // namespace gaps_card_detail

void add_usual_gaps(Metadata& metadata, const ModelCard& card) {
  using namespace gaps_card_detail;
  if (!card.often_empty.empty())
    metadata.emplace_back(kOftenEmptyKey, print_json(Json(card.often_empty)));
  if (!card.watches_gaps()) return;
  metadata.emplace_back(kKey, text_of(card.rows.usual.gaps));
  if (!card.rows.usual.repeats.empty())
    metadata.emplace_back(kRepeatsKey, text_of(card.rows.usual.repeats));
}

void read_usual_gaps(CardReader& reader, ModelCard& card) {
  using namespace gaps_card_detail;
  card.often_empty = reader.names(kOftenEmptyKey);
  if (reader.find(kKey) != nullptr)
    read_lengths(reader, kKey, card.rows.usual.gaps);
  else if (card.watches_gaps())
    convert_earlier_file(reader, card);
  if (reader.find(kRepeatsKey) != nullptr)
    read_lengths(reader, kRepeatsKey, card.rows.usual.repeats);
}

}  // namespace signet

#include "agent/follow/known_file.hpp"

#include <utility>

#include "core/predict/forecasts/forecast_doubts.hpp"

namespace signet {

Status KnownFile::renew(const std::string& path, const ModelCard& card, const DataFiles& files,
                        const std::function<void(const std::string&)>& warn) {
  const auto before = std::exchange(state_, file_state(path));
  if (std::exchange(is_tried_, true) && before == state_) return {};
  auto table = KnownTable::read(card.data, card.rows, path, files);
  if (!table) return table.error();
  for (const std::string& doubt : doubts_of_known(card, *table)) warn(doubt);
  table_ = *std::move(table);
  return {};
}

}  // namespace signet

#include "agent/follow/known_file.hpp"

#include <utility>

namespace signet {

Status KnownFile::renew(const std::string& path, const ModelCard& card, const DataFiles& files) {
  const auto before = std::exchange(state_, file_state(path));
  if (std::exchange(is_tried_, true) && before == state_) return {};
  auto table = KnownTable::read(card.data, card.rows, path, files);
  if (!table) return table.error();
  table_ = *std::move(table);
  return {};
}

}  // namespace signet

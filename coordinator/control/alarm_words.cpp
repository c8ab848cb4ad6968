#include "coordinator/control/alarm_words.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <vector>

#include "core/base/text.hpp"

namespace signet {

std::string alarms_text(const std::string& board, const ClassAlarms& alarms) {
  const std::string age =
      alarms.newest_age_days == 0 ? "under a day" : counted(alarms.newest_age_days, "day");
  return quoted_text(alarms.name) + " on " + quoted_text(board) + " (" +
         std::to_string(alarms.days) + " of the last " + counted(kAlarmDays, "day") +
         ", the newest " + age + " old)";
}

std::string left_out_text(std::span<const BoardModelsAnswer> boards, const std::string& job) {
  constexpr std::size_t kNamedMax = 8;
  struct Share {
    std::uint32_t percent;
    const std::string* board;
  };
  std::vector<Share> shares;
  for (const BoardModelsAnswer& board : boards)
    for (const ModelAnswer& model : board.models)
      if (model.job == job && model.alarms && model.alarms->left_out_percent > 0)
        shares.push_back({model.alarms->left_out_percent, &board.name});
  std::ranges::stable_sort(shares, std::greater(), &Share::percent);
  std::vector<std::string> texts;
  texts.reserve(shares.size());
  for (const Share& one : shares)
    texts.push_back(std::to_string(one.percent) + " % on " + quoted_text(*one.board));
  return list_text(texts, kNamedMax);
}

}  // namespace signet

#include "coordinator/control/alarm_words.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "core/base/text.hpp"

namespace signet {

namespace alarm_words_detail {

struct Share {
  std::uint32_t size;
  const std::string* board;
};

/// Those that `share_of` finds in the job's reports, the largest first.
template <typename ShareOf>
std::vector<Share> shares_in(std::span<const BoardModelsAnswer> boards, const std::string& job,
                             ShareOf share_of) {
  std::vector<Share> shares;
  for (const BoardModelsAnswer& board : boards)
    for (const ModelAnswer& model : board.models) {
      if (model.job != job || !model.alarms) continue;
      if (const std::optional<std::uint32_t> size = share_of(*model.alarms))
        shares.push_back({*size, &board.name});
    }
  std::ranges::stable_sort(shares, std::greater(), &Share::size);
  return shares;
}

}  // namespace alarm_words_detail

std::string alarms_text(const std::string& board, const std::string& kind, std::uint32_t count) {
  return quoted_text(kind) + " on " + quoted_text(board) + " (" + counted(count, "alarm") + ")";
}

std::string last_week_text(std::span<const BoardModelsAnswer> boards, const std::string& job) {
  constexpr std::size_t kNamedMax = 4;
  const auto share_of = [](const ModelAlarms& report) { return report.unanswered_in_1000; };
  std::vector<std::string> texts;
  for (const auto& [in_1000, board] : alarm_words_detail::shares_in(boards, job, share_of))
    texts.push_back(std::to_string(in_1000 / 10) + "." + std::to_string(in_1000 % 10) +
                    (texts.empty() ? " % of the last week's rows on " : " % on ") +
                    quoted_text(*board));
  if (texts.empty()) return "";
  return "the model in use names a fault in " + list_text(texts, kNamedMax) +
         " (including real faults, but not answered rows)";
}

std::string left_out_text(std::span<const BoardModelsAnswer> boards, const std::string& job) {
  constexpr std::size_t kNamedMax = 8;
  const auto share_of = [](const ModelAlarms& report) { return report.left_out_percent; };
  std::vector<std::string> texts;
  for (const auto& [percent, board] : alarm_words_detail::shares_in(boards, job, share_of))
    if (percent > 0) texts.push_back(std::to_string(percent) + " % on " + quoted_text(*board));
  return list_text(texts, kNamedMax);
}

}  // namespace signet

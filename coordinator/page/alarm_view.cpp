#include "coordinator/page/alarm_view.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <utility>
#include <vector>

#include "coordinator/control/alarm_protocol.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace alarm_view_detail {

constexpr std::size_t kAlarmsPerBoard = 3, kNamesMax = 12, kBoardsMax = 200;

Json silences_json(std::span<const AlarmSource* const> boards) {
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const AlarmSource* board : boards)
    for (const AlarmSilence& silence : silences_of(*board))
      by_reason[silence.text()].push_back(board->name);
  Json list = Json::array();
  for (auto& [reason, names] : by_reason) {
    const std::size_t count = names.size();
    names.resize(std::min(count, kNamesMax));
    list.push_back(Json{{"reason", reason}, {"count", count}, {"boards", names}});
  }
  return list;
}

}  // namespace alarm_view_detail

AlarmView::Counts AlarmView::counts_of(const AlarmSource& board, std::int64_t now) const {
  constexpr std::int64_t kFreshS = 600;
  const auto known = counts_.find(board.name);
  if (known != counts_.end() && known->second.book == board.book &&
      std::abs(now - known->second.counted) < kFreshS)
    return known->second;
  const BoardAlarmsAnswer answer = answer_alarms(board, kAlarmDays, 0, now);
  return {board.book, now, answer.total, answer.unanswered};
}

std::string AlarmView::json(std::span<const AlarmSource> boards, const FleetSelection& selection,
                            std::int64_t now) {
  using namespace alarm_view_detail;
  const std::lock_guard lock(mutex_);
  std::map<std::string, Counts> counts;
  std::uint64_t total = 0, unanswered = 0;
  std::vector<const AlarmSource*> selected;
  const std::string part = lower_case(selection.find);
  for (const AlarmSource& board : boards) {
    const Counts& own = counts[board.name] = counts_of(board, now);
    total += own.total;
    unanswered += own.unanswered;
    if (selection.name.empty() ? lower_case(board.name).contains(part)
                               : board.name == selection.name)
      selected.push_back(&board);
  }
  counts_ = std::move(counts);
  Json silences = silences_json(selected);
  const bool lacks_job = std::ranges::all_of(selected, [](const AlarmSource* board) {
    return std::ranges::count(board->silences, "no_model", &AlarmSilence::cause) > 0;
  });
  const std::size_t found = selected.size();
  // A board that cannot report must not look like one without alarms.
  std::erase_if(selected, [this](const AlarmSource* board) {
    return counts_.at(board->name).total == 0 && !silences_of(*board).empty();
  });
  std::ranges::stable_sort(selected, std::greater(), [this](const AlarmSource* board) {
    const Counts& own = counts_.at(board->name);
    return std::pair(own.unanswered, own.total);
  });
  Json listed = Json::array();
  const std::size_t count = std::min({selected.size(), selection.count_max, kBoardsMax});
  for (const AlarmSource* board : std::span(selected).first(count))
    listed.push_back(board_alarms_json(answer_alarms(
        *board, kAlarmDays, selection.name.empty() ? kAlarmsPerBoard : kBoardAlarmsMax, now)));
  for (Json& board : listed)
    for (Json& alarm : board["alarms"]) alarm.erase("columns");  // The page reads them in "causes".
  return print_json(Json{{"total", total},
                         {"unanswered", unanswered},
                         {"known", boards.size()},
                         {"found", found},
                         {"lacks_job", lacks_job},
                         {"matching", selected.size()},
                         {"boards", std::move(listed)},
                         {"silences", std::move(silences)}});
}

}  // namespace signet

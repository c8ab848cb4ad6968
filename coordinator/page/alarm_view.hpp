#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <string>

#include "coordinator/control/alarm_answers.hpp"
#include "coordinator/page/fleet_json.hpp"

namespace signet {

/// The unanswered alarms, and those of the last week, for the page's script. All threads may use
/// it.
class AlarmView {
 public:
  /// Its size depends on the selection, not on that of the fleet:
  ///   total, unanswered  the alarms of all boards
  ///   known, found       the numbers of all boards and of the selected ones
  ///   lacks_job          true if none of those has a model that raises alarms
  ///   matching           the number of those that are not only silent, before `count_max`
  ///   boards             as in `signet alarms --json`, those with most unanswered alarms first.
  ///                      Only a board that is selected by its name lists all its alarms
  ///   silences           [{reason, count, boards}] of the selected boards, with the first names
  /// `now` is in seconds since 1970.
  std::string json(std::span<const AlarmSource> boards, const FleetSelection& selection,
                   std::int64_t now);

 private:
  /// Counting the alarms of a large fleet takes too long for each request.
  struct Counts {
    std::shared_ptr<const AlarmBook> book;
    std::int64_t counted = 0;
    std::uint64_t total = 0, unanswered = 0;
  };

  Counts counts_of(const AlarmSource& board, std::int64_t now) const;

  std::mutex mutex_;
  std::map<std::string, Counts> counts_;  // by board
};

}  // namespace signet

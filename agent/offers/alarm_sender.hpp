#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "agent/data/file_stamps.hpp"
#include "core/base/rate_limit.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// Watches the files of the board's prediction services, and chooses the alarms that the
/// coordinator lacks. It allows four messages at once, one more each hour, and one on each new
/// connection. The states of the services have a limit of the same size.
class AlarmSender {
 public:
  /// Replaces the watched jobs. `model_paths` has the model in use of each.
  void watch(const std::map<std::string, std::string>& model_paths);
  /// None for a job that is not watched.
  AlarmWatch state_of(const std::string& job) const;

  /// Nothing is sent until the next offers.
  void connected();
  void take_offers(const ModelOffers& offers);

  struct News {
    bool has_other_states = false;
    std::optional<BoardAlarms> message = {};
  };
  /// Looks at the files if that is due. `now_s` is the board's time since 1970.
  News look(Instant now, std::int64_t now_s);
  Instant due() const { return jobs_.empty() || !saved_ ? kNever : next_look_; }

 private:
  struct Watched {
    std::string path;
    FileStamp stamp = {};
    AlarmsOfJob alarms = {};
    AlarmWatch state = AlarmWatch::None;     ///< as reported
    std::optional<std::uint64_t> sent = {};  ///< `until` of the last message on this connection
  };

  static AlarmWatch read(Watched& job);
  std::optional<BoardAlarms> next_message(Instant now, std::int64_t now_s);

  std::map<std::string, Watched> jobs_;
  std::optional<SavedAlarmNumbers> saved_;  // none unless the coordinator takes alarms
  RateLimit messages_{4, std::chrono::hours(1)}, states_{4, std::chrono::hours(1)};
  bool is_first_message_ = true;  // of this connection
  Instant next_look_ = Instant::min(), repeat_at_ = Instant::min();
};

}  // namespace signet

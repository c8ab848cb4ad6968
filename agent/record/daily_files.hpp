#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "core/base/result.hpp"
#include "core/mqtt/mqtt_message.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

/// Appends messages to FOLDER/DATE.jsonl. A file has only whole lines, and may be deleted at any
/// time. Nothing is synchronised, which spares memory cards.
///
/// A new file begins with the last message of each topic, marked as retained, so that a value which
/// rarely changes is known without the earlier files. The same follows a failed write.
class DailyFiles {
 public:
  /// The last messages of further topics are not kept.
  static constexpr std::size_t kLastBytesMax = std::size_t{1} << 20;

  explicit DailyFiles(std::string folder) : folder_(std::move(folder)) {}

  /// Fails like PlainFile; the message is then not in the file.
  Status add(WallClock clock, const MqttMessage& message);

 private:
  Status append(WallClock clock, const MqttMessage& message) const;
  void remember(const MqttMessage& message);

  std::string folder_;
  std::map<std::string, std::string> last_;  // payloads by topic
  std::size_t last_bytes_ = 0;
  bool has_failed_ = false;
};

}  // namespace signet

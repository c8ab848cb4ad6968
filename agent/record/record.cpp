#include "agent/record/record.hpp"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>

#include <poll.h>

#include "agent/record/daily_files.hpp"
#include "agent/record/record_line.hpp"
#include "agent/record/recorded_topics.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/mqtt/mqtt_link.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

// Twice the time between the reports of a Tasmota device.
constexpr Duration kSilenceMax = std::chrono::minutes(10);

/// Decides which messages are written, and reports those that are not.
class Recorder {
 public:
  Recorder(const RecordedTopics& topics, const std::string& folder)
      : files_(folder),
        names_(topics.names),
        wants_signet_(std::ranges::any_of(topics.filters, is_of_signet)) {}

  void receive(const MqttMessage& message) {
    // A model must not learn from its own predictions because of a wildcard.
    if (is_discovery(message.topic) || (!wants_signet_ && is_prediction(message.topic))) return;
    is_reading(message) ? write(message) : skip(message.topic);
  }

  // For any thread:
  bool is_silent() const { return recorded_ == 0 && lost_ == 0; }
  std::string status() const {
    return counted(recorded_, "message") + " recorded" +
           (lost_ > 0 ? "; writing fails, see the log" : "");
  }

 private:
  static constexpr std::size_t kLoggedTopicsMax = 20;

  static bool is_of_signet(const std::string& topic) { return topic.starts_with("signet/"); }
  static bool is_prediction(const std::string& topic) {
    return is_of_signet(topic) && topic.contains("/prediction");
  }
  static bool is_discovery(const std::string& topic) {
    return topic.starts_with("homeassistant/") && topic.ends_with("/config");
  }

  void write(MqttMessage message) {
    if (announced_.size() < kLoggedTopicsMax && announced_.insert(message.topic).second)
      log_info("{}: the first message has arrived", printable(message.topic));
    if (const auto named = names_.find(message.topic); named != names_.end())
      message.topic = named->second;
    if (const Status written = files_.add(wall_clock(), message); !written) {
      if (lost_++ == 0)
        log_error("{}; messages are lost until the file can be written", written.error().message);
      return;
    }
    ++recorded_;
    if (const std::size_t lost = lost_.exchange(0); lost > 0)
      log_warning("recording again, after losing {}", counted(lost, "message"));
  }

  void skip(const std::string& topic) {
    if (skipped_.size() < kLoggedTopicsMax && skipped_.insert(topic).second)
      log_warning("{}: binary messages and messages larger than {} bytes are not recorded",
                  printable(topic), kReadingBytesMax);
  }

  DailyFiles files_;
  std::map<std::string, std::string> names_;
  bool wants_signet_;
  std::set<std::string> announced_, skipped_;
  std::atomic<std::size_t> recorded_ = 0, lost_ = 0;
};

/// Creates the folder. Two recorders would overwrite each other's lines.
Result<PlainFile> lock_folder(const std::string& folder) {
  std::error_code failed;
  std::filesystem::create_directories(folder, failed);
  if (failed) return system_error(failed.value(), folder, "cannot be created");
  auto file = PlainFile::open(folder + "/.lock");
  if (!file) return file;
  if (const Status locked = file->lock(); !locked)
    return with_remedy(locked.error(), "give each recorder its own folder");
  return file;
}

}  // namespace

ExitCode record(const BrokerAddress& broker, const std::vector<std::string>& words,
                const std::string& folder) {
  const auto topics = parse_topics(words);
  if (!topics) {
    log_error_lines(topics.error().message);
    return ExitCode::Usage;
  }
  const auto lock = lock_folder(folder);
  if (!lock) {
    log_error_lines(lock.error().message);
    return ExitCode::State;
  }
  Waker waker;
  const StopSignals signals(waker);
  ServiceManager manager;
  Recorder recorder(*topics, folder);
  MqttLink link({broker,
                 "",
                 {},
                 "recording messages in " + folder,
                 topics->filters,
                 [&](const MqttMessage& message) { recorder.receive(message); }});
  manager.ready();
  Instant warn_at = steady_now() + kSilenceMax;
  while (signals.received() == 0) {
    if (steady_now() >= warn_at && recorder.is_silent()) {
      log_warning("no message has arrived in ten minutes; check the spelling of the topics");
      warn_at = kNever;
    }
    manager.say(steady_now(), recorder.status());
    manager.alive(steady_now());
    pollfd source{waker.descriptor(), POLLIN, 0};
    ::poll(&source, 1, 2000);
    waker.drain();
  }
  manager.stopping();
  return ExitCode::Done;
}

}  // namespace signet

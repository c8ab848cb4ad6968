#include "core/platform/process/restarts.hpp"

#include <algorithm>
#include <cstdlib>

#include <poll.h>
#include <unistd.h>

#include "core/base/bytes.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr Duration kLasting = std::chrono::minutes(1);
constexpr Duration kPauseFirst = std::chrono::seconds(1);
constexpr Duration kPauseMost = std::chrono::minutes(5);
constexpr Duration kLookEvery = std::chrono::seconds(5);
constexpr unsigned kDoublingsMost = 12;  // 4,096 s, above both limits

// Removes a number and the following `end` from `text`; none if there is no number.
std::optional<std::uint64_t> take_number(std::string_view& text, char end) {
  const auto number = take_from_text<std::uint64_t>(text);
  if (!number || !text.starts_with(end)) return std::nullopt;
  text.remove_prefix(1);
  return number;
}

ShortRuns read_short_runs(const std::string& file) {
  const auto bytes = read_file(file);
  if (!bytes) return {};
  return parse_short_runs(to_text(*bytes)).value_or(ShortRuns{});
}

void sleep_until(Instant end, Waker& waker) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - steady_now());
  if (left.count() <= 0) return;
  pollfd woken{waker.descriptor(), POLLIN, 0};
  ::poll(&woken, 1, static_cast<int>(left.count()));  // at most some minutes
  waker.drain();
}

}  // namespace

ShortRuns after_another_start(const ShortRuns& before, Instant now, bool is_far) {
  const bool lasted = now - before.started >= pause_of(before, is_far) + kLasting;
  const bool booted = now < before.started;  // the clock begins at each boot
  return {before.count == 0 || lasted || booted ? 1 : before.count + 1, now};
}

Duration pause_of(const ShortRuns& runs, bool is_far) {
  if (runs.count < 2) return Duration::zero();
  return std::min(kPauseFirst * (1 << std::min(runs.count - 2, kDoublingsMost)),
                  is_far ? kFarRetryMax : kPauseMost);
}

std::string to_text(const ShortRuns& runs) {
  return std::to_string(runs.count) + " " + std::to_string((runs.started - Instant{}).count()) +
         "\n";
}

std::optional<ShortRuns> parse_short_runs(std::string_view text) {
  const auto count = take_number(text, ' ');
  if (!count || *count > 1000000000) return std::nullopt;
  const auto started = take_number(text, '\n');
  if (!started || !text.empty()) return std::nullopt;
  return ShortRuns{static_cast<unsigned>(*count),
                   Instant(Duration(static_cast<Duration::rep>(*started)))};
}

std::string Restarts::folder() {
  const char* folder = std::getenv("RUNTIME_DIRECTORY");
  return folder == nullptr ? "" : folder;
}

Restarts::Restarts(const std::string& folder, Instant now, bool is_far) : is_far_(is_far) {
  if (folder.empty()) return;
  file_ = folder + "/short-runs";
  runs_ = after_another_start(read_short_runs(file_), now, is_far);
  const std::string text = to_text(runs_);
  saved_ = write_file_atomically(file_, view_bytes(text));
}

void Restarts::forget() const {
  if (!file_.empty()) ::unlink(file_.c_str());
}

bool wait_out(const Restarts& restarts, ServiceManager& service, Waker& waker,
              const StopSignals& signals) {
  if (!restarts.saved()) log_warning("{}", restarts.saved().error().message);
  const auto pause = std::chrono::duration_cast<std::chrono::seconds>(restarts.pause());
  if (pause.count() == 0) return true;
  const unsigned failed = restarts.count() - 1;
  const std::string why =
      fmt::format("waiting {} s: the last {} ended within a minute", pause.count(),
                  failed == 1 ? "start" : fmt::format("{} starts", failed));
  log_warning("{}", why);
  service.say(steady_now(), why);
  const Instant end = steady_now() + pause;
  while (signals.received() == 0 && steady_now() < end) {
    service.extend(steady_now());  // prevents a start timeout
    sleep_until(std::min(end, steady_now() + kLookEvery), waker);
  }
  return signals.received() == 0;
}

}  // namespace signet

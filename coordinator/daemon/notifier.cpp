#include "coordinator/daemon/notifier.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

Notifier::Notifier(std::vector<std::string> command, const std::string& folder)
    : command_(std::move(command)), path_(folder + "/signet.notices") {
  constexpr std::size_t kFileBytesMax = std::size_t{32} << 20;
  remove_unfinished_writes(path_);
  const auto text = read_file_start(path_, kFileBytesMax);
  auto saved = text ? Notices::read(to_text(*text)) : text.error();
  if (saved)
    notices_ = *std::move(saved);
  else if (saved.error().kind != ErrorKind::Missing)
    log_warning("{} cannot be read ({}), so the jobs' problems are notified again", path_,
                saved.error().message);
}

void Notifier::turn(Instant now, const std::function<std::vector<JobHealth>()>& health) {
  if (now >= next_look_) {
    notices_.look_at(now, health());
    // A large fleet takes at most a fiftieth of the time.
    next_look_ = now + std::max<Duration>(std::chrono::seconds(1), 50 * (steady_now() - now));
  }
  follow_delivery(now);
  is_unsaved_ = notices_.take_change() || is_unsaved_;
  if (is_unsaved_ && writes_.allows(now)) {
    writes_.spend(now);
    save();
  }
  if (const auto text = notices_.take_message(now)) begin_delivery(now, *text);
}

void Notifier::begin_delivery(Instant now, const std::string& text) {
  auto started =
      ChildProcess::start({.words = command_, .input = text, .reads = ChildProcess::Reads::Errors});
  if (!started) return fail(now, started.error().message);
  program_.emplace(*std::move(started));
  error_ = {};
  deadline_ = now + std::chrono::minutes(1);
}

void Notifier::follow_delivery(Instant now) {
  if (!program_) return;
  const auto ending = program_->ending();
  std::string errors;
  program_->read(errors);
  error_.add(errors);
  if (!ending && now >= deadline_) program_->kill();
  if (!ending) return;
  program_.reset();
  if (!ending->by_signal && ending->number == 0) return notices_.delivered(now);
  const bool was_killed = ending->by_signal && now >= deadline_;
  fail(now, printable(command_.front()) +
                (was_killed ? " did not end within a minute" : " ended with " + ending->text()) +
                (error_.text().empty() ? "" : ": " + error_.text()));
}

/// The arguments may be secret, so only the program is named.
void Notifier::fail(Instant now, const std::string& reason) {
  if (reason != notices_.problem()) log_warning("a notification was not delivered: {}", reason);
  notices_.failed(now, reason);
}

void Notifier::save() {
  const Status saved = write_file_atomically(path_, view_bytes(notices_.saved_text()));
  is_unsaved_ = !saved;
  if (!std::exchange(has_failed_to_save_, !saved) && !saved)
    log_warning("a restart would lose or repeat notifications: {}", saved.error().message);
}

void Notifier::close() {
  const Instant end = steady_now() + std::chrono::seconds(3);
  for (; program_ && steady_now() < end; follow_delivery(steady_now()))
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  if (notices_.take_change() || is_unsaved_) save();
}

}  // namespace signet

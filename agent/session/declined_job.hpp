#pragma once

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "agent/session/session_outbox.hpp"
#include "core/base/far_timers.hpp"
#include "core/wire/reasons.hpp"

namespace signet {

/// The job that this board has declined, and when to try it again: with the next run, and after
/// growing delays, because somebody may repair the data of a board during a long run.
class DeclinedJob {
 public:
  /// The error for the board's log; none if the board has taken part in a run since.
  const std::optional<Exit>& why() const { return why_; }
  /// The reason that the coordinator gets.
  const Reason& public_reason() const { return public_reason_; }
  /// True if a welcome to `run` is declined again without another try.
  bool holds(Instant now, RunId run) const { return why_ && run == run_ && now < retry_at_; }

  /// Returns false if this only repeats the error of the last try in the same run.
  bool add(Instant now, RunId run, Exit why, Reason public_reason) {
    const bool same_run = why_ && run == run_ && retry_at_ != Instant::min();
    const bool news = !same_run || why.text != why_->text;
    retry_wait_ = same_run ? std::min(2 * retry_wait_, kRetryLongest) : kRetryFirst;
    if (!same_run) hello_wait_ = kHelloFirst;
    // A run waits only minutes for a late disk, and looking for a file costs nothing.
    retry_at_ = public_reason.hindrance == Hindrance::MissingFile ? now : now + retry_wait_;
    run_ = run;
    why_ = std::move(why);
    public_reason_ = std::move(public_reason);
    return news;
  }
  /// The time until the next hello, which shows the coordinator that the board is still there.
  Duration take_hello_wait() {
    return std::exchange(hello_wait_, next_wait(hello_wait_, kHelloLongest));
  }
  /// For a far board, whose heartbeats show that: the time of the hello that tries the job again.
  Instant take_quiet_retry(Instant now) {
    return std::max(retry_at_,
                    now + std::exchange(hello_wait_, std::min(2 * hello_wait_, kFarRetryMax)));
  }
  /// The next welcome may be that of another run, even with the same number.
  void expire() { retry_at_ = Instant::min(); }
  void forget() { why_.reset(); }

 private:
  static constexpr Duration kRetryFirst = std::chrono::seconds(30);
  static constexpr Duration kRetryLongest = std::chrono::minutes(5);
  static constexpr Duration kHelloFirst = std::chrono::seconds(2);
  static constexpr Duration kHelloLongest = std::chrono::seconds(30);

  std::optional<Exit> why_;
  Reason public_reason_;
  RunId run_;
  Instant retry_at_ = Instant::min();
  Duration retry_wait_{}, hello_wait_{};
};

}  // namespace signet

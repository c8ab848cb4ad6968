#include "coordinator/control/remarks.hpp"

#include <algorithm>

#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

std::string since(const Conduct& c, double seconds) {
  return c.quiet_from ? "since round " + std::to_string(*c.quiet_from)
                      : "for " + time_text(seconds);
}

std::string absence(const Conduct& c) {
  if (!c.failure.empty()) return (c.declined ? "declined the job: " : "gave up: ") + c.failure;
  if (c.declined) return "";
  if (c.state == AgentState::NoTrainer) return "its trainer is not connected; see the board's log";
  if (c.state == AgentState::Lost && c.heard_s && c.quiet_from)
    return "lost in round " + std::to_string(*c.quiet_from);
  if (c.state == AgentState::Lost)
    return c.heard_s ? "lost " + time_text(*c.heard_s) + " ago"
                     : "has not reconnected since the coordinator started";
  const bool silent =
      c.state != AgentState::Left && c.heard_s && *c.heard_s >= kSilentHeartbeats * c.heartbeat_s;
  return silent ? "silent " + since(c, *c.heard_s) : "";
}

bool tosses_coins(const FirstVotes::Opinion& opinion) {
  return opinion.standing < kCoinsStanding && opinion.standing > kOppositeStanding &&
         opinion.steadiness < kCoinsSteadiness;
}

/// Only blames an agent if its first votes have no innocent explanation; otherwise states the
/// observation.
std::string signs(const Conduct& c) {
  const std::string wrong = percent_text(c.opinion.wrong_share) + " of its signs are wrong)";
  if (c.opinion.known && tosses_coins(c.opinion)) return "votes look random (" + wrong;
  if (c.opinion.known && c.opinion.standing <= kAgainstStanding)
    return "votes against the others (" + wrong;
  if (c.repeats >= kSameVotes && c.dimension >= kSameDimension)
    return "cast the same vote " + std::to_string(c.repeats + 1) + " times in a row";
  if (c.dissent.lasting())
    return percent_text(c.dissent.share()) +
           " of its gradient signs differ from the vote's result since round " +
           std::to_string(c.dissent.since().value) + ": its data may differ from the others'";
  return "";
}

std::string counting(const Conduct& c) {
  return c.verdicts.remark();
}

std::string replica(const Conduct& c) {
  const std::uint64_t times = std::max(c.resyncs, c.wrong_digests);
  return times == 0 ? "" : "replica differed " + (times == 1 ? "once" : counted(times, "time"));
}

std::string lateness(const Conduct& c) {
  if (c.lateness >= kAlwaysLate) return "always late";
  if (c.lateness >= kOftenLate) return "often late";
  const bool hangs = c.state == AgentState::Late && c.answered_s &&
                     *c.answered_s >= kSilentDeadlines * c.deadline_s;
  return hangs ? "is connected, but has not voted " + since(c, *c.answered_s) : "";
}

std::string connection(const Conduct& c) {
  if (c.shares_key)
    return "another board uses the same key: enrol one of the two again, under another name";
  if (c.shares_name) return "another board has the same name and cannot join: rename one of them";
  if (c.fetched < kFetchedInARow) return "";
  return "its connection is too slow for the rounds: it misses updates";
}

std::string scale(const Conduct& c) {
  if (!c.outlying.empty()) return "at the start of the run: " + c.outlying;
  return c.is_far ? "its values vary far more than those of the other boards" : "";
}

std::string abstention(const Conduct& c) {
  return c.abstention.empty() ? "" : "abstained: " + c.abstention;
}

std::string messages(const Conduct& c) {
  if (!c.misfit.empty()) return "its data were refused: it " + c.misfit;
  return c.malformed == 0 ? "" : "sent " + counted(c.malformed, "malformed message");
}

}  // namespace

std::string remark_on(const Conduct& conduct) {
  std::string all;
  for (const auto look :
       {absence, connection, scale, signs, counting, replica, abstention, lateness, messages}) {
    const std::string one = look(conduct);
    if (!one.empty()) all += (all.empty() ? "" : "; ") + one;
  }
  return all;
}

}  // namespace signet

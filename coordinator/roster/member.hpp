#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/roster/key_returns.hpp"
#include "coordinator/roster/member_statistics.hpp"
#include "core/base/model_score.hpp"
#include "core/base/time.hpp"
#include "core/rules/voter.hpp"

namespace signet {

/// The sender of a message as identified by the transport: a routing id, unique per connection.
using PeerId = std::string;

/// The kinds of answers in a round.
enum class Answer {
  Vote,
  Abstention,
  Pause,  ///< no vote now, because the board does other work; a vote may follow in this round
};

/// An agent that has joined this run at least once. Only Roster changes its presence and its
/// answer, because Roster counts and sorts its members by them.
class Member : public Voter {
 public:
  // Its presence:
  /// Empty if it was not connected since the coordinator started.
  const PeerId& peer() const { return peer_; }
  Instant last_heard() const { return last_heard_; }
  /// A message has come within the silence limit.
  bool live() const { return live_; }
  /// Its data are loaded and suit the run.
  bool ready() const { return ready_; }
  /// It has been ready, possibly before a restart.
  bool known() const { return known_; }
  /// It is not live because it fell silent, not because it left.
  bool lost() const { return lost_; }
  /// The connection of peer() is closed; it may reconnect.
  bool disconnected() const { return disconnected_; }

  // The open round:
  /// The round waits for it until the deadline.
  bool awaited() const { return awaited_; }
  bool answered() const { return answer_.has_value(); }
  bool voted() const { return answer_ == Answer::Vote; }
  bool paused() const { return answer_ == Answer::Pause; }
  /// It has voted or abstained, and may not answer again.
  bool answered_finally() const { return answered() && !paused(); }
  /// The round waits for its answer.
  bool missing() const { return live_ && awaited_ && !answered(); }

  /// Copies a vote or an abstention for the voting rule. A vote must have `dimension` signs.
  void keep(const Vote& arrived, std::size_t dimension);

  // Its identity:
  bool proven = false;  ///< by its key
  KeyReturns returns = {};
  /// Another agent that wants to join under this name, while it is taken.
  struct Rival {
    std::optional<Instant> claimed;  ///< time of the first request
    Instant last_claim{};            ///< time of the last request
    bool contested = false;          ///< this agent has shown itself long after the first request
  };
  Rival rival;
  std::optional<Instant> last_check;  ///< time of the last check whether it is still connected

  /// A round has waited for it after a return, and none of its votes has counted since. It gets no
  /// second wait, so that a board that keeps crashing cannot set the pace.
  bool has_used_return = false;
  /// It is far, and the run has waited for it since it was last ready.
  bool was_expected = false;

  // Its admission:
  std::vector<std::uint64_t> job_digests;      ///< of its last hello
  std::optional<std::uint64_t> saved_samples;  ///< number in the state file; none if not saved
  Reason last_failure;    ///< error with which it left, if it could not continue
  bool declined = false;  ///< the job does not fit it, and it waits for another
  std::string misfit;     ///< why its data were last refused: "has other columns: ..."

  /// What the run could not find out again after a restart; see member_marks.hpp.
  struct Marks {
    std::string outlying = {};  ///< how its data differed from the others' when the run began
    bool outvoted = false;      ///< those others were a majority
    bool of_job = false;        ///< it was one of the job's boards when it became ready
    bool released = false;      ///< it was revoked or forgotten, so no round is held for it
    bool is_far = false;        ///< see core/base/far_timers.hpp

    bool operator==(const Marks&) const = default;
  };
  Marks marks;

  MemberStatistics statistics;
  /// What its last heartbeat has reported.
  struct Board {
    bool busy = false;  ///< with a gradient, or catching up
    std::optional<float> heat_c = {}, load = {};
  };
  Board board;
  /// Its last evaluation of a model, on its held-out samples.
  struct Judged {
    RoundId round;
    std::uint64_t samples = 0;
    ModelScore score;
    ModelScore adapted = {};        ///< of its own copy of the final model
    bool loses_to_trivial = false;  ///< with that copy, if there is one
  };
  std::optional<Judged> judged;
  bool held_out_not_finite = false;  ///< its trainer's last evaluation is left out for that reason

 private:
  friend class Roster;

  PeerId peer_;
  Instant last_heard_{};
  Duration quiet_{};       // see Roster::set_quiet()
  Instant silent_from_{};  // the limit of silence counts from then
  bool live_ = false, ready_ = false, known_ = false, lost_ = false, disconnected_ = false;
  bool awaited_ = false;
  std::optional<Answer> answer_;
};

}  // namespace signet

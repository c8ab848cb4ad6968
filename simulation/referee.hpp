#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "coordinator/round/evaluation/early_end.hpp"
#include "coordinator/round/events.hpp"
#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/job/job.hpp"
#include "core/optim/rate_controller.hpp"
#include "core/optim/replica.hpp"
#include "simulation/rule_check.hpp"

namespace signet {

/// Checks the invariants 1 to 3 of docs/architecture.md from the inputs and outputs of the
/// coordinator. It has its own replica and list of voters, and a rate controller and a RuleCheck
/// that are never restarted.
class Referee {
 public:
  using Complain = std::function<void(std::string)>;

  Referee(const Job& job, RunId run, std::vector<float> initial_parameters, Complain complain,
          SharedTensors tensors = {});

  std::uint64_t rounds() const { return rounds_; }            ///< committed
  std::uint64_t rounds_lost() const { return rounds_lost_; }  ///< in power cuts, and repeated
  std::uint64_t digest() const { return digest_; }            ///< of x_k, k = rounds()

  /// From now on, checks a sample of the coordinates, and keeps nothing for a power cut.
  void check_sample() { checks_sample_ = true; }

  /// The coordinator has restarted with the replica `own`.
  void restarted(const Replica& own, bool power_was_cut);

  /// `id`: the number that the coordinator gave the agent.
  void vote_counted(const std::string& agent, const Vote& vote, AgentId id = {},
                    std::uint64_t samples = 0);
  /// `finishing`: the run is over, and votes do not count any more.
  void vote_refused(const std::string& agent, const Vote& vote, RefusalReason reason,
                    bool finishing);
  /// A round is being written. It may or may not be on the disk until saved() or not_saved().
  void saving(const SaveRound& action, const Replica& own);
  void saved();
  void not_saved();
  void snapshot_saved(RoundId next);
  /// The coordinator has saved or restored this state of EarlyEnd.
  void planned(ByteView state);
  /// The update of `round` is sent to somebody.
  void told(RoundId round);
  /// `who` has this replica.
  void saw(const std::string& who, const Replica& replica);
  /// False while agents may have replicas of rounds that were lost in a power cut.
  bool tells_apart() const { return abandoned_.empty(); }

 private:
  struct Counted : Voter {
    bool voted = false, paused = false;
  };

  // The state besides the parameters that affects the next round.
  struct Memory {
    Bytes rate;
    std::unique_ptr<RuleCheck> rule;
  };

  bool answered_for_good(const std::string& agent) const;
  std::vector<Voter*> weigh_voters();
  std::optional<float> rate_of(RoundId round, Voters voters);
  Memory memory() const { return {rate_->state(), rule_->clone()}; }
  void commit();
  void lose_rounds_after(RoundId next);
  void rewind_memory();

  Job job_;
  SharedTensors tensors_;  // of an external model
  RunId run_;
  Complain complain_;
  bool checks_sample_ = false;
  std::uint64_t rounds_ = 0, rounds_lost_ = 0, digest_ = 0;
  RoundId snapshot_;  // x_k of the last saved snapshot: a power cut loses no earlier round
  std::map<std::string, Counted> votes_;        // of the open round
  std::map<RoundId, std::uint64_t> committed_;  // digest of x_k by k
  std::set<std::uint64_t> abandoned_;           // digests of rounds that were lost in a power cut
  std::optional<Replica> reference_;            // the replica after all committed rounds
  SharedUpdate last_;                           // last committed update
  std::optional<SaveRound> in_doubt_;
  std::unique_ptr<RateController> rate_;
  EarlyEnd early_end_;
  std::unique_ptr<RuleCheck> rule_;
  std::map<RoundId, Memory> memories_;  // state before round k
};

}  // namespace signet

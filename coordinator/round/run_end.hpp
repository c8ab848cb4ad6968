#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "coordinator/round/evaluation/best_evaluation.hpp"
#include "coordinator/round/run_context.hpp"
#include "coordinator/round/training_clock.hpp"

namespace signet {

/// Watches the stop conditions of a run, and counts the agents that confirm its end.
class RunEnd {
 public:
  /// `elapsed_s`: training time before a restart. See RunState for `obstacle`.
  RunEnd(const RunContext& run, double elapsed_s, std::string obstacle)
      : run_(run),
        clock_(elapsed_s),
        rounds_max_(run.job.stop.rounds),
        obstacle_(std::move(obstacle)) {}

  /// Only the time in which rounds can close is training time.
  void set_training(Instant now, bool training) { clock_.set_running(now, training); }
  double elapsed_s(Instant now) const { return clock_.seconds_at(now); }
  Instant wall_end() const;
  void count_round(bool step) { rounds_without_step_ = step ? 0 : rounds_without_step_ + 1; }
  /// Too few agents have any privacy budget left for another round.
  void note_spent_budget() { budget_spent_ = true; }

  /// Begins the end if a stop condition holds, and returns true then.
  bool begin_if_due(Instant now, const BestEvaluation& best);
  /// The coordinator is stopped before that.
  void interrupt(Instant now);
  /// No board can take part.
  void give_up(Instant now, std::string why);
  Goodbye goodbye(RoundId best) const;
  /// An agent has joined after the end began.
  void add_agent() { ++summary_.agents; }
  /// Counts the goodbye of an agent. False if it does not refer to the end of this run.
  bool confirm(const std::string& name, const Goodbye& goodbye);
  /// True if this agent has said goodbye since the end began.
  bool has_left(const std::string& name) const { return left_.contains(name); }
  /// True while goodbyes are awaited, until due() at most. `absent`: agents from before a restart
  /// are not back yet; they may lack the last update.
  bool waits(Instant now, bool absent);
  Instant due() const { return until_; }
  const RunSummary& summary() const { return summary_; }

 private:
  std::optional<std::string> stop_condition(Instant now, const BestEvaluation& best);
  void begin(Instant now, std::string why);

  RunContext run_;
  TrainingClock clock_;
  std::uint64_t rounds_max_;  // stop.rounds before an early end lowers it
  std::string obstacle_;
  std::uint64_t rounds_without_step_ = 0;
  bool budget_spent_ = false;
  Instant since_ = kNever, until_ = kNever;
  std::set<std::string> left_;
  RunSummary summary_;
};

}  // namespace signet

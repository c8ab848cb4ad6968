#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include "coordinator/control/answer.hpp"
#include "coordinator/page/answer_strips.hpp"
#include "coordinator/page/page_snapshot.hpp"
#include "coordinator/page/round_history.hpp"
#include "coordinator/round/events.hpp"

namespace signet {

/// Connects the event loop, which alone accesses the round machine, to the threads that answer
/// browsers. The loop only creates a snapshot after a request; without requests, a round only costs
/// add().
class PageFeed {
 public:
  /// All requests within this time share a snapshot.
  static constexpr Duration kFreshFor = std::chrono::seconds(1);

  /// `wake` is called from any thread after a request.
  PageFeed(std::uint64_t dimension, Instant start, std::function<void()> wake);

  // For the event loop:

  /// Forgets the rounds and evaluations, for another run.
  void begin_run(std::uint64_t dimension, Instant start);
  void set_runs(SharedRuns runs) { runs_ = std::move(runs); }
  /// `models` is called for each snapshot.
  void set_models(std::function<std::vector<BoardModelsAnswer>()> models) {
    models_ = std::move(models);
  }
  /// The same for `sources`.
  void set_alarms(std::function<std::vector<AlarmSource>()> sources) {
    alarms_ = std::move(sources);
  }
  /// The same for `upgrades`.
  void set_upgrades(std::function<std::vector<BoardUpgrade>()> upgrades) {
    upgrades_ = std::move(upgrades);
  }
  /// `complete` adds what outlasts a run to the status of each snapshot.
  void complete_status_by(std::function<void(StatusAnswer&)> complete) {
    complete_ = std::move(complete);
  }
  /// See PageSnapshot.
  void set_address(std::string address) { address_ = std::move(address); }
  /// The next request gets a new snapshot, also after show_last().
  void expire();

  /// Adds saved rounds and all evaluations.
  void remember(const RoundFigures& figures) { history_.add(figures); }
  void remember(const Evaluated& evaluation);
  /// Results from before a restart, which are shown until there are newer ones.
  void remember(SavedResults results) { saved_ = std::move(results); }
  /// The boards' answers from before the run was opened again, from which their counts go on.
  void count_from(std::vector<BoardResult> boards) { earlier_answers_ = std::move(boards); }

  void add(const RoundReport& report);
  /// True if show() should be called in this turn.
  bool due(Instant now) const {
    return wanted_.load(std::memory_order_relaxed) || now >= sampler_.due();
  }
  void show(const RoundMachine& machine, const Enrolment* fleet, const RunFigures& figures,
            Instant now);
  /// Publishes the final state, even without a request. Later requests do not wait for a newer one.
  /// May be called repeatedly.
  void show_last(const RoundMachine& machine, const Enrolment* fleet, const RunFigures& figures,
                 Instant now);

  /// Like due() and show(), while no run is open.
  bool wanted() const { return wanted_.load(std::memory_order_relaxed); }
  void show_idle(StatusAnswer status, std::vector<AgentAnswer> agents, bool has_keys, Instant now);

  // For all threads:

  /// A snapshot that is at most kFreshFor old at `now`. If the loop does not provide one within
  /// `patience`, returns the last one, or null if there is none.
  SharedPageSnapshot read(Instant now, Duration patience);
  /// The same for a request of a browser. An open page names itself as `viewer`.
  SharedPageSnapshot snapshot(Instant now, Duration patience, const std::string& viewer = "");

  /// True if there was a request within the last `time`.
  bool requested_within(Instant now, Duration time) const;

  /// True if a page has made a request within the last `time`, and lacks the final state.
  bool is_awaited(Instant now, Duration time) const;

 private:
  void publish(std::shared_ptr<PageSnapshot> made, Instant now, bool last);
  std::shared_ptr<PageSnapshot> make(const RoundMachine& machine, const Enrolment* fleet,
                                     const RunFigures& figures, Instant now);
  std::shared_ptr<PageSnapshot> make(StatusAnswer status, std::vector<AgentAnswer> agents);

  RoundHistory history_;
  std::vector<Evaluated> evaluations_;
  std::uint64_t evaluation_span_ = 1;  // of rounds, with at most one evaluation besides the last
  SavedResults saved_;
  std::vector<BoardResult> earlier_answers_;
  SharedRuns runs_;
  std::function<std::vector<BoardModelsAnswer>()> models_;
  std::function<std::vector<AlarmSource>()> alarms_;
  std::function<std::vector<BoardUpgrade>()> upgrades_;
  std::function<void(StatusAnswer&)> complete_;
  std::string address_;
  StripSampler sampler_;
  std::uint64_t dimension_, rounds_ = 0;
  std::uint64_t planned_rounds_ = 0, made_ = 0;
  std::function<void()> wake_;

  std::atomic<bool> wanted_ = false;
  mutable std::mutex mutex_;
  std::condition_variable shown_;
  SharedPageSnapshot latest_;
  bool over_ = false;
  Instant latest_at_ = Instant::min();
  std::optional<Instant> looked_at_;
  std::map<std::string, Instant>
      awaiting_;  // the pages without the final state, and their last look
};

}  // namespace signet

#include "coordinator/page/page_feed.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace signet {

namespace {

constexpr std::size_t kEvaluationsMax = 400;

/// Estimated from the duration of the newest rounds.
std::optional<double> seconds_left(const std::vector<HistoryPoint>& newest, std::uint64_t done,
                                   std::uint64_t rounds) {
  if (newest.size() < 2 || done >= rounds) return std::nullopt;
  const HistoryPoint &from = newest.front(), &to = newest.back();
  const double passed = to.elapsed_s - from.elapsed_s;
  if (!(passed > 0) || to.first <= from.first) return std::nullopt;
  return passed / static_cast<double>(to.first - from.first) * static_cast<double>(rounds - done);
}

}  // namespace

PageFeed::PageFeed(std::uint64_t dimension, Instant start, std::function<void()> wake)
    : sampler_(start), dimension_(dimension), wake_(std::move(wake)) {}

void PageFeed::begin_run(std::uint64_t dimension, Instant start) {
  history_ = {};
  evaluations_.clear();
  evaluation_span_ = 1;
  saved_ = {};
  earlier_answers_.clear();
  sampler_ = StripSampler(start);
  dimension_ = dimension;
  rounds_ = planned_rounds_ = 0;
  expire();
}

void PageFeed::expire() {
  const std::lock_guard lock(mutex_);
  over_ = false;
  latest_at_ = Instant::min();
}

// Keeps the first evaluation in each span of rounds, and the newest one.
void PageFeed::remember(const Evaluated& evaluation) {
  const auto same_span = [this](const Evaluated& a, const Evaluated& b) {
    return a.next_round.value / evaluation_span_ == b.next_round.value / evaluation_span_;
  };
  const std::size_t size = evaluations_.size();
  if ((size > 0 && evaluations_.back().next_round == evaluation.next_round) ||
      (size > 1 && same_span(evaluations_[size - 2], evaluations_.back())))
    evaluations_.pop_back();
  while (evaluations_.size() >= kEvaluationsMax) {
    evaluation_span_ *= 2;
    evaluations_.erase(std::unique(evaluations_.begin(), evaluations_.end(), same_span),
                       evaluations_.end());
  }
  evaluations_.push_back(evaluation);
}

void PageFeed::add(const RoundReport& report) {
  ++rounds_;
  planned_rounds_ = std::max(planned_rounds_, report.rounds);
  history_.add({report.round, double{report.rate}, report.train_loss, report.margin,
                report.elapsed_s, report.voters, report.abstained, report.refused});
}

std::shared_ptr<PageSnapshot> PageFeed::make(StatusAnswer status, std::vector<AgentAnswer> agents) {
  auto made = std::make_shared<PageSnapshot>();
  made->number = ++made_;
  made->status = std::move(status);
  if (complete_) complete_(made->status);
  made->planned_rounds = std::max(planned_rounds_, made->status.rounds);
  made->agents = std::move(agents);
  made->runs = runs_;
  if (models_) made->models = models_();
  if (alarms_) made->alarms = alarms_();
  if (upgrades_) made->upgrades = upgrades_();
  made->address = address_;
  made->points = history_.points();
  made->newest = history_.newest();
  // The loss of a trained model falls by less than it scatters.
  made->learning = made->status.continued.empty()
                       ? learning_of(history_)
                       : LearningVerdict{Learning::Level, "the run continues the model of run " +
                                                              made->status.continued};
  made->evaluations = evaluations_;
  made->strips = sampler_.strips();
  made->dimension = dimension_;
  return made;
}

std::shared_ptr<PageSnapshot> PageFeed::make(const RoundMachine& machine, const Enrolment* fleet,
                                             const RunFigures& figures, Instant now) {
  auto made = make(answer_status(machine, figures, now), all_agents([&](std::string_view after) {
                     return answer_agents(machine, fleet, after, now);
                   }));
  add_saved(saved_, made->status);
  add_saved(saved_, made->agents);
  add_earlier_answers(earlier_answers_, made->agents);
  made->has_keys = fleet != nullptr;
  made->rounds_since_start = rounds_;
  made->written = figures.written;
  made->writes_per_day = figures.writes_per_day;
  // No estimate holds while a round waits for a board that is not there.
  const bool is_stalled =
      machine.hold().is_holding() || machine.status(now).expected > 0 ||
      (!made->status.waiting.empty() && made->status.deadline_s.value_or(0) <= 0);
  if (made->status.ended.empty() && !is_stalled)
    made->seconds_left = seconds_left(made->newest, made->status.round, made->status.rounds);
  return made;
}

void PageFeed::show(const RoundMachine& machine, const Enrolment* fleet, const RunFigures& figures,
                    Instant now) {
  if (now >= sampler_.due()) sampler_.sample(now, machine.roster(), rounds_);
  // Cleared before the snapshot is created, so that later requests get a newer one.
  if (wanted_.exchange(false)) publish(make(machine, fleet, figures, now), now, false);
}

void PageFeed::show_last(const RoundMachine& machine, const Enrolment* fleet,
                         const RunFigures& figures, Instant now) {
  publish(make(machine, fleet, figures, now), now, true);
}

void PageFeed::show_idle(StatusAnswer status, std::vector<AgentAnswer> agents, bool has_keys,
                         Instant now) {
  wanted_ = false;
  auto made = make(std::move(status), std::move(agents));
  made->has_keys = has_keys;
  if (made->status.round == 0) made->strips = nullptr;
  publish(std::move(made), now, false);
}

void PageFeed::publish(std::shared_ptr<PageSnapshot> made, Instant now, bool last) {
  made->is_final = last;
  const std::lock_guard lock(mutex_);
  latest_ = std::move(made);
  latest_at_ = now;
  over_ = last;
  shown_.notify_all();
}

SharedPageSnapshot PageFeed::snapshot(Instant now, Duration patience, const std::string& viewer) {
  constexpr std::size_t kViewersMax = 64, kViewerBytesMax = 32;
  SharedPageSnapshot found = read(now, patience);
  const std::lock_guard lock(mutex_);
  looked_at_ = now;
  if (viewer.empty() || viewer.size() > kViewerBytesMax) return found;
  awaiting_[viewer] = now;
  if (found != nullptr && found->is_final) awaiting_.erase(viewer);
  if (awaiting_.size() > kViewersMax)
    awaiting_.erase(
        std::ranges::min_element(awaiting_, {}, [](const auto& one) { return one.second; }));
  return found;
}

bool PageFeed::is_awaited(Instant now, Duration time) const {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(awaiting_, [&](const auto& one) { return now < one.second + time; });
}

SharedPageSnapshot PageFeed::read(Instant now, Duration patience) {
  std::unique_lock lock(mutex_);
  SharedPageSnapshot before = latest_;
  if (before != nullptr && (over_ || now < latest_at_ + kFreshFor)) return before;
  if (!wanted_.exchange(true)) wake_();
  shown_.wait_for(lock, patience, [&] { return latest_ != before; });
  return latest_;
}

bool PageFeed::requested_within(Instant now, Duration time) const {
  const std::lock_guard lock(mutex_);
  return looked_at_ && now < *looked_at_ + time;
}

}  // namespace signet

#include "coordinator/control/board_problems.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/alarm_words.hpp"
#include "coordinator/control/model_answers.hpp"
#include "coordinator/deployment/plan.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace board_problems_detail {

// A board may fetch and adapt a large model for many minutes.
constexpr std::chrono::seconds kArrivalMax = std::chrono::hours(1);
// From the first to the last of seven nightly runs, which do not end at the same minute.
constexpr std::chrono::seconds kSevenNights = std::chrono::hours(6 * 24 - 1);

/// Gathers the boards of each problem.
class Search {
 public:
  Search(const HealthFacts& facts, const std::string& name)
      : facts_(facts), name_(name), job_(facts.deployments.history(name)) {
    for (const auto& [board, member] : job_.boards) look_at_member(board, member);
    for (const auto& [board, record] : facts.deployments.record().boards)
      if (const Connection* connection = connection_of(board))
        look_at_model(board, record, *connection);
    if (stale_days_ > 0) found_[Problem::NoNewData].detail = counted(stale_days_, "day");
    look_at_declines();
    look_at_alarms();
  }

  std::map<Problem, Affected> problems() && { return std::move(found_); }

 private:
  /// Null unless the board is connected.
  const Connection* connection_of(const std::string& board) const {
    if (std::ranges::binary_search(facts_.status.silent_boards, board)) return nullptr;
    const Connection* connection = facts_.connections.find(board);
    return connection != nullptr && connection->is_connected(facts_.now) ? connection : nullptr;
  }

  /// A near board that was off during the last run has had its time to return.
  bool is_reconnecting(const std::string& board, const JobBoard& member) const {
    return facts_.connections.may_return(board, facts_.now) &&
           (facts_.connections.find(board)->is_far ||
            member.last.attendance.absence != Absence::Off);
  }

  void add(Problem kind, const std::string& board, const std::string& detail = "",
           bool needs_action = true) {
    Affected& affected = found_[kind];
    affected.boards.push_back(board);
    if (affected.detail.empty()) affected.detail = detail;
    if (needs_action) affected.urgent.push_back(board);
  }

  void look_at_member(const std::string& board, const JobBoard& member) {
    if (job_.reference.run != 0 && job_.last.needs_all &&
        !job_.expected_reference().part_of(board).in_model)
      add(Problem::NotInModel, board, "", false);
    const Connection* connection = connection_of(board);
    if (is_reconnecting(board, member)) return add(Problem::Reconnecting, board, "", false);
    if (connection == nullptr) return add(Problem::Absent, board);
    if (!member.last.attendance.took_part()) look_at_absence(board, member);
    const bool was_odd = member.last.odd && member.last.attendance.took_part();
    if (was_odd || plan_of(facts_.deployments, name_, board).held != nullptr)
      add(Problem::OddData, board);
    if (member.last.slow_rows > 0) add(Problem::SlowRows, board);
    if (connection->returns.is_shared(facts_.now)) add(Problem::SharedKey, board);
  }

  void look_at_absence(const std::string& board, const JobBoard& member) {
    const auto& [absence, detail, hindrance] = member.last.attendance;
    const bool lasts = job_.last.time - member.absent_since >= kSevenNights.count();
    // A pause or a slow board that the job usually tolerates may be why a run was not offered.
    const JudgedRun* bad = job_.bad_run();
    const bool matters = lasts || (bad != nullptr && !was_offered(bad->standing));
    add(Problem::NotInLastRun, board, "", false);
    if (absence == Absence::Off && lasts) add(Problem::MissesRuns, board);
    if (absence == Absence::Paused) add(Problem::Paused, board, detail, matters);
    if (absence == Absence::TooSlow) add(Problem::TooSlow, board, detail, matters);
    if (absence == Absence::ShrunkenLog)
      add(Problem::ShrunkenLog, board, detail, matters || job_.last.needs_all);
    if (absence == Absence::NoTrainer) add(Problem::NoTrainer, board, detail);
    if (absence != Absence::UnfitData) return;
    if (hindrance == Hindrance::TrainerData) return add_data_of_trainer(board, detail);
    add(hindrance == Hindrance::UnansweredAlarms ? Problem::OnlyAlarms : Problem::UnfitData, board,
        detail);
  }

  /// Its training rows and its held-out rows may both be affected.
  void add_data_of_trainer(const std::string& board, const std::string& detail) {
    Affected& affected = found_[Problem::UnfitData];
    affected.is_of_trainers = true;
    if (std::ranges::count(affected.boards, board) == 0) add(Problem::UnfitData, board, detail);
    std::ranges::sort(affected.boards);
    std::ranges::sort(affected.urgent);
  }

  void look_at_model(const std::string& board, const BoardRecord& record,
                     const Connection& connection) {
    const bool is_member = job_.boards.contains(board);
    const auto reported = std::ranges::find(record.models, name_, &BoardModel::job);
    if (is_member && reported != record.models.end()) look_at_data(board, *reported);
    const std::vector<ModelAnswer> models = answer_models(facts_.deployments, board).models;
    const auto model = std::ranges::find(models, name_, &ModelAnswer::job);
    if (model == models.end() && is_member && job_.reference.run != 0 &&
        connection.report_digest != 0)
      add(Problem::NoModel, board);
    if (model == models.end() || (!is_member && model->run.empty())) return;
    if (model->check == OfferCheck::DataNotFinite) add_data_of_trainer(board, model->reason);
    if (model->alarms_unknown) add(Problem::AlarmsUnknown, board, "", false);
    for (const Problem kind : problems_of(*model))
      add(kind, board, kind == Problem::Failed ? model->reason : "", needs_action(kind, *model));
    if (model->state == ModelState::Pending && facts_.now - connection.since >= kArrivalMax &&
        is_old_offer(board))
      add(Problem::NotArrived, board);
  }

  bool is_old_offer(const std::string& board) const {
    const ModelOffer& offer = plan_of(facts_.deployments, name_, board).offer->offer;
    return facts_.time - offer.made_s() >= kArrivalMax.count();
  }

  /// If most boards keep their models, the job does not learn any more.
  void look_at_declines() {
    const auto declined = found_.find(Problem::Declined);
    if (declined == found_.end()) return;
    Affected& affected = declined->second;
    const auto members = std::ranges::count_if(
        affected.boards, [this](const std::string& board) { return job_.boards.contains(board); });
    if (2 * members > std::ssize(job_.boards)) affected.urgent = affected.boards;
  }

  /// The alarms of a job's board count while it is away, because the fault may be the reason.
  void look_at_alarms() {
    std::vector<std::string> texts;
    for (const auto& [board, record] : facts_.deployments.record().boards) {
      const auto model = std::ranges::find(record.models, name_, &BoardModel::job);
      if (model == record.models.end() || !model->alarms || model->alarms->classes.empty())
        continue;
      if (!job_.boards.contains(board) && connection_of(board) == nullptr) continue;
      add(Problem::UnansweredAlarms, board);
      for (const ClassAlarms& one : model->alarms->classes)
        texts.push_back(alarms_text(board, one));
    }
    if (!texts.empty()) found_[Problem::UnansweredAlarms].detail = list_text(texts, kBoardsNamed);
  }

  void look_at_data(const std::string& board, const BoardModel& model) {
    if (model.stays_unusual) add(Problem::LastingAnomaly, board);
    if (model.data_age_days < kStaleDays) return;
    stale_days_ =
        stale_days_ == 0 ? model.data_age_days : std::min(model.data_age_days, stale_days_);
    add(Problem::NoNewData, board);
  }

  const HealthFacts& facts_;
  const std::string& name_;
  const JobHistory& job_;
  std::map<Problem, Affected> found_;
  std::uint32_t stale_days_ = 0;  // of the log that stopped last
};

}  // namespace board_problems_detail

std::map<Problem, Affected> board_problems(const HealthFacts& facts, const std::string& name) {
  return board_problems_detail::Search(facts, name).problems();
}

}  // namespace signet

#include "coordinator/control/board_problems.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace board_problems_detail {

// A board may fetch and adapt a large model for many minutes.
constexpr std::chrono::seconds kArrivalMax = std::chrono::hours(1);

/// Gathers the boards of each problem.
class Search {
 public:
  Search(const HealthFacts& facts, const std::string& name, const JobRecord& job)
      : facts_(facts), name_(name), job_(job) {
    for (const auto& [board, attendance] : job.boards) look_at_member(board, attendance);
    for (const auto& [board, record] : facts.deployments.record().boards)
      if (const Connection* connection = connection_of(board))
        look_at_model(board, record, *connection);
    look_at_results();
  }

  std::vector<JobProblem> problems() const {
    std::vector<JobProblem> all;
    for (const auto& [kind, boards] : found_) {
      std::vector<std::string> names(boards.begin(), boards.end());
      all.push_back({kind, label_of(kind) + ": " + names_text(names), std::move(names)});
    }
    return all;
  }

 private:
  /// Null unless the board is connected.
  const Connection* connection_of(const std::string& board) const {
    const Connection* connection = facts_.connections.find(board);
    return connection != nullptr && connection->is_connected(facts_.now) ? connection : nullptr;
  }

  void add(Problem kind, const std::string& board) { found_[kind].insert(board); }

  void look_at_member(const std::string& board, Attendance attendance) {
    const Connection* connection = connection_of(board);
    if (connection == nullptr) return add(Problem::Absent, board);
    if (attendance == Attendance::Absent) add(Problem::NotInLastRun, board);
    if (attendance == Attendance::Odd) add(Problem::OddData, board);
    if (connection->returns.is_shared(facts_.now)) add(Problem::SharedKey, board);
  }

  void look_at_model(const std::string& board, const BoardRecord& record,
                     const Connection& connection) {
    const bool is_member = job_.boards.contains(board);
    const auto reported = std::ranges::find(record.models, name_, &BoardModel::job);
    if (is_member && reported != record.models.end()) look_at_data(board, *reported);
    const std::vector<ModelAnswer> models = answer_models(facts_.deployments, board).models;
    const auto model = std::ranges::find(models, name_, &ModelAnswer::job);
    if (model == models.end() && is_member && connection.report_digest != 0)
      add(Problem::NoModel, board);
    if (model == models.end() || (!is_member && model->run.empty())) return;
    for (const Problem kind : problems_of(*model)) add(kind, board);
    if (model->state == ModelState::Failed && failure_.empty()) failure_ = model->reason;
    if (model->state == ModelState::Pending && facts_.now - connection.since >= kArrivalMax &&
        is_old_offer(board))
      add(Problem::NotArrived, board);
  }

  /// The id of an offer is its time in milliseconds, or more.
  bool is_old_offer(const std::string& board) const {
    const std::uint64_t id = facts_.deployments.newest_for(board).at(name_)->offer.id;
    return facts_.time - static_cast<std::int64_t>(id / 1000) >= kArrivalMax.count();
  }

  void look_at_data(const std::string& board, const BoardModel& model) {
    if (model.stays_unusual) add(Problem::LastingAnomaly, board);
    if (model.data_age_days < kStaleDays) return;
    stale_days_ =
        stale_days_ == 0 ? model.data_age_days : std::min(model.data_age_days, stale_days_);
    add(Problem::NoNewData, board);
  }

  void look_at_results() {
    const auto run = std::ranges::find(facts_.runs, std::to_string(job_.good_run), &RunResult::id);
    if (run == facts_.runs.end()) return;
    for (const BoardResult& board : run->boards)
      if (board.loses_to_trivial && job_.boards.contains(board.name))
        add(Problem::Inaccurate, board.name);
  }

  std::string label_of(Problem kind) const {
    switch (kind) {
      case Problem::Failed: return "the model was not taken (" + failure_ + ")";
      case Problem::Absent: return "missing";
      case Problem::NotInLastRun: return "not in the last run";
      case Problem::OddData: return "odd data";
      case Problem::NoNewData: return "no new data for " + counted(stale_days_, "day");
      case Problem::LastingAnomaly: return "a lasting anomaly (see `signet deploy --new-normal`)";
      case Problem::SharedKey: return "two boards use one key";
      case Problem::NoModel: return "no model";
      case Problem::NotArrived: return "the model has not arrived";
      case Problem::Declined: return "several models in a row were declined";
      case Problem::OlderAgent: return "an agent that does not check models";
      case Problem::Inaccurate: return "worse than the trivial answer";
      case Problem::Unknown:
      case Problem::BadRun:
      case Problem::WaitsForBoards:
      case Problem::CannotSave: break;
    }
    return to_string(kind);
  }

  const HealthFacts& facts_;
  const std::string& name_;
  const JobRecord& job_;
  std::map<Problem, std::set<std::string>> found_;
  std::uint32_t stale_days_ = 0;  // of the log that stopped last
  std::string failure_;           // the reason of the first board
};

}  // namespace board_problems_detail

std::vector<JobProblem> board_problems(const HealthFacts& facts, const std::string& name,
                                       const JobRecord& job) {
  return board_problems_detail::Search(facts, name, job).problems();
}

std::string worst_in_use(const Deployments& deployments, const std::string& name) {
  std::string text;
  std::optional<double> worst;
  for (const auto& [board, record] : deployments.record().boards) {
    const auto model = std::ranges::find(record.models, name, &BoardModel::job);
    if (model == record.models.end()) continue;
    const ModelScore& score = model->score;
    const std::optional<double> error = score.accuracy ? 1 - *score.accuracy : score.mean_error;
    if (!error || error <= worst) continue;
    worst = error;
    text = "the model in use is worst on " + quoted_text(board) + ", with " +
           (score.accuracy ? percent_text(*score.accuracy) : "an error of " + short_number(*error));
  }
  return text;
}

}  // namespace signet

#include "coordinator/control/model_answers.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/fields.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/control/remedies.hpp"
#include "coordinator/deployment/plan.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "core/base/digest.hpp"
#include "core/base/margins.hpp"

namespace signet {
namespace model_answers_detail {

template <typename Model, typename Visit>
void each_model_field(Model& m, Visit&& visit) {
  visit("job", m.job);
  visit("state", m.state);
  visit("reason", m.reason);
  visit("offered", m.offered);
  visit("id", m.id);
  visit("run", m.run);
  visit("since", m.since);
  visit("accuracy", m.score.accuracy);
  visit("loss", m.score.loss);
  visit("mean_error", m.score.mean_error);
  visit("live_error", m.live_error);
  visit("live_trivial_error", m.live_trivial_error);
  visit("live_forecasts", m.live_forecasts);
  visit.later("left_out_percent", m.left_out_percent);
  visit.later("declines", m.declines);
  visit.later("loses_to_trivial", m.loses_to_trivial);
  visit.later("balanced_accuracy", m.score.balanced_accuracy);
  visit.later("is_rollback", m.is_rollback);
  visit.later("alarms", m.alarms);
  visit.later("alarms_unknown", m.alarms_unknown);
  visit.later("is_of_faults", m.is_of_faults);
  visit.later("check", m.check);
  visit.later("command", m.command);
  visit.later("is_watched", m.is_watched);
}

template <typename Board, typename Visit>
void each_board_field(Board& b, Visit&& visit) {
  visit("name", b.name);
  visit("software", b.software);
  visit("heard", b.heard);
  visit("connected", b.connected);
  visit.later("retired_jobs", b.retired_jobs);
  each_budget_field(b.budget, visit);
}

Json list_of(std::span<const BoardModelsAnswer> boards) {
  Json list = Json::array();
  for (const BoardModelsAnswer& board : boards) {
    Json& one = list.emplace_back(Json::object());
    each_board_field(board, FieldWriter{one});
    Json models = Json::array();
    for (const ModelAnswer& model : board.models)
      each_model_field(model, FieldWriter{models.emplace_back(Json::object())});
    one["models"] = std::move(models);
  }
  return list;
}

bool read_board(const Json& json, BoardModelsAnswer& board) {
  FieldReader reader{json, ""};
  each_board_field(board, reader);
  const auto models = json.find("models");
  if (!reader.wrong.empty() || models == json.end() || !models->is_array()) return false;
  return std::ranges::all_of(*models, [&board](const Json& one) {
    FieldReader fields{one, ""};
    each_model_field(board.models.emplace_back(), fields);
    return fields.wrong.empty();
  });
}

/// Until the board has measured its model again, the result in the model's own run counts.
bool loses_to_trivial(const BoardModel& model, const JobHistory& job, const std::string& board) {
  const auto loses_in = [&](const Reference& run) {
    return run.run == run_number(model.run_name) && run.part_of(board).loses_to_trivial;
  };
  return model.loses_to_trivial.value_or(loses_in(job.reference) ||
                                         (job.spare_reference && loses_in(*job.spare_reference)));
}

ModelAnswer in_use(const BoardModel& model) {
  ModelAnswer answer{model.job, ModelState::Current};
  if (model.run == RunId{}) return answer;
  answer.id = model.run_name;
  answer.run = to_hex(model.run.value);
  answer.since = model.since;
  answer.score = model.score;
  answer.live_error = model.live_error;
  answer.live_trivial_error = model.live_trivial_error;
  answer.live_forecasts = model.live_forecasts;
  answer.left_out_percent = model.left_out_percent;
  if (const auto& report = model.alarms)
    answer.alarms = {report->left_out_percent, {}, report->unanswered_in_1000};
  return answer;
}

void set_outcome(const BoardModel& model, ModelAnswer& answer) {
  if (model.outcome == OfferOutcome::Declined) answer.state = ModelState::Declined;
  if (model.outcome == OfferOutcome::Failed) answer.state = ModelState::Failed;
  if (model.outcome == OfferOutcome::Private) answer.state = ModelState::Private;
  if (model.outcome == OfferOutcome::Waiting) answer.state = ModelState::Pending;
  answer.reason = model.reason;
  answer.check = model.check;
}

void set_unanswered(ModelSupport support, ModelAnswer& answer) {
  answer.state = ModelState::Pending;
  if (support == ModelSupport::NoFiles) {
    answer.state = ModelState::NoFiles;
    answer.reason = "its agent saves no models, because model.every_s is 0";
  }
}

void set_offer(const Deployments& deployments, const BoardPlan& plan, const std::string& board,
               const BoardRecord& known, ModelAnswer& answer) {
  answer.offered = plan.offer->offer.run_name;
  answer.is_rollback = plan.why == BoardPlan::Why::Chosen;
  const BoardModel* model = deployments.model_of(answer.job, board);
  const bool answered = model != nullptr && model->offer == plan.offer->offer.id;
  answered ? set_outcome(*model, answer) : set_unanswered(known.support, answer);
  if (const auto count = known.declines.find(answer.job); count != known.declines.end())
    answer.declines = count->second;
  if (answered && model->unfit && !deployments.history(answer.job).boards.contains(board))
    answer.state = ModelState::OtherData;
}

void set_held_back(const SavedOffer& offer, ModelAnswer& answer) {
  answer.state = ModelState::HeldBack;
  answer.offered = offer.offer.run_name;
  answer.reason = "its data were far from those of most boards, so it keeps its model";
}

/// A board without a model has no alarms, but one with a privacy budget hides whether it has one.
bool has_unknown_alarms(const ModelAnswer& model, const JobHistory& job) {
  const bool may_have_model = !model.run.empty() || model.state == ModelState::Private;
  return takes_labels_from_periods(job.reference.classes.label) && may_have_model && !model.alarms;
}

}  // namespace model_answers_detail

BoardModelsAnswer answer_models(const Deployments& deployments, const std::string& board) {
  using namespace model_answers_detail;
  const auto& boards = deployments.record().boards;
  const auto found = boards.find(board);
  const BoardRecord known = found == boards.end() ? BoardRecord() : found->second;
  BoardModelsAnswer answer{board, known.software};
  if (known.heard != 0) answer.heard = known.heard;
  answer.budget = known.budget;
  std::map<std::string, ModelAnswer> jobs;
  for (const BoardModel& model : known.models) {
    if (model.run != RunId{}) {
      jobs[model.job] = in_use(model);
      jobs[model.job].loses_to_trivial =
          loses_to_trivial(model, deployments.history(model.job), board);
    }
    if (model.outcome == OfferOutcome::Private) jobs[model.job] = {model.job, ModelState::Private};
  }
  for (const SavedOffer& one : deployments.record().offers)
    if (deployments.applies(one, board))
      jobs.try_emplace(one.offer.job, ModelAnswer{one.offer.job});
  for (auto& [job, model] : jobs) {
    const BoardPlan plan = plan_of(deployments, job, board);
    if (plan.offer != nullptr) set_offer(deployments, plan, board, known, model);
    model.alarms_unknown = has_unknown_alarms(model, deployments.history(job));
    if (plan.held != nullptr) set_held_back(*plan.held, model);
    if (model.left_out_percent == 0) continue;
    if (const auto remedy =
            order_for(deployments, job, Wanted::Sound, {.boards = {board}, .new_normal = true}))
      model.command = command_of(remedy->order);
  }
  std::erase_if(jobs, [&](const auto& one) {
    const bool is_retired = deployments.schedule(one.first).is_retired;
    if (is_retired && !one.second.run.empty()) answer.retired_jobs.push_back(one.first);
    return is_retired;
  });
  // Such an agent may have models of jobs that are not known here.
  if (jobs.empty() && known.support != ModelSupport::Offers)
    set_unanswered(known.support, jobs[""]);
  for (auto& [job, model] : jobs) answer.models.push_back(std::move(model));
  return answer;
}

void add_alarms(const AlarmBook& book, std::int64_t now, BoardModelsAnswer& board) {
  constexpr std::int64_t kDayS = 86'400;
  for (ModelAnswer& model : board.models) {
    if (const auto watch = book.watches.find(model.job); watch != book.watches.end()) {
      const AlarmWatch state = watch->second.state;
      model.is_watched = state == AlarmWatch::Running || state == AlarmWatch::CannotSave;
      model.alarms_unknown = !model.is_watched;
    }
    const auto unanswered = book.unanswered.find(model.job);
    if (unanswered == book.unanswered.end()) continue;
    ModelAlarms& alarms = model.alarms ? *model.alarms : model.alarms.emplace();
    for (const UnansweredAlarms& one : unanswered->second) {
      const std::int64_t age_days = std::max<std::int64_t>(0, now - one.newest_s) / kDayS;
      alarms.classes.push_back(
          {one.kind, one.days, static_cast<std::uint32_t>(age_days), one.count});
    }
  }
}

std::vector<Problem> problems_of(const ModelAnswer& model) {
  constexpr std::uint64_t kDeclinesMin = 2;
  std::vector<Problem> problems;
  if (model.state == ModelState::Failed) problems.push_back(Problem::Failed);
  if (model.state == ModelState::Declined && model.run.empty())
    problems.push_back(Problem::NoModel);
  // A board that declines a rollback has the newer model.
  if (model.check == OfferCheck::WorseNight && !model.is_rollback)
    problems.push_back(Problem::WorseNight);
  const bool stays_behind = model.declines >= kDeclinesMin && !model.is_rollback;
  if (stays_behind && !model.run.empty() && model.state != ModelState::OtherData)
    problems.push_back(Problem::Declined);
  if (model.loses_to_trivial || (model.live_error && model.live_trivial_error &&
                                 is_higher(*model.live_error, *model.live_trivial_error)))
    problems.push_back(Problem::Inaccurate);
  return problems;
}

bool needs_action(Problem problem, const ModelAnswer& model) {
  // One board may be right to keep its model; board_problems() looks at all of them.
  if (problem != Problem::Inaccurate) return problem != Problem::Declined;
  return model.loses_to_trivial ||
         is_much_higher(model.live_error.value_or(0), model.live_trivial_error.value_or(0));
}

void name_runs(std::span<const RunResult> runs, std::span<BoardModelsAnswer> boards) {
  std::set<std::string_view> of_faults;
  for (const RunResult& run : runs)
    if (run.is_of_faults) of_faults.insert(run.run);
  for (BoardModelsAnswer& board : boards)
    for (ModelAnswer& model : board.models) {
      model.is_of_faults = of_faults.contains(model.run);
      if (model.run.empty() || !model.id.empty()) continue;
      const auto found = std::ranges::find(runs, model.run, &RunResult::run);
      if (found != runs.end()) model.id = found->id;
    }
}

std::string models_question(std::string_view after) {
  return print_json(
      Json{{"version", kControlProtocol}, {"ask", "models"}, {"after", std::string(after)}});
}

std::optional<std::string> read_models_question(std::string_view question) {
  const auto opened = open_question(question);
  if (!opened || opened->first != "models") return std::nullopt;
  std::string after;
  FieldReader{opened->second, ""}.later("after", after);
  return after;
}

std::string models_answer(const ModelsAnswer& answer) {
  return enveloped("answer", Json{{"boards", model_answers_detail::list_of(answer.boards)},
                                  {"more", answer.more}});
}

Result<ModelsAnswer> read_models(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  ModelsAnswer models;
  FieldReader reader{*json, ""};
  reader("more", models.more);
  const auto boards = json->find("boards");
  if (!reader.wrong.empty() || boards == json->end() || !boards->is_array())
    return no_answer(R"("boards" or "more" is missing or wrong)");
  for (const Json& one : *boards)
    if (!model_answers_detail::read_board(one, models.boards.emplace_back()))
      return no_answer("a board is wrong");
  if (models.more && models.boards.empty()) return no_answer("\"more\" is set without boards");
  return models;
}

std::string models_json(std::span<const BoardModelsAnswer> boards) {
  return print_json(Json{{"boards", model_answers_detail::list_of(boards)}}, 2) + "\n";
}

}  // namespace signet

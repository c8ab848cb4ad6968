#include "coordinator/page/fleet_json.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "coordinator/control/alarm_words.hpp"
#include "coordinator/control/board_state.hpp"
#include "coordinator/control/envelope.hpp"
#include "coordinator/control/json_fields.hpp"
#include "coordinator/control/upkeep_protocol.hpp"
#include "core/base/version.hpp"

namespace signet {
namespace fleet_json_detail {

// Boards may report any number of different models.
constexpr std::size_t kModelsInUseMax = 20;
// The job's health counts the others.
constexpr std::size_t kAlarmBoardsMax = 12;

/// The pairs of id and run in the list of runs.
using ListedRuns = std::set<std::pair<std::string_view, std::string_view>>;

using Problems = std::set<Problem>;

struct RankedBoard {
  const BoardModelsAnswer* board = nullptr;
  bool connected = false;
  std::string_view failure = {};  ///< why its agent has ended
  Problems problems = {};
  bool has_job = false;  ///< the selected job, or any if none is named

  /// The number of its worst problem; that of none is the largest.
  std::size_t worst() const {
    return problems.empty() ? kProblemWords.size() : static_cast<std::size_t>(*problems.begin());
  }
};

/// With the problems that the board shows by itself.
RankedBoard ranked(const BoardModelsAnswer& board, const PageSnapshot& snapshot) {
  const std::vector<AgentAnswer>& agents = snapshot.agents;
  RankedBoard one{&board, board.connected};
  const auto agent = std::ranges::lower_bound(agents, board.name, {}, &AgentAnswer::name);
  if (agent != agents.end() && agent->name == board.name) {
    if (agent->state == AgentState::Lost) one.connected = false;
    if (agent->failed) one = {&board, one.connected, agent->remark, {Problem::Failed}};
  }
  if (!one.connected && !snapshot.status.awaits_reconnections) one.problems.insert(Problem::Absent);
  for (const ModelAnswer& model : board.models)
    for (const Problem problem : problems_of(model)) one.problems.insert(problem);
  return one;
}

/// Once the jobs know their boards, only the problems count that they need action for.
std::vector<RankedBoard> ranked_boards(const PageSnapshot& snapshot, std::string_view only_job) {
  const auto is_wanted = [&](std::string_view job) { return only_job.empty() || job == only_job; };
  const auto is_of_job = [&](const ModelAnswer& model) {
    return !model.job.empty() && is_wanted(model.job) && model.state != ModelState::OtherData;
  };
  std::map<std::string_view, Problems> of_jobs;
  bool knows_boards = !snapshot.status.retired_jobs.empty();
  for (const JobHealth& job : snapshot.status.jobs) {
    knows_boards = knows_boards || job.boards > 0 || !job.good_run.empty();
    for (const JobProblem& problem : job.problems)
      for (const std::string& board : problem.boards)
        if (problem.needs_action && is_wanted(job.name)) of_jobs[board].insert(problem.kind);
  }
  std::vector<RankedBoard> boards;
  boards.reserve(snapshot.models.size());
  for (const BoardModelsAnswer& board : snapshot.models) {
    boards.push_back(ranked(board, snapshot));
    boards.back().has_job =
        of_jobs.contains(board.name) || std::ranges::any_of(board.models, is_of_job);
    if (knows_boards) boards.back().problems = of_jobs[board.name];
  }
  return boards;
}

template <typename List>
Json names_of(const List& problems) {
  Json names = Json::array();
  for (const Problem problem : problems) names.push_back(to_string(problem));
  return names;
}

Json model_json(const ModelAnswer& model, const ListedRuns& listed) {
  return {{"job", model.job},
          {"state", to_string(model.state)},
          {"reason", model.reason},
          {"offered", model.offered},
          {"id", model.id.empty() ? model.run : model.id},
          {"listed", listed.contains({model.id, model.run})},
          {"since", to_json_value(model.since)},
          {"accuracy", to_json_value(model.score.accuracy)},
          {"balanced_accuracy", to_json_value(model.score.balanced_accuracy)},
          {"loss", to_json_value(model.score.loss)},
          {"mean_error", to_json_value(model.score.mean_error)},
          {"live_error", to_json_value(model.live_error)},
          {"live_trivial_error", to_json_value(model.live_trivial_error)},
          {"live_forecasts", model.live_forecasts},
          {"alarms", to_json_value(model.alarms)},
          {"alarms_unknown", model.alarms_unknown},
          {"is_of_faults", model.is_of_faults},
          {"problems", names_of(problems_of(model))}};
}

Json states_json(const RankedBoard& one, const StatusAnswer& status) {
  Json states = Json::array();
  const auto add = [&states](const BoardCondition& state) {
    states.push_back({{"text", state.text}, {"mood", to_string(state.mood)}});
  };
  for (const Problem problem : one.problems) add(condition_of(problem));
  if (states.empty())
    add(one.connected ? BoardCondition{"connected", Mood::Good}
                      : condition_while_away(one.board->name, status));
  return states;
}

Json remedies_json(const std::string& board, const PageSnapshot& snapshot) {
  std::vector<JobProblem> problems = problems_in_run(snapshot.status, snapshot.agents);
  for (const JobHealth& job : snapshot.status.jobs)
    problems.insert(problems.end(), job.problems.begin(), job.problems.end());
  std::erase_if(problems,
                [&](const JobProblem& one) { return std::ranges::count(one.boards, board) == 0; });
  return to_json_value(problems);
}

Json ranked_json(const RankedBoard& one, const ListedRuns& listed, const StatusAnswer& status) {
  const BoardModelsAnswer& board = *one.board;
  Json models = Json::array();
  for (const ModelAnswer& model : board.models) models.push_back(model_json(model, listed));
  return {{"name", board.name},
          {"software", board.software},
          {"connected", one.connected},
          {"heard", to_json_value(board.heard)},
          {"retired_jobs", board.retired_jobs},
          {"epsilon_max", to_json_value(board.budget.limit)},
          {"epsilon_left", to_json_value(board.budget.left)},
          {"failure", one.failure},
          {"problems", names_of(one.problems)},
          {"states", states_json(one, status)},
          {"models", std::move(models)}};
}

Json problem_counts(const std::vector<RankedBoard>& boards) {
  Json counts = Json::array();
  for (std::size_t i = 0; i < kProblemWords.size(); ++i)
    if (const auto count = std::ranges::count(boards, i, &RankedBoard::worst); count > 0)
      counts.push_back({{"problem", kProblemWords.at(i)}, {"boards", count}});
  return counts;
}

/// The classes of each board with unanswered alarms, also if the selection does not list the board.
Json alarms_json(const std::vector<RankedBoard>& boards, const std::string& job) {
  Json list = Json::array();
  for (const RankedBoard& one : boards) {
    const auto model = std::ranges::find(one.board->models, job, &ModelAnswer::job);
    const bool has_alarms = one.problems.contains(Problem::UnansweredAlarms) &&
                            model != one.board->models.end() && model->alarms;
    if (!has_alarms || list.size() == kAlarmBoardsMax) continue;
    Json classes = Json::array();
    for (const AlarmCount& alarms : model->alarms->classes) classes.push_back(alarms.name);
    list.push_back({{"board", one.board->name}, {"classes", std::move(classes)}});
  }
  return list;
}

Json models_in_use(const std::vector<BoardModelsAnswer>& boards, const ListedRuns& listed) {
  using Model = std::tuple<std::string_view, std::string_view, std::string_view>;  // job, id, run
  using Counted = std::pair<Model, std::size_t>;
  std::map<Model, std::size_t> counts;
  for (const BoardModelsAnswer& board : boards)
    for (const ModelAnswer& model : board.models)
      if (!model.run.empty()) ++counts[{model.job, model.id, model.run}];
  std::vector<Counted> most(counts.begin(), counts.end());
  std::ranges::stable_sort(most, std::greater(), &Counted::second);
  most.resize(std::min(most.size(), kModelsInUseMax));
  std::ranges::stable_sort(most, {}, [](const Counted& one) { return std::get<0>(one.first); });
  Json list = Json::array();
  for (const auto& [model, count] : most) {
    const auto& [job, id, run] = model;
    list.push_back({{"job", job},
                    {"id", id.empty() ? run : id},
                    {"listed", listed.contains({id, run})},
                    {"boards", count}});
  }
  return list;
}

bool has_part(const std::string& name, const std::string& part) {
  const auto same = [](unsigned char a, unsigned char b) {
    return std::tolower(a) == std::tolower(b);
  };
  return std::search(name.begin(), name.end(), part.begin(), part.end(), same) != name.end();
}

/// Only for the selection without a job, which the page asks for once.
Json selected_upgrades_json(const PageSnapshot& snapshot, const FleetSelection& selection) {
  constexpr std::size_t kListedMax = 50;
  constexpr std::array kUrgent{"failed", "installing", "fetching", "waiting"};
  std::vector<const BoardUpgrade*> found;
  for (const BoardUpgrade& board : snapshot.upgrades)
    if (selection.job == "" && has_part(board.name, selection.find)) found.push_back(&board);
  std::ranges::stable_sort(found, {}, [&](const BoardUpgrade* board) {
    return std::ranges::find(kUrgent, board->state);
  });
  UpgradesAnswer listed{{}, kVersion};
  for (std::size_t i = 0; i < std::min(found.size(), kListedMax); ++i)
    listed.boards.push_back(*found[i]);
  Json json = upgrades_json(listed);
  json["matching"] = found.size();
  return json;
}

bool is_selected(const RankedBoard& one, const FleetSelection& selection) {
  const std::string& name = one.board->name;
  if (selection.job && one.has_job == selection.job->empty()) return false;
  if (!selection.name.empty()) return name == selection.name;
  return has_part(name, selection.find);
}

}  // namespace fleet_json_detail

std::string fleet_json(const PageSnapshot& snapshot, const FleetSelection& selection) {
  using namespace fleet_json_detail;
  ListedRuns listed;
  if (snapshot.runs != nullptr)
    for (const RunResult& run : *snapshot.runs) {
      // The entry of an open run has no figures.
      const bool is_current = run.id == snapshot.status.id;
      listed.emplace(run.id, is_current ? snapshot.status.run : run.run);
    }
  const std::string job = selection.job.value_or("");
  std::vector<RankedBoard> boards = ranked_boards(snapshot, job);
  Json alarms = alarms_json(boards, job);
  Json problems = problem_counts(boards);
  const auto connected = std::ranges::count(boards, true, &RankedBoard::connected);
  std::erase_if(boards, [&](const RankedBoard& one) { return !is_selected(one, selection); });
  std::ranges::stable_sort(boards, {}, &RankedBoard::worst);
  Json list = Json::array();
  for (std::size_t i = 0; i < std::min(boards.size(), selection.count_max); ++i)
    list.push_back(ranked_json(boards[i], listed, snapshot.status));
  if (!selection.name.empty() && !list.empty())
    list.front()["remedies"] = remedies_json(selection.name, snapshot);
  return print_json({{"total", snapshot.models.size()},
                     {"matching", boards.size()},
                     {"connected", connected},
                     {"reconnecting", snapshot.status.awaits_reconnections},
                     {"problems", std::move(problems)},
                     {"alarms", std::move(alarms)},
                     {"last_week", last_week_text(snapshot.models, job)},
                     {"in_use", models_in_use(snapshot.models, listed)},
                     {"upgrades", selected_upgrades_json(snapshot, selection)},
                     {"boards", std::move(list)}});
}

}  // namespace signet

#include "coordinator/page/fleet_json.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cctype>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/json_fields.hpp"

namespace signet {
namespace fleet_json_detail {

// A set of problems has a bit for each of these names. The lowest bit is the worst problem.
constexpr std::array kProblems{"failed", "absent", "declined", "older_agent", "inaccurate"};
constexpr unsigned kFailed = 1, kAbsent = 2, kDeclined = 4, kOlderAgent = 8, kInaccurate = 16;
// Boards may report any number of different models.
constexpr std::size_t kModelsInUseMax = 20;

/// The pairs of id and run in the list of runs.
using ListedRuns = std::set<std::pair<std::string_view, std::string_view>>;

struct RankedBoard {
  const BoardModelsAnswer* board = nullptr;
  std::string_view failure;  ///< why its agent has ended
  unsigned problems = 0;

  /// The index in kProblems, or its size if there is none.
  std::size_t worst() const {
    return std::min(static_cast<std::size_t>(std::countr_zero(problems)), kProblems.size());
  }
};

unsigned problems_of(const ModelAnswer& model) {
  const bool inaccurate =
      model.live_error && model.live_trivial_error && *model.live_error > *model.live_trivial_error;
  return (model.state == ModelState::Failed ? kFailed : 0) |
         (model.state == ModelState::Declined ? kDeclined : 0) |
         (model.state == ModelState::OlderAgent ? kOlderAgent : 0) | (inaccurate ? kInaccurate : 0);
}

RankedBoard ranked(const BoardModelsAnswer& board, const std::vector<AgentAnswer>& agents) {
  RankedBoard one{&board, {}, board.connected ? 0 : kAbsent};
  const auto agent = std::ranges::lower_bound(agents, board.name, {}, &AgentAnswer::name);
  if (agent != agents.end() && agent->name == board.name) {
    if (agent->state == AgentState::Lost) one.problems = kAbsent;
    if (agent->failed) one = {&board, agent->remark, one.problems | kFailed};
  }
  for (const ModelAnswer& model : board.models) one.problems |= problems_of(model);
  return one;
}

Json names_of(unsigned problems) {
  Json names = Json::array();
  for (std::size_t i = 0; i < kProblems.size(); ++i)
    if ((problems >> i & 1U) != 0) names.push_back(kProblems[i]);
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
          {"loss", to_json_value(model.score.loss)},
          {"mean_error", to_json_value(model.score.mean_error)},
          {"live_error", to_json_value(model.live_error)},
          {"live_trivial_error", to_json_value(model.live_trivial_error)},
          {"live_forecasts", model.live_forecasts},
          {"problems", names_of(problems_of(model))}};
}

Json ranked_json(const RankedBoard& one, const ListedRuns& listed) {
  const BoardModelsAnswer& board = *one.board;
  Json models = Json::array();
  for (const ModelAnswer& model : board.models) models.push_back(model_json(model, listed));
  return {{"name", board.name},
          {"software", board.software},
          {"connected", (one.problems & kAbsent) == 0},
          {"heard", to_json_value(board.heard)},
          {"failure", one.failure},
          {"problems", names_of(one.problems)},
          {"models", std::move(models)}};
}

Json problem_counts(const std::vector<RankedBoard>& boards) {
  Json counts = Json::array();
  for (std::size_t i = 0; i < kProblems.size(); ++i)
    if (const auto count = std::ranges::count(boards, i, &RankedBoard::worst); count > 0)
      counts.push_back({{"problem", kProblems[i]}, {"boards", count}});
  return counts;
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

bool is_selected(const std::string& name, const FleetSelection& selection) {
  if (!selection.name.empty()) return name == selection.name;
  const auto same = [](unsigned char a, unsigned char b) {
    return std::tolower(a) == std::tolower(b);
  };
  const std::string& part = selection.find;
  return std::search(name.begin(), name.end(), part.begin(), part.end(), same) != name.end();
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
  std::vector<RankedBoard> boards;
  boards.reserve(snapshot.models.size());
  for (const BoardModelsAnswer& board : snapshot.models)
    boards.push_back(ranked(board, snapshot.agents));
  Json problems = problem_counts(boards);
  std::erase_if(boards,
                [&](const RankedBoard& one) { return !is_selected(one.board->name, selection); });
  std::ranges::stable_sort(boards, {}, &RankedBoard::worst);
  Json list = Json::array();
  for (std::size_t i = 0; i < std::min(boards.size(), selection.count_max); ++i)
    list.push_back(ranked_json(boards[i], listed));
  return print_json({{"total", snapshot.models.size()},
                     {"matching", boards.size()},
                     {"problems", std::move(problems)},
                     {"in_use", models_in_use(snapshot.models, listed)},
                     {"boards", std::move(list)}});
}

}  // namespace signet

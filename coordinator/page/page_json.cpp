#include "coordinator/page/page_json.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <sstream>

#include "coordinator/control/board_state.hpp"
#include "coordinator/control/envelope.hpp"
#include "coordinator/control/fields.hpp"
#include "coordinator/control/json_fields.hpp"
#include "coordinator/page/run_archive.hpp"
#include "coordinator/runs/find_model.hpp"

namespace signet {

namespace {

/// Four digits suffice for a chart, and keep the page small for slow links.
Json figure(double value) {
  if (!std::isfinite(value)) return nullptr;
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.4g", value);
  return std::strtod(text.data(), nullptr);
}
Json figure(const std::optional<double>& value) {
  return value ? figure(*value) : Json(nullptr);
}

template <typename Rows, typename Cell>
Json column(const Rows& rows, Cell&& cell) {
  Json cells = Json::array();
  for (const auto& row : rows) cells.push_back(cell(row));
  return cells;
}

Json json_of(const std::vector<HistoryPoint>& points) {
  using P = HistoryPoint;
  return {{"round", column(points, [](const P& p) { return p.first; })},
          {"last", column(points, [](const P& p) { return p.last; })},
          {"count", column(points, [](const P& p) { return p.count; })},
          {"loss", column(points, [](const P& p) { return figure(p.train_loss); })},
          {"rate", column(points, [](const P& p) { return figure(p.rate); })},
          {"margin", column(points, [](const P& p) { return figure(p.margin); })},
          {"voters", column(points, [](const P& p) { return figure(p.voters); })},
          {"abstained", column(points, [](const P& p) { return p.abstained; })},
          {"refused", column(points, [](const P& p) { return p.refused; })},
          {"elapsed_s", column(points, [](const P& p) { return std::llround(p.elapsed_s); })}};
}

Json disk_of(const PageSnapshot& s) {
  if (!s.written) return nullptr;
  return {{"written", *s.written}, {"per_day", s.writes_per_day}};
}

std::optional<double> agreement(const AgentAnswer& agent) {
  return agent.mismatch ? std::optional(1 - *agent.mismatch) : std::nullopt;
}

Json json_of(const std::vector<AgentAnswer>& all, const StatusAnswer& status) {
  using A = AgentAnswer;
  std::vector<std::reference_wrapper<const A>> agents(all.begin(), all.end());
  std::erase_if(agents, [&](const A& a) { return was_no_part_of_run(a, status); });
  return {{"name", column(agents, [](const A& a) { return a.name; })},
          {"state", column(agents, [&](const A& a) { return condition_in_run(a, status).text; })},
          {"mood",
           column(agents, [&](const A& a) { return to_string(condition_in_run(a, status).mood); })},
          {"votes", column(agents, [](const A& a) { return a.votes; })},
          {"agreement", column(agents, [](const A& a) { return figure(agreement(a)); })},
          {"accuracy", column(agents, [](const A& a) { return figure(a.holdout.accuracy); })},
          {"loss", column(agents, [](const A& a) { return figure(a.holdout.loss); })},
          {"mean_error", column(agents, [](const A& a) { return figure(a.holdout.mean_error); })},
          {"held_out", column(agents, [](const A& a) { return a.holdout_samples; })},
          {"loses_to_trivial",
           column(agents, [](const A& a) { return a.findings.loses_to_trivial ? 1 : 0; })},
          {"remark", column(agents, [](const A& a) { return a.remark; })}};
}

Json json_of(const std::vector<Evaluated>& evaluations) {
  using E = Evaluated;
  return {{"round", column(evaluations, [](const E& e) { return e.next_round.value; })},
          {"accuracy", column(evaluations, [](const E& e) { return figure(e.score.accuracy); })},
          {"loss", column(evaluations, [](const E& e) { return figure(e.score.loss); })}};
}

/// Converts sums at each sample to the differences between samples.
template <typename Samples, typename Sum>
Json differences(const Samples& samples, Sum&& sum) {
  Json counts = Json::array();
  std::uint64_t before = 0;
  for (const auto& sample : samples) {
    const std::uint64_t now = sum(sample);
    // After an agent was removed and has joined again, its sums start from 0.
    counts.push_back(now - std::min(before, now));
    before = now;
  }
  return counts;
}

Json strip_of(const PageSnapshot& snapshot, std::string_view name) {
  if (snapshot.strips == nullptr) return nullptr;
  const auto found = snapshot.strips->boards.find(name);
  if (found == snapshot.strips->boards.end()) return nullptr;
  using C = AnswerCounts;
  return {{"every_s", seconds(snapshot.strips->every)},
          {"rounds", differences(snapshot.strips->rounds, [](std::uint64_t n) { return n; })},
          {"votes", differences(found->second, [](const C& c) { return c.votes; })},
          {"abstentions", differences(found->second, [](const C& c) { return c.abstentions; })},
          {"late", differences(found->second, [](const C& c) { return c.late; })}};
}

}  // namespace

PageContext context_of(const PageSnapshot& run, const PageSnapshot& now, bool as_service) {
  const std::string& id = run.status.run;
  const auto users = std::ranges::count_if(now.models, [&id](const BoardModelsAnswer& board) {
    return !id.empty() && std::ranges::count(board.models, id, &ModelAnswer::run) > 0;
  });
  const bool is_busy = is_open(now.status.state) || now.status.state == RunStatus::Starting;
  return {&run != &now, as_service, static_cast<std::size_t>(users), is_busy ? now.status.id : ""};
}

std::string run_json(const PageSnapshot& s, const PageContext& context) {
  const auto download = model_download(s);
  Json status = Json::object();
  each_status_field(s.status, FieldWriter{status});
  return print_json(
      {{"status", std::move(status)},
       {"snapshot", s.is_final ? Json(nullptr) : Json(s.number)},
       {"planned_rounds", s.planned_rounds},
       {"problems", to_json_value(problems_in_run(s.status, s.agents))},
       {"good", s.status.judged.good},
       {"download", download ? download->path : std::string()},
       {"model_use", to_string(s.status.model_use)},
       {"earlier", context.earlier},
       {"users", context.users},
       {"open_run", context.open_run},
       {"as_service", context.as_service},
       {"learning", {{"state", to_string(s.learning.state)}, {"text", s.learning.text}}},
       {"seconds_left", figure(s.seconds_left)},
       {"dimension", s.dimension},
       {"has_keys", s.has_keys},
       {"address", s.address},
       {"runs", s.runs ? s.runs->size() : 0},
       {"disk", disk_of(s)},
       {"boards", json_of(s.agents, s.status)},
       {"rounds", json_of(s.points)},
       {"newest", json_of(s.newest)},
       {"evaluations", json_of(s.evaluations)}});
}

std::string page_runs_json(const PageSnapshot& s, std::string_view ids) {
  if (s.runs == nullptr) return runs_json({}, !ids.empty());
  if (ids.empty()) return runs_json(select_runs(*s.runs, "", s.status, s.agents), false);
  std::vector<RunResult> chosen;
  std::istringstream list{std::string(ids)};
  for (std::string id; std::getline(list, id, '/');) {
    if (id.empty() || std::ranges::count(chosen, id, &RunResult::id) > 0) continue;
    for (RunResult& run : select_runs(*s.runs, id, s.status, s.agents)) {
      run.model = find_model(run.state_file, run.model, run.run);  // It may have been deleted.
      chosen.push_back(std::move(run));
    }
  }
  return runs_json(chosen, true);
}

std::optional<std::string> board_json(const PageSnapshot& snapshot, std::string_view name) {
  const auto found = std::find_if(snapshot.agents.begin(), snapshot.agents.end(),
                                  [&](const AgentAnswer& agent) { return agent.name == name; });
  if (found == snapshot.agents.end()) return std::nullopt;
  Json agent = Json::object();
  each_agent_field(*found, FieldWriter{agent});
  return print_json({{"agent", std::move(agent)}, {"strip", strip_of(snapshot, name)}});
}

}  // namespace signet

#include "coordinator/control/run_list.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/differing_keys.hpp"
#include "coordinator/control/envelope.hpp"
#include "coordinator/control/migrations.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {
namespace run_list_detail {

template <typename Run, typename Visit>
void each_run_field(Run& r, bool details, Visit&& visit) {
  visit("id", r.id);
  visit("job", r.job);
  visit("run", r.run);
  visit("state", r.state);
  visit("ended", r.ended);
  visit("time", r.time);
  visit("round", r.round);
  visit("rounds", r.rounds);
  visit("agents", r.agents);
  visit("training_s", r.training_s);
  visit("rule", r.rule);
  visit("accuracy", r.score.accuracy);
  visit("loss", r.score.loss);
  visit("trivial_accuracy", r.trivial.accuracy);
  visit("trivial_loss", r.trivial.loss);
  visit("worst_board", r.worst_board);
  visit("worst_accuracy", r.worst.accuracy);
  visit("worst_loss", r.worst.loss);
  visit("model", r.model);
  visit("state_file", r.state_file);
  visit.later("mean_error", r.score.mean_error);
  visit.later("trivial_mean_error", r.trivial.mean_error);
  visit.later("worst_mean_error", r.worst.mean_error);
  visit.later("targets", r.targets);
  visit.later("verdict", r.verdict);
  visit.later("outcome", r.outcome);
  visit.later("warnings", r.warnings);
  each_standing_field(r.judged, visit);
  visit.later("slow_boards", r.slow_boards);
  visit.later("result_model", r.result_model);
  visit.later("is_untested", r.is_untested);
  visit.later("is_of_network", r.is_of_network);
  visit.later("continued", r.continued);
  visit.later("balanced_accuracy", r.score.balanced_accuracy);
  visit.later("trivial_balanced_accuracy", r.trivial.balanced_accuracy);
  visit.later("awaits_faults", r.awaits_faults);
  each_finding_field(r, visit);
  each_adapted_field(r, visit);
  each_traffic_field(r.traffic, visit);
  if (!details) return;
  visit.later("boards", r.boards);
  visit.later("classes", r.classes);
  visit.later("settings", r.settings);
}

Json list_of(std::span<const RunResult> runs, bool details) {
  Json list = Json::array();
  for (const RunResult& run : runs)
    each_run_field(run, details, FieldWriter{list.emplace_back(Json::object())});
  return Json{{"runs", std::move(list)}};
}

Json keys_of(std::span<const RunResult> runs) {
  Json keys = Json::array();
  for (const DifferingKey& one : differing_keys(runs)) {
    Json values = Json::array();
    for (const auto& value : one.values) values.push_back(to_json_value(value));
    keys.push_back({{"key", one.key}, {"values", std::move(values)}});
  }
  return keys;
}

void add_holdout(const StatusAnswer& saved, StatusAnswer& status) {
  status.holdout = saved.holdout;
  status.holdout_boards = saved.holdout_boards;
  status.holdout_classes = saved.holdout_classes;
  status.holdout_worst_board = saved.holdout_worst_board;
  status.holdout_worst = saved.holdout_worst;
  // Earlier versions did not save who has evaluated the model.
  if (status.quality.score.loss && status.quality.score.loss == saved.holdout.loss)
    status.quality.boards = saved.holdout_boards;
}

void add_holdout(const Quality& quality, StatusAnswer& status) {
  if (quality.boards == 0) return;
  status.holdout = quality.score;
  status.holdout_boards = quality.boards;
  status.holdout_worst_board = quality.worst_board;
  status.holdout_worst = quality.worst;
}

}  // namespace run_list_detail

Bytes pack_results(const SavedResults& results) {
  Json json{{"time", results.time}, {"boards", to_json_value(results.boards)}};
  each_status_field(results.status, FieldWriter{json});
  return to_bytes(view_bytes(print_json(json)));
}

Result<SavedResults> unpack_results(ByteView saved) {
  SavedResults results;
  if (saved.empty()) return results;
  Json json = parse_json(to_text(saved));
  migrate_results(json);
  FieldReader reader{json, ""};
  reader("time", results.time);
  reader("boards", results.boards);
  each_status_field(results.status, reader);
  if (reader.wrong.empty()) return results;
  return Error{ErrorKind::Corrupt, "the saved results of the boards cannot be read"};
}

std::vector<BoardResult> board_results(std::span<const AgentAnswer> agents) {
  std::vector<BoardResult> boards;
  for (const AgentAnswer& a : agents) {
    const BoardFindings& found = a.findings;
    const bool has_result = found.samples > 0 || a.votes > 0 || !a.remark.empty() ||
                            found.dropped_out || !found.attendance.detail.empty();
    if (!has_result) continue;
    boards.push_back({.name = a.name,
                      .holdout_samples = a.holdout_samples,
                      .score = a.holdout,
                      .remark = a.remark,
                      .adapted = a.adapted,
                      .findings = found});
    if (a.votes + a.abstentions + a.late == 0) continue;
    BoardResult& board = boards.back();
    board.votes = a.votes;
    board.abstentions = a.abstentions;
    board.late = a.late;
    board.mismatch = a.mismatch;
  }
  return boards;
}

void add_earlier_answers(std::span<const BoardResult> earlier, std::span<AgentAnswer> agents) {
  for (AgentAnswer& agent : agents) {
    const auto board = std::ranges::lower_bound(earlier, agent.name, {}, &BoardResult::name);
    if (board == earlier.end() || board->name != agent.name) continue;
    agent.votes += board->votes.value_or(0);
    agent.abstentions += board->abstentions.value_or(0);
    agent.late += board->late.value_or(0);
    if (!agent.mismatch) agent.mismatch = board->mismatch;
  }
}

void add_saved(const SavedResults& saved, StatusAnswer& status) {
  const StatusAnswer& earlier = saved.status;
  if (status.rule.empty()) status.rule = earlier.rule;
  if (!status.traffic.known()) status.traffic = earlier.traffic;
  if (status.slow_boards.empty() && status.round == earlier.round)
    status.slow_boards = earlier.slow_boards;
  if (status.differences.empty()) status.differences = earlier.differences;
  if (earlier.quality.round != status.quality.round) {
    if (status.holdout_boards == 0) run_list_detail::add_holdout(status.quality, status);
    return;
  }
  if (status.holdout_boards == 0 && status.test_classes.empty())
    status.confusion = earlier.confusion;
  if (status.holdout_boards == 0) run_list_detail::add_holdout(earlier, status);
  if (status.test_classes.empty() && status.confusion == earlier.confusion)
    status.test_classes = earlier.test_classes;
}

void add_saved(const SavedResults& saved, std::span<AgentAnswer> agents) {
  for (AgentAnswer& agent : agents) {
    const auto board = std::ranges::lower_bound(saved.boards, agent.name, {}, &BoardResult::name);
    if (board == saved.boards.end() || board->name != agent.name || agent.holdout_samples > 0)
      continue;
    agent.holdout_samples = board->holdout_samples;
    agent.holdout = board->score;
    agent.adapted = board->adapted;
    agent.findings.loses_to_trivial = board->findings.loses_to_trivial;
    agent.findings.odd = agent.findings.odd || board->findings.odd;
    agent.findings.outvoted = agent.findings.outvoted || board->findings.outvoted;
  }
}

StandingAnswer own_standing(const StatusAnswer& status) {
  if (status.serving && is_open(status.state)) return {};
  if (status.state == RunStatus::Failed || status.outcome == RunStatus::Failed)
    return {Standing::Failed};
  if (status.model_outcome == ModelOutcome::NotUseful) return {Standing::NotUseful};
  if (status.model_outcome == ModelOutcome::None) return {};
  return {.standing = Standing::Good, .good = true};
}

bool has_useful_model(const StatusAnswer& status) {
  return own_standing(status).standing == Standing::Good;
}

StandingAnswer standing_in(const JobHistory& job, std::uint64_t number, RunStatus state) {
  const JudgedRun* run = job.find(number);
  if (run == nullptr || state < RunStatus::Done) return {};
  StandingAnswer answer{.standing = run->standing,
                        .losses = losses_text(job, *run),
                        .good = is_good(run->standing),
                        .is_declined = run->standing == Standing::Declined};
  if (run->standing == Standing::Withheld) answer.withheld = run->withheld.text();
  if (answer.is_declined) answer.declined_by = run->declined_by;
  answer.declined_by.resize(std::min(answer.declined_by.size(), kAwaitedNamesMax));
  return answer;
}

std::string result_model(const StatusAnswer& status) {
  if (status.quality.is_earlier) return status.best_model;
  const RunStatus ending = status.outcome == RunStatus::Unknown ? status.state : status.outcome;
  const bool has_last = ending == RunStatus::Done || ending == RunStatus::Stopped;
  return has_last && status.quality.round == status.round ? status.model : "";
}

bool leads_with_adapted(const RunResult& run) {
  // Adapted models report no balanced accuracy.
  return run.adapted.known() && !run.score.balanced_accuracy;
}

RunResult with_figures(RunResult run, const StatusAnswer& status,
                       std::span<const AgentAnswer> agents) {
  run.job = status.job;
  run.run = status.run;
  run.state = status.state;
  run.ended = status.ended;
  run.outcome = status.outcome;
  run.round = status.round;
  run.rounds = status.rounds;
  run.training_s = status.training_s;
  run.rule = status.rule;
  run.traffic = status.traffic;
  run.score = status.quality.score;
  run.trivial = status.quality.trivial;
  run.targets = status.quality.targets;
  run.verdict = to_string(verdict_of(status.quality));
  run.warnings = status.quality.warnings;
  run.weakest = status.quality.weakest;
  run.false_alarms = status.quality.false_alarms;
  run.new_classes = status.quality.new_classes;
  // The trivial answer of test data says nothing about a result on held-out samples.
  if (status.quality.boards > 0) run.adapted = status.quality.adapted;
  run.slow_boards = status.slow_boards;
  run.judged = own_standing(status);
  run.worst_board = status.holdout_worst_board;
  run.worst = status.holdout_worst;
  run.model = status.model;
  run.result_model = result_model(status);
  run.is_of_faults = status.quality.is_of_faults;
  // In a job for faults, normal samples test the false alarms.
  run.is_untested = status.quality.is_untested() && !run.is_of_faults;
  run.is_of_network = status.quality.is_of_network;
  run.boards = board_results(agents);
  run.agents = static_cast<std::uint64_t>(std::ranges::count_if(
      run.boards, [](const BoardResult& one) { return one.findings.samples > 0; }));
  if (status.privacy_epsilon) run.agents = status.agents_known;  // they send no numbers of samples
  run.classes = status.test_classes.empty() ? status.holdout_classes : status.test_classes;
  return run;
}

std::string runs_question(std::string_view id) {
  return print_json(Json{{"version", kControlProtocol}, {"ask", "runs"}, {"id", std::string(id)}});
}

std::optional<std::string> read_runs_question(std::string_view question) {
  const auto opened = open_question(question);
  if (!opened || opened->first != "runs") return std::nullopt;
  std::string id;
  FieldReader{opened->second, ""}.later("id", id);
  return id;
}

std::vector<RunResult> select_runs(std::span<const RunResult> runs, std::string_view id,
                                   const StatusAnswer& status,
                                   std::span<const AgentAnswer> agents) {
  std::vector<RunResult> selected;
  for (const RunResult& run : runs) {
    if (!id.empty() && run.id != id) continue;
    const bool open = run.id == status.id && is_open(status.state);
    selected.push_back(open ? with_figures(run, status, agents) : run);
  }
  return selected;
}

std::string runs_answer(std::span<const RunResult> runs, bool details) {
  return enveloped("answer", run_list_detail::list_of(runs, details));
}

Result<std::vector<RunResult>> read_runs(std::string_view answer) {
  const auto json = open_answer(answer);
  if (!json) return json.error();
  const auto list = json->find("runs");
  if (list == json->end() || !list->is_array()) return no_answer("\"runs\" is missing or wrong");
  std::vector<RunResult> runs;
  for (const Json& one : *list) {
    FieldReader reader{one, ""};
    run_list_detail::each_run_field(runs.emplace_back(), true, reader);
    if (!reader.wrong.empty()) return no_answer("\"" + reader.wrong + "\" is missing or wrong");
  }
  return runs;
}

std::string runs_json(std::span<const RunResult> runs, bool details) {
  Json json = run_list_detail::list_of(runs, details);
  if (details) json["differing_keys"] = run_list_detail::keys_of(runs);
  return print_json(json, 2) + "\n";
}

}  // namespace signet

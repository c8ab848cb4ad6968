#include "cli/simulate/report.hpp"

#include <fmt/format.h>

#include "cli/simulate/backtest_text.hpp"
#include "cli/simulate/simulate_comparison.hpp"
#include "coordinator/console/board_table.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/json_fields.hpp"
#include "core/base/digest.hpp"
#include "core/base/json.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {

namespace {

std::string result_file(const SimulateReport& r) {
  if (r.backtest && r.is_of_later_rows())
    return "each board's own model on its rows from " + log_time_text(r.backtest->from) + " on";
  if (r.trace.quality.is_earlier) return r.files.best ? r.files.best->path : "";
  return r.files.paths.empty() ? "" : r.files.paths.front();
}

std::string judged_rows(const SimulateReport& r, Audience audience) {
  const Quality& quality = r.trace.quality;
  return (quality.score.loss ? result_row(quality, audience) + subject_rows(quality, result_file(r))
                             : table_row("test accuracy", r.held_out ? "too few held-out samples"
                                                                     : "no test data")) +
         quality_rows(quality, audience) + last_model_row(r.trace.last, quality, audience);
}

/// Boards of a private job send no loss.
std::string loss_or_privacy_row(const SimulateReport& r) {
  const Trace& t = r.trace;
  const char* diverged = t.diverged ? "  (DIVERGED)" : "";
  if (!r.privacy) return table_row("train loss", human_loss(t.train_loss) + diverged);
  const auto [rate, noise] = r.privacy->mechanism;
  return table_row(
      "privacy",
      fmt::format("epsilon {:.2f} spent, delta {}; sample rate {:.3g}, noise {}{}",
                  r.privacy->epsilon_after(t.rounds), r.privacy->delta, rate, noise, diverged));
}

/// Tells a file from that of the result.
std::string file_note(const SimulateReport& r, const std::string& path, Audience audience) {
  if (const auto board = r.files.board_of_path.find(path); board != r.files.board_of_path.end())
    return "  (what " + board->second + " would use)";
  const Quality& quality = r.trace.quality;
  if (!quality.is_earlier || !r.trace.last.known()) return "";
  return "  (" + score_text(r.trace.last, quality.targets, measure_for(quality, audience)) +
         " after the last round)";
}

std::string model_rows(const SimulateReport& r, Audience audience) {
  std::string rows;
  for (const std::string& path : r.files.paths)
    rows += table_row(rows.empty() ? "model" : "", path + file_note(r, path, audience));
  return rows + best_row(r.files.best, r.trace.quality, audience);
}

Json json_score(const ModelScore& score) {
  return {{"accuracy", or_null(score.accuracy)},
          {"loss", or_null(score.loss)},
          {"mean_absolute_error", or_null(score.mean_error)}};
}

Json json_scores(const ComparedScores& scores) {
  return {{"samples", scores.samples},
          {"trivial", json_score(scores.trivial)},
          {"alone", json_score(scores.alone)},
          {"federated", json_score(scores.federated)},
          {"pooled_adam", json_score(scores.pooled)}};
}

Json json_compared(const std::vector<std::string>& names,
                   const std::optional<ComparedBoards>& compared) {
  if (!compared) return nullptr;
  auto json = json_scores(compared->all);
  for (std::size_t i = 0; i < names.size(); ++i)
    json["boards"][names[i]] = json_scores(compared->boards[i]);
  return json;
}

Json json_row(const TraceRow& row) {
  return {{"round", row.round},
          {"rate", row.rate},
          {"train_loss", row.train_loss},
          {"margin", row.margin},
          {"test_accuracy", or_null(row.test.accuracy)},
          {"test_loss", or_null(row.test.loss)}};
}

std::string peak_memory_text(const SimulateReport& r) {
  if (r.memory_peak_bytes == 0) return "unknown";
  return human_bytes(static_cast<double>(r.memory_peak_bytes)) +
         (r.trace.model.tensors ? ", without the trainers" : "");
}

}  // namespace

std::string simulate_table(const SimulateReport& r, Audience audience) {
  const Trace& t = r.trace;
  return table_row("method",
                   fmt::format("{}, {} agents, {} parameters", r.method, r.agents, r.dimension)) +
         judged_rows(r, audience) + loss_or_privacy_row(r) +
         table_row("rounds", fmt::format("{} in {}  ({:.1f} per second)", t.rounds,
                                         human_time(r.seconds), r.rounds_per_second())) +
         (t.carry_from
              ? table_row("votes with a carry", fmt::format("from round {}", *t.carry_from))
              : "") +
         table_row("samples", std::to_string(t.samples)) +
         table_row("each agent sent", human_bytes(static_cast<double>(t.bytes_up_per_agent))) +
         table_row("each agent received",
                   human_bytes(static_cast<double>(t.bytes_down_per_agent))) +
         table_row("peak memory", peak_memory_text(r)) + table_row("digest", to_hex(t.digest)) +
         model_rows(r, audience) +
         (r.comparison ? comparison_tables(*r.comparison, t)
                       : board_table(t.adapted, t.quality, measure_for(t.quality, audience))) +
         (r.backtest ? backtest_tables(*r.backtest) : "");
}

std::string simulate_json(const SimulateReport& r, bool rows) {
  const Trace& t = r.trace;
  Json json{
      {"test_accuracy", or_null(t.last.accuracy)},
      {"test_loss", or_null(t.last.loss)},
      {"train_loss", t.train_loss},
      {"diverged", t.diverged},
      {"digest", to_hex(t.digest)},
      {"bytes_up_per_agent", t.bytes_up_per_agent},
      {"bytes_down_per_agent", t.bytes_down_per_agent},
      {"samples", t.samples},
      {"rounds", t.rounds},
      {"carry_from", t.carry_from ? Json(*t.carry_from) : nullptr},
      {"dimension", r.dimension},
      {"agents", r.agents},
      {"method", r.method},
      {"seconds", r.seconds},
      {"rounds_per_second", r.rounds_per_second()},
      {"memory_peak_bytes", r.memory_peak_bytes},
      {"memory_per_agent_bytes", or_null(r.memory_per_agent_bytes)},
      {"test_mean_absolute_error", or_null(t.last.mean_error)},
      {"test_is_held_out", r.held_out},
      {"model_files", r.files.paths},
      {"best_model", r.files.best ? r.files.best->path : ""},
      {"quality", to_json_value(t.quality)},
      {"boards", board_list(t.adapted)},
  };
  if (r.privacy) {
    json["privacy_spent"] = r.privacy->epsilon_after(t.rounds);
    json["privacy_delta"] = r.privacy->delta;
  }
  if (const auto& c = r.comparison)
    json["compare"] = {{"adam_rate", c->adam_rate},
                       {"test", json_compared(c->boards, c->test)},
                       {"held_out", json_compared(c->boards, c->held_out)}};
  if (r.backtest) json["backtest"] = backtest_json(*r.backtest);
  if (rows) {
    json["rows"] = Json::array();
    for (const TraceRow& row : t.rows) json["rows"].push_back(json_row(row));
  }
  return print_json(json, 2) + "\n";
}

}  // namespace signet

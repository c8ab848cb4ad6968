#include "coordinator/console/report.hpp"

#include <fmt/format.h>

#include "coordinator/console/board_table.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/json_fields.hpp"
#include "core/base/digest.hpp"
#include "core/base/json.hpp"

namespace signet {

namespace {

std::string replicas_equal_text(const FinalReport& r) {
  const RunSummary& s = r.summary;
  if (r.replicas_equal()) return "yes";
  if (s.stopped && s.confirmed + s.different == 0)
    return "not known: the run was stopped before this check";
  return fmt::format("{} ({} of {} agents confirmed the digest, {} differ)",
                     s.different > 0 ? "NO" : "not confirmed", s.confirmed, s.agents, s.different);
}

std::string against_float32(const std::optional<double>& bytes, double float32) {
  if (!bytes) return "not known: no rounds since the restart";
  const double one_way = float32 / 2;
  if (*bytes <= 0 || one_way <= 0) return human_bytes(*bytes);
  return fmt::format("{}  (float32: {}, {:.1f} times as much)", human_bytes(*bytes),
                     human_bytes(one_way), one_way / *bytes);
}

std::string judged_row(const FinalReport& r, Audience audience) {
  if (r.quality.score.loss)
    return result_row(r.quality, audience) +
           subject_rows(r.quality, r.quality.is_earlier && r.best ? r.best->path : r.model_path);
  const std::string none = r.rounds == 0       ? "no round was done"
                           : r.boards_evaluate ? "not known: no board evaluated the last model"
                                               : "no test data";
  return table_row(r.has_accuracy ? "test accuracy" : "test loss", none);
}

std::string model_text(const FinalReport& r) {
  if (!r.model_path.empty()) return r.model_path;
  return r.rounds > 0 ? "not written" : "none: no round was done";
}

}  // namespace

std::string report_table(const FinalReport& r, Audience audience) {
  const RunSummary& s = r.summary;
  std::string slow;
  for (const std::string& line : r.slow_boards) slow += table_row("slow board", line);
  return table_row("ended", s.why) + judged_row(r, audience) + quality_rows(r.quality, audience) +
         last_model_row(r.last, r.quality, audience) +
         table_row("rounds", fmt::format("{} in {}  ({:.1f} per second)", r.rounds,
                                         human_time(s.elapsed_s), r.rounds_per_second())) +
         slow +
         table_row("each agent sent",
                   against_float32(r.bytes_up_per_agent, r.float32_bytes_per_agent())) +
         table_row("each agent received",
                   against_float32(r.bytes_down_per_agent, r.float32_bytes_per_agent())) +
         table_row("float32 means", "whole gradients in each round; FedAvg needs fewer rounds") +
         table_row("all replicas equal", replicas_equal_text(r)) +
         table_row("digest", to_hex(s.digest)) + table_row("trained model", model_text(r)) +
         best_row(r.best, r.quality, audience) +
         board_table(r.adapted, r.quality, measure_for(r.quality, audience));
}

std::string report_json(const FinalReport& r) {
  const Json json{
      {"test_accuracy", or_null(r.last.accuracy)},
      {"test_loss", or_null(r.last.loss)},
      {"test_mean_error", or_null(r.last.mean_error)},
      {"rounds", r.rounds},
      {"seconds", r.summary.elapsed_s},
      {"rounds_per_second", r.rounds_per_second()},
      {"bytes_up_per_agent", or_null(r.bytes_up_per_agent)},
      {"bytes_down_per_agent", or_null(r.bytes_down_per_agent)},
      {"float32_bytes_per_agent", r.float32_bytes_per_agent()},
      {"replicas_equal", r.replicas_equal()},
      {"agents", r.summary.agents},
      {"memory_peak_bytes", r.memory_peak_bytes},
      {"closing_seconds", or_null(r.closing_seconds)},
      {"dimension", r.dimension},
      {"digest", to_hex(r.summary.digest)},
      {"seed", r.seed},
      {"ended", r.summary.why},
      {"model", r.model_path},
      {"run", r.run},
      {"holdout_boards", r.quality.boards},
      {"quality", to_json_value(r.quality)},
      {"best_model", r.best ? r.best->path : ""},
      {"boards", board_list(r.adapted)},
  };
  // File names may not be valid UTF-8.
  return print_json(json, 2) + "\n";
}

std::string run_of_report(std::string_view json) {
  const auto report = parse_json(json);
  if (!report.is_object()) return "";
  const auto run = report.find("run");
  return run != report.end() && run->is_string() ? run->get<std::string>() : "";
}

}  // namespace signet

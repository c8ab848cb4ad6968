#include "coordinator/console/report.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "coordinator/console/json_value.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/json_fields.hpp"
#include "core/base/digest.hpp"

namespace signet {

namespace {

std::string replicas_equal_text(const FinalReport& r) {
  const RunSummary& s = r.summary;
  if (r.replicas_equal()) return "yes";
  if (s.stopped && s.confirmed + s.different == 0)
    return "not known: only checked at the end of the run";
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

std::string judged_row(const FinalReport& r) {
  const std::string none = r.rounds == 0       ? "no round was done"
                           : r.boards_evaluate ? "not known: no board evaluated the last model"
                                               : "no test data";
  const std::string by = r.holdout_boards == 0
                             ? ""
                             : fmt::format("  (on the held-out samples of {} board{})",
                                           r.holdout_boards, r.holdout_boards == 1 ? "" : "s");
  // A finished run that is started again has the result of its earlier end.
  const auto loss = r.test_loss ? r.test_loss : r.quality.loss;
  const auto accuracy = r.test_accuracy ? r.test_accuracy : r.quality.accuracy;
  if (!r.has_accuracy) return table_row("test loss", loss ? human_loss(*loss) + by : none);
  return table_row("test accuracy",
                   accuracy ? fmt::format("{:.2f} %", 100 * *accuracy) + by : none);
}

std::string model_text(const FinalReport& r) {
  if (!r.model_path.empty()) return r.model_path;
  return r.rounds > 0 ? "not written" : "none: no round was done";
}

std::string best_row(const FinalReport& r) {
  if (!r.best) return "";
  const std::string result = r.best->accuracy ? fmt::format("{:.2f} %", 100 * *r.best->accuracy)
                                              : "loss " + human_loss(r.best->loss.value_or(0));
  return table_row("best model",
                   fmt::format("{}  ({} after {} rounds)", r.best->path, result, r.best->round));
}

}  // namespace

std::string report_table(const FinalReport& r) {
  const RunSummary& s = r.summary;
  return table_row("ended", s.why) + judged_row(r) + quality_rows(r.quality) +
         table_row("rounds", fmt::format("{} in {}  ({:.1f} per second)", r.rounds,
                                         human_time(s.elapsed_s), r.rounds_per_second())) +
         table_row("each agent sent",
                   against_float32(r.bytes_up_per_agent, r.float32_bytes_per_agent())) +
         table_row("each agent received",
                   against_float32(r.bytes_down_per_agent, r.float32_bytes_per_agent())) +
         table_row("all replicas equal", replicas_equal_text(r)) +
         table_row("digest", to_hex(s.digest)) + table_row("trained model", model_text(r)) +
         best_row(r);
}

std::string report_json(const FinalReport& r) {
  const nlohmann::ordered_json json{
      {"test_accuracy", or_null(r.test_accuracy)},
      {"test_loss", or_null(r.test_loss)},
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
      {"holdout_boards", r.holdout_boards},
      {"quality", to_json_value(r.quality)},
      {"best_model", r.best ? r.best->path : ""},
  };
  // File names may not be valid UTF-8.
  return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

std::string run_of_report(std::string_view json) {
  const auto report = nlohmann::ordered_json::parse(json, nullptr, false);
  if (!report.is_object()) return "";
  const auto run = report.find("run");
  return run != report.end() && run->is_string() ? run->get<std::string>() : "";
}

}  // namespace signet

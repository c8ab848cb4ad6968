// What a coordinator shows on its terminal: a live line during the rounds, and a *report* at the
// end, as a table or as JSON.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "coordinator/console/quality_rows.hpp"
#include "coordinator/results/exported_model.hpp"
#include "coordinator/round/evaluation/holdout_result.hpp"
#include "coordinator/round/events.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// Final figures of a run; nullopt if unknown.
struct FinalReport {
  RunSummary summary;
  std::string run;  ///< its id, 16 hexadecimal digits
  std::uint64_t seed = 0;
  std::uint64_t dimension = 0;
  std::uint64_t rounds = 0;              ///< over all restarts
  std::uint64_t rounds_since_start = 0;  ///< since this process started
  double seconds_since_start = 0;        ///< duration of rounds_since_start
  bool has_accuracy = true;              ///< otherwise only the loss evaluates the model
  Quality quality;  ///< of the offered model, on test data or else held-out samples
  ModelScore last;  ///< of the final model
  AdaptedResults adapted;
  std::vector<std::string> slow_boards;  ///< see StatusAnswer
  std::string model_path;                ///< empty if no model was written
  std::optional<KeptModel> best;         ///< see RunResults::better_model()
  bool boards_evaluate = false;          ///< the job has evaluate.holdout
  std::uint64_t memory_peak_bytes = 0;   ///< physical memory of this process
  /// Mean time from the arrival of the last vote to the publication of the update: the
  /// coordinator's part of the duration of a round.
  std::optional<double> closing_seconds;

  double rounds_per_second() const {
    return seconds_since_start > 0 ? static_cast<double>(rounds_since_start) / seconds_since_start
                                   : 0;
  }
  /// True if all agents that were connected at the end have confirmed the coordinator's digest.
  bool replicas_equal() const {
    return summary.agents > 0 && summary.confirmed == summary.agents && summary.different == 0;
  }
  // Traffic per agent in rounds_since_start: mean over the connected agents.
  std::optional<double> bytes_up_per_agent, bytes_down_per_agent;
  /// For comparison: one float32 per parameter and round, sent as a gradient, and received as the
  /// mean.
  double float32_bytes_per_agent() const {
    return 8.0 * static_cast<double>(dimension) * static_cast<double>(rounds_since_start);
  }
};

std::string report_table(const FinalReport& report, Audience audience = Audience::Pipe);
/// One JSON object; docs/formats.md lists the keys. Unknown values are null.
std::string report_json(const FinalReport& report);
/// The run id in such an object; "" if the text is invalid, or from a release without it.
std::string run_of_report(std::string_view json);

}  // namespace signet

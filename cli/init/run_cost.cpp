#include "cli/init/run_cost.hpp"

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "core/data/whitening.hpp"

namespace signet {
namespace run_cost_detail {

// Measured in packets with encryption: the hellos, the job and the evaluations of a run; the
// headers of a round; and an input's summary, scale, name and range.
constexpr double kRunBytes = 15'000, kRoundBytes = 560, kInputBytes = 100;

/// A round takes a bit for each parameter in both directions, and the final model four bytes.
double run_bytes(const Job& job, double parameters) {
  const double inputs =
      job.model.input.size() == 1 ? static_cast<double>(job.model.input.front()) : 0;
  const double directions = job.normalise == Normalise::Whiten ? 2.0 * kDirectionsMax : 0;
  return kRunBytes + inputs * (kInputBytes + directions) + 4 * parameters +
         static_cast<double>(job.stop.rounds) * (kRoundBytes + parameters / 4);
}

}  // namespace run_cost_detail

std::vector<std::string> run_cost_lines(const Job& job, std::size_t parameters, bool is_metered) {
  const double bytes = run_cost_detail::run_bytes(job, static_cast<double>(parameters));
  std::vector<std::string> lines{
      fmt::format("a run of {} rounds will cost each board {} {} of traffic{}", job.stop.rounds,
                  job.stop.early ? "at most" : "about", human_bytes(bytes),
                  is_metered ? "" : "; for far less, add --metered")};
  if (job.data.media.has_backbone())
    lines.emplace_back("each board also downloads the backbone once");
  return lines;
}

}  // namespace signet

#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/control/run_list.hpp"

namespace signet {

/// The samples that each board had when it joined an earlier run.
struct EarlierSamples {
  std::string id;  ///< of that run
  std::map<std::string, std::uint64_t> boards;
};

/// Those of the last run of `job` before the run `id` that has trained; none if there is no such
/// run. `runs` has the oldest first.
EarlierSamples earlier_samples(std::span<const RunResult> runs, const std::string& id,
                               const std::string& job);

/// Finds out whether a run has fewer than half of the samples of an earlier one, in total or on a
/// board. Boards that do not tell their number, as in private jobs, have 0 samples here.
class SampleWatch {
 public:
  explicit SampleWatch(EarlierSamples earlier);

  /// Returns true if this is the first sign that the board has too few.
  bool add(const std::string& board, std::uint64_t samples);
  /// Sentences with a remedy.
  std::vector<std::string> warnings() const;
  /// Needs a board for which add() has returned true.
  std::string warning_of(const std::string& board) const;

 private:
  EarlierSamples earlier_;
  std::map<std::string, std::uint64_t> boards_;
  std::set<std::string> few_;
  std::uint64_t earlier_total_ = 0, total_ = 0;
};

}  // namespace signet

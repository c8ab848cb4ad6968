#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "cli/init/trial_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Chooses data.stretch from the samples of one board after the other, which need their times.
class StretchChoice {
 public:
  explicit StretchChoice(const Job& job);
  StretchChoice(const StretchChoice&) = delete;
  StretchChoice& operator=(const StretchChoice&) = delete;
  ~StretchChoice();

  void add(Dataset& data);

  /// The length for the median board, or less if a frequent class needs that. 0 if most boards are
  /// too short for stretches. `last` is null, or has a further board, which is quicker than add().
  std::int64_t length(Dataset* last = nullptr);

 private:
  class TestedClasses;

  void add_length(Dataset& data);

  double share_;
  std::vector<std::int64_t> lengths_;
  std::unique_ptr<TestedClasses> classes_;
};

/// That length for the logs at `paths`. Fails like load_dataset().
Result<std::int64_t> choose_stretch(const std::vector<std::string>& paths, const Job& job,
                                    TrialTable& table);

}  // namespace signet

#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/events.hpp"
#include "core/job/job.hpp"
#include "core/vote/data_likeness.hpp"

namespace signet {

/// A text that names the first two classes that differ only in letter case, or "". Single letters,
/// such as a and A, are taken for different classes.
std::string alike_classes(const std::vector<std::string>& classes);

/// Compares the agents' data, of which the coordinator has only summaries and losses, and returns
/// log lines for the operator.
class DataComparison {
 public:
  explicit DataComparison(const Job& job);

  /// The summaries of the ready agents, without the figures that would spoil the normalisation of
  /// the others (find_outlying()). Sets Member::marks, and adds warnings to `notes`.
  static std::vector<DataSummary> summaries_to_pool(const Job& job,
                                                    const Roster::Participants& participants,
                                                    std::vector<Note>& notes);

  /// Notes on the figures that an agent withholds because it has too few samples.
  static std::vector<Note> check_few_samples(const Job& job, const Member& member);

  /// Compares the losses of a closed round. Returns advice, once, if they stay apart although the
  /// job says that the data are alike.
  std::optional<Note> compare_losses(const Roster::Participants& participants);

  /// See DataLikeness::ratio().
  std::optional<double> loss_ratio() const { return likeness_.ratio(); }

 private:
  DataLikeness likeness_;
  std::size_t local_steps_;
  bool advises_;  // until the advice was given
};

}  // namespace signet

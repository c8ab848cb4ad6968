#pragma once

#include <string>
#include <string_view>

#include "agent/trainer/trainer.hpp"
#include "core/base/result.hpp"
#include "core/data/summary.hpp"
#include "core/job/job.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// Decides which parts of a board's summary are sent (docs/security.md). It keeps nothing of
/// earlier summaries, so that restarts and further runs reveal no more than a reconnection.
///
/// The report of a board's models belongs to no run, so ModelTaker::models() decides on it. Of
/// alarms, it has only the model's class names, counts of whole days and shares of the rows, never
/// a time. A board with a privacy budget sends none of these.
class Disclosure {
 public:
  Disclosure() = default;
  /// For the run of this welcome.
  explicit Disclosure(const Welcome& welcome);

  /// Makes `hello` ready, with the parts of `exact` that the run uses. Fails with Mismatch if the
  /// names of gathered classes would be the cells of single samples.
  Status fill(const Job& job, const DataSummary& exact, Hello& hello) const;

 private:
  bool begun_ = false, moments_ = false, scales_targets_ = false;
};

/// True if the coordinator of this job uses Vote::local and Vote::cross.
bool uses_estimates(const Job& job);

/// Fills the fields of a vote in a private job. Nothing in them depends on the data, except through
/// the noised gradient.
void fill_private_vote(const Contribution& contribution, Vote& vote);

void fill_abstention(Abstention abstention, Reason reason, Vote& vote);

/// Stands for all errors of the data in a private job.
inline constexpr std::string_view kHiddenDataError = "the data cannot be used; see the board's log";

// Messages of readers and trainers may quote data. These functions return the reason that is sent
// in their place: the fixed phrase for the cause, with numbers of lines, columns, sizes and exit
// codes, and with the job's own name of a missing column.
Reason public_data_error(const Error& error);
Reason public_trainer_problem(const TrainerProblem& problem);

/// True for errors about files and their headers, which a board with a privacy limit may report.
/// With any other error, a coordinator could test for single values by its choice of the job.
bool is_independent_of_samples(const Error& error);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "coordinator/control/states.hpp"
#include "core/rules/verdict.hpp"
#include "core/vote/dissent.hpp"
#include "core/vote/first_votes.hpp"

namespace signet {

// Thresholds of the remarks. Tests check both sides of each.

/// An agent sends at least one message per heartbeat interval. Missing two is more than a delay.
/// Also used for taking over a name.
inline constexpr double kSilentHeartbeats = 2.5;

/// For FirstVotes::Opinion. Honest agents with other sensors, classes and batches have a standing
/// of at least 0.15 and a steadiness of at least 0.7. Reversed votes have a standing of at most
/// -0.27, and random votes reach neither threshold. `./dev remarks` prints the rates.
inline constexpr double kAgainstStanding = -0.2;
inline constexpr double kCoinsStanding = 0.125, kCoinsSteadiness = 0.25;
/// Random votes only reach this value in very small models.
inline constexpr double kOppositeStanding = -0.5;
/// Successive equal votes early in a run. With at least 100 parameters, no honest agent cast 32.
inline constexpr std::uint64_t kSameVotes = 48;
inline constexpr std::size_t kSameDimension = 100;

/// Smoothed with 0.2 per vote: 0.49 after three late votes in a row, 0.36 after two.
inline constexpr double kOftenLate = 0.4;
/// After eight in a row.
inline constexpr double kAlwaysLate = 0.8;
/// An agent that still computes answers within one deadline, or is reported as late. Three, because
/// deadlines become shorter during a run.
inline constexpr double kSilentDeadlines = 3;

/// A single update may be lost, and an agent that joins again requests what it missed.
inline constexpr std::uint64_t kFetchedInARow = 5;

/// The only remark on such a board, which is right to stay out of the run.
inline constexpr const char* kOfAnotherJob = "belongs to another job";

/// Observations about an agent, from which its remarks are derived.
struct Conduct {
  AgentState state = AgentState::Voting;
  std::optional<double> heard_s;  ///< seconds since its last message
  bool declined = false;          ///< its failure has not ended it
  /// The first round after its last vote or abstention. If set, remarks name it in place of times.
  std::optional<std::uint64_t> quiet_from;
  double heartbeat_s = 1;            ///< of the job
  std::optional<double> answered_s;  ///< seconds since its last vote or abstention
  double deadline_s = 2;             ///< duration of a round's deadline
  double lateness = 0;               ///< smoothed share of late votes
  FirstVotes::Opinion opinion;
  std::uint64_t repeats = 0;  ///< successive votes with the same signs
  std::size_t dimension = 0;  ///< number of parameters
  Dissent dissent;
  VerdictCounts verdicts;
  std::uint64_t resyncs = 0, wrong_digests = 0, malformed = 0;
  std::string misfit;        ///< why its data were refused
  std::string abstention;    ///< reason of its last answer, if that was an abstention; otherwise ""
  std::string failure;       ///< error with which it left
  std::string outlying;      ///< see Member::Marks
  bool is_far = false;       ///< see HoldoutResult::far_boards
  bool shares_key = false;   ///< another board uses the same key
  bool shares_name = false;  ///< another board wants to join under the same name
  std::uint64_t fetched = 0;  ///< successive updates that it had to request
};

/// Remarks for the operator, most important first, separated by "; "; "" if there are none.
std::string remark_on(const Conduct& conduct);

}  // namespace signet

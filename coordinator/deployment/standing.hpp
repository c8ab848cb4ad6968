#pragma once

namespace signet {

/// What has become of a run's model; history.hpp decides it.
enum class Standing {
  None,  ///< the run has not finished
  Failed,
  NothingToLearn,  ///< no board has marked a fault yet
  NotUseful,
  Withheld,
  InReview,  ///< it is offered, and the boards are comparing it
  Declined,
  Good,
};

/// A run in review counts as good until it is declined, because that may take an hour.
inline bool is_good(Standing standing) {
  return standing == Standing::Good || standing == Standing::InReview;
}

inline bool was_offered(Standing standing) {
  return is_good(standing) || standing == Standing::Declined;
}

}  // namespace signet

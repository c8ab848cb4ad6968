#include "coordinator/runs/saved_rounds.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

namespace signet {

namespace {

std::optional<double> if_known(double value) {
  return std::isfinite(value) ? std::optional(value) : std::nullopt;
}

/// The parameters x_k are those after round k - 1.
void add_evaluations(const std::vector<Evaluated>& evaluations, std::vector<RoundRow>& rounds) {
  for (RoundRow& row : rounds) {
    const RoundId after{row.round + 1};
    const auto found =
        std::ranges::lower_bound(evaluations, after, std::less<>(), &Evaluated::next_round);
    if (found == evaluations.end() || found->next_round != after) continue;
    row.test = {found->score.accuracy, if_known(found->score.loss.value_or(NAN))};
  }
}

}  // namespace

Result<RoundRows> saved_rounds(Store& store, RoundId first, std::size_t count) {
  RoundRows rows;
  const auto read = store.figures_from(first, [&](const StoredRound& round) -> Status {
    rows.more = rows.rounds.size() == count;
    // An error that only ends the iteration.
    if (rows.more) return Error{ErrorKind::Full, ""};
    rows.rounds.push_back({round.round.value, double{round.rate}, if_known(round.train_loss),
                           ModelScore(), round.voters, round.abstained, round.refused,
                           round.elapsed_s});
    return {};
  });
  if (!read && !rows.more) return read.error();
  const auto evaluations = store.evaluations();
  if (!evaluations) return evaluations.error();
  add_evaluations(*evaluations, rows.rounds);
  return rows;
}

}  // namespace signet

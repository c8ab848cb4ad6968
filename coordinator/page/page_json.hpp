#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "coordinator/page/page_snapshot.hpp"

namespace signet {

// Data for the page's script. Unknown numbers are null.

struct PageContext {
  bool earlier = false;       ///< the run is not the current one
  bool as_service = false;    ///< the coordinator is a service, so that commands need sudo
  std::size_t users = 0;      ///< the boards that use the run's model
  std::string open_run = {};  ///< the current run, unless it is over
};

/// The context of `run`, which is `now` or an earlier one.
PageContext context_of(const PageSnapshot& run, const PageSnapshot& now, bool as_service);

/// The run, an overview of its boards, and the figures of its rounds: an object with the keys
///   status (of signet status --json), snapshot (its number; null if it is final), planned_rounds,
///   problems (see problems_in_run()), learning {state, text}, seconds_left, dimension,
///   has_keys, address, runs (their number), boards {name, state and mood (see
///   condition_in_run()), votes, agreement, accuracy, loss, mean_error, held_out, loses_to_trivial,
///   remark}, rounds and newest {round, last, count, loss, rate, margin, voters, abstained,
///   refused, elapsed_s}, evaluations {round, accuracy, loss}, good (see is_good()), download
///   (the path of model_download(), or ""), and those of `context`
/// Boards, rounds and evaluations are columns: arrays of equal length.
std::string run_json(const PageSnapshot& snapshot, const PageContext& context = {});

/// As `signet runs --json`: all runs, or those with these `ids`, separated by "/", in detail.
std::string page_runs_json(const PageSnapshot& snapshot, std::string_view ids);

/// One board: {"agent": {keys of signet agents --json}, "strip": {"every_s", "rounds", "votes",
/// "abstentions", "late"}}. The strip has the number of answers in each interval, or is null.
/// Nothing if no board has this name.
std::optional<std::string> board_json(const PageSnapshot& snapshot, std::string_view name);

}  // namespace signet

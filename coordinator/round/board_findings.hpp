#pragma once

#include <cstdint>
#include <optional>

#include "coordinator/round/attendance.hpp"

namespace signet {

/// What a run has found out about one board. Answers, a run's results and the record of a job's
/// boards all hold it whole, so a new finding needs only its field and its key below.
struct BoardFindings {
  Attendance attendance = {};     ///< after the last round
  std::uint64_t samples = 0;      ///< 0: it has not joined, or does not tell
  bool odd = false;               ///< its data are far from those of the others
  bool outvoted = false;          ///< its data are odd, and a majority of the boards shows that
  bool dropped_out = false;       ///< it has joined the run, but has not taken part
  bool loses_to_trivial = false;  ///< on the samples that it holds out
  std::uint64_t slow_rows = 0;  ///< left out, because they are further apart than data.row_interval
  std::optional<double> train_loss = {};  ///< of its last votes; none in a private job
  bool has_unreadable_times = false;

  bool operator==(const BoardFindings&) const = default;
};

/// The keys in JSON, for writing and reading; see coordinator/control/fields.hpp.
template <typename Findings, typename Visit>
void each_board_finding(Findings& f, Visit&& visit) {
  visit("samples", f.samples);
  visit.later("odd", f.odd);
  visit.later("outvoted", f.outvoted);
  visit.later("dropped_out", f.dropped_out);
  visit.later("absence", f.attendance.absence);
  visit.later("absence_detail", f.attendance.detail);
  visit.later("hindrance", f.attendance.hindrance);
  visit.later("slow_rows", f.slow_rows);
  visit.later("loses_to_trivial", f.loses_to_trivial);
  visit.later("train_loss", f.train_loss);
  visit.if_any("unreadable_times", f.has_unreadable_times);
}

}  // namespace signet

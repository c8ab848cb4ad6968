#pragma once

#include <span>
#include <string>

#include "cli/text_table.hpp"
#include "coordinator/console/fault_figures.hpp"
#include "coordinator/control/run_list.hpp"

namespace signet {

/// "" if it is not known.
std::string traffic_text(const BoardTraffic& traffic);

/// Local date and time of seconds since 1970; "-" for 0.
std::string date_text(std::int64_t time);

/// Scripts read the accuracy. `result` is a Quality or a RunResult.
template <typename Figures>
ScoreStyle measure_in(const TextLayout& layout, const Figures& result) {
  return layout.is_full() ? ScoreStyle::Usual : measure_of(result);
}

/// A header, and a line for each run.
std::string runs_table(std::span<const RunResult> runs, const TextLayout& layout);
/// A column for each run, with its results by board and class, and the keys in which the jobs
/// differ.
std::string comparison_table(std::span<const RunResult> runs, const TextLayout& layout);

/// The result of the models that the boards get or adapt, with its unit, unless it tests nothing.
/// For faults, it is such as "false alarms 0 of 3,240".
std::string result_in_use_text(const RunResult& run);

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "coordinator/config/options.hpp"
#include "coordinator/round/events.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// State of the training for the progress line.
struct ProgressFigures {
  RoundReport report;
  ModelScore test;  ///< of the last evaluation
  std::size_t agents_wanted = 0;
  std::optional<Traffic> traffic;  ///< of the coordinator; none: not shown
  bool has_accuracy = true;        ///< otherwise the test error or loss is shown
  bool is_of_faults = false;       ///< a terminal then shows the test loss too
};

/// Such as "round 412/705 acc 87.1 % loss 0.312 rate 3.1e-04 agents 4/4 up 29.3 MB down ...".
/// Without an accuracy, "error 0.28" or "test loss 0.0123" replaces it.
std::string progress_line(const ProgressFigures& figures, std::optional<double> seconds_left);

/// Shortens the line to `columns` by omitting traffic, rate and loss in this order as necessary.
/// Truncates it only if that does not suffice.
std::string fit_line(std::string line, std::size_t columns);

/// Such as "1.5 kB" or "29.3 MB", with powers of 1000.
std::string human_bytes(double bytes);
/// A loss such as "0.0123" or "4.5e-11".
std::string human_loss(double loss);
/// An error in the unit of a target, with four digits: "0.28" or "46920".
std::string human_error(double error);
/// "0:41", "1:02:03".
std::string human_time(double seconds);
/// A line of the final table.
std::string table_row(const std::string& what, const std::string& value);

/// Shows the progress on stdout: one line that is overwritten on a terminal, otherwise a line every
/// few seconds.
class ProgressDisplay {
 public:
  explicit ProgressDisplay(Progress mode);

  void show(Instant now, const ProgressFigures& figures);
  /// Shows the state while no round closes.
  void show_waiting(Instant now, const std::string& status);
  /// Clears the progress line before other output.
  void clear();

 private:
  void print(Instant now, const std::string& line);

  bool rewrite_ = false, silent_ = false, on_line_ = false;
  Instant next_{};
  Instant first_at_{};
  std::optional<std::uint64_t> first_round_;
  double pace_ = 0;  // smoothed rounds per second
  Instant last_at_{};
  std::uint64_t last_round_ = 0;
};

}  // namespace signet

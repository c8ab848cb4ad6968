#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace signet {

/// Detects agents whose data differ in kind, from the losses in their votes.
///
/// At the same x_k, the losses of agents with similar data differ by chance only. If agents have
/// classes or habits of their own, some have a larger loss in round after round. Over a window of
/// kWindow rounds, this class divides the variance between the voters' mean losses by the variance
/// that the scatter within each voter predicts (the F statistic of an analysis of variance). Signs
/// are not suitable for this: the mismatch with the majority is 0.22 to 0.28 both with similar data
/// and with one class per agent, and the agreement with an agent's own earlier votes also depends
/// on the size of its data set.
///
/// Near the end of a training, the smallest difference is significant, even that of a sensor's
/// calibration. Therefore the voters' means must also differ by a certain part of the initial loss.
///
/// Memory: a name and 40 bytes for each voter. Deterministic; not thread-safe.
class DataLikeness {
 public:
  static constexpr std::size_t kWindow = 50;  // rounds
  /// Data count as unequal if the ratio is at least this in two successive windows. Measured:
  /// below 2 with equal data; at least 9 with Dirichlet(0.1) shares or one class per agent.
  static constexpr double kUnequal = 6;
  /// Data count as unequal only if the standard deviation of the voters' mean losses is at least
  /// this part of the initial loss. Measured: up to 0.04 with sensors that
  /// differ by 20%, at least 0.065 with Dirichlet(0.5) shares.
  static constexpr double kMatters = 0.05;

  /// `start`: the loss of an untrained model; 0: use the loss of the first round.
  explicit DataLikeness(double start = 0) : start_(start) {}

  /// Adds a vote with the mean `loss` of a `batch` that was drawn from `samples` without
  /// replacement.
  void add(std::string_view voter, double loss, std::size_t batch, std::uint64_t samples);
  /// Call after the votes of each round. Closes the window when it is full.
  void end_round();

  /// Variance between the voters divided by its expected value, in the last complete window. None
  /// before the first one, or if fewer than three voters took part in half of the window.
  std::optional<double> ratio() const { return ratio_; }
  bool unequal() const { return windows_above_ >= 2; }

 private:
  struct Losses {
    double n = 0, mean = 0, squares = 0;  // squares: sum of (loss - mean)^2
    double draws = 1;                     // batches in one pass over the data
  };

  struct Variances {
    double between, expected;
  };
  std::optional<Variances> variances_of_window() const;
  double loss_of_round() const;

  std::map<std::string, Losses, std::less<>> window_;
  double start_;
  std::size_t rounds_ = 0, windows_above_ = 0;
  std::optional<double> ratio_;
};

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace signet::paper {

/// Figure 1 of the paper: f = x'x / 2, with noise of N(0, 100^2) on the first coordinate of each
/// sample's gradient, and 256 samples per iteration. Compares SGD, signSGD and MH-signSGD at the
/// rate 0.05 with MH-signSGD at the rate of equation (1) with L = d, with and without noise, and
/// with the default rate controller of jobs.
struct Figure1 {
  std::vector<std::size_t> dimensions{100, 1000};
  std::size_t samples = 256;
  std::size_t trials = 10;
  std::uint64_t iterations = 10'000;
  double fixed_rate = 0.05;
  double noise = 100;  ///< standard deviation
  /// x_0 is drawn from N(0, 1) in each coordinate, which the paper does not specify. x_0 and the
  /// noise depend only on the number of the trial, so that all curves use the same.
  std::uint64_t seed = 1;
};

/// Results of a method for a dimension, over all trials.
struct Curve {
  std::string method;  ///< sgd, signsgd, mh_signsgd, adaptive, adaptive_no_noise,
                       ///< default
  std::size_t dimension = 0;
  std::vector<std::uint64_t> at;              ///< iterations with logarithmic spacing
  std::vector<double> mean, lowest, highest;  ///< loss at these iterations
  /// Mean over the trials and over the last tenth of the iterations, and its standard error. (At a
  /// single iteration, ten trials leave an uncertainty of half the value.)
  double final_mean = 0, final_error = 0;
  double final_median = 0;  ///< median over the trials of the same mean over iterations
  double end_mean = 0;      ///< mean over the trials of the final loss
};

/// `threads` must be at least 1 and does not affect the result. `told` is called with the number of
/// finished runs and of all runs, from any thread, but never in parallel.
std::vector<Curve> draw_figure_1(const Figure1& figure, std::size_t threads,
                                 const std::function<void(std::size_t, std::size_t)>& told);

}  // namespace signet::paper

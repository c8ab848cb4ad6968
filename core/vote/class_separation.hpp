#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace signet {

/// How far the classes of several data sets differ: (a - b) / (1 - b), where a is the probability
/// that two samples of one data set have the same class, and b that of two samples of different
/// ones. 0 for data that were dealt at random, whatever their sizes are; 1 if each has one class of
/// its own. With shares from Dirichlet(alpha) of n equally frequent classes, the mean is
/// 1 / (n alpha + 1). (In genetics, this is the fixation index of populations.)
///
/// `samples[j][c]`: number of samples of class c in data set j; missing entries are 0. None with
/// fewer than two data sets that have samples, or if all have the same single class.
std::optional<double> class_separation(std::span<const std::vector<std::uint32_t>> samples);

/// The standard deviation of class_separation() if the same samples were dealt at random, by the
/// chi-squared approximation: sqrt(2 / ((M - 1)(C - 1))) / n for M data sets of n samples and C
/// classes. Requires samples that have a separation.
double separation_by_chance(std::span<const std::vector<std::uint32_t>> samples);

}  // namespace signet

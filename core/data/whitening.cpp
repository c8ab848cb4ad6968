#include "core/data/whitening.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <vector>

#include <Eigen/Core>

#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/data/dataset.hpp"

namespace signet {

namespace {

using Vector = Eigen::VectorXf;
using Vectors = std::vector<Vector>;
using VisitRow = std::function<void(const Vector&)>;

Vector vector_of(std::span<const float> values) {
  return Eigen::Map<const Vector>(values.data(), std::ssize(values));
}

Vectors unpacked(const Directions& directions) {
  Vectors vectors;
  const std::int8_t* next = directions.entries.data();
  for (const float unit : directions.units)
    for (float& value :
         vectors.emplace_back(std::ssize(directions.entries) / std::ssize(directions.units)))
      value = unit * static_cast<float>(*next++);
  return vectors;
}

/// Leaves out a vector that is 0 or not finite.
void append(const Vector& vector, Directions& directions) {
  const float unit = vector.cwiseAbs().maxCoeff() / 127;
  if (!std::isnormal(unit) || !vector.allFinite()) return;
  directions.units.push_back(unit);
  for (const float value : vector)
    directions.entries.push_back(static_cast<std::int8_t>(std::lround(value / unit)));
}

/// The strongest eigenvectors of the sum of r r' over all rows r, each as long as the root of its
/// eigenvalue. Orthogonal iteration needs no square matrix, which a board may lack the memory for.
Vectors strongest(std::size_t width, int passes,
                  const std::function<void(const VisitRow&)>& each_row) {
  const Vectors zeros(std::min(kDirectionsMax, width / 3 + 1),
                      Vector::Zero(static_cast<Eigen::Index>(width)));
  Vectors basis = zeros;
  Rng rng(width);
  for (Vector& vector : basis)
    for (float& value : vector) value = static_cast<float>(rng.below(2001)) / 1000 - 1;
  std::vector<float> values(basis.size());
  for (int pass = 0; pass < passes; ++pass) {
    Vectors next = zeros;
    each_row([&](const Vector& row) {
      for (std::size_t i = 0; i < basis.size(); ++i) next[i] += basis[i].dot(row) * row;
    });
    for (std::size_t i = 0; i < basis.size(); ++i) {
      // Twice, because a nearly dependent vector keeps a part of the others.
      for (std::size_t j = 0; j < 2 * i; ++j) next[i] -= basis[j % i].dot(next[i]) * basis[j % i];
      values[i] = next[i].norm();
      basis[i] = next[i].normalized();
    }
  }
  for (std::size_t i = 0; i < basis.size(); ++i) basis[i] *= std::sqrt(values[i]);
  return basis;
}

Normalisation scales_of(const DataSummary& board, bool common_scale) {
  Normalisation scales = normalisation_from({board.samples, board.mean, board.variance});
  if (common_scale) use_common_deviation(board, scales);
  return scales;
}

/// A board's second moments in the units of the run.
struct Spread {
  Vectors rows;  ///< its directions, and the offset of its mean
  double total = 0, samples = 0;
};

Spread spread_of(const DataSummary& board, bool common_scale, const Normalisation& run) {
  Vector factors = vector_of(scales_of(board, common_scale).deviation), offset = factors;
  Spread spread{unpacked(board.directions), 0, static_cast<double>(board.samples)};
  for (std::size_t e = 0; e < run.mean.size(); ++e) {
    const auto i = static_cast<Eigen::Index>(e);
    const bool is_known = std::isfinite(board.mean[e]) && board.variance[e] >= 0;
    const double scale = 1 / double{run.deviation[e]};
    factors[i] = is_known ? factors[i] / run.deviation[e] : 0;
    offset[i] = is_known ? static_cast<float>((board.mean[e] - double{run.mean[e]}) * scale) : 0;
    spread.total += is_known ? board.variance[e] * scale * scale : 0;
  }
  double of_rows = 0;
  for (Vector& row : spread.rows) {
    row.array() *= factors.array();
    of_rows += double{row.squaredNorm()};
  }
  // True directions hold only a part of the variance, which is rounded.
  if (!(of_rows <= 2 * spread.total)) return {};
  spread.total += double{offset.squaredNorm()};
  spread.rows.push_back(std::move(offset));
  return spread;
}

/// The rows of all boards, weighted, and the variance that they are a part of.
Spread joined(const std::vector<Spread>& boards) {
  const auto limit_of = [&](double Spread::* figure) {
    std::vector<double> all(boards.size());
    std::ranges::transform(boards, all.begin(), figure);
    return 4 * median_of(std::move(all), Middle::Lower);
  };
  const double samples_max = limit_of(&Spread::samples), total_max = limit_of(&Spread::total);
  Spread all;
  for (const Spread& board : boards) all.samples += std::min(board.samples, samples_max);
  for (const Spread& board : boards) {
    const double weight =
        std::min(board.samples, samples_max) / all.samples * std::min(1.0, total_max / board.total);
    all.total += weight * board.total;
    for (const Vector& row : board.rows)
      all.rows.emplace_back(static_cast<float>(std::sqrt(weight)) * row);
  }
  return all;
}

}  // namespace

void use_common_deviation(const DataSummary& summary, Normalisation& scales) {
  double sum = 0, count = 0;
  for (std::size_t e = 0; e < scales.deviation.size(); ++e)
    if (summary.variance[e] > 0) {
      sum += double{scales.deviation[e]} * double{scales.deviation[e]};
      ++count;
    }
  if (count > 0) std::ranges::fill(scales.deviation, static_cast<float>(std::sqrt(sum / count)));
}

Directions main_directions(const Dataset& data, const DataSummary& own, bool common_scale) {
  constexpr std::size_t kSamplesMax = 2048;
  if (data.size() < kDirectionSamplesMin) return {};
  const Normalisation scales = scales_of(rounded(own), common_scale);
  const std::size_t count = std::min(data.size(), kSamplesMax);
  Batch batch;
  const auto each_row = [&](const VisitRow& visit) {
    for (std::uint64_t i = 0; i < count; ++i) {
      const auto sample = static_cast<std::size_t>(i * data.size() / count);
      data.gather({&sample, 1}, scales, batch);
      visit(vector_of(batch.features));
    }
  };
  // All rows have the same length here, or a direction could be a copy of one odd row.
  Vectors main = strongest(data.features_count(), 6, [&](const VisitRow& visit) {
    each_row([&](const Vector& row) { visit(row.normalized()); });
  });
  for (Vector& vector : main) vector.normalize();
  std::vector<float> squares(main.size());
  each_row([&](const Vector& row) {
    for (std::size_t i = 0; i < main.size(); ++i) {
      const float part = main[i].dot(row);
      squares[i] += part * part;
    }
  });
  Directions directions;
  for (std::size_t i = 0; i < main.size(); ++i)
    append(main[i] * std::sqrt(squares[i] / static_cast<float>(count)), directions);
  return directions;
}

void add_whitening(std::span<const DataSummary> boards, bool common_scale, Normalisation& run) {
  constexpr std::size_t kBoardsMax = 64;
  constexpr double kGainMax = 4;
  std::vector<const DataSummary*> senders;
  for (const DataSummary& board : boards)
    if (!board.directions.units.empty()) senders.push_back(&board);
  std::vector<Spread> spreads;
  for (std::size_t i = 0; i < senders.size(); i += senders.size() / kBoardsMax + 1)
    if (Spread one = spread_of(*senders[i], common_scale, run); std::isnormal(one.total))
      spreads.push_back(std::move(one));
  if (spreads.empty()) return;
  const Spread all = joined(spreads);
  const Vectors main = strongest(
      run.mean.size(), 24, [&](const VisitRow& visit) { std::ranges::for_each(all.rows, visit); });
  const auto width = static_cast<double>(run.mean.size());
  // With few independent inputs, the weakest direction is only noise.
  const double wanted = std::max(double{main.back().squaredNorm()}, all.total / width);
  double left = all.total;
  for (const Vector& vector : main) {
    const double variance = double{vector.squaredNorm()};
    if (!(variance > wanted)) continue;
    append(vector * static_cast<float>(std::sqrt((1 - std::sqrt(wanted / variance)) / variance)),
           run.whitening);
    left -= variance - wanted;
  }
  if (!run.whitening.units.empty())
    run.gain = static_cast<float>(
        std::sqrt(all.total / std::max(left, all.total / (kGainMax * kGainMax))));
}

void whiten(const Normalisation& normalisation, std::span<float> samples) {
  if (normalisation.whitening.units.empty()) return;
  const Vectors directions = unpacked(normalisation.whitening);
  Vector before;
  for (std::size_t first = 0; first < samples.size(); first += normalisation.mean.size()) {
    Eigen::Map<Vector> sample(&samples[first], std::ssize(normalisation.mean));
    before = sample *= normalisation.gain;
    for (const Vector& direction : directions) sample -= direction.dot(before) * direction;
  }
}

void whiten_exactly(const Normalisation& normalisation, std::span<float> rows) {
  const std::size_t width = normalisation.mean.size();
  for (; !normalisation.whitening.units.empty() && !rows.empty(); rows = rows.subspan(width)) {
    const std::vector<double> before(rows.data(), rows.data() + width);
    std::vector<double> after = before;
    const std::int8_t* entry = normalisation.whitening.entries.data();
    for (const float unit : normalisation.whitening.units) {
      const double part = std::inner_product(before.begin(), before.end(), entry, 0.0) *
                          double{unit} * double{unit};
      for (double& value : after) value -= part * *entry++;
    }
    for (std::size_t i = 0; i < width; ++i)
      rows[i] = static_cast<float>(after[i] * double{normalisation.gain});
  }
}

}  // namespace signet

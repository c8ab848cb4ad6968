// data.derive = "statistics"; core/data/derived/statistics.hpp defines the inputs.
#include "core/data/derived/statistics.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <optional>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/data/derived/spectrum.hpp"
#include "core/input/derived/deriver.hpp"
#include "core/input/reading_cache.hpp"

namespace signet {
namespace {

/// The values of one column in a window. Doubles keep the squares of all floats finite.
struct WindowColumn {
  double mean = 0, deviation = 0;  ///< NaN if all values are missing
  std::vector<float> standard;     ///< (x - mean) / deviation; 0 if x is missing or all are equal
  float low = 0, high = 0, last = 0;

  /// `values` are NaN if they are missing, and become `standard`.
  explicit WindowColumn(std::vector<float> values) : standard(std::move(values)) {
    low = std::numeric_limits<float>::infinity();
    high = -low;
    double sum = 0, count = 0, squares = 0;
    for (const float value : standard) {
      if (std::isnan(value)) continue;
      low = std::min(low, value);
      high = std::max(high, value);
      sum += double{value};
      ++count;
    }
    if (count == 0) low = high = NAN;
    mean = low < high ? sum / count : double{low};
    const auto centred = [&](float value) { return std::isnan(value) ? 0 : double{value} - mean; };
    for (const float value : standard) squares += centred(value) * centred(value);
    deviation = count == 0 ? mean : std::sqrt(squares / static_cast<double>(standard.size()));
    last = std::isnan(standard.back()) ? static_cast<float>(mean) : standard.back();
    const double scale = deviation > 0 ? 1 / deviation : 0;
    for (float& value : standard) value = static_cast<float>(centred(value) * scale);
  }

  double mean_step() const {
    double sum = 0;
    for (std::size_t i = 1; i < standard.size(); ++i)
      sum += double{std::abs(standard[i] - standard[i - 1])};
    return deviation * sum / static_cast<double>(standard.size() - 1);
  }
};

template <typename Value>
double mean_between(const std::vector<Value>& values, std::size_t first, std::size_t end) {
  return std::accumulate(values.data() + first, values.data() + end, 0.0) /
         static_cast<double>(end - first);
}

double correlation_of(const WindowColumn& a, const WindowColumn& b) {
  if (std::isnan(a.mean) || std::isnan(b.mean)) return NAN;
  return std::inner_product(a.standard.begin(), a.standard.end(), b.standard.begin(), 0.0) /
         static_cast<double>(a.standard.size());
}

class Statistics final : public DerivedInputs {
 public:
  Statistics(const DataSpec& spec, const std::vector<std::string>& columns)
      : plan_(spec, columns), taper_(plan_.taper()) {
    if (!plan_.is_short()) spectrum_.emplace(plan_.transform);
    for (const std::string& column : columns) names_hash_ = mix(names_hash_, hash_text(column));
  }

  bool add(const SeriesPlace& place, std::span<const float> row, std::span<float> inputs) override {
    if (ring_.size() < plan_.rows * row.size()) {
      ring_.insert(ring_.end(), row.begin(), row.end());
    } else {
      std::ranges::copy(row, &ring_[oldest_]);
      oldest_ = (oldest_ + row.size()) % ring_.size();
    }
    if (!place.ends_sample) return false;
    if (plan_.is_short()) {
      std::ranges::rotate_copy(ring_, ring_.begin() + static_cast<std::ptrdiff_t>(oldest_),
                               inputs.begin());
    } else if (cache != nullptr) {
      const auto rows = std::span(ring_);
      const auto key =
          digest(std::as_bytes(rows.subspan(oldest_)), std::as_bytes(rows.first(oldest_)));
      cache->derive(mix(names_hash_, key), inputs, [&] { write_statistics(inputs); });
    } else {
      write_statistics(inputs);
    }
    return true;
  }

 private:
  WindowColumn column_at(std::size_t column) const {
    std::vector<float> values(plan_.rows);
    std::size_t at = oldest_ + column;
    for (float& value : values) {
      value = ring_[at];
      at += plan_.columns;
      if (at >= ring_.size()) at = column;
    }
    return WindowColumn(std::move(values));
  }

  void write_statistics(std::span<float> inputs) {
    std::vector<WindowColumn> columns;
    columns.reserve(plan_.columns);
    for (std::size_t i = 0; i < plan_.columns; ++i) {
      const WindowColumn& column = columns.emplace_back(column_at(i));
      inputs[i] = column.last;
      inputs[plan_.columns + i] = static_cast<float>(column.mean);
    }
    const std::size_t measured = plan_.measured.size();
    for (std::size_t i = 0; i < measured; ++i)
      write_measured(columns[plan_.measured[i]], inputs.subspan(2 * plan_.columns + i), measured);
    auto next = inputs.last(plan_.pairs.size() + plan_.patterns.size()).begin();
    for (const auto& [first, second] : plan_.pairs)
      *next++ = static_cast<float>(
          correlation_of(columns[plan_.measured[first]], columns[plan_.measured[second]]));
    for (const Pattern& pattern : plan_.patterns) {
      const WindowColumn& column = columns[plan_.measured[pattern.column]];
      *next++ = std::isnan(column.mean) ? NAN : pattern.share_in(column.standard);
    }
  }

  /// The inputs of one column are `distance` apart.
  void write_measured(const WindowColumn& column, std::span<float> inputs, std::size_t distance) {
    std::size_t count = 0;
    const auto write = [&](double value) {
      constexpr double kLargest = std::numeric_limits<float>::max();
      inputs[distance * count++] = static_cast<float>(std::clamp(value, -kLargest, kLargest));
    };
    const auto write_amplitude = [&](double value) {
      static_assert(kAmplitudeExponent == 0.25F);
      write(std::sqrt(std::sqrt(value)));
    };
    write(double{column.low});
    write(double{column.high});
    write_amplitude(column.deviation);
    write_amplitude(column.mean_step());
    for (std::size_t part = 0; part < kWindowParts; ++part)
      write(column.deviation * mean_between(column.standard, plan_.first_row_of_part(part),
                                            plan_.first_row_of_part(part + 1)));
    const std::vector<double> powers = mean_powers(column.standard);
    for (std::size_t band = 0; band < plan_.bands; ++band) {
      const double power =
          mean_between(powers, plan_.first_bin_of_band(band), plan_.first_bin_of_band(band + 1));
      write_amplitude(column.deviation * std::sqrt(power + double{kBandFloor}));
    }
  }

  std::vector<double> mean_powers(std::span<const float> values) {
    std::vector<double> means(plan_.transform / 2 + 1);
    const double weight = 1 / static_cast<double>(plan_.frames);
    for (std::size_t frame = 0; frame < plan_.frames; ++frame) {
      const auto powers =
          spectrum_->compute(values.subspan(frame * plan_.frame_step, plan_.frame), taper_);
      for (std::size_t bin = 0; bin < means.size(); ++bin)
        means[bin] += weight * double{powers[bin]};
    }
    return means;
  }

  StatisticsPlan plan_;
  std::uint64_t names_hash_ = 0;
  std::vector<float> taper_;
  std::optional<PowerSpectrum> spectrum_;
  std::vector<float> ring_;  // the last rows
  std::size_t oldest_ = 0;   // the first value of the oldest one
};

}  // namespace

std::unique_ptr<DerivedInputs> make_statistics(const DataSpec& spec,
                                               const std::vector<std::string>& columns) {
  return std::make_unique<Statistics>(spec, columns);
}

}  // namespace signet

#include "core/input/derived/stored_changes.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

namespace signet {

StoredChanges::StoredChanges(const DataSpec& spec, const std::vector<std::string>& columns)
    : window_(spec, columns), columns_(columns.size()), length_(spec.series.rows) {
  for (const ChangeInput& input : change_inputs(spec, columns)) {
    // KnownInputs may replace the last value of its columns.
    if (!WindowChanges::computes(input) ||
        (input.is_last() && is_known_column(spec, columns[input.column])))
      kept_places_.push_back(inputs_);
    ++inputs_;
  }
}

void StoredChanges::prepare(const PackedList<SeriesPlace>& places, std::size_t samples) {
  for (std::size_t row = 0; row < places.size(); ++row) ++series_[places[row].series].end;
  std::size_t before = 0;
  for (auto& [number, series] : series_) before += std::exchange(series.end, before);
  rows_.resize(places.size() * columns_);
  kept_.reserve(samples * kept_places_.size());
}

void StoredChanges::add(const SeriesPlace& place, std::span<const float> row,
                        std::span<const float> sample) {
  Series& series = series_.at(place.series);
  std::ranges::copy(row, std::span(rows_).subspan(series.end++ * columns_).begin());
  series.length = std::min({series.length + 1, std::size_t{place.rows}, length_});
  if (sample.empty()) return;
  for (const std::size_t kept : kept_places_) kept_.push_back(sample[kept]);
  ends_.push_back(static_cast<std::int64_t>(series.end));
  lengths_.push_back(static_cast<std::int64_t>(series.length));
}

Status StoredChanges::write(std::uint64_t /*at*/, ByteView /*bytes*/) {
  return Error{ErrorKind::Denied, "computed samples cannot be written"};
}

Status StoredChanges::read(std::uint64_t at, std::span<std::byte> into) const {
  std::vector<float> inputs(inputs_);
  const std::size_t bytes = inputs_ * sizeof(float);
  auto sample = static_cast<std::size_t>(at / bytes);
  for (std::size_t done = 0; done < into.size(); done += bytes, ++sample) {
    const auto end = static_cast<std::size_t>(ends_[sample]);
    const auto length = static_cast<std::size_t>(lengths_[sample]);
    window_.fill(std::span(rows_).subspan((end - length) * columns_, length * columns_), inputs);
    for (std::size_t i = 0; i < kept_places_.size(); ++i)
      inputs[kept_places_[i]] = kept_[sample * kept_places_.size() + i];
    for (const std::size_t place : dropped_) inputs[place] = NAN;
    std::memcpy(&into[done], inputs.data(), bytes);
  }
  return {};
}

}  // namespace signet

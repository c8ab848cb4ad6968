#include "core/input/features/windows.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

#include "core/base/check.hpp"
#include "core/data/array.hpp"
#include "core/data/join.hpp"

namespace signet {
namespace {

/// Finds the series in the rows, and their samples.
class WindowFinder {
 public:
  WindowFinder(const SeriesSpec& spec, const Dataset& rows, const RowPlaces& places)
      : spec_(spec), rows_(rows), places_(places) {
    for (std::size_t row = 1; row <= rows.size(); ++row)
      if (row == rows.size() || parts(row)) end_series(row);
  }

  std::vector<std::uint32_t> first_rows;
  std::size_t series = 0, longest = 0;

 private:
  bool parts(std::size_t row) const {
    if (places_.places.empty()) return false;
    const RowPlace& place = places_.places[row];
    return place.group != places_.places[row - 1].group || place.passed_s > places_.longest_s;
  }

  void end_series(std::size_t end) {
    const std::size_t begin = std::exchange(begin_, end);
    ++series;
    longest = std::max(longest, end - begin);
    for (std::size_t first = begin; first + spec_.rows <= end; first += spec_.step)
      if (has_answer(first + spec_.rows - 1))
        first_rows.push_back(static_cast<std::uint32_t>(first));
  }

  bool has_answer(std::size_t row) const {
    if (!rows_.labels().empty()) return rows_.labels()[row] >= 0;
    const auto targets =
        rows_.targets().subspan(row * rows_.targets_count(), rows_.targets_count());
    return std::ranges::none_of(targets, [](float target) { return std::isnan(target); });
  }

  const SeriesSpec& spec_;
  const Dataset& rows_;
  const RowPlaces& places_;
  std::size_t begin_ = 0;
};

/// Sorts the rows by group, in the order of the first row of each group.
Dataset by_group(Dataset rows, std::vector<RowPlace>& places) {
  if (std::ranges::is_sorted(places, {}, &RowPlace::group)) return rows;
  std::vector<std::size_t> order(places.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t row) { return places[row].group; });
  std::ranges::stable_sort(places, {}, &RowPlace::group);
  return rows.pick(order);
}

std::string seconds_text(float seconds) {
  return value_text(double{seconds}) + " s";
}

Error no_window(const SeriesSpec& spec, const WindowFinder& found, const RowPlaces& places,
                const std::string& file) {
  const bool timed = places.longest_s > 0 && places.longest_s < std::numeric_limits<float>::max();
  return {ErrorKind::Missing,
          file + ": no " + std::to_string(spec.rows) +
              " consecutive rows for a sample; the longest series has " +
              std::to_string(found.longest) +
              (timed ? ", for one ends where more than " + seconds_text(places.longest_s) +
                           " lie between two rows: set data.gap_s, or fewer data.window.rows"
                     : "; set fewer data.window.rows, or give more data")};
}

std::string about_series(const SeriesSpec& spec, const WindowFinder& found,
                         const RowPlaces& places) {
  std::string text = "samples of " + std::to_string(spec.rows) + " rows, from " +
                     std::to_string(found.series) + " series without a gap";
  if (places.longest_s > 0 && places.longest_s < std::numeric_limits<float>::max())
    text += " of more than " + seconds_text(places.longest_s);
  return text;
}

}  // namespace

std::vector<std::size_t> row_shape(const DataSpec& spec) {
  if (!spec.series.windows() || spec.input.empty()) return spec.input;
  return {std::max<std::size_t>(1, element_count(spec.input).value_or(0) / spec.series.rows)};
}

Result<Dataset> into_windows(const DataSpec& spec, Dataset rows, RowPlaces places,
                             const std::string& file) {
  if (!spec.series.windows()) return rows;
  SIGNET_CHECK(places.places.empty() || places.places.size() == rows.size(),
               "a place for each row");
  if (rows.size() > std::numeric_limits<std::uint32_t>::max())
    return Error{ErrorKind::Mismatch, file + ": more than 2^32 rows; split the file"};
  rows = by_group(std::move(rows), places.places);
  WindowFinder found(spec.series, rows, places);
  if (found.first_rows.empty()) return no_window(spec.series, found, places, file);
  std::vector<std::size_t> shape = spec.input;
  if (shape.empty()) shape = {rows.features_count(), 1, spec.series.rows};
  const std::string about = about_series(spec.series, found, places);
  return Dataset::windows(std::move(rows), spec.series.rows, std::move(found.first_rows),
                          std::move(shape), about);
}

}  // namespace signet

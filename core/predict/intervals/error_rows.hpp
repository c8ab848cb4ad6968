#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/data/past_errors.hpp"

namespace signet {

/// Rows of errors with keys that rise with their times. They can also be found by the time of day.
class ErrorRows {
 public:
  /// The row with this key. A new one has the time `ms`, and `width` errors that are NaN.
  ErrorRow& row(std::int64_t key, std::optional<std::int64_t> ms, std::size_t width);
  /// Forgets the rows with the lowest keys.
  void keep_newest(std::size_t count);
  /// In the order of their keys.
  std::vector<ErrorRow> dated() const;

  /// Visits the rows by their distance from the time of day of `ms`, in rounded hours; it is 0 if
  /// a time is unknown. After each distance, it goes on only if `wants_more` returns true.
  void visit_nearest(std::optional<std::int64_t> ms,
                     const std::function<void(const ErrorRow&)>& visit,
                     const std::function<bool()>& wants_more) const;

 private:
  static constexpr std::int64_t kNoTime = -1;

  std::map<std::int64_t, std::int64_t> times_of_day_;               // by key
  std::map<std::pair<std::int64_t, std::int64_t>, ErrorRow> rows_;  // by time of day and key
};

}  // namespace signet

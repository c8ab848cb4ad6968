#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/settings/time_pattern.hpp"
#include "core/input/table/header.hpp"

namespace signet {

/// Puts a time that is spread over several cells into one: the milliseconds that Python's logging
/// writes after a comma, and the columns of data.time_from. The first of these columns gets the
/// time; the others lose their names and cells.
class TimeJoiner {
 public:
  /// Changes `start` likewise. Fails with Mismatch if it has only some of the columns.
  Status begin(Reading& reading, TableStart& start);
  /// The fields are valid until the next call.
  void join(std::vector<std::string_view>& fields);

 private:
  bool has_milliseconds(const auto& fields, std::size_t column) const;
  void find_milliseconds(Reading& reading, const TableStart& start);
  std::vector<std::size_t> places_in(Cells header) const;

  const DataFiles* files_ = nullptr;
  TimePattern pattern_;
  std::vector<std::size_t> places_;     // of its parts
  std::optional<std::size_t> seconds_;  // the column that milliseconds follow
  std::size_t width_ = 0;
  std::string exact_, joined_;
};

}  // namespace signet

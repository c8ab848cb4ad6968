#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// The value of data.time_from: a text in which {COLUMN} and {COLUMN:FORM} stand for cells.
struct TimePattern {
  struct Part {
    std::string before, column;
    std::string form;  ///< "", "day", "hhmm" or "hhmmss"
  };
  std::vector<Part> parts;
  std::string end;

  /// None without a column, with unpaired braces, and past 1024 bytes.
  static std::optional<TimePattern> parse(std::string_view text);

  /// The text with one cell for each part; "" if one of them is empty.
  std::string fill(const std::vector<std::string_view>& cells) const;
};

}  // namespace signet

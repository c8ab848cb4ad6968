#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/config/document.hpp"
#include "core/config/problems.hpp"

namespace signet::config {

/// Integers from `low` to `high`, both included.
struct IntegerRange {
  std::int64_t low = 0;
  std::int64_t high = std::numeric_limits<std::int64_t>::max();
  std::string unit;  ///< such as "samples"; "" for a number without a unit
};

/// Finite numbers from `low` to `high`. The limits are included unless a flag says otherwise.
struct NumberRange {
  double low = 0, high = 1;
  std::string unit;
  bool above_low = false;   ///< `low` is excluded
  bool below_high = false;  ///< `high` is excluded
};

/// Restricts the content of a text.
struct TextRule {
  std::string allowed = "any text";             ///< description for errors, after "allowed: "
  bool (*accepts)(std::string_view) = nullptr;  ///< null: any text is valid
  bool secret = false;                          ///< messages must not contain the text
};

/// "1 to 65536 samples", "above 0 to 1", "0 to below 1".
std::string allowed_text(const IntegerRange& range);
std::string allowed_text(const NumberRange& range);

// Each read_*() function checks one value and returns it. If it is invalid, the function reports at
// `place` what is wrong and what is allowed.
std::optional<std::int64_t> read_integer(const Value& value, const IntegerRange& range,
                                         const Place& place);
std::optional<double> read_number(const Value& value, const NumberRange& range, const Place& place);
std::optional<std::string> read_text(const Value& value, const TextRule& rule, const Place& place);
/// Index of the word in `words`. `otherwise` describes other valid values for errors. If the words
/// include "yes" and "no", true and false stand for them.
std::optional<std::size_t> read_word(const Value& value, std::span<const std::string> words,
                                     const Place& place, const std::string& otherwise = "");
/// Errors name items as "path[0]" and so on.
std::optional<std::vector<std::int64_t>> read_integers(const Value& value,
                                                       const IntegerRange& range,
                                                       const Place& place);
/// Also rejects duplicates.
std::optional<std::vector<std::string>> read_texts(const Value& value, const TextRule& rule,
                                                   const Place& place);

}  // namespace signet::config

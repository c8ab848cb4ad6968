#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "core/data/past_errors.hpp"

namespace signet {

/// JSON: {"GROUP_KEY": [[MS, ERROR, ...], ...], ...}, with null for unknown values.
std::string past_errors_text(const PastErrors& errors);

/// None unless the text has that form, with `width` errors in each row.
std::optional<PastErrors> parse_past_errors(std::string_view text, std::size_t width);

}  // namespace signet

#pragma once

#include <span>
#include <string>
#include <string_view>

namespace signet::config {

/// A quoted TOML string; parsing it gives the same bytes.
std::string toml_text(std::string_view text);

/// TOML lists on one line.
std::string toml_texts(std::span<const std::string> texts);
std::string toml_sizes(std::span<const std::size_t> sizes);

/// The shortest decimal that is parsed to the same bits, as valid TOML. `value` must be finite.
std::string toml_number(double value);

/// "a, b, c".
std::string join(std::span<const std::string> words);

/// Appends `text` to `out` as comment lines ("# ...") of at most 100 columns.
void append_comment(std::string& out, std::string_view text);

}  // namespace signet::config

#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace signet::config {

/// True for control characters.
bool is_control(char c);

/// `text` as one printable line. Control characters become '?'. More than 100 bytes are truncated
/// between UTF-8 characters and followed by "...".
std::string printable(std::string_view text);

/// printable(text) between single quotes.
std::string quoted(std::string_view text);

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

// Parts of texts for people.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// True for the control characters of ASCII.
bool is_control(char c);

/// True for the bytes of a UTF-8 character after its first one.
bool continues_character(char c);

bool is_ascii(std::string_view text);
bool is_utf8(std::string_view text);

/// `text` with `replacement` for each byte that is no part of a UTF-8 character.
std::string as_utf8(std::string_view text, std::string_view replacement);

/// The whole UTF-8 characters within the first `bytes_max` bytes of `text`.
std::string_view first_characters(std::string_view text, std::size_t bytes_max);

/// `text` as one printable line. Control characters and invalid bytes become '?'. More than
/// `bytes_max` are truncated between UTF-8 characters and followed by "...".
std::string printable(std::string_view text, std::size_t bytes_max = 100);

/// printable(text) between single quotes.
std::string quoted_text(std::string_view text);

/// Such as "1 agent" or "3 agents".
std::string counted(std::uint64_t count, std::string_view noun);

/// Such as "1,000,000", in every locale.
std::string with_commas(std::uint64_t number);

/// Such as "a, b, c and 4 more", with at most `shown` items. If `items` are only the first ones of
/// a list, `count` is its length.
std::string list_text(std::span<const std::string> items, std::size_t shown,
                      std::uint64_t count = 0);

/// `from` must not be empty.
void replace_all(std::string& text, std::string_view from, std::string_view to);

/// The number of UTF-8 characters, which is the width on a terminal for most scripts.
std::size_t text_width(std::string_view text);

/// A line for each row, with the cells in left-aligned columns that are two spaces apart.
std::vector<std::string> table_lines(std::span<const std::vector<std::string>> rows);

}  // namespace signet

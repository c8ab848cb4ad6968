#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace signet {

/// Breaks `text` between words into one or more lines of at most `width` characters. A `command`
/// stays on one line if it fits, so that it can be copied. Only a word that is too long is cut.
std::vector<std::string> wrapped(const std::string& text, std::size_t width);
/// The same for each of several `lines`, which all end with a line break.
std::string wrapped_lines(const std::string& lines, std::size_t width);

}  // namespace signet

#pragma once

#include <cstddef>
#include <string>

#include "core/input/table/table_text.hpp"

namespace signet {

/// The words in a column of labels as the value of data.classes, such as ["off", "on"], so that
/// users can copy it. Returns an example if there are more than 20 words, or if one of them has
/// characters other than printable ASCII.
std::string label_words(const OpenTable& open, const std::string& file, std::size_t header_line,
                        std::size_t column);

}  // namespace signet

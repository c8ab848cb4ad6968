#pragma once

#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace signet::config {

/// The text of a TOML file as its parser takes it, in UTF-8 without a byte order mark, and with
/// line ends of \n where they are \r alone. Outside of strings a
/// no-break space, as texts copied from web pages have them, is a space; and in comments what is no
/// UTF-8 is a question mark. Lines stay where they are.
/// Fails with Malformed, as "LINE: error", at a key with too many parts, and like decoded_text().
Result<std::string> document_text(std::string_view bytes);

}  // namespace signet::config

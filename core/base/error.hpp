// Builders of errors. They keep the message and the other fields in agreement.
#pragma once

#include <string>
#include <string_view>

#include "core/base/cause.hpp"
#include "core/base/result.hpp"

namespace signet {

/// "FILE:LINE", or "FILE" if the line is unknown. A message names the column in its own words.
std::string place_text(const FilePlace& place);

/// An error with the message "PROBLEM; REMEDY", or "PROBLEM" if `remedy` is empty.
Error make_error(ErrorKind kind, std::string problem, std::string_view remedy, Cause cause = {});

/// An error with the message "FILE:LINE: PROBLEM; REMEDY".
Error error_in(FilePlace place, ErrorKind kind, std::string problem, std::string_view remedy = {},
               Cause cause = {});

/// Puts the place before the message, unless the error has a place already.
Error with_place(FilePlace place, Error error);

/// Sets the place of an error whose message names `file` in its own words.
Error naming_file(std::string file, Error error);

/// Sets Error::column.
Error lacking_column(std::string column, Error error);

/// Puts `prefix` before the message.
Error with_prefix(std::string_view prefix, Error error);

/// Adds a remedy, after any that the error has.
Error with_remedy(Error error, std::string_view remedy);

/// The error with only the problem in its message.
Error without_remedy(Error error);

/// Changes the file and line of an error that has a place, in the message too.
Error moved_to(const FilePlace& place, Error error);

/// Writes the path `to` wherever the error has the path `from`, which must not be empty.
Error with_path_replaced(Error error, const std::string& from, const std::string& to);

}  // namespace signet

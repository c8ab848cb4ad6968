#pragma once

#include <optional>
#include <string_view>

namespace signet {

struct OtherKind {
  std::string_view name, remedy;
};

/// Recognises files that are no tables by their first bytes. JSON lines also count as JSON here.
std::optional<OtherKind> other_kind_of_file(std::string_view text);

/// Recognises exports that can be split like a table, but whose lines are not its rows.
std::optional<OtherKind> other_kind_of_export(std::string_view text);

}  // namespace signet

#pragma once

#include <optional>
#include <string>

#include "core/wire/messages.hpp"

namespace signet {

/// The refusal for an agent whose release this one does not work with. `name` is that of its key,
/// or else the one in the hello.
std::optional<Refuse> refusal_of_release(const Hello& hello, const std::string& name);

}  // namespace signet

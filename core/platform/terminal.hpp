#pragma once

#include <cstddef>

namespace signet {

bool stdout_is_terminal();
bool stderr_is_terminal();
/// False if NO_COLOR is set and not empty.
bool wants_colour();

/// Width of the terminal at stdout or stderr, else COLUMNS of the environment, else 80. Each call
/// checks again, because the window can be resized.
std::size_t terminal_columns();

}  // namespace signet

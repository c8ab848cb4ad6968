// The saved form of Member::marks, so that they outlast a restart. Each member with a mark has
// three 32-bit numbers, which are its AgentId, its flags and the length of a text, and then that
// text.
#pragma once

#include "coordinator/roster/roster.hpp"

namespace signet {

/// Empty if no member has a mark.
Bytes pack_marks(const Roster& roster);

/// Fails with Corrupt.
Status restore_marks(ByteView saved, Roster& roster);

}  // namespace signet

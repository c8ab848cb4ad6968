#pragma once

#include "core/input/table/header.hpp"

namespace signet {

/// Numbers the columns in `spec` if the file is readable only with given names. `named` are columns
/// that show which line is the header. Fails like Table.
Status find_header(const Source& source, const DataFiles& files, const Cells& named,
                   DataSpec& spec);

}  // namespace signet

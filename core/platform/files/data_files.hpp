#pragma once

#include "core/base/data_files.hpp"

namespace signet {

/// The files of this machine. Names may differ in letter case, as those from Windows or a camera,
/// and "-" opens the standard input. A pipe ends when the reader of the standard output has closed
/// it.
DataFiles machine_files();

}  // namespace signet

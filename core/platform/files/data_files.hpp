#pragma once

#include "core/base/data_files.hpp"

namespace signet {

/// The files of this machine. Names may differ in letter case, as those from Windows or a camera,
/// and "-" opens the standard input. A pipe ends when the reader of the standard output has closed
/// it.
DataFiles plain_files();

/// The same for programs: photos are read on all cores, their features are cached, and long
/// readings show their progress on the standard error.
DataFiles machine_files();

/// The same, with the value of --encoding.
inline DataFiles files_in_encoding(const std::string& encoding) {
  DataFiles files = machine_files();
  files.encoding = encoding;
  return files;
}

}  // namespace signet

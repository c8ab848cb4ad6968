#pragma once

// logrotate deletes old files, and with them the faults that the fleet has learned from. A board
// therefore copies the rows of each marked fault, and those that show its level before, into files
// of its own. These *kept rows* are read as an older part of the log once the log lacks them.
// agent/data/fault_keeper.hpp writes them.

#include <cstdint>
#include <string>
#include <vector>

#include "core/input/log_order.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// A file of kept rows: lines of one file of the log, with its header. Its name has both spans.
struct KeptFile {
  RowSpan fault;  ///< of the samples for whose sake it is kept
  RowSpan rows;
  std::string name = {};
};

/// `source` is the path of the file that the rows are from.
std::string kept_file_name(const RowSpan& fault, const RowSpan& rows, const std::string& source);

/// The folder for the log at `path`; "" unless the job learns from its marks, and `files` has one.
std::string kept_rows_folder(const DataSpec& spec, const std::string& path, const DataFiles& files);

/// None if the folder does not exist.
std::vector<KeptFile> kept_files_in(const std::string& folder, const ListFolder& list);

/// The kept files whose rows are not in `log`, the files at `path`. They have its tables of
/// periods.
std::vector<Source> kept_sources(const DataSpec& spec, const std::string& path,
                                 const DataFiles& files, const std::vector<Source>& log);

}  // namespace signet

#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "core/data/dataset.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// `spec` with stretches of any length, so that its samples get their times.
DataSpec with_times(DataSpec spec);

/// Makes `data`, whose samples must have their times, hold out stretches of this length.
void set_stretch(Dataset& data, std::int64_t length_ms);

/// The samples of one board at a time, as its agent would load them.
class TrialTable {
 public:
  explicit TrialTable(const DataFiles& files) : files_(files) {}

  /// Reads nothing if only the sizes or the length of the stretches differ from the last call.
  /// Fails like load_dataset().
  Status load(const std::string& path, const DataSpec& spec);
  /// Like measure_data(), but keeps the samples for the next load() if it can.
  Result<DataSizes> measure(const std::string& path, const DataSpec& spec);
  bool has(const std::string& path) const { return data_ && path == path_; }
  void release() { data_.reset(); }

  // These need a successful load().
  Dataset& data() { return *data_; }
  const ReadFindings& found() const { return found_; }
  const std::set<std::string>& trained_files() const { return trained_files_; }

 private:
  const DataFiles& files_;
  std::string path_;
  DataSpec spec_;
  std::optional<Dataset> data_;
  ReadFindings found_;
  std::set<std::string> trained_files_;
};

}  // namespace signet

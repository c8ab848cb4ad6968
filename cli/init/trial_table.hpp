#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "core/data/dataset.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// Makes `data` hold out stretches of this length. They must have been loaded with data.stretch.
void set_stretch(Dataset& data, std::int64_t length_ms);

/// The samples of one board at a time, as its agent would load them.
class TrialTable {
 public:
  explicit TrialTable(const DataFiles& files) : files_(files) {}

  /// Reads nothing if only the length of the stretches differs from the last call. Fails like
  /// load_dataset().
  Status load(const std::string& path, const DataSpec& spec);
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

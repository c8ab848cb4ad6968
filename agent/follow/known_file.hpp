#pragma once

#include <optional>
#include <string>

#include "agent/follow/file_state.hpp"
#include "core/input/known_table.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The file of --known, which another program renews.
class KnownFile {
 public:
  /// Reads the file if it has changed. After an error, which is returned once, the previous values
  /// stay.
  Status renew(const std::string& path, const ModelCard& card, const DataFiles& files,
               const std::function<void(const std::string&)>& warn);
  /// Null until the file was read.
  const KnownTable* table() const { return table_ ? &*table_ : nullptr; }

 private:
  bool is_tried_ = false;
  std::optional<FileState> state_;
  std::optional<KnownTable> table_;
};

}  // namespace signet

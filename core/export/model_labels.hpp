#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/model_score.hpp"
#include "core/model/file/safetensors.hpp"

namespace signet {

/// The metadata of a model file on the disk.
struct ModelLabels {
  std::string path;
  Metadata metadata;

  /// "" if the key is missing.
  std::string text(std::string_view key) const;
  std::string run() const { return text("run"); }
  std::uint64_t round() const;
  ModelScore score() const;
};

/// Reads only the header. None if the file is missing, unreadable, or no safetensors file.
std::optional<ModelLabels> read_labels(const std::string& path);

/// Adds the keys that ModelLabels::score() reads.
void add_score(const ModelScore& score, Metadata& metadata);

}  // namespace signet

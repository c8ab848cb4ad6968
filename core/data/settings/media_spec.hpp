#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/digest.hpp"

namespace signet {

/// How recordings become samples (data.sound). core/sound/log_mel.hpp defines the features.
struct SoundSpec {
  double seconds = 1;           ///< length of a clip
  double step_s = 0;            ///< between the starts of successive clips; 0: `seconds`
  std::size_t rate = 16000;     ///< in Hz; recordings with another one are resampled
  std::size_t bands = 32;       ///< on the mel scale
  bool keeps_loudness = false;  ///< else features are relative to the largest one of their clip
  bool removes_offset = false;  ///< a constant that is added to all samples changes no feature

  bool operator==(const SoundSpec&) const = default;
};

/// The values that a backbone expects for pixels.
enum class PixelScale {
  Imagenet,   ///< 0 to 1, then normalised by the means and deviations of ImageNet's colours
  Symmetric,  ///< -1 to 1
  Unit,       ///< 0 to 1
  Raw,        ///< 0 to 255
};

/// The job's settings for sounds and photos.
struct MediaSpec {
  SoundSpec sound = {};

  std::string backbone_path = {};    ///< model.backbone, relative to the job file; "": none
  std::string backbone_digest = {};  ///< digest_of_backbone(); "" until the file is read
  /// The ONNX file with all its weights. Null in a job that was parsed from its text alone.
  std::shared_ptr<const Bytes> backbone_file = {};
  /// [channels, height, width] of the pictures that it receives. Both have defaults that depend on
  /// the file.
  std::vector<std::size_t> backbone_input = {};
  std::optional<PixelScale> backbone_pixels = {};

  bool has_backbone() const { return !backbone_path.empty(); }

  /// The digest stands for the file.
  bool operator==(const MediaSpec& other) const {
    return std::tie(sound, backbone_path, backbone_digest, backbone_input, backbone_pixels) ==
           std::tie(other.sound, other.backbone_path, other.backbone_digest, other.backbone_input,
                    other.backbone_pixels);
  }
};

/// 16 hexadecimal digits.
inline std::string digest_of_backbone(ByteView file) {
  return to_hex(digest(file));
}

}  // namespace signet

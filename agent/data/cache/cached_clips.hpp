#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <unordered_map>
#include <vector>

#include "core/data/data_storage.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {

/// The file for the features of sounds that exceed data.memory. It writes only the clips that the
/// cache lacks, and reads the others from there. Each call must cover whole clips.
class CachedClips final : public ValueFile {
 public:
  /// `others` opens the file for the other clips.
  CachedClips(std::shared_ptr<const PlainFile> cache, DataStorage others, std::size_t clip_bytes)
      : cache_(std::move(cache)), others_(std::move(others)), clip_bytes_(clip_bytes) {}

  /// Tells that these features end at a place of the cache, before they are written.
  void note(std::span<const float> features, std::uint64_t end);

  Status write(std::uint64_t at, ByteView bytes) override;
  Status read(std::uint64_t at, std::span<std::byte> into) const override;

 private:
  struct Place {
    std::uint64_t at = 0;
    bool is_cached = false;
  };

  Result<Place> store(ByteView clip);
  Status read_clip(Place place, std::span<std::byte> into) const;

  std::shared_ptr<const PlainFile> cache_;
  DataStorage others_;
  std::size_t clip_bytes_;
  std::unordered_map<std::uint64_t, std::uint64_t> noted_;  // places by digests
  std::vector<Place> places_;
  std::shared_ptr<ValueFile> file_;
  std::uint64_t written_ = 0;
};

}  // namespace signet

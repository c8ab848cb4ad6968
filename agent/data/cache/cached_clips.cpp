#include "agent/data/cache/cached_clips.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"

namespace signet {

void CachedClips::note(std::span<const float> features, std::uint64_t end) {
  noted_[digest(features)] = end - features.size_bytes();
}

Status CachedClips::write(std::uint64_t at, ByteView bytes) {
  SIGNET_CHECK(at % clip_bytes_ == 0 && bytes.size() % clip_bytes_ == 0, "whole clips");
  for (auto clip = static_cast<std::size_t>(at / clip_bytes_); !bytes.empty(); ++clip) {
    const auto place = store(bytes.first(clip_bytes_));
    if (!place) return place.error();
    places_.resize(std::max(places_.size(), clip + 1));
    places_[clip] = *place;
    bytes = bytes.subspan(clip_bytes_);
  }
  return {};
}

Status CachedClips::read(std::uint64_t at, std::span<std::byte> into) const {
  SIGNET_CHECK(at % clip_bytes_ == 0 && into.size() % clip_bytes_ == 0 &&
                   (at + into.size()) / clip_bytes_ <= places_.size(),
               "whole clips that were written");
  for (auto clip = static_cast<std::size_t>(at / clip_bytes_); !into.empty(); ++clip) {
    if (auto done = read_clip(places_[clip], into.first(clip_bytes_)); !done) return done;
    into = into.subspan(clip_bytes_);
  }
  return {};
}

Result<CachedClips::Place> CachedClips::store(ByteView clip) {
  if (const auto found = noted_.find(digest(clip)); found != noted_.end())
    return Place{found->second, true};
  if (file_ == nullptr) {
    auto opened = others_.open_file();
    if (!opened) return opened.error();
    file_ = *std::move(opened);
  }
  if (auto done = file_->write(written_, clip); !done) return done.error();
  return Place{std::exchange(written_, written_ + clip.size()), false};
}

Status CachedClips::read_clip(Place place, std::span<std::byte> into) const {
  if (!place.is_cached) return file_->read(place.at, into);
  const auto whole = cache_->read_at(place.at, into);
  if (!whole) return whole.error();
  if (*whole) return {};
  return error_in({cache_->path()}, ErrorKind::Corrupt, "has been truncated",
                  "restart the agent to read the data again", Cause::Truncated);
}

}  // namespace signet

#include "agent/session/file_download.hpp"

#include <utility>

#include "core/base/short_number.hpp"
#include "core/data/settings/media_spec.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/wire/codec.hpp"

namespace signet {

void FileDownload::begin(Instant now, std::string digest) {
  if (digest != digest_) file_ = Bytes();
  digest_ = std::move(digest);
  active_ = true;
  ask_again(now);
}

void FileDownload::ask_again(Instant now) {
  if (!active()) return;
  piece_.interrupted();
  request(now);
}

void FileDownload::request(Instant now) {
  out_.send(FileRequest{digest_, static_cast<std::uint32_t>(file_.size() / kChunkBytes),
                        static_cast<std::uint32_t>(file_.size() % kChunkBytes), piece_.bytes()});
  piece_.requested(now);
  repeat_at_ = now + PieceSize::kRepeatAfter;
}

void FileDownload::repeat_if_due(Instant now) {
  if (active() && now >= repeat_at_) request(now);
}

Result<std::shared_ptr<const Bytes>> FileDownload::add(Instant now, const FileChunk& chunk) {
  using File = std::shared_ptr<const Bytes>;
  const std::uint64_t from = std::uint64_t{chunk.chunk} * kChunkBytes + chunk.skip;
  if (!active() || chunk.digest != digest_ || from > file_.size() ||
      from + chunk.data.size() <= file_.size())
    return File();
  if (file_.empty()) chunks_ = chunk.chunks;
  if (chunks_ > kBackboneBytesMax / kChunkBytes)
    return Error{ErrorKind::Corrupt,
                 "the coordinator's backbone is larger than this agent accepts"};
  piece_.arrived(now);
  file_.reserve(chunks_ * kChunkBytes);
  file_.resize(static_cast<std::size_t>(from));
  file_.insert(file_.end(), chunk.data.begin(), chunk.data.end());
  if (file_.size() < chunks_ * kChunkBytes && (chunk.chunk + 1 < chunks_ || chunk.rest > 0)) {
    request(now);
    return File();
  }
  const bool intact = digest_of_backbone(file_) == digest_;
  File file = std::make_shared<const Bytes>(std::exchange(file_, {}));
  active_ = false;
  if (!intact)
    return Error{ErrorKind::Corrupt,
                 "the backbone downloaded from the coordinator has the wrong checksum"};
  return file;
}

std::string FileDownload::progress() const {
  const auto megabytes = [](std::size_t bytes) {
    return short_number(static_cast<double>(bytes) / 1e6);
  };
  return megabytes(file_.size()) + " of " + megabytes(chunks_ * kChunkBytes) + " MB";
}

}  // namespace signet

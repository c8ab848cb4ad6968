#include "agent/session/file_download.hpp"

#include <utility>

#include "core/base/short_number.hpp"
#include "core/data/settings/media_spec.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr Duration kChunkWaitFirst = std::chrono::seconds(2);
constexpr Duration kChunkWaitLongest = std::chrono::seconds(30);

}  // namespace

void FileDownload::begin(Instant now, std::string digest) {
  cancel();
  digest_ = std::move(digest);
  wait_ = kChunkWaitFirst;
  request(now);
}

void FileDownload::cancel() {
  digest_.clear();
  file_ = Bytes();
  next_chunk_ = chunks_ = 0;
}

void FileDownload::request(Instant now) {
  out_.send(FileRequest{digest_, next_chunk_});
  repeat_at_ = now + wait_;
}

void FileDownload::repeat_if_due(Instant now) {
  if (!active() || now < repeat_at_) return;
  // The wait is not shortened again, so that a slow link does not carry each chunk twice.
  wait_ = next_wait(wait_, kChunkWaitLongest);
  request(now);
}

Result<std::shared_ptr<const Bytes>> FileDownload::add(Instant now, const FileChunk& chunk) {
  using File = std::shared_ptr<const Bytes>;
  if (!active() || chunk.digest != digest_ || chunk.chunk != next_chunk_) return File();
  if (next_chunk_ == 0) chunks_ = chunk.chunks;
  if (chunks_ > kBackboneBytesMax / kChunkBytes)
    return Error{ErrorKind::Corrupt,
                 "the coordinator's backbone is larger than this agent accepts"};
  file_.reserve(chunks_ * kChunkBytes);
  file_.insert(file_.end(), chunk.data.begin(), chunk.data.end());
  if (++next_chunk_ < chunks_) {
    request(now);
    return File();
  }
  const bool intact = digest_of_backbone(file_) == digest_;
  File file = std::make_shared<const Bytes>(std::move(file_));
  cancel();
  if (!intact)
    return Error{ErrorKind::Corrupt,
                 "the backbone downloaded from the coordinator has the wrong checksum"};
  return file;
}

std::string FileDownload::progress() const {
  const auto megabytes = [](std::uint32_t chunks) {
    return short_number(static_cast<double>(chunks * kChunkBytes) / 1e6);
  };
  return megabytes(next_chunk_) + " of " + megabytes(chunks_) + " MB";
}

}  // namespace signet

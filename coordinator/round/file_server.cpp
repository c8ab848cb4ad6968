#include "coordinator/round/file_server.hpp"

#include <algorithm>

#include "core/wire/codec.hpp"

namespace signet {

Message answer_file_request(const Job& job, const FileRequest& request) {
  const MediaSpec& media = job.data.media;
  if (media.backbone_file == nullptr || request.digest != media.backbone_digest)
    return Refuse{RefusalReason::WrongRun, "the job has no such file", {}};
  const ByteView file = *media.backbone_file;
  const auto chunks = static_cast<std::uint32_t>((file.size() + kChunkBytes - 1) / kChunkBytes);
  if (request.chunk >= chunks)
    return Refuse{RefusalReason::Malformed, "the file has no such chunk", {}};
  const ByteView rest = file.subspan(request.chunk * kChunkBytes);
  return FileChunk{request.digest, request.chunk, chunks,
                   rest.first(std::min(rest.size(), kChunkBytes))};
}

}  // namespace signet

#include "coordinator/round/file_server.hpp"

#include "core/wire/codec.hpp"

namespace signet {

Message answer_file_request(const Job& job, const FileRequest& request) {
  const MediaSpec& media = job.data.media;
  const bool is_known = media.backbone_file != nullptr && request.digest == media.backbone_digest;
  return answer_file_request(is_known ? ByteView(*media.backbone_file) : ByteView(), request);
}

Message answer_file_request(ByteView file, const FileRequest& request) {
  if (file.empty()) return Refuse{RefusalReason::WrongRun, "the job has no such file", {}};
  const std::uint32_t chunks = chunks_of(file.size());
  if (request.chunk >= chunks)
    return Refuse{RefusalReason::Malformed, "the file has no such chunk", {}};
  const ByteView wanted = piece_of(file, request.chunk, request.skip, 0),
                 piece = piece_of(file, request.chunk, request.skip, request.bytes_max);
  return FileChunk{request.digest, request.chunk,
                   chunks,         piece,
                   request.skip,   static_cast<std::uint32_t>(wanted.size() - piece.size())};
}

}  // namespace signet

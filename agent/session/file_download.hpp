#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "agent/session/session_outbox.hpp"

namespace signet {

/// Fetches the backbone of a job from the coordinator, one chunk a request, so that other messages
/// wait for one chunk at most.
class FileDownload {
 public:
  explicit FileDownload(SessionOutbox& out) : out_(out) {}

  bool active() const { return !digest_.empty(); }
  void begin(Instant now, std::string digest);
  void cancel();
  /// Repeats a request that has no answer, after a growing wait. The received chunks are kept.
  void repeat_if_due(Instant now);
  /// Returns the complete file, or null while chunks are missing. Fails with Corrupt if the file is
  /// too large or has another digest.
  Result<std::shared_ptr<const Bytes>> add(Instant now, const FileChunk& chunk);
  /// "3.2 of 13.9 MB".
  std::string progress() const;

 private:
  void request(Instant now);

  SessionOutbox& out_;
  std::string digest_;
  Bytes file_;
  std::uint32_t next_chunk_ = 0, chunks_ = 0;
  Instant repeat_at_ = kNever;
  Duration wait_{};
};

}  // namespace signet

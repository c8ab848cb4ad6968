#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "agent/session/session_outbox.hpp"
#include "core/wire/piece_size.hpp"

namespace signet {

/// Fetches the backbone of a job, or the constants of an external model, from the coordinator: one
/// piece a request, so that other messages wait for one piece at most.
class FileDownload {
 public:
  explicit FileDownload(SessionOutbox& out) : out_(out) {}

  bool active() const { return active_; }
  /// Continues a suspended download of the same file.
  void begin(Instant now, std::string digest);
  void suspend() { active_ = false; }
  /// The last request was lost with its connection.
  void ask_again(Instant now);
  /// Repeats a request that has no answer for long. The received chunks are kept.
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
  bool active_ = false;
  std::uint32_t chunks_ = 0;
  PieceSize piece_;
  Instant repeat_at_ = kNever;
};

}  // namespace signet

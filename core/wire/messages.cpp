#include "core/wire/messages.hpp"

#include <algorithm>
#include <array>

#include "core/base/digest.hpp"
#include "core/base/far_timers.hpp"

namespace signet {

const char* to_string(RefusalReason reason) {
  switch (reason) {
    case RefusalReason::Protocol: return "no common protocol version";
    case RefusalReason::NameTaken: return "name taken";
    case RefusalReason::UnknownPeer: return "not joined";
    case RefusalReason::WrongRun: return "another run";
    case RefusalReason::LateVote: return "late vote";
    case RefusalReason::EarlyVote: return "early vote";
    case RefusalReason::RepeatedVote: return "repeated vote";
    case RefusalReason::WrongDigest: return "wrong digest";
    case RefusalReason::Malformed: return "malformed";
    case RefusalReason::DataMismatch: return "data mismatch";
    case RefusalReason::NotBegun: return "not begun";
    case RefusalReason::NameMismatch: return "name mismatch";
  }
  return "?";
}

std::uint64_t job_digest(const std::string& text) {
  return digest(view_bytes(text)) | 1U;
}

void put_job(const std::string& text, const std::vector<std::uint64_t>& known, Welcome& welcome) {
  const std::uint64_t own = job_digest(text);
  const bool is_known = std::ranges::count(known, own) > 0;
  welcome.job = is_known ? "" : text;
  welcome.job_digest = is_known ? own : 0;
}

Heartbeat empty_heartbeat() {
  return {.run = {},
          .round = {},
          .activity = Activity::Waiting,
          .quiet_s = kFarHeartbeat / std::chrono::seconds(1),
          .is_empty = true};
}

const char* kind_of(const Message& message) {
  static constexpr std::array kinds{
      "hello",          "welcome",   "refuse",  "vote",    "update",  "catch-up request",
      "snapshot chunk", "heartbeat", "goodbye", "holdout", "tensors", "file request",
      "file chunk"};
  static_assert(kinds.size() == std::variant_size_v<Message>);
  return kinds[message.index()];
}

}  // namespace signet

#pragma once

#include <memory>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Sends questions to a coordinator on this machine over its control socket, one at a time.
class ControlClient {
 public:
  /// Fails with Missing (nothing at `path`, or a socket that a killed coordinator left), Denied (of
  /// another user), or Malformed (not the path of a socket). The message contains a remedy.
  static Result<std::unique_ptr<ControlClient>> open(const std::string& path);
  virtual ~ControlClient() = default;

  /// Returns the answer. Fails with Unavailable if there is none within `timeout`; the client
  /// cannot be used afterwards.
  virtual Result<Bytes> ask(ByteView question, Duration timeout) = 0;
};

}  // namespace signet

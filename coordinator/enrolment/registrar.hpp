#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/enrolment/enrolment.hpp"
#include "coordinator/enrolment/fleet_store.hpp"
#include "coordinator/enrolment/throttle.hpp"
#include "coordinator/enrolment/unknown_boards.hpp"
#include "core/base/time.hpp"
#include "core/identity/token.hpp"

namespace signet {

/// Manages the members of a fleet: saves each change, applies it, and only then answers.
class Registrar {
 public:
  struct Parts {
    FleetStore& store;
    std::string server_key;
    std::function<Bytes()> draw_secret;       ///< returns kSecretBytes random bytes
    std::function<std::int64_t()> unix_time;  ///< returns the seconds since 1970
  };
  /// Fails like FleetStore::load().
  static Result<std::unique_ptr<Registrar>> open(Parts parts, Instant now);

  const Enrolment& fleet() const { return fleet_; }
  const UnknownBoards& unknown_boards() const { return unknown_; }
  /// A connection with this key was refused. Returns a line for the log, or "".
  std::string note_refusal(Instant now, const std::string& key, const std::string& address) {
    return fleet_.knows(key) ? "" : unknown_.add(now, key, address);
  }

  /// The answer to any request of a board; none if requests are too frequent.
  struct Reply {
    Bytes frame;
    std::string note;  ///< log line; "" if nothing has changed
  };
  std::optional<Reply> answer(Instant now, ByteView request);

  struct Made {
    std::uint64_t number = 0;
    std::string text;  ///< the token, which is a secret
  };
  /// Creates a token for `name` ("": for any name). Fails like Enrolment::make_token() or the
  /// store.
  Result<Made> make_token(const std::string& name, std::vector<std::string> addresses,
                          const std::optional<TokenLimits>& limits = {});
  Status drop_token(std::uint64_t number);
  /// Returns the revoked key.
  Result<std::string> revoke(std::string_view name);
  Status rename(std::string_view from, const std::string& to);

 private:
  Registrar(Parts parts, FleetRecord record, Instant now);
  Status change(const FleetChange& change);
  EnrolAnswer decide(Instant now, const EnrolRequest& request, std::string& note);

  Parts parts_;
  Enrolment fleet_;
  UnknownBoards unknown_;
  Throttle with_token_, without_token_, logged_refusals_;
};

}  // namespace signet

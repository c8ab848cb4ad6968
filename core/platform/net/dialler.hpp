// When an agent tries which address of its coordinator. An *attempt* is a socket for one route,
// which tries again by itself, after two seconds at most, until it is closed.
//
// A near board keeps an attempt open for each route. A far one (core/base/far_timers.hpp) *pauses*:
// each attempt is closed when it fails, for whatever reason, and the pauses between the attempts
// grow. docs/rules.md has the rules.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/platform/net/own_networks.hpp"
#include "core/platform/net/route.hpp"

namespace signet {

/// What is known of the way to the coordinator.
enum class Distance {
  Near,
  Routed,      ///< it is no neighbour
  Slow,        ///< it seems to be a neighbour, but answers slowly, as through a tunnel
  Unmeasured,  ///< it seems to be a neighbour, and has not answered yet
};

/// A state machine without I/O or clock. Call step() at due(), which any event may change.
class Dialler {
 public:
  /// Attempts that are open in parallel; further ones follow later.
  static constexpr std::size_t kAtOnce = 30;

  struct Order {
    Route route;
    bool opens = false;  ///< otherwise its attempt is closed

    bool operator==(const Order&) const = default;
  };
  enum class Failure {
    UnknownName,
    NoAnswer,
    NoHandshake,  ///< something has accepted the connection, and then closed it or stayed silent
    Rejected,     ///< like NoHandshake, but the socket does not try again
    Denied,       ///< like Rejected, by the coordinator, which does not accept the board's key
  };

  /// `last` counts only while its address is among those in use.
  Dialler(const std::vector<Endpoint>& addresses, std::optional<LastRoute> last,
          OwnNetworks networks, Instant now);

  /// Returns what to do, in this order.
  std::vector<Order> step(Instant now, OwnNetworks networks);
  Instant due() const;

  /// Replaces the addresses, and tries them at once. There must be no connection.
  void use_addresses(Instant now, const std::vector<Endpoint>& addresses);
  /// `peer` is the IP address; "" if the connection has ended already.
  void connected(const Route& route, const std::string& peer);
  /// Takes a round trip of the present connection.
  void measured(RoundTrip trip);
  /// A message has arrived over the connection.
  void heard();
  void lost(Instant now);
  void failed(Instant now, const Route& route, Failure failure);
  /// Closes the connection or the attempts, and begins again. It does not end a pause.
  void restart(Instant now);
  /// A message is waiting, so the attempts that do not try again by themselves are repeated.
  void retry(Instant now);

  bool is_connected() const { return is_connected_; }
  /// The last connection decides. Before the first one, the numeric addresses do, or else names.
  Distance distance() const;
  bool is_far() const;
  /// The attempts in a row that something at `route` has accepted in vain.
  unsigned failed_handshakes(const Route& route) const;
  /// True if each route has failed at least once.
  bool has_tried_all() const;
  const std::optional<LastRoute>& last() const { return last_; }

 private:
  struct Line {
    Route route;
    bool is_wanted = false, is_rejected = false, has_failed = false;
    unsigned failed_handshakes = 0;
    std::optional<Instant> opened = {};
    Instant not_before = Instant::min();
    Duration unknown_wait{};  // after the last look-up of its name, if that has failed
  };

  Line* find(const Route& route);
  template <typename ByNumber, typename ByName>
  bool has_line(ByNumber by_number, ByName by_name) const;
  bool pauses() const { return !is_connected_ && is_far(); }
  Duration pause(Instant now) const;
  bool is_last(const Line& line) const { return last_ && last_->route == line.route; }
  bool has_last() const;
  void prefer(const Route& route, bool first);
  void close(Line& line);
  void close_all();
  void begin_absence(Instant now);
  void begin_attempts(Instant now);
  void give_head_start(Instant now);
  void want_others(bool all);
  void look_at_pause(Instant now, bool has_moved);
  void end_pause(Instant now);

  std::vector<Line> lines_;  // in the order of attempts
  std::optional<LastRoute> last_;
  std::optional<LastRoute> current_;  // of the present or the last connection
  OwnNetworks networks_;
  std::vector<Order> orders_;
  bool is_connected_ = false, is_heard_ = false, is_measured_ = false;
  bool is_denied_ = false;  // since the last connection
  unsigned unheard_ = 0;    // connections in a row that have ended without a message
  Instant step_at_ = Instant::min();
  Instant away_since_{}, trying_since_{};
  Instant others_at_ = kNever;   // the end of the first route's head start
  Instant pause_ends_ = kNever;  // kNever: the board does not pause
  Instant all_routes_at_{};
};

}  // namespace signet

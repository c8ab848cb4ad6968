#include <algorithm>
#include <cerrno>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/endpoint.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet {
namespace zeromq {

/// Time for the last successful address before the others are tried as well.
constexpr Duration kHeadStart = std::chrono::milliseconds(250);
/// Interval for retrying an address that rejected a connection, because libzmq does not retry then.
constexpr Duration kRetryRejected = std::chrono::seconds(1);
/// Addresses that are tried in parallel; further ones follow later.
constexpr std::size_t kAtOnce = 30;
constexpr Duration kNextOnes = std::chrono::seconds(10);
// The first is the longest pause between two attempts.
constexpr int kRetryMaxMs = 2000, kConnectMaxMs = 3000;

Result<Endpoint> address_of(const std::string& text) {
  auto address = parse_endpoint(text);
  if (address && (address->port == 0 || address->host == "*"))
    return Error{ErrorKind::Malformed, "address \"" + address->text() +
                                           "\" lacks a specific host or port; write it like "
                                           "tcp://192.168.1.10:7300"};
  return address;
}

Result<std::vector<Endpoint>> addresses_of(const std::string& text) {
  std::vector<Endpoint> addresses;
  for (std::size_t at = 0; at <= text.size() && !text.empty();) {
    const std::size_t comma = std::min(text.find(',', at), text.size());
    const std::size_t first = std::min(text.find_first_not_of(' ', at), comma);
    const auto address = address_of(text.substr(first, comma - first));
    if (!address) return address.error();
    addresses.push_back(*address);
    at = comma + 1;
  }
  return addresses;
}

/// An address with a protocol family. libzmq only tries the first address of a name, and
/// coordinators often listen in one family only. Therefore a name is tried once for each family.
struct Route {
  Endpoint to;
  bool v6 = false;

  bool operator==(const Route& other) const {
    return to.text() == other.to.text() && v6 == other.v6;
  }
};

std::vector<Route> routes_of(const std::vector<Endpoint>& addresses) {
  std::vector<Route> routes;
  for (const Endpoint& address : addresses)
    for (const bool v6 : {false, true})
      if (!v6 || is_host_name(address.host)) routes.push_back({address, v6});
  return routes;
}

/// A socket that repeatedly tries one route.
struct Attempt {
  Route route;
  WatchedSocket dealer;
  ConnectionMonitor monitor;
  bool rejected = false;

  void close_at_once() {
    monitor.close_at_once();
    dealer.close_at_once();
  }
};

class Agent final : public AgentTransport {
 public:
  ~Agent() override {
    for (auto& attempt : attempts_)
      if (attempt.get() != current_) attempt->close_at_once();
  }

  Status start(const Options& options) {
    auto addresses = addresses_of(options.coordinator);
    if (!addresses) return addresses.error();
    fixed_ = addresses_ = std::move(*addresses);
    routes_ = routes_of(addresses_);
    options_ = options;
    if (const int failed = error_of([&] { context_.emplace(1); }); failed != 0)
      return system_error(failed, options.coordinator, "no sockets");
    return reconnect_now();
  }

  Status reconnect() override {
    // The address accepted a connection, but sent no messages.
    if (current_ != nullptr && !heard_) prefer(current_->route, false);
    return reconnect_now();
  }

  bool wait(const Waker& waker, Duration timeout) override {
    sockets_.clear();
    if (current_ != nullptr) sockets_.push_back(&current_->dealer);
    for (auto& attempt : attempts_) sockets_.push_back(&attempt->monitor.socket());
    const Duration others = others_at_ == kNever ? timeout : others_at_ - steady_now();
    wait_for(sockets_, waker, std::min(timeout, std::max(others, Duration::zero())));
    if (look_anyway_.due()) {
      look_at_all();
    } else {
      look_at_connections();
    }
    return current_ != nullptr && current_->dealer.may_have();
  }

  bool receive(Received& into) override {
    if (current_ == nullptr || !current_->dealer.take(false, into, traffic_)) return false;
    if (!std::exchange(heard_, true)) prefer(current_->route, true);
    return true;
  }

  bool send(const std::vector<Bytes>& frames) override {
    if (!connected_) look_at_all();
    const bool sent = current_ != nullptr && send_message(current_->dealer.use(), nullptr, frames);
    traffic_.sent += sent ? wire_size(frames, frame_extra()) : 0;
    traffic_.lost += sent ? 0 : 1;
    if (!sent) try_again();
    return sent;
  }

  Traffic traffic() const override { return traffic_; }

  bool connected() override {
    look_at_connections();
    return connected_;
  }

  std::uint64_t connections() override {
    look_at_connections();
    return connections_;
  }

  Status use_found(const std::vector<std::string>& found) override {
    std::vector<Endpoint> now;
    for (const std::string& text : found) {
      const auto address = address_of(text);
      if (!address) return address.error();
      now.push_back(*address);
    }
    now.insert(now.end(), fixed_.begin(), fixed_.end());
    const bool same = std::ranges::equal(now, addresses_, {}, &Endpoint::text, &Endpoint::text);
    if (same || connected()) return {};
    addresses_ = std::move(now);
    routes_ = routes_of(addresses_);
    return reconnect_now();
  }

  Trouble trouble() override {
    look_at_connections();
    return std::exchange(trouble_, Trouble::None);
  }

 private:
  std::size_t frame_extra() const { return options_.encryption ? kCurveBytes : 0; }

  /// Moves `route` to the front or the end of the order.
  void prefer(const Route& route, bool first) {
    const auto at = std::ranges::find(routes_, route);
    if (at == routes_.end()) return;
    if (first) {
      std::rotate(routes_.begin(), at, at + 1);
    } else {
      std::rotate(at, at + 1, routes_.end());
    }
  }

  Status reconnect_now() {
    for (auto& attempt : attempts_) attempt->close_at_once();
    attempts_.clear();
    current_ = nullptr;
    connected_ = heard_ = false;
    connecting_since_ = steady_now();
    others_at_ = routes_.size() > 1 ? connecting_since_ + kHeadStart : kNever;
    if (routes_.empty()) return {};
    return attempt(routes_.front());
  }

  /// Tries all other routes in parallel.
  void try_others() {
    others_at_ = kNever;
    for (const Route& route : routes_) {
      const auto tried = [&route](const auto& attempt) { return attempt->route == route; };
      if (attempts_.size() < kAtOnce && std::ranges::none_of(attempts_, tried))
        std::ignore = attempt(route);  // the address is valid; only the system can refuse
    }
  }

  /// Repeats attempts that libzmq has given up.
  void try_again() {
    if (connected_) return;
    const Duration since = steady_now() - connecting_since_;
    const bool rejected = std::ranges::any_of(attempts_, [](const auto& a) { return a->rejected; });
    if (routes_.size() > kAtOnce && since >= kNextOnes) {
      std::rotate(routes_.begin(), routes_.begin() + kAtOnce, routes_.end());
    } else if (!rejected || since < kRetryRejected) {
      return;
    }
    std::ignore = reconnect_now();
  }

  /// Also checks sockets whose descriptor has not signalled anything.
  void look_at_all() {
    for (auto& attempt : attempts_) attempt->monitor.socket().changed();
    look_at_connections();
  }

  void look_at_connections() {
    for (std::size_t i = 0; i < attempts_.size(); ++i) {
      Attempt& attempt = *attempts_[i];
      for (auto news = attempt.monitor.next(); news != ConnectionMonitor::News::Nothing;
           news = attempt.monitor.next()) {
        take_news(attempt, news);
        if (connected_ && &attempt == current_ && attempts_.size() > 1) {
          keep_only(attempt);
          i = 0;
        }
      }
    }
    if (!connected_ && steady_now() >= others_at_) try_others();
  }

  void take_news(Attempt& attempt, ConnectionMonitor::News news) {
    using News = ConnectionMonitor::News;
    switch (news) {
      case News::Connected: return use_connection(attempt);
      case News::Lost:
        if (&attempt != current_) return;
        if (connected_) connecting_since_ = steady_now();
        connected_ = false;
        if (routes_.size() > 1) others_at_ = connecting_since_ + kHeadStart;
        return;
      case News::Denied: trouble_ = Trouble::Denied; break;
      case News::NoCommonGround: trouble_ = Trouble::NoCommonGround; break;
      case News::Silent: trouble_ = Trouble::Silent; return;
      case News::Failed:
      case News::Closed:
      case News::Nothing: return;
    }
    attempt.rejected = true;
  }

  void use_connection(Attempt& attempt) {
    const bool another = current_ != &attempt;
    current_ = &attempt;
    connected_ = true;
    trouble_ = Trouble::None;  // from other addresses, or earlier attempts
    others_at_ = kNever;
    ++connections_;
    if (!another) return;
    heard_ = false;
    attempt.dealer.pending();  // resets the descriptor; no message has come yet
  }

  void keep_only(const Attempt& one) {
    for (auto& attempt : attempts_)
      if (attempt.get() != &one) attempt->close_at_once();
    std::erase_if(attempts_, [&one](const auto& attempt) { return attempt.get() != &one; });
  }

  /// libzmq resolves names on its I/O thread, which can take many seconds without a name server.
  /// Each name gets its own context, so that other routes are not blocked.
  zmq::context_t& context_for(const Route& route) {
    if (!is_host_name(route.to.host)) return *context_;
    return name_contexts_.try_emplace({route.to.host, route.v6}, 1).first->second;
  }

  Status attempt(const Route& route) {
    auto next = std::make_unique<Attempt>();
    next->route = route;
    auto connected = connect(*next);
    if (connected) attempts_.push_back(std::move(next));
    return connected;
  }

  Status connect(Attempt& attempt) {
    const Route& route = attempt.route;
    zmq::socket_t socket;  // destroyed after its monitor
    const int failed = error_of([&] {
      zmq::context_t& context = context_for(route);
      socket = zmq::socket_t(context, zmq::socket_type::dealer);
      set_common_options(socket, options_.message_max, options_.queue_max, frame_extra());
      socket.set(opt::reconnect_ivl_max, kRetryMaxMs);
      socket.set(opt::connect_timeout, kConnectMaxMs);
      if (is_host_name(route.to.host)) socket.set(opt::ipv6, route.v6);
      if (options_.encryption)
        connect_encrypted(socket, options_.encryption->keys, options_.encryption->server_key);
      // Otherwise votes for an unreachable coordinator would be queued and arrive late.
      socket.set(opt::immediate, true);
      attempt.monitor.open(context, socket, std::to_string(++dealers_));
      socket.connect(route.to.text());
      attempt.dealer.open(std::move(socket), frame_extra());
    });
    if (failed == 0) return {};
    attempt.monitor.close_at_once();
    if (failed != EINVAL) return system_error(failed, route.to.text(), "cannot be connected to");
    return Error{ErrorKind::Malformed, "address \"" + route.to.text() +
                                           "\" is not valid; write it like "
                                           "tcp://192.168.1.10:7300"};
  }

  Options options_;
  std::vector<Endpoint> fixed_, addresses_;  // those of the options; these and the found ones
  std::vector<Route> routes_;                // for addresses_, in the order of attempts
  std::optional<zmq::context_t> context_;
  std::map<std::pair<std::string, bool>, zmq::context_t> name_contexts_;  // by host and family
  std::vector<std::unique_ptr<Attempt>> attempts_;
  Attempt* current_ = nullptr;           // the attempt with the current or last connection
  std::vector<WatchedSocket*> sockets_;  // for wait()
  std::uint64_t dealers_ = 0, connections_ = 0;
  bool connected_ = false;
  bool heard_ = false;  // a message has come over the current connection
  Instant connecting_since_{}, others_at_ = kNever;
  Trouble trouble_ = Trouble::None;
  NowAndThen look_anyway_;
  Traffic traffic_;
};

}  // namespace zeromq

Result<std::unique_ptr<AgentTransport>> AgentTransport::open(const Options& options) {
  SIGNET_CHECK(options.message_max > 0 && options.queue_max > 0, "a transport must have limits");
  auto transport = std::make_unique<zeromq::Agent>();
  if (auto started = transport->start(options); !started) return started.error();
  return std::unique_ptr<AgentTransport>(std::move(transport));
}

}  // namespace signet

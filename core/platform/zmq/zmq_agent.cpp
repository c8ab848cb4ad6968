#include <algorithm>
#include <cerrno>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/endpoint.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/dialler.hpp"
#include "core/platform/net/direct_connection.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"
#include "core/platform/zmq/zmq_own_peers.hpp"

namespace signet {
namespace zeromq {

// The longest pause between two tries of one socket.
constexpr int kRetryMaxMs = 2000;
// A connection that the coordinator has just closed has no owner either, so it takes this number of
// failed checks in a row to tell a stranger from a restart.
constexpr unsigned kChecksOfStranger = 3;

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

/// A socket that repeatedly tries one route.
struct Attempt {
  Route route;
  WatchedSocket dealer;
  ConnectionMonitor monitor;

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

  Agent(Options options, std::vector<Endpoint> addresses)
      : options_(std::move(options)),
        fixed_(addresses),
        addresses_(std::move(addresses)),
        dialler_(addresses_, options_.last_route, own_networks(), steady_now()) {}

  Status start() {
    if (const int failed = error_of([&] { context_.emplace(1); }); failed != 0)
      return system_error(failed, options_.coordinator, "no sockets");
    return dial();
  }

  Status reconnect() override {
    dialler_.restart(steady_now());
    return dial();
  }

  bool wait(const Waker& waker, Duration timeout) override {
    sockets_.clear();
    if (current_ != nullptr) sockets_.push_back(&current_->dealer);
    for (auto& attempt : attempts_) sockets_.push_back(&attempt->monitor.socket());
    if (const Instant due = dialler_.due(); due != kNever) {
      const Instant now = steady_now();
      timeout = std::min(timeout, std::max(due, now) - now);
    }
    wait_for(sockets_, waker, timeout);
    if (look_anyway_.due()) {
      look_at_all();
    } else {
      look_at_connections();
    }
    return current_ != nullptr && current_->dealer.may_have();
  }

  bool receive(Received& into) override {
    if (current_ == nullptr || !current_->dealer.take(false, into, traffic_)) return false;
    if (options_.refuses_strangers) {
      // libzmq reconnects by itself, and reports a connection before it delivers its messages.
      const std::uint64_t discarded = discarded_;
      look_at_all();
      if (discarded_ != discarded) return false;
    }
    measure();
    dialler_.heard();
    return true;
  }

  bool send(const std::vector<Bytes>& frames) override {
    if (!dialler_.is_connected() || options_.refuses_strangers) look_at_all();
    const bool sent = current_ != nullptr && send_message(current_->dealer.use(), nullptr, frames);
    traffic_.sent += sent ? wire_size(frames, frame_extra()) : 0;
    traffic_.lost += sent ? 0 : 1;
    if (sent && asked_at_ == kNever) asked_at_ = steady_now();
    if (sent) return true;
    dialler_.retry(steady_now());
    std::ignore = dial();
    return false;
  }

  Traffic traffic() const override { return traffic_; }

  bool connected() override {
    look_at_connections();
    return dialler_.is_connected();
  }

  bool has_tried_all() const override { return dialler_.has_tried_all(); }
  bool is_far() const override { return dialler_.is_far(); }
  const std::optional<LastRoute>& last_route() const override { return dialler_.last(); }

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
    dialler_.use_addresses(steady_now(), addresses_);
    return dial();
  }

  Trouble trouble() override {
    look_at_connections();
    return std::exchange(trouble_, Trouble::None);
  }

 private:
  std::size_t frame_extra() const { return options_.encryption ? kCurveBytes : 0; }

  /// Opens and closes the attempts that are due. Returns the first error.
  Status dial() {
    const Instant due = dialler_.due();
    if (due == kNever || steady_now() < due) return {};
    Status result;
    for (const auto& [route, opens] : dialler_.step(steady_now(), own_networks())) {
      if (!opens) {
        close(route);
      } else if (auto opened = attempt(route); !opened) {
        dialler_.failed(steady_now(), route, Dialler::Failure::Rejected);
        if (result) result = std::move(opened);
      }
    }
    return result;
  }

  void close(const Route& route) {
    const auto found =
        std::ranges::find_if(attempts_, [&route](const auto& one) { return one->route == route; });
    if (found == attempts_.end()) return;
    if (found->get() == current_) current_ = nullptr;
    (*found)->close_at_once();
    attempts_.erase(found);
  }

  /// Also checks sockets whose descriptor has not signalled anything.
  void look_at_all() {
    for (auto& attempt : attempts_) attempt->monitor.socket().changed();
    look_at_connections();
  }

  void look_at_connections() {
    while (take_news()) std::ignore = dial();
    std::ignore = dial();  // the addresses are valid; only the system can refuse
  }

  /// Takes one event, because the dialler may close any attempt after it. False if there is none.
  bool take_news() {
    return std::ranges::any_of(attempts_, [this](const auto& attempt) {
      const auto news = attempt->monitor.next();
      take_news(*attempt, news);
      return news != ConnectionMonitor::News::Nothing;
    });
  }

  void take_news(Attempt& attempt, ConnectionMonitor::News news) {
    using News = ConnectionMonitor::News;
    using Stage = ConnectionMonitor::Stage;
    const auto fail = [&](Dialler::Failure failure, Trouble trouble) {
      if (trouble != Trouble::None) trouble_ = trouble;
      dialler_.failed(steady_now(), attempt.route, failure);
    };
    switch (news) {
      case News::Connected:
        if (!options_.refuses_strangers || has_own_peer(attempt.monitor.descriptor()))
          return use_connection(attempt);
        discard(attempt);
        if (++failed_checks_ < kChecksOfStranger) return dialler_.restart(steady_now());
        return fail(Dialler::Failure::Rejected, Trouble::Stranger);
      case News::Lost:
        if (&attempt == current_) dialler_.lost(steady_now());
        return;
      case News::Denied: return fail(Dialler::Failure::Denied, Trouble::Denied);
      case News::NoCommonGround: return fail(Dialler::Failure::Rejected, Trouble::NoCommonGround);
      case News::Silent: return fail(Dialler::Failure::NoHandshake, Trouble::Silent);
      case News::Closed:
        return fail(Dialler::Failure::NoHandshake,
                    dialler_.failed_handshakes(attempt.route) + 1 >= kClosedByKey
                        ? Trouble::NoCommonGround
                        : Trouble::None);
      case News::Failed:
        if (attempt.monitor.failed_at() == Stage::Accepted) return;  // It was reported already.
        return fail(
            attempt.monitor.failed_at() == Stage::Resolving && is_host_name(attempt.route.to.host)
                ? Dialler::Failure::UnknownName
                : Dialler::Failure::NoAnswer,
            Trouble::None);
      case News::Nothing: return;
    }
  }

  /// Drops the attempt's unread messages, and keeps it from connecting again by itself.
  void discard(Attempt& attempt) {
    if (&attempt == current_) current_ = nullptr;
    attempt.close_at_once();
    ++discarded_;
  }

  void use_connection(Attempt& attempt) {
    const std::string& host = attempt.route.to.host;
    dialler_.connected(attempt.route, is_host_name(host) ? attempt.monitor.peer() : host);
    trouble_ = Trouble::None;  // from other addresses, or earlier attempts
    ++connections_;
    failed_checks_ = 0;
    // Resets the descriptor; no message has come yet.
    if (std::exchange(current_, &attempt) != &attempt) attempt.dealer.pending();
    asked_at_ = kNever;
    is_answered_ = false;
    if (const auto time = direct_round_trip(attempt.monitor.descriptor()))
      dialler_.measured({*time, true});
  }

  /// Call it for each message. Only the first one of a connection is sure to be an answer.
  void measure() {
    const bool is_first = !std::exchange(is_answered_, true);
    if (!dialler_.is_connected() || (!is_first && dialler_.distance() != Distance::Slow)) return;
    if (const auto time = direct_round_trip(current_->monitor.descriptor()))
      return dialler_.measured({*time, true});
    if (is_first && asked_at_ != kNever) dialler_.measured({steady_now() - asked_at_, false});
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
  Dialler dialler_;
  std::optional<zmq::context_t> context_;
  std::map<std::pair<std::string, bool>, zmq::context_t> name_contexts_;  // by host and family
  std::vector<std::unique_ptr<Attempt>> attempts_;
  Attempt* current_ = nullptr;           // the attempt with the current or last connection
  std::vector<WatchedSocket*> sockets_;  // for wait()
  std::uint64_t dealers_ = 0, connections_ = 0, discarded_ = 0;
  unsigned failed_checks_ = 0;  // of the coordinator's user, in a row
  Instant asked_at_ = kNever;   // of the first message over the connection
  bool is_answered_ = false;
  Trouble trouble_ = Trouble::None;
  NowAndThen look_anyway_;
  Traffic traffic_;
};

}  // namespace zeromq

Result<std::unique_ptr<AgentTransport>> AgentTransport::open(const Options& options) {
  SIGNET_CHECK(options.message_max > 0 && options.queue_max > 0, "a transport must have limits");
  auto addresses = zeromq::addresses_of(options.coordinator);
  if (!addresses) return addresses.error();
  auto transport = std::make_unique<zeromq::Agent>(options, *std::move(addresses));
  if (auto started = transport->start(); !started) return started.error();
  return std::unique_ptr<AgentTransport>(std::move(transport));
}

}  // namespace signet

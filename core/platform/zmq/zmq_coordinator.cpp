#include <array>
#include <cerrno>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <unistd.h>

#include "core/platform/net/control_path.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_bind.hpp"
#include "core/platform/zmq/zmq_connections.hpp"
#include "core/platform/zmq/zmq_own_peers.hpp"

namespace signet {
namespace zeromq {

constexpr int kControlQueue = 16;      // queued questions or answers per client
constexpr int kWaitingRequests = 64;   // for enrolment, of all boards
constexpr int kStrangersPerCall = 64;  // so that their messages do not hold up the caller
// Connections that wait to be accepted, as after a restart. Linux limits it to net.core.somaxconn.
// Only with keys: without them, each stranger's connection may bring a full queue of messages, and
// libzmq's default of 100 slows their arrival.
constexpr int kBacklog = 65'535;

/// libzmq deletes any file at the path before it listens there.
Status check_control_free(const std::string& path) {
  const auto found = look_for_control(path);
  if (!found) return found.error();
  if (*found == ControlPeer::Listening)
    return Error{
        ErrorKind::Unavailable,
        path + ": another process is listening on this socket; choose another path with --control"};
  if (*found == ControlPeer::NoSocket)
    return Error{ErrorKind::Malformed,
                 path + ": exists and is not a socket; choose another path with --control"};
  return {};
}

class Coordinator final : public CoordinatorTransport {
 public:
  ~Coordinator() override {
    // Deletes the file, which libzmq does not do. Before closing the socket, since another process
    // may create its own afterwards.
    if (control_socket_) ::unlink(control_path_.c_str());
  }

  Status start(const Options& options) {
    auto address = parse_endpoint(options.listen);
    if (!address) return address.error();
    address_ = *address;
    options_ = options;
    if (options.encryption) {
      gate_ = options.encryption->gate;
      may_enrol_ = options.encryption->may_enrol;
      frame_extra_ = kCurveBytes;
    }
    const int failed = error_of([&] { make_sockets(options); });
    if (failed != 0) return system_error(failed, options.listen, "no sockets");
    return bind_to(*context_, router_.use(), address_);
  }

  std::string agent_endpoint() const override { return address_.text(); }

  bool wait(const Waker& waker, Duration timeout) override {
    const std::array sockets{&router_, &control_socket_, &authenticator_.socket()};
    const bool any = wait_for(sockets, waker, requests_.empty() ? timeout : Duration::zero());
    if (look_anyway_.due())
      for (WatchedSocket* socket : {&authenticator_.socket(), &control_socket_}) socket->changed();
    authenticator_.answer();
    return any;
  }

  bool receive(Received& into) override {
    for (int strangers = 0; strangers < kStrangersPerCall && router_.take(true, into, traffic_);) {
      if (options_.refuse_stranger && !own_peers_.admits(into.connection, into.peer)) {
        send_message(router_.use(), &into.peer, options_.refuse_stranger());
        ++traffic_.refused;
        ++strangers;
        continue;
      }
      if (!full_peers_.empty()) full_peers_.erase(into.peer);
      connections_.note(into.connection, into.key, into.peer);
      if (!gate_ || admits(into)) return true;
      if (!keep_request(into)) ++traffic_.refused;
    }
    return false;
  }

  void cut_off(const std::string& key) override { connections_.cut_off(key); }
  void hang_up(const std::string& peer) override { connections_.hang_up(peer); }
  std::set<std::string> open_peers() const override { return connections_.open_peers(); }

  bool receive_enrolment(Received& into) override {
    if (requests_.empty()) return false;
    into = std::move(requests_.front());
    requests_.pop_front();
    return true;
  }

  bool answer_enrolment(const Received& request, ByteView answer) override {
    return send_message(router_.use(), &request.peer, {to_bytes(answer)});
  }

  Sent deliver(const std::string& peer, const std::vector<Bytes>& frames) override {
    const Sent outcome =
        may_send_to(peer) ? deliver_message(router_.use(), &peer, frames) : Sent::NoPeer;
    const bool queued = outcome == Sent::Queued;
    traffic_.sent += queued ? wire_size(frames, frame_extra_) : 0;
    traffic_.lost += queued ? 0 : 1;
    return outcome;
  }

  std::vector<std::string> publish(const std::vector<Bytes>& frames,
                                   const std::vector<std::string>& peers) override {
    SharedMessage message(frames);
    std::uint64_t queued = 0;
    std::vector<std::string> gone;
    for (const std::string& peer : peers) {
      const Sent outcome = !may_send_to(peer)           ? Sent::NoPeer
                           : full_peers_.contains(peer) ? Sent::Lost
                                                        : message.send(router_.use(), &peer);
      if (outcome == Sent::NoPeer) gone.push_back(peer);
      if (outcome == Sent::Lost) full_peers_.insert(peer);
      ++(outcome == Sent::Queued ? queued : traffic_.lost);
    }
    traffic_.sent += queued * wire_size(frames, frame_extra_);
    if (full_peers_.size() > peers.size())
      full_peers_.clear();  // limits memory; full queues are detected again
    return gone;
  }

  Traffic traffic() const override { return traffic_; }

  Status reopen() override {
    const bool answers = static_cast<bool>(control_socket_);
    control_socket_.close_at_once();
    control_context_.reset();
    if (auto started = restart(); !started) return started;
    return answers ? open_control(control_path_) : Status();
  }

  Status reconnect_agents(std::size_t message_max) override {
    options_.message_max = message_max;
    traffic_ = {};
    return restart();
  }

  Status open_control(const std::string& path) override {
    const auto endpoint = control_endpoint_of(path);
    if (!endpoint) return endpoint.error();
    if (auto free = check_control_free(path); !free) return free;
    const int failed = error_of([&] {
      if (!control_context_) control_context_.emplace(1);
      zmq::socket_t socket(*control_context_, zmq::socket_type::router);
      set_common_options(socket, kQuestionMax, kControlQueue);
      socket.set(opt::router_mandatory, true);
      const PrivateFiles only_ours;
      socket.bind(*endpoint);
      control_socket_.open(std::move(socket));
      control_path_ = path;
    });
    return failed == 0 ? Status() : system_error(failed, path, "cannot be listened on");
  }

  bool receive_control(Received& into) override {
    Traffic not_counted;
    return control_socket_.take(true, into, not_counted);
  }

  bool answer_control(const Received& question, ByteView answer) override {
    std::vector<Bytes> frames;
    for (const auto& frame : question.frames) frames.push_back(to_bytes(frame->bytes()));
    frames.back() = to_bytes(answer);
    return send_message(control_socket_.use(), &question.peer, frames);
  }

 private:
  bool may_send_to(const std::string& peer) const {
    return !options_.refuse_stranger || own_peers_.is_open(peer);
  }

  /// Closes the socket for boards, and listens again at the same port.
  Status restart() {
    for (WatchedSocket* socket : {&router_, &authenticator_.socket()}) socket->close_at_once();
    full_peers_.clear();
    requests_.clear();
    connections_ = {};
    own_peers_ = {};
    // Destroying the context waits until all sockets are closed, so that the port is free.
    context_.reset();
    Options same = options_;
    same.listen = address_.text();
    return start(same);
  }

  void make_sockets(const Options& options) {
    context_.emplace(1);
    if (gate_) authenticator_.open(*context_, gate_, may_enrol_, options_.encryption->on_refusal);
    zmq::socket_t router(*context_, zmq::socket_type::router);
    set_common_options(router, options.message_max, options.queue_max, frame_extra_);
    router.set(opt::router_mandatory, true);  // deliver() then reports a disconnected peer
    router.set(opt::router_handover, false);  // a peer cannot take over another's routing id
    if (options.encryption) {
      serve_encrypted(router, options.encryption->keys);
      router.set(opt::backlog, kBacklog);
    }
    router_.open(std::move(router), frame_extra_);
  }

  /// Returns true if the sender may send messages. Otherwise closes its connections.
  bool admits(const Received& message) {
    if (gate_(message.key)) return true;
    if (!may_enrol_ || !may_enrol_(message.key)) connections_.cut_off(message.key);
    return false;
  }

  /// Keeps a request for enrolment. Returns false if the sender may not enrol. If the queue is
  /// full, the board repeats the request.
  bool keep_request(Received& message) {
    if (!may_enrol_ || !may_enrol_(message.key)) return false;
    const bool fits =
        message.frames.size() == 1 && message.frames.front()->bytes().size() <= kEnrolmentMax;
    if (fits && requests_.size() < kWaitingRequests)
      requests_.push_back(std::exchange(message, Received{}));
    return true;
  }

  Options options_;
  Endpoint address_;
  std::string control_path_;
  Gate gate_;  // empty without encryption
  Gate may_enrol_;
  std::deque<Received> requests_;  // for enrolment
  std::size_t frame_extra_ = 0;
  std::optional<zmq::context_t> context_;          // destroyed last; waits for queued messages
  std::optional<zmq::context_t> control_context_;  // separate, so that it outlasts restart()
  Authenticator authenticator_;
  NowAndThen look_anyway_;
  Connections connections_;
  OwnPeers own_peers_;
  WatchedSocket router_, control_socket_;
  std::set<std::string> full_peers_;  // peers with a full queue, until they send a message
  Traffic traffic_;
};

}  // namespace zeromq

Result<std::unique_ptr<CoordinatorTransport>> CoordinatorTransport::open(const Options& options) {
  SIGNET_CHECK(options.message_max > 0 && options.queue_max > 0, "a transport must have limits");
  auto transport = std::make_unique<zeromq::Coordinator>();
  if (auto started = transport->start(options); !started) return started.error();
  return std::unique_ptr<CoordinatorTransport>(std::move(transport));
}

}  // namespace signet

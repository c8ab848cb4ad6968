#include "core/platform/zmq/zmq_socket.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

#include <poll.h>

#include "core/base/far_timers.hpp"
#include "core/platform/clock.hpp"

namespace signet::zeromq {

using std::chrono::milliseconds;

constexpr int kRefusedPerCall = 64;  // limits receive() in a flood of invalid messages
constexpr int kLastWords = 1000;     // ms to send queued messages when a socket is closed

/// Repeats interrupted calls, so that a signal cannot split a message between its frames.
template <typename Call>
int error_unless_interrupted(Call&& call) {
  int failed = error_of(call);
  while (failed == EINTR) failed = error_of(call);
  return failed;
}

class MessageFrame final : public Frame {
 public:
  explicit MessageFrame(zmq::message_t message) : message_(std::move(message)) {}
  ByteView bytes() const override { return {message_.data<std::byte>(), message_.size()}; }

 private:
  zmq::message_t message_;
};

/// ZMTP 3.0, section 2 (framing): flags, then a length of 1 byte, or of 8.
std::uint64_t frame_wire_size(std::size_t frame) {
  return frame + (frame < 256 ? 2U : 9U);
}

void set_common_options(zmq::socket_t& socket, std::size_t message_max, int queue_max,
                        std::size_t frame_extra) {
  socket.set(opt::maxmsgsize, static_cast<std::int64_t>(message_max + frame_extra));
  socket.set(opt::sndhwm, queue_max);
  socket.set(opt::rcvhwm, queue_max);
  socket.set(opt::linger, kLastWords);
  socket.set(opt::ipv6, true);
  socket.set(opt::handshake_ivl, static_cast<int>(kAttemptMax / milliseconds(1)));
  // TCP gives up a minute after a message that is not acknowledged. Its probes begin only after the
  // longest silence of an idle board, so that a working connection carries none. ZMTP
  // heartbeats are not used: libzmq 4.3.4 aborts (assertion !_io_error) if one is due on a
  // connection that broke while received messages were waiting.
  socket.set(opt::tcp_maxrt, 60'000);
  socket.set(opt::tcp_keepalive, 1);
  socket.set(opt::tcp_keepalive_idle, 300);  // seconds
  socket.set(opt::tcp_keepalive_intvl, 10);
  socket.set(opt::tcp_keepalive_cnt, 3);
  socket.set(opt::reconnect_ivl, 200);
  socket.set(opt::reconnect_ivl_max, 10'000);
  // The system's limit is minutes, which is too long when a machine is switched on again.
  socket.set(opt::connect_timeout, static_cast<int>(kConnectMax / milliseconds(1)));
}

SharedMessage::SharedMessage(const std::vector<Bytes>& frames) {
  SIGNET_CHECK(!frames.empty() && frames.size() <= kMessageFramesMax, "1 to 8 frames in a message");
  // Copies the frames. Passing our memory would need a function that frees it, which libzmq calls
  // on its own thread. Copying 3 MB (25 million signs) takes well under a millisecond.
  parts_.reserve(frames.size());
  for (const Bytes& frame : frames) parts_.emplace_back(frame.data(), frame.size());
}

Sent SharedMessage::send(zmq::socket_t& socket, const std::string* peer) {
  bool begun = false, whole = true, nobody = false;
  const auto put = [&](zmq::message_t part, bool more) {
    if (!begun && !whole) return;  // the first frame was rejected, so nothing was queued
    const auto flags =
        zmq::send_flags::dontwait | (more ? zmq::send_flags::sndmore : zmq::send_flags::none);
    std::optional<std::size_t> queued;
    const int failed = error_unless_interrupted([&] { queued = socket.send(part, flags); });
    whole = whole && failed == 0 && queued.has_value();
    nobody = nobody || failed == EHOSTUNREACH;
    // If a connection closes between two frames, all remaining frames must still be passed to
    // libzmq. It drops frames up to the last one of a message, and would otherwise drop the next
    // message.
    begun = begun || whole;
  };
  if (peer != nullptr) put(zmq::message_t(peer->data(), peer->size()), true);
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    zmq::message_t part;
    part.copy(parts_[i]);
    put(std::move(part), i + 1 < parts_.size());
  }
  if (whole) return Sent::Queued;
  return nobody ? Sent::NoPeer : Sent::Lost;
}

std::uint64_t wire_size(const std::vector<Bytes>& frames, std::size_t frame_extra) {
  std::uint64_t sum = 0;
  for (const auto& frame : frames) sum += frame_wire_size(frame.size() + frame_extra);
  return sum;
}

bool take_part(zmq::socket_t& socket, zmq::message_t& part) {
  std::optional<std::size_t> got;
  const int failed =
      error_unless_interrupted([&] { got = socket.recv(part, zmq::recv_flags::dontwait); });
  return failed == 0 && got.has_value();
}

std::string key_of(zmq::message_t& message) {
  // Set by the ZAP handler; a peer cannot change it.
  const char* key = zmq_msg_gets(message.handle(), "User-Id");
  return key == nullptr ? "" : key;
}

/// Receives one message. libzmq treats a peer without a ZMTP 3 greeting as ZMTP 1.0. Any bytes can
/// therefore arrive as any number of frames, also as a routing id without frames.
Taken take_one_message(zmq::socket_t& socket, bool routed, Received& into, Traffic& traffic,
                       std::size_t frame_extra) {
  into.peer.clear();
  into.key.clear();
  into.frames.clear();
  zmq::message_t part;
  if (!take_part(socket, part)) return Taken::Nothing;
  bool too_many = false, more = part.more();
  if (routed) {
    into.peer = part.to_string();
    if (more && !take_part(socket, part)) more = false;
  }
  for (bool payload = !routed || more; payload; payload = more && take_part(socket, part)) {
    more = part.more();
    if (routed && into.frames.empty()) {
      if (frame_extra > 0) into.key = key_of(part);
      into.connection = zmq_msg_get(part.handle(), ZMQ_SRCFD);
    }
    traffic.received += frame_wire_size(part.size() + frame_extra);
    too_many = too_many || into.frames.size() == kMessageFramesMax;
    if (!too_many)
      into.frames.push_back(std::make_unique<MessageFrame>(std::exchange(part, zmq::message_t())));
  }
  if (!too_many && !into.frames.empty()) return Taken::Message;
  into.frames.clear();
  ++traffic.refused;
  return Taken::Refused;
}

Taken take_message(zmq::socket_t& socket, bool routed, Received& into, Traffic& traffic,
                   std::size_t frame_extra) {
  // If the limit is reached, wait() returns immediately because there are more messages.
  for (int i = 0; i < kRefusedPerCall; ++i) {
    const Taken taken = take_one_message(socket, routed, into, traffic, frame_extra);
    if (taken != Taken::Refused) return taken;
  }
  return Taken::Refused;
}

void WatchedSocket::open(zmq::socket_t socket, std::size_t frame_extra) {
  socket_ = std::move(socket);
  frame_extra_ = frame_extra;
  descriptor_ = static_cast<int>(socket_.get(opt::fd));
  look_ = true;
}

void WatchedSocket::close_at_once() {
  if (!socket_) return;
  error_of([&] { socket_.set(opt::linger, 0); });
  socket_.close();
}

bool WatchedSocket::take(bool routed, Received& into, Traffic& traffic) {
  if (!look_ || !socket_) return false;
  const Taken taken = take_message(socket_, routed, into, traffic, frame_extra_);
  // When its queue is empty, libzmq has processed everything that its descriptor signalled.
  look_ = taken != Taken::Nothing;
  return taken == Taken::Message;
}

bool WatchedSocket::pending() {
  if (!look_ || !socket_) return false;
  int events = ZMQ_POLLIN;
  error_of([&] { events = socket_.get(opt::events); });
  look_ = (events & ZMQ_POLLIN) != 0;
  return look_;
}

namespace {

/// True if one of `sockets` may have a message.
bool any_pending(std::span<WatchedSocket* const> sockets) {
  bool any = false;
  for (WatchedSocket* socket : sockets) any = socket->pending() || any;
  return any;
}

/// Remaining time for poll(2). After a day, callers check again.
int left_ms(Instant end) {
  constexpr Duration kLongest = std::chrono::hours(24);
  const auto left = std::clamp<Duration>(end - steady_now(), Duration(0), kLongest);
  return static_cast<int>(std::chrono::ceil<milliseconds>(left).count());
}

}  // namespace

bool wait_for(std::span<WatchedSocket* const> sockets, const Waker& waker, Duration timeout) {
  constexpr std::size_t kMost = kWatchedMax;
  SIGNET_CHECK(sockets.size() <= kMost, "a transport has a limited number of sockets");
  const Instant end =
      steady_now() + std::clamp(timeout, Duration(0), Duration(std::chrono::hours(24)));
  std::array<pollfd, kMost + 1> items{};
  items[0] = {waker.descriptor(), POLLIN, 0};
  while (!any_pending(sockets)) {
    for (std::size_t i = 0; i < sockets.size(); ++i)  // poll(2) ignores -1
      items.at(i + 1) = {*sockets[i] ? sockets[i]->descriptor() : -1, POLLIN, 0};
    const int ready = ::poll(items.data(), static_cast<nfds_t>(sockets.size()) + 1, left_ms(end));
    SIGNET_CHECK(ready >= 0 || errno == EINTR, "poll(2) refuses our own descriptors");
    if (ready <= 0 || items[0].revents != 0) return false;
    // Often this is an internal event of libzmq, such as a new connection, without a message.
    for (std::size_t i = 0; i < sockets.size(); ++i)
      if (items.at(i + 1).revents != 0) sockets[i]->changed();
  }
  return true;
}

}  // namespace signet::zeromq

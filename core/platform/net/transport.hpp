// A *transport* carries messages between the coordinator and its agents, and hides ZeroMQ from
// them. A message is a list of *frames*. It arrives whole or not at all, and sending never blocks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/net/route.hpp"
#include "core/platform/threads/waker.hpp"

namespace signet {

/// A frame of a received message, without a copy; the destructor frees ZeroMQ's memory. The bytes
/// may have any address: copy them before reading numbers or a FlatBuffer.
class Frame {
 public:
  virtual ~Frame() = default;
  virtual ByteView bytes() const = 0;
};

/// Limit of the frames in a message. Messages with more frames, or without any, are rejected.
inline constexpr std::size_t kMessageFramesMax = 8;

/// A received message of 1 to kMessageFramesMax frames, each with 0 to message_max bytes. The
/// sender is identified by the transport, not by the message.
struct Received {
  std::string peer;     ///< routing id of the sender; empty for agents
  std::string key;      ///< coordinator: the sender's public key; empty without encryption
  int connection = -1;  ///< internal to the transport: descriptor of the connection
  std::vector<std::unique_ptr<Frame>> frames;
};

/// True if the owner of this public key may connect and send messages.
using Gate = std::function<bool(const std::string& key)>;
/// Gets the public key and IP address of a refused connection.
using RefusalWatch = std::function<void(const std::string& key, const std::string& address)>;

/// Counts since the start. Bytes include ZMTP 3 headers (2 bytes per frame, 9 from 256 bytes on)
/// and the 33 bytes per frame that CURVE adds, but no handshakes, heartbeats, or headers of TCP/IP.
struct Traffic {
  std::uint64_t sent = 0, received = 0;  ///< bytes
  std::uint64_t lost = 0;                ///< messages not sent: no connection, or a full queue
  std::uint64_t refused = 0;             ///< received messages with invalid frames or keys
};

/// Result of sending a message. NoPeer: no open connection has this routing id. Lost: the queue is
/// full, or the connection has just been closed.
enum class Sent { Queued, Lost, NoPeer };

/// Limit of a question on the control socket, in bytes, with the part of a file that it may carry.
inline constexpr std::size_t kQuestionMax = std::size_t{272} << 10U;
/// Limit of a message of an enrolment, in bytes. Handshakes need fewer than 600.
inline constexpr std::size_t kEnrolmentMax = 1024;

/// The coordinator's sockets: a ROUTER for all that boards need, and one for the operator.
/// Only one thread at a time may use a transport.
class CoordinatorTransport {
 public:
  /// The socket of boards requires CURVE and a key that `gate` accepts. It is called for each
  /// connection and each message, on the thread that uses the transport.
  struct Encryption {
    KeyPair keys;  ///< of the coordinator
    Gate gate;
    /// True if the owner of this key may connect to `listen`, but only for enrolment. Empty: nobody
    /// may.
    Gate may_enrol = {};
    RefusalWatch on_refusal = {};
  };
  struct Options {
    /// Such as "tcp://0.0.0.0:7300". With port 0, the system selects one. localhost is 127.0.0.1
    /// and ::1.
    std::string listen;
    std::size_t message_max = 0;  ///< > 0: limit of a frame; larger ones close their connection
    int queue_max = 64;           ///< > 0: limit of queued messages per peer and direction
    std::optional<Encryption> encryption = {};  ///< none: anybody may connect and read all traffic
    /// If set, only this user is admitted; see socket_owner.hpp. It gives the answer to
    /// each message of anybody else.
    std::function<std::vector<Bytes>()> refuse_stranger = {};
  };
  /// Fails with Unavailable if the port is in use or the address does not belong to this machine,
  /// Malformed if the address is invalid, or Denied. The message names the address and a remedy.
  static Result<std::unique_ptr<CoordinatorTransport>> open(const Options& options);
  /// Waits up to a second until queued messages are sent.
  virtual ~CoordinatorTransport() = default;

  virtual std::string agent_endpoint() const = 0;  ///< with the actual port

  /// Closes the connections of a key that the gate no longer accepts. Its messages are rejected in
  /// any case.
  virtual void cut_off(const std::string& key) = 0;
  /// Closes the connection with this routing id, if it is open.
  virtual void hang_up(const std::string& peer) = 0;
  /// The routing ids of the connections that have brought a message and are still open. Sends
  /// nothing; costs a system call for each.
  virtual std::set<std::string> open_peers() const = 0;

  /// Returns the next request for enrolment without blocking; `key` is that of the sender.
  virtual bool receive_enrolment(Received& into) = 0;
  /// Does not block. Returns false if the sender has disconnected.
  virtual bool answer_enrolment(const Received& request, ByteView answer) = 0;

  /// Waits for a message, `waker`, a signal or `timeout` (rounded up to milliseconds; none if
  /// negative). Returns true if there may be a message. May return early.
  virtual bool wait(const Waker& waker, Duration timeout) = 0;
  /// Returns the next message without blocking; false if there is none.
  virtual bool receive(Received& into) = 0;
  /// Sends a copy of the frames to one peer without blocking. If the result is not Queued, the
  /// message is lost and counted.
  virtual Sent deliver(const std::string& peer, const std::vector<Bytes>& frames) = 0;
  /// Like deliver(); returns true if the message was queued.
  bool send(const std::string& peer, const std::vector<Bytes>& frames) {
    return deliver(peer, frames) == Sent::Queued;
  }
  /// Sends to all `peers` without blocking. If a queue is full, its peer does not get the message,
  /// which is counted. It then gets no updates until it sends a message, so that its queue has
  /// space for answers. Returns the peers whose connection is closed.
  virtual std::vector<std::string> publish(const std::vector<Bytes>& frames,
                                           const std::vector<std::string>& peers) = 0;
  virtual Traffic traffic() const = 0;

  /// Closes all connections, drops all queued messages, and listens again at the same port and
  /// path; agents reconnect. This limits memory in an attack: libzmq limits the size of frames, but
  /// not their number in an incomplete message. Fails like open() and open_control(); the transport
  /// does not listen afterwards.
  virtual Status reopen() = 0;
  /// Prepares for another run: like reopen(), with a new Options::message_max, and traffic() begins
  /// at zero. The control socket and its connections stay open.
  virtual Status reconnect_agents(std::size_t message_max) = 0;

  /// Listens for questions at a Unix path that only this user and root can open. wait() includes
  /// this socket, and the transport deletes the file at the end. A file that a killed process left
  /// is replaced. Fails with Malformed (a path of more than 107 bytes, or of another file),
  /// Unavailable (another process listens there), Missing (folder) or Denied, naming the path; all
  /// else continues to work. No other thread may create files meanwhile.
  virtual Status open_control(const std::string& path) = 0;
  /// Returns the next question without blocking; false if there is none. More than kQuestionMax
  /// bytes close the connection.
  virtual bool receive_control(Received& into) = 0;
  /// Sends the question back with its last frame replaced by the answer. (The frames before belong
  /// to the protocol of the client, such as ZeroMQ's REQ.) Returns false if the client has
  /// disconnected.
  virtual bool answer_control(const Received& question, ByteView answer) = 0;
};

/// The agent's socket: a DEALER for the ROUTER. It reconnects automatically, at the times of
/// dialler.hpp. After a protocol error, however, libzmq gives up silently: this happens if a frame
/// exceeds message_max, or if the port is not a ZeroMQ socket. Therefore call reconnect() if the
/// coordinator has been silent for too long.
class AgentTransport {
 public:
  struct Encryption {
    KeyPair keys;            ///< of the board
    std::string server_key;  ///< the coordinator must prove to own this public key
  };
  struct Options {
    /// "tcp://host:7300", or several addresses of one coordinator, separated by commas. Names are
    /// resolved at each attempt. "": addresses are set by use_found().
    std::string coordinator;
    std::size_t message_max = 0;  ///< as for the coordinator
    int queue_max = 64;
    std::optional<Encryption> encryption = {};
    std::optional<LastRoute> last_route = {};  ///< of an earlier process
    /// If true, messages travel only to and from a coordinator of this user; see socket_owner.hpp.
    bool refuses_strangers = false;
  };
  /// Fails with Malformed. It is no error if the coordinator cannot be reached; see send().
  static Result<std::unique_ptr<AgentTransport>> open(const Options& options);
  virtual ~AgentTransport() = default;  ///< as for the coordinator

  /// Closes the connection, drops queued messages, and connects again. An address from which no
  /// message has come is tried last. A far board does not end its pause for this.
  virtual Status reconnect() = 0;
  virtual bool wait(const Waker& waker, Duration timeout) = 0;  ///< as for the coordinator
  virtual bool receive(Received& into) = 0;                     ///< as for the coordinator
  /// Sends a copy of the frames without blocking. Returns false if there is no connection or its
  /// queue is full: the message is lost and counted. Nothing is queued for a coordinator that is
  /// away, so a hello has to be repeated later. Retries failed and rejected connections after a
  /// while.
  virtual bool send(const std::vector<Bytes>& frames) = 0;
  virtual Traffic traffic() const = 0;
  /// True if there is a connection.
  virtual bool connected() = 0;
  /// True if each address has failed at least once.
  virtual bool has_tried_all() const = 0;
  /// See core/base/far_timers.hpp. It may change with the first answer over a connection.
  virtual bool is_far() const = 0;
  virtual const std::optional<LastRoute>& last_route() const = 0;
  /// Number of connections that have been established.
  virtual std::uint64_t connections() = 0;
  /// Replaces the addresses that were found before. They are tried before those of the options; an
  /// existing connection is kept. Fails with Malformed without a change.
  virtual Status use_found(const std::vector<std::string>& addresses) = 0;
  /// Reason for failed handshakes since the last call. Denied: the coordinator rejects this board's
  /// key. NoCommonGround: it has another key, or only one side uses encryption, or a tunnel
  /// does not reach it; it has closed several handshakes in a row, which does not happen in a
  /// restart. Silent: it accepted the connection, but did not answer in time. Stranger: with
  /// `refuses_strangers`, it is another user's, or the system does not tell whose it is.
  enum class Trouble { None, Denied, NoCommonGround, Silent, Stranger };
  virtual Trouble trouble() = 0;
};

}  // namespace signet

#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// A connected Unix stream socket. Each call returns by its deadline. Not thread-safe.
class LocalConnection {
 public:
  explicit LocalConnection(int descriptor) : fd_(descriptor) {}
  LocalConnection(LocalConnection&& other) noexcept;
  LocalConnection& operator=(LocalConnection&& other) noexcept;
  ~LocalConnection();

  /// Fails like connect(2).
  static Result<LocalConnection> connect(const std::string& path);

  /// Sends `first`, then `second`. Fails with Unavailable if the peer has closed the connection, or
  /// does not receive everything by the deadline.
  Status send(ByteView first, ByteView second, Instant deadline);
  /// Receives bytes until `into` is full. Fails like send().
  Status receive(std::span<std::byte> into, Instant deadline);
  /// True if the peer has closed the connection and everything it sent has been received.
  bool closed() const;

 private:
  int fd_;
};

/// Path for a socket between this process and its children. `name` distinguishes several of them.
/// Removes such sockets of this user if their processes were killed.
std::string private_socket_path(std::string name);
/// Removes those of this process, before it ends without destructors.
void remove_private_sockets();

/// A listening Unix socket. The destructor deletes its file.
class LocalListener {
 public:
  /// Replaces a socket if no process listens there. The owner and group of the socket may connect.
  /// Fails with Unavailable if a process listens there, Denied if the path is another file, or like
  /// bind(2).
  static Result<std::unique_ptr<LocalListener>> open(const std::string& path);
  LocalListener(const LocalListener&) = delete;
  LocalListener& operator=(const LocalListener&) = delete;
  ~LocalListener();

  /// The next connection; none if there is none within `wait`.
  std::optional<LocalConnection> accept(Duration wait);
  const std::string& path() const { return path_; }

 private:
  LocalListener(int descriptor, std::string path) : fd_(descriptor), path_(std::move(path)) {}

  int fd_;
  std::string path_;
};

}  // namespace signet

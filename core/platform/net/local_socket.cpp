#include "core/platform/net/local_socket.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>

#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

#include "core/base/cause.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/control_path.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace local_socket_detail {

constexpr mode_t kOwnerAndGroup = 0660;
constexpr int kWaiting = 4;

Error connection_closed() {
  return {ErrorKind::Unavailable, "closed the connection", Cause::ConnectionClosed};
}

sockaddr_un address_of(const std::string& path) {
  sockaddr_un at = {};
  at.sun_family = AF_UNIX;
  std::memcpy(at.sun_path, path.c_str(), path.size());
  return at;
}

bool fits_address(const std::string& path) {
  return !path.empty() && path.size() < sizeof(sockaddr_un::sun_path);
}

Error too_long(const std::string& path) {
  return Error{ErrorKind::Malformed, "'" + path + "': the path of a socket must have 1 to " +
                                         std::to_string(sizeof(sockaddr_un::sun_path) - 1) +
                                         " bytes; choose another"};
}

/// Returns false if `fd` is not ready by the deadline.
bool wait_for(int fd, short events, Instant deadline) {
  for (;;) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - steady_now()).count();
    pollfd item{fd, events, 0};
    const int ready = ::poll(&item, 1, static_cast<int>(std::clamp<std::int64_t>(left, 0, 60'000)));
    if (ready > 0) return true;
    if (left <= 0 || (ready < 0 && errno != EINTR)) return false;
  }
}

/// Sets `rest` to the bytes of both parts after the first `done`. Returns the number of parts with
/// such bytes.
std::size_t rest_of(ByteView first, ByteView second, std::size_t done, std::array<iovec, 2>& rest) {
  std::size_t parts = 0;
  for (const ByteView part : {first, second}) {
    const std::size_t skipped = std::min(done, part.size());
    done -= skipped;
    if (skipped == part.size()) continue;
    rest[parts++] = {const_cast<std::byte*>(part.data() + skipped), part.size() - skipped};
  }
  return parts;
}

/// Removes a stale socket at `path`.
Status clear_path(const std::string& path) {
  const auto peer = look_for_control(path);
  if (!peer) return peer.error();
  switch (*peer) {
    case ControlPeer::Nothing: return {};
    case ControlPeer::Stale: ::unlink(path.c_str()); return {};
    case ControlPeer::Listening:
      return Error{ErrorKind::Unavailable, path +
                                               ": another process is listening on this socket; "
                                               "each agent needs a socket of its own"};
    case ControlPeer::NoSocket: break;
  }
  return Error{ErrorKind::Denied, path + ": exists and is not a socket; choose another path"};
}

constexpr std::string_view kPrivateBegin = "signet-", kPrivateEnd = ".sock";

/// The process in the name of a private socket; 0 if `name` is of another kind.
pid_t process_of(std::string_view name) {
  if (!name.starts_with(kPrivateBegin) || !name.ends_with(kPrivateEnd)) return 0;
  name.remove_prefix(kPrivateBegin.size());
  const pid_t process = take_from_text<pid_t>(name).value_or(0);
  return name.starts_with('-') && process > 0 ? process : 0;
}

std::string private_folder() {
  const char* own = std::getenv("XDG_RUNTIME_DIR");
  return own == nullptr || *own == '\0' ? "/tmp" : own;
}

/// Whether a private socket of this user remains of a killed process. Containers may share the
/// folder, but not the numbers of processes: somebody may still listen there.
bool is_abandoned(const std::string& path, pid_t process) {
  if (::kill(process, 0) == 0 || errno != ESRCH) return false;
  struct stat about = {};
  if (::lstat(path.c_str(), &about) != 0 || about.st_uid != ::geteuid()) return false;
  const auto peer = look_for_control(path);
  return peer && *peer == ControlPeer::Stale;
}

void remove_private(bool (*unwanted)(const std::string& path, pid_t process)) {
  const std::string folder = private_folder();
  const auto names = names_in(folder, "");
  if (!names) return;
  for (const std::string& name : *names) {
    const std::string path = (std::filesystem::path(folder) / name).string();
    const pid_t process = process_of(name);
    if (process != 0 && unwanted(path, process)) ::unlink(path.c_str());
  }
}

}  // namespace local_socket_detail

using namespace std::chrono_literals;

LocalConnection::LocalConnection(LocalConnection&& other) noexcept
    : fd_(std::exchange(other.fd_, -1)) {}

LocalConnection& LocalConnection::operator=(LocalConnection&& other) noexcept {
  std::swap(fd_, other.fd_);
  return *this;
}

LocalConnection::~LocalConnection() {
  if (fd_ >= 0) ::close(fd_);
}

Result<LocalConnection> LocalConnection::connect(const std::string& path) {
  if (!local_socket_detail::fits_address(path)) return local_socket_detail::too_long(path);
  const int fd = open_stream_socket(AF_UNIX);
  if (fd < 0) return system_error(errno, path, "no socket can be created");
  LocalConnection connection(fd);
  const sockaddr_un at = local_socket_detail::address_of(path);
  if (::connect(fd, reinterpret_cast<const sockaddr*>(&at), sizeof at) != 0)
    return system_error(errno, path, "cannot be connected to");
  return connection;
}

Status LocalConnection::send(ByteView first, ByteView second, Instant deadline) {
  const std::size_t size = first.size() + second.size();
  for (std::size_t done = 0; done < size;) {
    std::array<iovec, 2> rest{};
    msghdr message{};
    message.msg_iov = rest.data();
    message.msg_iovlen = static_cast<decltype(message.msg_iovlen)>(
        local_socket_detail::rest_of(first, second, done, rest));
    const auto sent = ::sendmsg(fd_, &message, MSG_NOSIGNAL);
    if (sent >= 0) {
      done += static_cast<std::size_t>(sent);
    } else if (errno == EAGAIN) {
      if (!local_socket_detail::wait_for(fd_, POLLOUT, deadline))
        return Error{ErrorKind::Unavailable, "did not accept a message in time"};
    } else if (errno != EINTR) {
      return local_socket_detail::connection_closed();
    }
  }
  return {};
}

Status LocalConnection::receive(std::span<std::byte> into, Instant deadline) {
  while (!into.empty()) {
    const auto count = ::recv(fd_, into.data(), into.size(), 0);
    if (count > 0) {
      into = into.subspan(static_cast<std::size_t>(count));
    } else if (count < 0 && errno == EAGAIN) {
      if (!local_socket_detail::wait_for(fd_, POLLIN, deadline))
        return Error{ErrorKind::Unavailable, "did not answer in time", Cause::NoAnswer};
    } else if (count == 0 || errno != EINTR) {
      return local_socket_detail::connection_closed();
    }
  }
  return {};
}

bool LocalConnection::closed() const {
  std::byte next{};
  const auto count = ::recv(fd_, &next, 1, MSG_PEEK | MSG_DONTWAIT);
  return count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR);
}

std::string private_socket_path(std::string name) {
  using namespace local_socket_detail;
  remove_private(is_abandoned);
  return (private_folder() + "/").append(kPrivateBegin) + std::to_string(::getpid()) + "-" +
         name.append(kPrivateEnd);
}

void remove_private_sockets() {
  local_socket_detail::remove_private(
      [](const std::string&, pid_t process) { return process == ::getpid(); });
}

Result<std::unique_ptr<LocalListener>> LocalListener::open(const std::string& path) {
  if (!local_socket_detail::fits_address(path)) return local_socket_detail::too_long(path);
  if (auto cleared = local_socket_detail::clear_path(path); !cleared) return cleared.error();
  const int fd = open_stream_socket(AF_UNIX);
  if (fd < 0) return system_error(errno, path, "no socket can be created");
  const sockaddr_un at = local_socket_detail::address_of(path);
  const bool open = ::bind(fd, reinterpret_cast<const sockaddr*>(&at), sizeof at) == 0 &&
                    ::chmod(path.c_str(), local_socket_detail::kOwnerAndGroup) == 0 &&
                    ::listen(fd, local_socket_detail::kWaiting) == 0;
  if (!open) {
    const int error = errno;
    ::close(fd);
    return system_error(error, path, "cannot be listened at");
  }
  return std::unique_ptr<LocalListener>(new LocalListener(fd, path));
}

LocalListener::~LocalListener() {
  // In this order: once nobody listens there, the path may belong to another process.
  ::unlink(path_.c_str());
  ::close(fd_);
}

std::optional<LocalConnection> LocalListener::accept(Duration wait) {
  if (!local_socket_detail::wait_for(fd_, POLLIN, steady_now() + wait)) return std::nullopt;
  const int fd = accept_stream_socket(fd_);
  if (fd < 0) return std::nullopt;
  return LocalConnection(fd);
}

}  // namespace signet

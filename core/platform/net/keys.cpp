#include "core/platform/net/keys.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

constexpr std::size_t kKeyText = 40;  // Z85 characters for 32 bytes
constexpr std::size_t kKeyFileMax = 4096;
constexpr std::string_view kPublic = "public = ", kSecret = "secret = ";
constexpr const char* kNewKeyRemedy =
    "delete the file and create a new key (for a board, run `signet-agent join` again; for the "
    "coordinator, restart it)";

std::string damaged_key_remedy() {
  return std::string("restore the file from a backup. If you have no backup, ") + kNewKeyRemedy;
}

/// Checks mode and owner before the content is used.
Status check_is_private(const std::string& path) {
  struct stat about = {};
  if (::stat(path.c_str(), &about) != 0) return system_error(errno, path, "cannot be accessed");
  if (!S_ISREG(about.st_mode)) return error_in({path}, ErrorKind::Denied, "is not a regular file");
  if ((about.st_mode & 077U) != 0)
    return error_in(
        {path}, ErrorKind::Denied, "this secret key is accessible to other users",
        "run chmod 600 " + shell_word(path) + ". If the key may have leaked, " + kNewKeyRemedy);
  if (::geteuid() != 0 && about.st_uid != ::geteuid())
    return error_in({path}, ErrorKind::Denied, "belongs to another user",
                    "run Signet as the file's owner, or change the owner with chown");
  return {};
}

/// The remainder of the line that begins with `key`.
std::string value_of(std::string_view text, std::string_view key) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.starts_with(key)) return std::string(line.substr(key.size()));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return "";
}

std::string public_key_of(const std::string& secret) {
  std::array<char, kKeyText + 1> text{};
  return zmq_curve_public(text.data(), secret.c_str()) == 0 ? std::string(text.data()) : "";
}

}  // namespace

void wipe(std::string& secret) {
  secret.resize(secret.capacity());  // within the capacity, so that the text is not moved
  ::sodium_memzero(secret.data(), secret.size());
  secret.clear();
}

KeyPair make_key_pair() {
  std::array<char, kKeyText + 1> public_key{}, secret_key{};
  SIGNET_CHECK(zmq_curve_keypair(public_key.data(), secret_key.data()) == 0,
               "libzmq is built without CURVE; use the system's own");
  KeyPair keys;
  keys.public_key = public_key.data();
  keys.secret_key = secret_key.data();
  ::sodium_memzero(secret_key.data(), secret_key.size());
  return keys;
}

Result<KeyPair> create_key_file(const std::string& path, const std::string& owner) {
  KeyPair keys = make_key_pair();
  std::string text = "# A Signet key pair. Anyone who reads it can impersonate its owner.\n";
  text += std::string(kPublic) + keys.public_key + "\n" + std::string(kSecret);
  text.reserve(text.size() + keys.secret_key.size() + 1);  // reallocations would leave copies
  text += keys.secret_key + "\n";
  const auto created = create_private_file(path, view_bytes(text), owner);
  wipe(text);
  if (!created) return created.error();
  return keys;
}

Result<KeyPair> read_key_file(const std::string& path) {
  if (auto checked = check_is_private(path); !checked) return checked.error();
  auto content = read_file_start(path, kKeyFileMax);
  if (!content) return content.error();
  std::string text = to_text(*content);
  if (!content->empty()) ::sodium_memzero(content->data(), content->size());
  KeyPair keys;
  keys.public_key = value_of(text, kPublic);
  keys.secret_key = value_of(text, kSecret);
  wipe(text);
  if (keys.public_key.size() != kKeyText || keys.secret_key.size() != kKeyText)
    return error_in({path}, ErrorKind::Malformed, "is not a Signet key file", damaged_key_remedy());
  if (public_key_of(keys.secret_key) != keys.public_key)
    return error_in({path}, ErrorKind::Corrupt, "its public and secret keys do not match",
                    damaged_key_remedy());
  return keys;
}

bool is_private_to_another(const std::string& path) {
  struct stat about = {};
  if (::stat(path.c_str(), &about) != 0) return errno == EACCES;
  return ::geteuid() != 0 && about.st_uid != ::geteuid() && (about.st_mode & 077U) == 0;
}

Bytes random_bytes(std::size_t count) {
  Bytes bytes(count);
  const int started = ::sodium_init();
  SIGNET_CHECK(started >= 0, "libsodium starts");
  if (count > 0) ::randombytes_buf(bytes.data(), count);
  return bytes;
}

}  // namespace signet

#pragma once

#include <cstddef>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Overwrites and empties `secret`; the compiler cannot optimise this away.
void wipe(std::string& secret);

/// A key pair of CURVE, ZeroMQ's encryption (rfc.zeromq.org/spec/26): two Curve25519 keys, each as
/// 40 characters of Z85. The secret key proves the ownership of the public key. It is overwritten
/// when the object is destroyed.
struct KeyPair {
  std::string public_key, secret_key;

  KeyPair() = default;
  KeyPair(const KeyPair&) = default;
  KeyPair(KeyPair&&) = default;
  KeyPair& operator=(const KeyPair&) = default;
  KeyPair& operator=(KeyPair&&) = default;
  ~KeyPair() { wipe(secret_key); }
};

KeyPair make_key_pair();

/// Creates a key pair in a new file that only its owner can read. The file is on the disk when this
/// returns. Fails like create_private_file().
Result<KeyPair> create_key_file(const std::string& path, const std::string& owner = {});

/// Fails with Missing; Denied if others than the owner can read or write the file, or if it belongs
/// to another user (root may read all files); Malformed; or Corrupt if the two keys do not belong
/// together. The message names the path and a remedy.
Result<KeyPair> read_key_file(const std::string& path);

/// True if only another user can read the file, so that its content is unknown.
bool is_private_to_another(const std::string& path);

/// Bytes from the system's random generator. Waits for it if the machine has just started.
Bytes random_bytes(std::size_t count);

/// While it exists, the system writes no core dump of this process. On Linux, other processes of
/// the same user cannot read its memory (prctl(2), PR_SET_DUMPABLE).
class NoCoreDumps {
 public:
  NoCoreDumps();
  ~NoCoreDumps();
  NoCoreDumps(const NoCoreDumps&) = delete;
  NoCoreDumps& operator=(const NoCoreDumps&) = delete;
};

}  // namespace signet

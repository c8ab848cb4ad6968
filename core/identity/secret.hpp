#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/bytes.hpp"

namespace signet {

/// Bytes of the secret in a join token. 2^128 values are too many to guess.
inline constexpr std::size_t kSecretBytes = 16;

/// The stored hash of a secret: BLAKE2b with 32 bytes (RFC 7693). The secret cannot be derived from
/// it.
using SecretHash = std::array<std::byte, 32>;
SecretHash hash_secret(ByteView secret);

/// SHA-256 in lower-case hexadecimal digits, as apt lists it.
std::string sha256_text(ByteView bytes);

/// Checksum that detects typing errors.
std::uint32_t checksum(ByteView bytes);

/// True for a public CURVE key as text: 40 characters of Z85 (rfc.zeromq.org/spec/32).
bool is_key(std::string_view text);

}  // namespace signet

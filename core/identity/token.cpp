// Binary format of a token: two unused bytes, server key (40), secret (16), number of
// addresses (1), each address as its length (1) and text, checksum of all preceding bytes (4). The
// text is "signet1" (for version 1) and the bytes in base 32 (RFC 4648, section 6, lower case, no
// padding).
#include "core/identity/token.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/identity/secret.hpp"

namespace signet {

namespace {

constexpr std::string_view kPrefix = "signet", kTokenVersion = "1";
constexpr std::string_view kDigits = "abcdefghijklmnopqrstuvwxyz234567";
constexpr std::size_t kKeyBytes = 40, kSumBytes = 4;

std::string base32(ByteView bytes) {
  std::string text;
  unsigned held = 0, bits = 0;
  for (const std::byte byte : bytes) {
    held = held << 8U | std::to_integer<unsigned>(byte);
    for (bits += 8; bits >= 5; bits -= 5) text += kDigits[held >> (bits - 5) & 31U];
    held &= (1U << bits) - 1;
  }
  if (bits > 0) text += kDigits[held << (5 - bits) & 31U];
  return text;
}

/// Nothing if a character is not a base 32 digit.
std::optional<Bytes> from_base32(std::string_view text) {
  Bytes bytes;
  unsigned held = 0, bits = 0;
  for (const char c : text) {
    const auto digit = kDigits.find(c);
    if (digit == std::string_view::npos) return std::nullopt;
    held = held << 5U | static_cast<unsigned>(digit);
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push_back(static_cast<std::byte>(held >> bits));
    held &= (1U << bits) - 1;
  }
  // Unused bits of the last digit must be 0, so that each token has only one text.
  if (bits >= 5 || held != 0) return std::nullopt;
  return bytes;
}

void append_number(Bytes& bytes, std::uint32_t value, std::size_t size) {
  for (std::size_t i = 0; i < size; ++i)
    bytes.push_back(static_cast<std::byte>(value >> (8 * i) & 0xffU));
}

/// Reads parts from the front of bytes that may be truncated.
class Parts {
 public:
  explicit Parts(ByteView bytes) : rest_(bytes) {}

  ByteView take(std::size_t size) {
    whole_ = whole_ && size <= rest_.size();
    if (!whole_) return {};
    const ByteView part = rest_.first(size);
    rest_ = rest_.subspan(size);
    return part;
  }
  std::uint32_t number(std::size_t size) {
    std::uint32_t value = 0;
    const ByteView part = take(size);
    for (std::size_t i = 0; i < part.size(); ++i)
      value |= std::to_integer<std::uint32_t>(part[i]) << (8 * i);
    return value;
  }
  /// True if nothing was missing and no bytes remain.
  bool whole() const { return whole_ && rest_.empty(); }

 private:
  ByteView rest_;
  bool whole_ = true;
};

Error bad_token(const std::string& what) {
  return {ErrorKind::Malformed, "the join token " + what};
}

/// Removes characters that copying may have added, and those of files from Windows: byte order
/// marks, and the zeros of UTF-16.
std::string tidied(std::string_view text) {
  for (const std::string_view mark : {"\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"})
    if (text.starts_with(mark)) text.remove_prefix(mark.size());
  std::string tidy;
  for (const char c : text.substr(0, kTokenTextMax)) {
    if (c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == '\0') continue;
    tidy += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return tidy;
}

bool is_address(std::string_view text) {
  return text.starts_with("tcp://") &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

Result<JoinToken> read_content(ByteView content) {
  Parts parts(content);
  JoinToken token;
  parts.take(2);
  token.server_key = to_text(parts.take(kKeyBytes));
  token.secret = to_bytes(parts.take(kSecretBytes));
  const std::uint32_t count = parts.number(1);
  for (std::uint32_t i = 0; i < std::min<std::uint32_t>(count, kTokenAddressesMax); ++i)
    token.addresses.push_back(to_text(parts.take(parts.number(1))));
  const bool right = parts.whole() && is_key(token.server_key) && count == token.addresses.size() &&
                     count > 0 && std::ranges::all_of(token.addresses, is_address);
  // The checksum is correct, so the token was not damaged by copying.
  if (!right) return bad_token("was not made by `signet token`");
  return token;
}

}  // namespace

std::string to_text(const JoinToken& token) {
  SIGNET_CHECK(is_key(token.server_key) && token.secret.size() == kSecretBytes &&
                   !token.addresses.empty() && token.addresses.size() <= kTokenAddressesMax,
               "a token has a key, a secret, and 1 to 8 addresses");
  Bytes bytes;
  const auto append = [&bytes](ByteView more) {
    bytes.insert(bytes.end(), more.begin(), more.end());
  };
  append_number(bytes, 1, 2);  // Readers skip these two bytes.
  append(view_bytes(std::string_view(token.server_key)));
  append(token.secret);
  append_number(bytes, static_cast<std::uint32_t>(token.addresses.size()), 1);
  for (const std::string& address : token.addresses) {
    SIGNET_CHECK(address.size() <= kTokenAddressMax, "an address fits into a token");
    append_number(bytes, static_cast<std::uint32_t>(address.size()), 1);
    append(view_bytes(std::string_view(address)));
  }
  append_number(bytes, checksum(bytes), kSumBytes);
  return std::string(kPrefix) + std::string(kTokenVersion) + base32(bytes);
}

Result<JoinToken> parse_token(std::string_view text) {
  const std::string tidy = tidied(text);
  if (!tidy.starts_with(kPrefix) || tidy.size() <= kPrefix.size())
    return bad_token("does not begin with signet1; copy it as `signet token` prints it");
  std::string_view rest = std::string_view(tidy).substr(kPrefix.size());
  if (!rest.starts_with(kTokenVersion))
    return bad_token("has an unsupported version; use the same release as the coordinator");
  const auto bytes = from_base32(rest.substr(kTokenVersion.size()));
  const std::string damaged = "is damaged: a part is missing or wrong; copy all of it again";
  if (!bytes || bytes->size() < kSumBytes) return bad_token(damaged);
  const ByteView content = ByteView(*bytes).first(bytes->size() - kSumBytes);
  if (Parts(ByteView(*bytes).last(kSumBytes)).number(kSumBytes) != checksum(content))
    return bad_token(damaged);
  return read_content(content);
}

}  // namespace signet

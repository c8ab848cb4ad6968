#include "core/wire/upkeep_messages.hpp"

#include <algorithm>
#include <compare>
#include <utility>

namespace signet {
namespace {

constexpr std::string_view kDigits = "0123456789";

std::string_view take_start(std::string_view& text, std::size_t length) {
  const std::string_view start = text.substr(0, length);
  text.remove_prefix(start.size());
  return start;
}

/// A tilde comes before the end of the text, and letters come before all other characters.
int rank_at(std::string_view text, std::size_t i) {
  constexpr int kAfterLetters = 256;
  if (i >= text.size()) return 0;
  if (text[i] == '~') return -1;
  const bool is_letter = (text[i] >= 'a' && text[i] <= 'z') || (text[i] >= 'A' && text[i] <= 'Z');
  return text[i] + (is_letter ? 0 : kAfterLetters);
}

/// A pair that orders numbers of any length.
std::pair<std::size_t, std::string_view> take_number(std::string_view& text) {
  take_start(text, text.find_first_not_of('0'));
  const std::string_view digits = take_start(text, text.find_first_not_of(kDigits));
  return {digits.size(), digits};
}

}  // namespace

std::uint64_t total_bytes(const UpgradeFiles& files) {
  std::uint64_t sum = 0;
  for (const UpgradeFile& file : files) sum += file.bytes;
  return sum;
}

bool are_within_limits(const UpgradeFiles& files) {
  return std::ranges::equal(files, kUpgradeFileBytesMax, [](const UpgradeFile& file, auto most) {
    return file.bytes > 0 && file.bytes <= most;
  });
}

bool is_package_word(std::string_view text) {
  constexpr std::size_t kBytesMax = 64;
  return text.size() <= kBytesMax && text.find_first_not_of(
                                         "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                         "0123456789.+~:-") == std::string_view::npos;
}

// Section 5.6.12 of Debian's policy, for versions without an epoch or a revision.
bool is_later_version(std::string_view version, std::string_view other) {
  while (!version.empty() || !other.empty()) {
    const std::string_view text = take_start(version, version.find_first_of(kDigits));
    const std::string_view other_text = take_start(other, other.find_first_of(kDigits));
    for (std::size_t i = 0; i < std::max(text.size(), other_text.size()); ++i)
      if (rank_at(text, i) != rank_at(other_text, i))
        return rank_at(text, i) > rank_at(other_text, i);
    if (const auto order = take_number(version) <=> take_number(other); std::is_neq(order))
      return std::is_gt(order);
  }
  return false;
}

std::string_view release_of(std::string_view version) {
  return version.substr(0, version.find('.', version.find('.') + 1));
}

std::string signing_key_in(std::string_view armored_key) {
  constexpr std::string_view kComment = "\nComment: ";
  const std::size_t at = armored_key.find(kComment);
  if (at == std::string_view::npos) return "";
  std::string_view rest = armored_key.substr(at + kComment.size());
  const std::string_view word = take_start(rest, rest.find_first_not_of("0123456789ABCDEF"));
  return is_package_word(word) ? std::string(word) : "";
}

}  // namespace signet

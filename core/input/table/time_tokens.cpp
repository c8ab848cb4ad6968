#include "core/input/table/time_tokens.hpp"

#include <algorithm>
#include <cstdint>

namespace signet {
namespace time_tokens_detail {

enum class Kind { Other, Digits, Letters };

Kind kind_of(char c) {
  if (c >= '0' && c <= '9') return Kind::Digits;
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ? Kind::Letters : Kind::Other;
}

}  // namespace time_tokens_detail

bool TimeToken::is_word() const {
  return time_tokens_detail::kind_of(text[0]) == time_tokens_detail::Kind::Letters;
}

bool TimeToken::begins(std::string_view letters) const {
  const auto lower = [](char c) { return static_cast<char>(c | 0x20); };
  return text.size() >= letters.size() &&
         std::ranges::equal(text.substr(0, letters.size()), letters, {}, lower);
}

TimeTokenList::TimeTokenList(std::string_view text) {
  using time_tokens_detail::Kind;
  using time_tokens_detail::kind_of;
  constexpr std::ptrdiff_t digits_max = 8;
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end;) {
    const char* const first = at;
    const Kind kind = kind_of(*at);
    std::uint32_t number = 0;
    if (kind == Kind::Digits) {
      for (; at != end && kind_of(*at) == kind; ++at)
        number = 10 * number + static_cast<std::uint32_t>(*at - '0');
    } else if (kind == Kind::Letters) {
      while (at != end && kind_of(*at) == kind) ++at;
    } else if (std::string_view(at, end).starts_with("\xE2\x80\xAF")) {
      at += 3;  // JavaScript writes a narrow space before AM and PM.
      continue;
    } else if (*at++ == ' ') {
      continue;
    }
    valid_ = count_ < tokens_.size();
    if (!valid_) return;
    const bool is_number = kind == Kind::Digits && at - first <= digits_max;
    tokens_[count_++] = {{first, at}, is_number ? static_cast<int>(number) : -1};
  }
}

}  // namespace signet

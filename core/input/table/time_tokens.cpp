#include "core/input/table/time_tokens.hpp"

#include <algorithm>

#include "core/base/from_text.hpp"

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
  while (!text.empty() && valid_) {
    // JavaScript writes a narrow space before AM and PM.
    if (text.starts_with("\xE2\x80\xAF")) {
      text.remove_prefix(3);
      continue;
    }
    const Kind kind = kind_of(text[0]);
    std::size_t size = 1;
    while (kind != Kind::Other && size < text.size() && kind_of(text[size]) == kind) ++size;
    if (text[0] != ' ') add(text.substr(0, size));
    text.remove_prefix(size);
  }
}

void TimeTokenList::add(std::string_view text) {
  constexpr std::size_t digits_max = 8;
  valid_ = count_ < tokens_.size();
  if (!valid_) return;
  TimeToken& token = tokens_[count_++];
  token.text = text;
  if (token.is_digits() && text.size() <= digits_max)
    token.number = from_text<decltype(token.number)>(text).value_or(token.number);
}

}  // namespace signet

#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace signet {

/// A part of a written time: digits, letters, or another character.
struct TimeToken {
  std::string_view text;
  int number = -1;  ///< -1: no digits, or more than eight

  bool is(char c) const { return text.size() == 1 && text[0] == c; }
  bool is_digits() const { return text[0] >= '0' && text[0] <= '9'; }
  bool is_number(std::size_t digits_min, std::size_t digits_max) const {
    return number >= 0 && text.size() >= digits_min && text.size() <= digits_max;
  }
  bool is_word() const;
  /// True if the word begins with these lower-case letters.
  bool begins(std::string_view letters) const;
};

using TimeTokens = std::span<const TimeToken>;

/// The tokens of a text, without spaces. Invalid if there are more than a time can have.
class TimeTokenList {
 public:
  explicit TimeTokenList(std::string_view text);

  TimeTokens all() const { return std::span(tokens_).first(count_); }
  bool valid() const { return valid_; }

 private:
  std::array<TimeToken, 20> tokens_{};
  std::size_t count_ = 0;
  bool valid_ = true;
};

}  // namespace signet

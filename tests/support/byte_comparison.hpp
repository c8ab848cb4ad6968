// What Catch2 prints for bytes and long texts: their sizes and first difference, not their
// contents. Include it through catch.hpp.
#pragma once

#include <algorithm>
#include <cstddef>
#include <ostream>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace signet::test {

/// The size, and up to 16 bytes from `first` on; those that are not printable as \xNN.
inline std::string describe_bytes(std::span<const std::byte> bytes, std::size_t first = 0) {
  constexpr std::size_t kShown = 16;
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text = std::to_string(bytes.size()) + " bytes \"" + (first > 0 ? "..." : "");
  for (const std::byte byte : bytes.subspan(first, std::min(kShown, bytes.size() - first))) {
    const auto code = std::to_integer<std::size_t>(byte);
    const bool is_printable = code >= ' ' && code <= '~';
    text += is_printable ? std::string(1, static_cast<char>(code))
                         : std::string{'\\', 'x', kDigits[code / 16], kDigits[code % 16]};
  }
  return text + (bytes.size() - first > kShown ? "...\"" : "\"");
}

/// False for a text that would flood or confuse a terminal.
inline bool suits_terminal(std::string_view text) {
  constexpr std::size_t kSizeMax = 4096;
  return text.size() <= kSizeMax && std::ranges::none_of(text, [](unsigned char c) {
           return c < ' ' && c != '\n' && c != '\r' && c != '\t';
         });
}

inline std::string describe_comparison(std::span<const std::byte> left, const std::string& sign,
                                       std::span<const std::byte> right) {
  const auto [in_left, in_right] = std::ranges::mismatch(left, right);
  if (in_left == left.end() && in_right == right.end())
    return describe_bytes(left) + " " + sign + " the same bytes";
  const auto first = static_cast<std::size_t>(in_left - left.begin());
  return describe_bytes(left, first) + " " + sign + " " + describe_bytes(right, first) +
         ", which first differ at byte " + std::to_string(first);
}

template <typename T>
concept ByteString = std::is_same_v<std::remove_cvref_t<T>, std::vector<std::byte>> ||
                     std::is_same_v<std::remove_cvref_t<T>, std::string>;

}  // namespace signet::test

namespace Catch {

/// For bytes inside other values.
template <>
struct StringMaker<std::vector<std::byte>> {
  static std::string convert(const std::vector<std::byte>& bytes) {
    return signet::test::describe_bytes(bytes);
  }
};

// The base class has no virtual destructor in Catch2 3.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wnon-virtual-dtor"

/// A StringMaker sees only one side of a comparison.
template <signet::test::ByteString Left, signet::test::ByteString Right>
class BinaryExpr<Left, Right> : public ITransientExpression {
 public:
  BinaryExpr(bool result, Left left, StringRef sign, Right right)
      : ITransientExpression(true, result), left_(left), sign_(sign), right_(right) {}

  void streamReconstructedExpression(std::ostream& out) const override {
    using namespace signet::test;
    if constexpr (std::is_same_v<std::remove_cvref_t<Left>, std::string>)
      if (suits_terminal(left_) && suits_terminal(right_))
        return formatReconstructedExpression(out, Detail::stringify(left_), sign_,
                                             Detail::stringify(right_));
    out << describe_comparison(std::as_bytes(std::span(left_)), std::string(sign_),
                               std::as_bytes(std::span(right_)));
  }

 private:
  Left left_;
  StringRef sign_;
  Right right_;
};

#pragma GCC diagnostic pop

}  // namespace Catch

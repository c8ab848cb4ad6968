#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/bytes.hpp"

namespace signet {

/// Appends texts, and integers or enums with seven bits to a byte.
class CompactWriter {
 public:
  explicit CompactWriter(std::string& bytes) : bytes_(bytes) {}

  template <typename T>
  void operator()(const T& field) {
    if constexpr (std::is_class_v<T>) {
      (*this)(field.size());
      bytes_ += field;
    } else if constexpr (std::is_same_v<T, std::int32_t>) {
      (*this)(static_cast<std::uint32_t>(field));
    } else {
      auto rest = static_cast<std::uint64_t>(field);
      for (; rest >= 128; rest /= 128) bytes_ += static_cast<char>(rest % 128 + 128);
      bytes_ += static_cast<char>(rest);
    }
  }

  /// Writes and returns whether there is a value.
  template <typename T>
  bool has(const std::optional<T>& field) {
    (*this)(field.has_value());
    return field.has_value();
  }

  /// Without their number.
  void floats(std::span<const float> values) {
    if (!values.empty())
      bytes_.append(reinterpret_cast<const char*>(values.data()), values.size_bytes());
  }

 private:
  std::string& bytes_;
};

/// Reads what the same calls of a CompactWriter wrote. Fields are meaningless unless is_valid().
class CompactReader {
 public:
  explicit CompactReader(ByteView bytes) : rest_(bytes) {}

  bool is_valid() const { return is_valid_; }
  bool at_end() const { return rest_.empty(); }

  std::uint64_t number() {
    std::uint64_t sum = 0;
    for (unsigned shift = 0; shift < 64 && !at_end(); shift += 7) {
      const auto byte = static_cast<std::uint64_t>(take(1)[0]);
      sum |= byte % 128 << shift;
      if (byte < 128) return sum;
    }
    is_valid_ = false;
    return 0;
  }

  /// The number of following items, each of at least a byte.
  std::size_t count() {
    const std::uint64_t items = number();
    is_valid_ = is_valid_ && items <= rest_.size();
    return is_valid_ ? static_cast<std::size_t>(items) : 0;
  }

  template <typename T>
  void operator()(T& field) {
    if constexpr (std::is_class_v<T>) {
      const ByteView text = take(count());
      field = std::string_view(reinterpret_cast<const char*>(text.data()), text.size());
    } else {
      field = static_cast<T>(number());
    }
  }

  template <typename T>
  bool has(std::optional<T>& field) {
    field.reset();
    if (number() != 0) field.emplace();
    return field.has_value();
  }

  void floats(std::span<float> values) {
    is_valid_ = is_valid_ && values.size_bytes() <= rest_.size();
    if (is_valid_ && !values.empty())
      std::memcpy(values.data(), take(values.size_bytes()).data(), values.size_bytes());
  }

 private:
  ByteView take(std::size_t size) { return std::exchange(rest_, rest_.subspan(size)).first(size); }

  ByteView rest_;
  bool is_valid_ = true;
};

}  // namespace signet

#pragma once

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/from_text.hpp"
#include "core/base/json.hpp"
#include "core/base/result.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/model/file/safetensors.hpp"

namespace signet {

/// Reads values from the metadata of a model file, and keeps the first error.
class CardReader {
 public:
  explicit CardReader(const Metadata& metadata) : metadata_(metadata) {}

  const std::optional<Error>& error() const { return error_; }
  void refuse(Error error) {
    if (!error_) error_ = std::move(error);
  }
  void malformed(std::string_view key, const std::string& what,
                 ErrorKind kind = ErrorKind::Malformed) {
    const std::string remedy = "update Signet, or copy the file again";
    Error error{kind, "the model's metadata: " + std::string(key) + ": " + what +
                          "; the file is from a newer version or damaged; " + remedy};
    error.remedy = remedy;
    refuse(std::move(error));
  }

  const std::string* find(std::string_view key) const {
    const auto found = std::ranges::find(metadata_, key, &Metadata::value_type::first);
    return found == metadata_.end() ? nullptr : &found->second;
  }
  std::string text(std::string_view key) const {
    const std::string* found = find(key);
    return found == nullptr ? std::string() : *found;
  }
  /// Has none of the JSON types if the key does not exist or is no JSON.
  Json json(std::string_view key) const { return parse_json(text(key)); }

  /// A JSON list; empty if the key does not exist.
  Json list(std::string_view key) {
    Json parsed = json(key);
    if (parsed.is_array()) return parsed;
    if (find(key) != nullptr) malformed(key, "is not a JSON list");
    return Json::array();
  }

  std::vector<std::string> names(std::string_view key, const Json& json) {
    if (json.is_array() && std::all_of(json.begin(), json.end(), std::mem_fn(&Json::is_string)))
      return json.get<std::vector<std::string>>();
    malformed(key, "is not a JSON list of strings");
    return {};
  }
  std::vector<std::string> names(std::string_view key) { return names(key, list(key)); }

  /// The position of `text` in `words`.
  std::optional<std::size_t> word(std::string_view key, const std::string& text,
                                  std::span<const std::string> words) {
    const auto found = std::ranges::find(words, text);
    if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
    std::string known;
    for (const std::string& each : words) known += (known.empty() ? "" : ", ") + each;
    malformed(key, "is " + quoted_text(text) + ", but this version only knows " + known);
    return std::nullopt;
  }
  /// True if the key exists; it has only one word.
  bool has_word(std::string_view key, const std::string& only) {
    return find(key) != nullptr && word(key, text(key), {&only, 1}).has_value();
  }

  std::vector<float> numbers(std::string_view key) {
    std::vector<float> numbers;
    for (const Json& number : list(key)) {
      const float value = number.is_number() ? number.get<float>() : NAN;
      if (!std::isfinite(value)) malformed(key, "must contain only finite numbers");
      numbers.push_back(value);
    }
    return numbers;
  }

  /// An integer in [low, high].
  std::size_t size(std::string_view key, const Json& json, std::size_t low, std::size_t high) {
    if (json.is_number_unsigned()) {
      const auto value = json.get<std::uint64_t>();
      if (value >= low && value <= high) return static_cast<std::size_t>(value);
    }
    malformed(key, "is not an integer from " + std::to_string(low) + " to " + std::to_string(high));
    return low;
  }

  /// An integer as plain text; 0 if the key does not exist.
  std::uint64_t count(std::string_view key) {
    const std::string* found = find(key);
    if (found == nullptr) return 0;
    const auto value = from_text<std::uint64_t>(*found);
    if (!value) malformed(key, "is not an integer");
    return value.value_or(0);
  }

 private:
  const Metadata& metadata_;
  std::optional<Error> error_;
};

}  // namespace signet

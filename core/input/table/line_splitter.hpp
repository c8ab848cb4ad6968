#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "core/input/bytes/file_text.hpp"

namespace signet {

/// Turns the bytes of a growing file into complete lines of text, each with "\n" at its end. Zero
/// bytes, which a power cut or a truncation leaves in a file, are removed.
class LineSplitter {
 public:
  /// A longer line is replaced by an empty one.
  static constexpr std::size_t kLineBytesMax = std::size_t{1} << 20;

  /// `encoding` is that of TextDecoder. The lines are in UTF-8.
  explicit LineSplitter(std::string encoding = "") : decoder_(std::move(encoding)) {}

  /// The lines that end in `bytes`. Fails like TextDecoder.
  Result<std::string> add(std::string_view bytes);
  /// Number of lines that were too long.
  std::size_t dropped() const { return dropped_; }

 private:
  TextDecoder decoder_;
  std::string line_;  // has not ended yet
  bool after_return_ = false, too_long_ = false;
  std::size_t dropped_ = 0;
};

/// True for a line with text but no number or time, such as a header or a title.
bool is_heading(std::string_view line);

}  // namespace signet

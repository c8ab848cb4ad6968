#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace signet {

/// The last line with text of an output that arrives in pieces. Control characters are removed, and
/// long lines are cut.
class LastLine {
 public:
  static constexpr std::size_t kBytesMax = 300;

  void add(std::string_view piece);
  const std::string& text() const { return current_.empty() ? previous_ : current_; }

 private:
  std::string current_, previous_;
};

}  // namespace signet

#include "core/config/document_text.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/bytes/file_text.hpp"

namespace signet::config {

namespace document_text_detail {

constexpr std::string_view kNoBreakSpace = "\xC2\xA0";

/// toml++ limits nested values, but overflows the stack with nested keys.
constexpr std::size_t kKeyPartsMax = 16;

/// Goes through TOML as far as it takes to tell strings and comments from the rest.
class Walk {
 public:
  explicit Walk(std::string text) : text_(std::move(text)) {}

  Result<std::string> clean() && {
    while (at_ < text_.size()) {
      const char c = text_[at_];
      dots_ = c == '.' ? dots_ + 1 : c == '\n' || c == '=' || c == ',' ? 0 : dots_;
      if (dots_ == kKeyPartsMax)
        return Error{ErrorKind::Malformed,
                     std::to_string(std::ranges::count(out_, '\n') + 1) + ": a key has more than " +
                         std::to_string(kKeyPartsMax) +
                         " dotted parts, which is the limit; correct the key"};
      if (c == '#') {
        take_comment();
      } else if (c == '"' || c == '\'') {
        take_string(c);
      } else if (rest().starts_with(kNoBreakSpace)) {
        out_ += ' ';
        at_ += kNoBreakSpace.size();
      } else {
        copy(1);
      }
    }
    return std::move(out_);
  }

 private:
  std::string_view rest() const { return std::string_view(text_).substr(at_); }
  void copy(std::size_t count) {
    out_ += rest().substr(0, count);
    at_ += std::min(count, text_.size() - at_);
  }

  void take_comment() {
    const std::string_view comment = rest().substr(0, rest().find('\n'));
    out_ += as_utf8(comment, "?");
    at_ += comment.size();
  }

  /// A string that is not closed goes on to the end of its line, or of the text.
  void take_string(char quote) {
    const std::string three(3, quote);
    const bool several_lines = rest().starts_with(three);
    const std::string end = several_lines ? three : std::string(1, quote);
    copy(end.size());
    while (at_ < text_.size() && !rest().starts_with(end)) {
      if (!several_lines && text_[at_] == '\n') return;
      copy(quote == '"' && text_[at_] == '\\' ? 2 : 1);
    }
    copy(end.size());
    // A string of several lines may end with quotes of its own.
    while (several_lines && rest().starts_with(quote)) copy(1);
  }

  std::string text_, out_;
  std::size_t at_ = 0, dots_ = 0;
};

}  // namespace document_text_detail

Result<std::string> document_text(std::string_view bytes) {
  auto text = decoded_text(view_bytes(bytes));
  if (!text) return with_prefix("1: ", text.error());
  if (!text->contains('\n')) std::ranges::replace(*text, '\r', '\n');
  return document_text_detail::Walk(*std::move(text)).clean();
}

}  // namespace signet::config

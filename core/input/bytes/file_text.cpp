#include "core/input/bytes/file_text.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>

#include <iconv.h>

#include "core/base/error.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace file_text_detail {

using namespace std::string_view_literals;

struct ByteOrderMark {
  std::string_view bytes;
  const char* encoding;
};

/// A mark precedes those with which it begins.
constexpr std::array kMarks{
    ByteOrderMark{"\xEF\xBB\xBF", ""}, ByteOrderMark{"\xFF\xFE\0\0"sv, "UTF-32LE"},
    ByteOrderMark{"\0\0\xFE\xFF"sv, "UTF-32BE"}, ByteOrderMark{"\xFF\xFE", "UTF-16LE"},
    ByteOrderMark{"\xFE\xFF", "UTF-16BE"}};

constexpr char kInvalidByte = '\xFF';  // No UTF-8 has it.

bool is_incomplete_mark(std::string_view bytes) {
  return std::ranges::any_of(kMarks, [&](const ByteOrderMark& mark) {
    return bytes.size() < mark.bytes.size() && mark.bytes.starts_with(bytes);
  });
}

/// Null if the name is unknown. iconv would take "" for the locale's encoding, and a slash for the
/// start of options.
std::shared_ptr<void> open_converter(const std::string& name) {
  if (name.empty() || name.find_first_of("/\0"sv) != std::string::npos) return nullptr;
  iconv_t converter = iconv_open("UTF-8", name.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return nullptr;
  return {converter, iconv_close};
}

/// Four zero bytes are four characters in most encodings, two in UTF-16, and one in UTF-32.
std::size_t unit_bytes_of(const std::string& name) {
  std::array<char, 4> zeros{}, converted{};
  char *from = zeros.data(), *to = converted.data();
  std::size_t left = zeros.size(), room = converted.size();
  iconv(static_cast<iconv_t>(open_converter(name).get()), &from, &left, &to, &room);
  return room < converted.size() ? zeros.size() / (converted.size() - room) : 1;
}

/// True if zero bytes alternate with others in the first line, or right after it. A power cut
/// leaves zeros too, but in a row.
bool has_zeros_of_utf16(std::string_view text) {
  constexpr std::size_t length = 8;
  const std::size_t line_bytes = std::min(text.find_first_of("\r\n"), text.size());
  text = text.substr(0, line_bytes + length);
  std::size_t alternating = 1;
  for (std::size_t i = 1; i < text.size() && alternating < length; ++i)
    alternating = (text[i] == '\0') != (text[i - 1] == '\0') ? alternating + 1 : 1;
  return alternating == length;
}

std::string both_remedies(const std::string& example) {
  return "save the file as UTF-8, or name its encoding, such as " + example +
         ", with `signet set BOARD data.encoding`, or with --encoding";
}

}  // namespace file_text_detail

Status TextDecoder::begin() {
  using namespace file_text_detail;
  const auto* mark = std::ranges::find_if(
      kMarks, [this](const ByteOrderMark& each) { return rest_.starts_with(each.bytes); });
  if (mark != kMarks.end()) {
    encoding_ = mark->encoding;
    rest_.erase(0, mark->bytes.size());
  }
  if (encoding_.empty()) return {};
  converter_ = open_converter(encoding_);
  if (!converter_)
    return make_error(ErrorKind::Mismatch,
                      "this system cannot convert from the encoding " + quoted_text(encoding_),
                      "save the file as UTF-8, or use a name that `iconv -l` lists",
                      Cause::InvalidText);
  unit_bytes_ = unit_bytes_of(encoding_);
  return {};
}

void TextDecoder::convert(bool is_last, std::string& text) {
  const auto converter = static_cast<iconv_t>(converter_.get());
  char* from = rest_.data();
  std::size_t left = rest_.size();
  // Returns errno, or 0. Without input, iconv gives up a letter that it has held back for a mark.
  const auto step = [&](char** input) {
    std::array<char, 16384> buffer;
    char* to = buffer.data();
    std::size_t room = buffer.size();
    const int code = iconv(converter, input, &left, &to, &room) == SIZE_MAX ? errno : 0;
    text.append(buffer.data(), to);
    return code;
  };
  for (int code = step(&from); code == E2BIG || code == EILSEQ; code = step(&from)) {
    if (code == E2BIG) continue;
    text += file_text_detail::kInvalidByte;
    const std::size_t skipped = std::min(unit_bytes_, left);
    from += skipped;
    left -= skipped;
  }
  rest_.erase(0, rest_.size() - left);
  if (is_last) step(nullptr);
}

Status TextDecoder::append(ByteView piece, std::string& text) {
  using namespace file_text_detail;
  const std::string_view bytes(reinterpret_cast<const char*>(piece.data()), piece.size());
  if (!status_) return status_;
  if (begun_ && !converter_) {
    text += bytes;
    return {};
  }
  rest_ += bytes;
  if (!begun_ && !piece.empty() && is_incomplete_mark(rest_)) return {};
  const bool is_first = !std::exchange(begun_, true);
  if (is_first) status_ = begin();
  if (!status_) return status_;
  const std::size_t before = text.size();
  if (converter_) {
    convert(piece.empty(), text);
  } else {
    text += std::exchange(rest_, {});
  }
  if (is_first && has_zeros_of_utf16(std::string_view(text).substr(before))) {
    text.resize(before);
    status_ = make_error(ErrorKind::Malformed,
                         "the text has the zero bytes of UTF-16, but no byte order mark",
                         both_remedies("utf-16le"), Cause::InvalidText);
  }
  return status_;
}

Result<std::string> decoded_text(ByteView bytes) {
  TextDecoder decoder;
  std::string text;
  for (const ByteView piece : {bytes, ByteView()})
    if (auto added = decoder.append(piece, text); !added) return needing_utf8(added.error());
  return text;
}

bool is_known_encoding(std::string_view name) {
  return file_text_detail::open_converter(std::string(name)) != nullptr;
}

Error invalid_text(std::string_view what, std::string_view text, const std::string& encoding) {
  return make_error(ErrorKind::Malformed,
                    std::string(what) + " " + quoted_text(text) + " is not valid " +
                        (encoding.empty() ? "UTF-8" : printable(encoding)),
                    file_text_detail::both_remedies("windows-1252"), Cause::InvalidText);
}

Error needing_utf8(Error error) {
  if (error.cause != Cause::InvalidText) return error;
  return with_remedy(without_remedy(std::move(error)), "save the file as UTF-8");
}

std::string_view trimmed(std::string_view text) {
  const auto is_visible = [](char c) { return c > ' ' && c <= '~'; };
  if (text.empty() || (is_visible(text.front()) && is_visible(text.back()))) return text;
  for (std::size_t before = 0; std::exchange(before, text.size()) != text.size();)
    for (const std::string_view space :
         {" ", "\t", "\r", "\n", "\xC2\xA0", "\xE2\x80\x8B", "\xEF\xBB\xBF"}) {
      if (text.starts_with(space)) text.remove_prefix(space.size());
      if (text.ends_with(space)) text.remove_suffix(space.size());
    }
  return text;
}

}  // namespace signet

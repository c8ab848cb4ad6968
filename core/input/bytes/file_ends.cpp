#include "core/input/bytes/file_ends.hpp"

#include <algorithm>
#include <utility>

#include "core/input/bytes/byte_stream.hpp"

namespace signet {
namespace {

constexpr std::size_t kHeadBytesMax = std::size_t{1} << 18, kEndsBytesMax = 16 * kHeadBytesMax;

/// Erases whole lines between the first and the last ones. Returns their place and length.
std::pair<std::size_t, std::size_t> erase_middle(std::string& text, std::size_t lines) {
  const char end = text.contains('\n') ? '\n' : '\r';
  std::size_t head = 0, tail = text.size();
  for (std::size_t i = 0; i < lines && head < kHeadBytesMax; ++i)
    if (head = text.find(end, head) + 1; head == 0) return {};
  for (std::size_t i = 0; i <= lines / 4; ++i)
    if (tail = text.rfind(end, tail - 1); tail < head) return {};
  text.erase(head, tail + 1 - head);
  return {head, tail + 1 - head};
}

/// Empty if the file has to be read from its start.
std::string seek_ends(const OpenedFile& file, std::size_t lines) {
  for (std::size_t count = 64 * lines;
       2 * count < std::min<std::uint64_t>(file.size, kEndsBytesMax); count *= 4) {
    const auto head = file.read_at(0, count), tail = file.read_at(file.size - count / 2, count / 2);
    if (!head || !tail || is_gzip(*head)) break;
    std::string text = to_text(*head) + to_text(*tail);
    const auto [from, length] = erase_middle(text, lines);
    if (from <= head->size() && from + length > head->size()) return text;
  }
  return "";
}

}  // namespace

Result<Bytes> read_ends(const std::string& path, const DataFiles& files, std::size_t lines) {
  const auto file = files.open ? files.open(path) : OpenedFile();
  std::string text = file && file->read_at ? seek_ends(*file, lines) : "";
  if (!text.empty()) return to_bytes(view_bytes(text));
  for (auto bytes = ByteStream::open(path, files); text.size() <= kEndsBytesMax;) {
    const auto piece = bytes ? bytes->next() : bytes.error();
    if (!piece) return piece.error();
    if (piece->empty()) return to_bytes(view_bytes(text));
    erase_middle(text += to_text(*piece), lines);
  }
  return Error{ErrorKind::Full, path + ": the lines are too long"};
}

}  // namespace signet

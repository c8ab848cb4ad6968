#include "coordinator/page/compressed.hpp"

#include <algorithm>

#include <zlib.h>

#include "core/base/check.hpp"

namespace signet {

std::string compressed(std::string_view text) {
  constexpr int kGzip = 16, kWindowBits = 15, kMemoryLevel = 8, kLevel = 4;
  z_stream stream{};
  SIGNET_CHECK(deflateInit2(&stream, kLevel, Z_DEFLATED, kGzip + kWindowBits, kMemoryLevel,
                            Z_DEFAULT_STRATEGY) == Z_OK,
               "zlib has the memory that it needs");
  std::string packed(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
  std::string copy(text);  // zlib requires a mutable pointer, but does not write to it
  stream.next_in = reinterpret_cast<Bytef*>(copy.data());
  stream.avail_in = static_cast<uInt>(copy.size());
  stream.next_out = reinterpret_cast<Bytef*>(packed.data());
  stream.avail_out = static_cast<uInt>(packed.size());
  const int ended = deflate(&stream, Z_FINISH);
  packed.resize(stream.total_out);
  deflateEnd(&stream);
  SIGNET_CHECK(ended == Z_STREAM_END, "deflateBound() leaves room for all");
  return packed;
}

bool accepts_gzip(std::string_view accepted) {
  std::string text;
  for (const char c : accepted)
    if (c != ' ' && c != '\t') text += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  bool any = false;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view entry = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(rest.size(), entry.size() + 1));
    const std::size_t weight = entry.find(";q=");
    const bool wanted = weight == std::string_view::npos ||
                        entry.find_first_not_of("0.", weight + 3) != std::string_view::npos;
    const std::string_view coding = entry.substr(0, entry.find(';'));
    if (coding == "gzip" || coding == "x-gzip") return wanted;
    if (coding == "*") any = wanted;
  }
  return any;
}

}  // namespace signet

#include "core/input/bytes/byte_stream.hpp"

#include <algorithm>

#include "core/base/error.hpp"

namespace signet {
namespace {

Result<OpenedFile> open_pieces(const std::string& path, const DataFiles& files) {
  if (files.open) return files.open(path);
  auto bytes = files.read(path);
  if (!bytes) return bytes.error();
  return OpenedFile{bytes->size(),
                    [all = *std::move(bytes)]() mutable { return Result(std::exchange(all, {})); }};
}

}  // namespace

Error missing_file(const std::string& path) {
  return make_error(ErrorKind::Missing,
                    "no file " + path + (path.ends_with(".gz") ? "" : " or " + path + ".gz"),
                    "put the data there, or correct the path");
}

Result<ByteStream> ByteStream::open(const std::string& path, const DataFiles& files) {
  std::string name = path;
  auto file = open_pieces(name, files);
  if (!file && file.error().kind == ErrorKind::Missing && !path.ends_with(".gz")) {
    name += ".gz";
    file = open_pieces(name, files);
  }
  if (!file) return file.error().kind == ErrorKind::Missing ? missing_file(path) : file.error();
  ByteStream stream(name == "-" ? "standard input" : name, *std::move(file));
  if (auto begun = stream.read_start(); !begun) return begun.error();
  if (!is_gzip(stream.first_)) return stream;
  stream.gunzipper_ = std::make_unique<Gunzipper>(stream.name_);
  stream.packed_ = std::exchange(stream.first_, {});
  if (auto begun = stream.read_start(); !begun) return begun.error();
  return stream;
}

Status ByteStream::read_start() {
  constexpr std::size_t enough = 16;
  while (first_.size() < enough) {
    // A pipe may have sent a complete, short table.
    if (std::ranges::count(start(), '\n') > 1 && start()[0] != '\x89' && waits()) break;
    auto piece = gunzipper_ ? expand() : read();
    if (!piece) return piece.error();
    if (piece->empty()) break;
    piece->insert(piece->begin(), first_.begin(), first_.end());
    first_ = *std::move(piece);
  }
  return {};
}

Result<Bytes> ByteStream::read() {
  if (ended_) return Bytes();
  auto piece = file_.next();
  ended_ = !piece || piece->empty();
  if (piece) read_ += piece->size();
  return piece;
}

Result<Bytes> ByteStream::expand() {
  while (true) {
    if (used_ == packed_.size()) {
      auto more = read();
      if (!more) return more;
      packed_ = *std::move(more);
      used_ = 0;
    }
    ByteView input = ByteView(packed_).subspan(used_);
    auto piece = gunzipper_->expand(input, ended_);
    used_ = packed_.size() - input.size();
    if (piece) expanded_ += piece->size();
    if (!piece || !piece->empty() || ended_) return piece;
  }
}

Result<Bytes> ByteStream::next() {
  if (!first_.empty()) return std::exchange(first_, {});
  return gunzipper_ ? expand() : read();
}

Result<Bytes> ByteStream::rest(std::size_t expanded_max) {
  Bytes all;
  all.reserve(static_cast<std::size_t>(std::min<std::uint64_t>(file_.size, all.max_size())));
  while (true) {
    const auto piece = next();
    if (!piece) return piece.error();
    if (piece->empty()) return all;
    if (expanded_ > expanded_max)
      return error_in({name_}, ErrorKind::Mismatch,
                      "expands to more than " + std::to_string(expanded_max) + " bytes",
                      "expand it with gunzip and use the expanded file");
    all.insert(all.end(), piece->begin(), piece->end());
  }
}

std::uint64_t ByteStream::expected() const {
  if (!gunzipper_) return file_.size;
  const std::uint64_t used = std::max<std::uint64_t>(1, read_ - (packed_.size() - used_));
  return static_cast<std::uint64_t>(static_cast<double>(expanded_) / static_cast<double>(used) *
                                    static_cast<double>(file_.size));
}

Result<Bytes> read_expanded(const std::string& path, const DataFiles& files) {
  auto bytes = ByteStream::open(path, files);
  if (!bytes) return bytes.error();
  return bytes->rest();
}

}  // namespace signet

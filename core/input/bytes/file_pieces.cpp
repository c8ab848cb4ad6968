#include "core/input/bytes/file_pieces.hpp"

#include <algorithm>
#include <utility>

namespace signet {

FilePieces::FilePieces(std::string path, OpenedFile file)
    : path_(std::move(path)), file_(std::move(file)) {
  if (path_.ends_with(".gz")) gunzipper_ = std::make_unique<Gunzipper>(path_);
}

Result<FilePieces> FilePieces::open(const std::string& path, const DataFiles& files) {
  std::string there = path;
  auto file = files.open(there);
  if (!file && file.error().kind == ErrorKind::Missing && !path.ends_with(".gz")) {
    there = path + ".gz";
    file = files.open(there);
  }
  if (file) return FilePieces(std::move(there), *std::move(file));
  if (file.error().kind == ErrorKind::Missing) return missing_file(path);
  return file.error();
}

Result<Bytes> FilePieces::next() {
  auto piece = gunzipper_ ? next_expanded() : file_.next();
  if (!piece) return piece;
  if (!gunzipper_) read_ += piece->size();
  given_ += piece->size();
  if (!std::exchange(begun_, true) && !gunzipper_ && is_gzip(*piece)) return not_named_gz(path_);
  return piece;
}

Result<Bytes> FilePieces::next_expanded() {
  while (true) {
    if (used_ == packed_.size() && !ended_) {
      auto more = file_.next();
      if (!more) return more;
      ended_ = more->empty();
      read_ += more->size();
      packed_ = *std::move(more);
      used_ = 0;
    }
    ByteView input = ByteView(packed_).subspan(used_);
    auto expanded = gunzipper_->expand(input, ended_);
    used_ = packed_.size() - input.size();
    if (!expanded || !expanded->empty() || ended_) return expanded;
  }
}

std::uint64_t FilePieces::expected() const {
  if (read_ == 0) return 0;
  if (!gunzipper_) return file_.size;
  const std::uint64_t expanded = std::max<std::uint64_t>(1, read_ - (packed_.size() - used_));
  return static_cast<std::uint64_t>(static_cast<double>(given_) / static_cast<double>(expanded) *
                                    static_cast<double>(file_.size));
}

}  // namespace signet

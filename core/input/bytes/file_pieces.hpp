#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/input/bytes/gunzip.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Reads a file in pieces, and decompresses it if its name ends with ".gz".
class FilePieces {
 public:
  /// Opens `path`, or `path`.gz if that is missing. Fails with Missing, naming both, or like
  /// files.open.
  static Result<FilePieces> open(const std::string& path, const DataFiles& files);

  /// The path that was found.
  const std::string& path() const { return path_; }
  /// The next piece, of about 256 KiB; empty at the end. Fails like files.open and gunzip().
  Result<Bytes> next();
  /// Estimated length of all pieces in bytes; 0 before the first one.
  std::uint64_t expected() const;

 private:
  FilePieces(std::string path, OpenedFile file);
  Result<Bytes> next_expanded();

  std::string path_;
  OpenedFile file_;
  std::unique_ptr<Gunzipper> gunzipper_;  // null if the file is not compressed
  Bytes packed_;
  std::size_t used_ = 0;  // bytes of packed_
  bool ended_ = false, begun_ = false;
  std::uint64_t read_ = 0, given_ = 0;
};

}  // namespace signet

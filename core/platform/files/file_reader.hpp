#pragma once

#include <cstdint>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Reads a file sequentially, in pieces.
class FileReader {
 public:
  /// Fails like read_file().
  static Result<FileReader> open(const std::string& path);
  FileReader(FileReader&& other) noexcept;
  FileReader& operator=(FileReader&& other) = delete;
  ~FileReader();

  /// Size in bytes; 0 if unknown.
  std::uint64_t size() const;
  /// The next 256 KiB, or less before the end; empty at the end. Fails like read_file().
  Result<Bytes> read();

 private:
  FileReader(std::string path, int fd) : path_(std::move(path)), fd_(fd) {}

  std::string path_;
  int fd_;
};

}  // namespace signet

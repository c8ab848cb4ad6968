#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// A file for reading and writing at any position, with one system call each. Closed by the
/// destructor.
///
/// All methods can fail with Missing, Denied, Full or Unavailable, naming the path.
class PlainFile {
 public:
  static constexpr unsigned kOnlyOwner = 0600;

  /// Opens `path`, or creates it with `permissions`, restricted by the umask. A new file survives a
  /// power cut.
  static Result<PlainFile> open(const std::string& path, unsigned permissions = 0644);
  PlainFile(PlainFile&& other) noexcept;
  PlainFile& operator=(PlainFile&& other) noexcept;
  ~PlainFile();

  const std::string& path() const { return path_; }
  Result<std::uint64_t> size() const;
  /// Writes `parts` one after another from byte `at` on; at most 8 parts. After a failure, any of
  /// the bytes may have been written.
  Status write_at(std::uint64_t at, std::span<const ByteView> parts);
  /// Reads from byte `at` on until `into` is full; returns false if the file ends before.
  Result<bool> read_at(std::uint64_t at, std::span<std::byte> into) const;
  /// Sets the size in bytes.
  Status resize(std::uint64_t size);
  /// Returns when all written data are on the disk.
  Status synchronise();
  /// Locks the file until it is closed. Fails with Unavailable if another process has the lock.
  Status lock();

 private:
  PlainFile(std::string path, int fd) : path_(std::move(path)), fd_(fd) {}
  Error failed(const char* action) const;

  std::string path_;
  int fd_ = -1;
};

/// Deletes a file; does not fail if it does not exist.
Status remove_file(const std::string& path);

}  // namespace signet

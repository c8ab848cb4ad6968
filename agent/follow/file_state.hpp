#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/result.hpp"

namespace signet {

/// Identifies a file, also after it was renamed.
struct FileId {
  std::uint64_t device = 0, inode = 0;
  std::int64_t created_ns = 0;  ///< because inodes are reused; 0 if the file system lacks it

  auto operator<=>(const FileId&) const = default;
};

struct FileState {
  FileId id;
  std::uint64_t size = 0;
  std::int64_t written_ns = 0;  ///< since 1970
  bool deleted = false;

  bool operator==(const FileState&) const = default;
};

/// None if there is no regular file at `path`.
std::optional<FileState> file_state(const std::string& path);

/// The folder at `path`, or else the nearest one above it. A mount there changes the result.
FileId nearest_folder(const std::string& path);

/// A file that stays readable after it was renamed or deleted.
class HeldFile {
 public:
  /// Fails with Missing, Denied or Unavailable, naming the path.
  static Result<HeldFile> open(const std::string& path);
  HeldFile(HeldFile&& other) noexcept;
  HeldFile& operator=(HeldFile&& other) noexcept;
  ~HeldFile();

  /// None after an error of the device.
  std::optional<FileState> state() const;
  /// Up to `count` bytes from `offset` on; none at the end, and after an error of the device.
  std::string read(std::uint64_t offset, std::size_t count) const;

 private:
  explicit HeldFile(int fd) : fd_(fd) {}

  int fd_;
};

}  // namespace signet

#pragma once

#include <algorithm>
#include <memory>

#include "core/data/data_storage.hpp"

namespace signet::test {

/// A file in memory.
struct MemoryFile final : ValueFile {
  Bytes bytes;
  bool fails = false;  ///< makes all following calls fail

  Status write(std::uint64_t at, ByteView from) override {
    if (fails) return Error{ErrorKind::Unavailable, "the disk fails"};
    bytes.resize(std::max<std::size_t>(bytes.size(), static_cast<std::size_t>(at) + from.size()));
    std::ranges::copy(from, bytes.begin() + static_cast<std::ptrdiff_t>(at));
    return {};
  }
  Status read(std::uint64_t at, std::span<std::byte> into) const override {
    if (fails || at > bytes.size() || into.size() > bytes.size() - at)
      return Error{ErrorKind::Unavailable, "the disk fails"};
    std::copy_n(bytes.begin() + static_cast<std::ptrdiff_t>(at), into.size(), into.begin());
    return {};
  }
};

/// Keeps up to `memory_max` bytes of features in memory, and more in `file`.
inline DataStorage storage_in(const std::shared_ptr<MemoryFile>& file, std::uint64_t memory_max) {
  DataStorage storage;
  storage.memory_max = memory_max;
  storage.open_file = [file] { return Result<std::shared_ptr<ValueFile>>(file); };
  return storage;
}

}  // namespace signet::test

#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "agent/data/write_budget.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {

/// A cache file of records with keys and checksums. Records never move, so their places stay
/// valid for whoever has the file open, even after it was deleted. Failures only cost time, and are
/// logged.
///
/// A folder keeps the eight files that were used last, for 30 days. Together they take at most a
/// quarter of the space that would be free without them, and 8 MB if the folder is in RAM.
class RecordLog {
 public:
  struct Record {
    ByteView bytes;     ///< valid until the next find()
    std::uint64_t end;  ///< in the file
  };

  /// It only reads if `budget` is null, or while another object writes. Its index takes at most
  /// `memory_max` bytes. Fails like PlainFile.
  static Result<RecordLog> open(const std::string& folder, std::uint64_t name,
                                DataWriteBudget* budget, std::uint64_t memory_max);

  /// Deletes this log, if it exists, and the folder's old ones. Fails like remove_file().
  static Status remove(const std::string& folder, std::uint64_t name);

  /// None if it is missing or damaged, or was put after the last sort_index().
  std::optional<Record> find(std::uint64_t key);
  /// Returns Record::end, unless the record is not kept.
  std::optional<std::uint64_t> put(std::uint64_t key, ByteView bytes);
  void sort_index();
  /// Deletes the file if this object has found or put less than a third of its bytes. Otherwise, if
  /// it `erases`, the other records are overwritten with zeros.
  void forget_unused(bool erases);

  std::shared_ptr<const PlainFile> file() const { return file_; }

 private:
  struct Entry {
    std::uint64_t key, at;
    std::uint32_t size;  ///< with the head
    bool is_used;
  };

  RecordLog() = default;
  Result<bool> open_file(const std::string& path);
  Result<bool> read_index();
  Status append(std::uint64_t key, ByteView bytes);
  Status erase(Entry& entry);

  std::shared_ptr<PlainFile> file_;
  std::optional<PlainFile> lock_;  // of the writer; file_ may stay open much longer
  DataWriteBudget* budget_ = nullptr;
  std::deque<Entry> index_;
  std::ptrdiff_t sorted_ = 0;
  std::uint64_t end_ = 0, bytes_max_ = 0, records_max_ = 0;
  Bytes buffer_;
  bool has_failed_ = false, has_damage_ = false;
};

}  // namespace signet

#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "agent/data/write_budget.hpp"
#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {

/// File for data that do not fit into memory. It uses at most half of the free disk space, and is
/// deleted when it is closed, unless keep() has renamed it.
class DataFile final : public ValueFile {
 public:
  /// Creates a file in `folder`, whose writes count for `budget`, if any. Fails like PlainFile.
  static Result<std::shared_ptr<DataFile>> create(
      const std::string& folder, std::shared_ptr<DataWriteBudget> budget = nullptr);
  /// Opens a file that keep() has renamed. Fails with Missing, or like PlainFile.
  static Result<std::shared_ptr<DataFile>> open(const std::string& path);
  DataFile(PlainFile file, std::uint64_t bytes_max, bool named)
      : file_(std::move(file)), bytes_max_(bytes_max), named_(named) {}
  ~DataFile() override;
  DataFile(const DataFile&) = delete;
  DataFile& operator=(const DataFile&) = delete;

  /// Also fails with Full if the file would use too much of the disk.
  Status write(std::uint64_t at, ByteView bytes) override;
  Status read(std::uint64_t at, std::span<std::byte> into) const override;
  Result<std::uint64_t> size() const { return file_.size(); }
  /// Synchronises the file and renames it to `path`, replacing an existing file.
  Status keep(const std::string& path);

 private:
  PlainFile file_;
  std::uint64_t bytes_max_;
  bool named_;
  std::shared_ptr<DataWriteBudget> budget_;
};

/// Folder for these files: the service's state folder, or the user's cache folder. Fails with
/// Missing if there is neither.
Result<std::string> data_file_folder(bool creates = true);
/// For commands that look at data once: 32 MB of memory, and beyond that files in
/// data_file_folder(), or else in the folder for temporary files.
DataStorage scratch_storage();
/// Deletes the files of a process that was killed while it read its data.
void remove_unfinished_data_files(const std::string& folder);
/// Path of the file in which a service keeps its data between starts; "" without a service.
std::string kept_data_file();

}  // namespace signet

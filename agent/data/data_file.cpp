#include "agent/data/data_file.hpp"

#include <array>
#include <filesystem>
#include <random>
#include <system_error>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {
namespace main_data_file {

std::string in_megabytes(std::uint64_t bytes) {
  return std::to_string(bytes / 1'000'000) + " MB";
}

}  // namespace main_data_file

Result<std::shared_ptr<DataFile>> DataFile::create(const std::string& folder,
                                                   std::shared_ptr<DataWriteBudget> budget) {
  const auto left = space_left(folder);
  if (!left) return left.error();
  std::random_device device;
  const std::uint64_t number = std::uint64_t{device()} << 32 | device();
  auto file = PlainFile::open(folder + "/data-" + to_hex(number) + ".new", PlainFile::kOnlyOwner);
  if (!file) return file.error();
  // Without a service, nobody would delete the file after a crash, so it loses its name at once.
  const bool nameless = kept_data_file().empty();
  if (nameless)
    if (auto removed = remove_file(file->path()); !removed) return removed.error();
  auto made = std::make_shared<DataFile>(std::move(*file), *left / 2, nameless);
  made->budget_ = std::move(budget);
  return made;
}

Result<std::shared_ptr<DataFile>> DataFile::open(const std::string& path) {
  if (!exists(path)) return error_in({path}, ErrorKind::Missing, "does not exist");
  auto file = PlainFile::open(path);
  if (!file) return file.error();
  return std::make_shared<DataFile>(std::move(*file), 0, true);
}

DataFile::~DataFile() {
  // A destructor cannot report errors; the next start deletes the file.
  if (!named_) static_cast<void>(bool{remove_file(file_.path())});
}

Status DataFile::write(std::uint64_t at, ByteView bytes) {
  if (at + bytes.size() > bytes_max_)
    return error_in({file_.path()}, ErrorKind::Full,
                    "the data exceed the limit of " + main_data_file::in_megabytes(bytes_max_) +
                        " (half of the free space on this disk)",
                    "free some space, or set data.shard to use only part of the data");
  if (budget_) budget_->spend(bytes.size());
  const std::array parts{bytes};
  return file_.write_at(at, parts);
}

Status DataFile::read(std::uint64_t at, std::span<std::byte> into) const {
  const auto whole = file_.read_at(at, into);
  if (!whole) return whole.error();
  if (*whole) return {};
  return error_in({file_.path()}, ErrorKind::Corrupt, "has been truncated",
                  "restart the agent to read the data again", Cause::Truncated);
}

Status DataFile::keep(const std::string& path) {
  if (auto done = file_.synchronise(); !done) return done;
  if (auto done = rename_file(file_.path(), path); !done) return done;
  named_ = true;
  return {};
}

Result<std::string> data_file_folder(bool creates) {
  if (const std::string state = service_state_folder(); !state.empty()) return state;
  std::string folder = user_cache_folder();
  if (folder.empty())
    return Error{ErrorKind::Missing,
                 "this user has no cache folder, which is needed to store backbones and data sets "
                 "larger than the data.memory limit; set XDG_CACHE_HOME to a writable folder"};
  folder += "/signet-agent";
  std::error_code failed;
  if (creates) std::filesystem::create_directories(folder, failed);
  if (failed)
    return error_in({folder}, ErrorKind::Denied, "cannot be created: " + failed.message());
  // This also hides the files of earlier versions. Some file systems have no modes.
  std::filesystem::permissions(folder, std::filesystem::perms::owner_all, failed);
  return folder;
}

DataStorage scratch_storage() {
  const auto open = []() -> Result<std::shared_ptr<ValueFile>> {
    const auto folder = data_file_folder();
    const auto file = folder ? DataFile::create(*folder) : folder.error();
    if (file) return std::shared_ptr<ValueFile>(*file);
    const std::string temporary = environment_variable("TMPDIR");
    const auto other = DataFile::create(temporary.empty() ? "/tmp" : temporary);
    if (other) return std::shared_ptr<ValueFile>(*other);
    return file.error();
  };
  return {.memory_max = 32'000'000, .open_file = open};
}

void remove_unfinished_data_files(const std::string& folder) {
  const auto names = names_in(folder, ".new");
  if (!names) return;
  for (const std::string& name : *names)
    if (name.starts_with("data-"))
      static_cast<void>(bool{remove_file(std::string(folder).append("/").append(name))});
}

std::string kept_data_file() {
  const std::string state = service_state_folder();
  return state.empty() ? "" : state + "/data.cache";
}

}  // namespace signet

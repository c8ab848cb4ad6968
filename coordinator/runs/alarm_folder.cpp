#include "coordinator/runs/alarm_folder.hpp"

#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>

#include "core/base/digest.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace alarm_folder_detail {

constexpr const char* kSuffix = ".alarms";
constexpr std::string_view kDamagedSuffix = ".damaged";
constexpr RateLimit kWrites{8, std::chrono::minutes(10)};

Result<std::pair<std::string, AlarmBook>> read_book(const std::string& path) {
  constexpr std::size_t kBytesMax = std::size_t{32} << 20;
  const auto bytes = read_file_start(path, kBytesMax);
  if (!bytes) return bytes.error();
  if (bytes->size() == kBytesMax) return Error{ErrorKind::Malformed, "it is far too large"};
  return decode_book(*bytes);
}

/// Of a file NAME.DIGEST.alarms, with any further suffix.
std::string board_of_file(const std::string& name) {
  const std::string stem = name.substr(0, name.rfind(kSuffix));
  return stem.substr(0, stem.rfind('.'));
}

}  // namespace alarm_folder_detail

/// The digest keeps apart names that differ only in letter case, which some disks ignore.
std::string AlarmFolder::path_of(const std::string& board) const {
  return folder_ + "/" + board + "." + to_hex(digest(view_bytes(board))).substr(0, 8) +
         alarm_folder_detail::kSuffix;
}

Result<AlarmDesk> AlarmFolder::load(Damaged damaged) const {
  using namespace alarm_folder_detail;
  AlarmDesk desk;
  const auto names = names_in(folder_, "");
  if (!names && names.error().kind == ErrorKind::Missing) return desk;
  if (!names) return names.error();
  std::map<std::string, AlarmBook> books;
  std::map<std::string, std::string> damaged_files;
  for (const std::string& name : *names) {
    const std::string board = board_of_file(name), own = path_of(board),
                      path = folder_ + "/" + name;
    if (path == own + std::string(kDamagedSuffix)) damaged_files[board] = path;
    if (damaged == Damaged::Rename && path.starts_with(own + ".new-"))
      remove_unfinished_writes(own);
    if (path != own) continue;
    auto book = read_book(path);
    if (!book && book.error().kind != ErrorKind::Malformed) return book.error();
    if (book && book->first == board) {
      books[board] = std::move(book->second);
      continue;
    }
    log_warning("{} is damaged ({}); its board sends its alarms and the marks that it has back",
                path, book ? "it belongs to another board" : book.error().message);
    books[board].marks.is_unsure = true;
    damaged_files[board] = damaged == Damaged::Skip ? path : path + std::string(kDamagedSuffix);
    if (damaged == Damaged::Rename)
      if (auto renamed = rename_file(path, damaged_files[board]); !renamed) return renamed.error();
  }
  for (const auto& [board, path] : damaged_files) books[board].damaged_file = path;
  for (auto& [board, book] : books) desk.put(board, std::move(book));
  desk.take_changed();
  return desk;
}

void AlarmFolder::look_at_damaged_files(AlarmDesk& desk, Instant now) {
  if (now < next_look_) return;
  next_look_ = now + std::chrono::seconds(1);
  for (const auto& [board, known] : desk.books()) {
    if (known->damaged_file.empty() || exists(known->damaged_file)) continue;
    AlarmBook book = *known;
    book.damaged_file.clear();
    return desk.put(std::string(board), std::move(book));
  }
}

Status AlarmFolder::save(const std::string& board, const AlarmBook& book) const {
  if (book == AlarmBook()) return remove_file(path_of(board));
  std::error_code ignored;  // Writing the file reports it.
  std::filesystem::create_directory(folder_, ignored);
  return write_file_atomically(path_of(board), encode_book(board, book));
}

Status AlarmFolder::save_changes(AlarmDesk& desk, Instant now, bool at_once) {
  Status all;
  unsaved_.merge(desk.take_changed());
  for (auto board = unsaved_.begin(); board != unsaved_.end();) {
    RateLimit& writes = writes_.try_emplace(*board, alarm_folder_detail::kWrites).first->second;
    if (!at_once && !writes.allows(now)) {
      ++board;
      continue;
    }
    writes.spend(now);
    const Status saved = save(*board, desk.book(*board));
    if (!std::exchange(has_failed_, !saved) && !saved)
      log_warning("the boards' alarms were not saved: {}", saved.error().message);
    if (saved && !desk.books().contains(*board)) writes_.erase(*board);
    board = saved ? unsaved_.erase(board) : std::next(board);
    if (!saved) all = saved;
    if (!at_once) break;
  }
  return all;
}

}  // namespace signet

#include "coordinator/runs/alarm_folder.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/digest.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace alarm_folder_detail {

constexpr const char* kSuffix = ".alarms";
constexpr RateLimit kWrites{8, std::chrono::minutes(10)};

}  // namespace alarm_folder_detail

/// The digest keeps apart names that differ only in letter case, which some disks ignore.
std::string AlarmFolder::path_of(const std::string& board) const {
  return folder_ + "/" + board + "." + to_hex(digest(view_bytes(board))).substr(0, 8) +
         alarm_folder_detail::kSuffix;
}

Result<AlarmDesk> AlarmFolder::load(Damaged damaged) const {
  AlarmDesk desk;
  const auto names = names_in(folder_, alarm_folder_detail::kSuffix);
  if (!names && names.error().kind == ErrorKind::Missing) return desk;
  if (!names) return names.error();
  for (const std::string& name : *names) {
    const std::string path = folder_ + "/" + name;
    const auto bytes = read_file(path);
    if (!bytes) return bytes.error();
    auto book = decode_book(*bytes);
    if (book && path == path_of(book->first)) desk.put(book->first, std::move(book->second));
    if (book) continue;
    log_warning(
        "{} is damaged ({}); its board keeps the marks that it has taken, and sends its newest "
        "alarms again",
        path, book.error().message);
    if (damaged == Damaged::Rename)
      if (auto renamed = rename_file(path, path + ".damaged"); !renamed) return renamed.error();
  }
  desk.take_changed();
  return desk;
}

Status AlarmFolder::save(const std::string& board, const AlarmBook& book) const {
  if (book == AlarmBook()) return remove_file(path_of(board));
  std::error_code ignored;  // Writing the file reports it.
  std::filesystem::create_directory(folder_, ignored);
  return write_file_atomically(path_of(board), encode_book(board, book));
}

void AlarmFolder::save_changes(AlarmDesk& desk, Instant now, bool at_once) {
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
    if (!at_once) return;
  }
}

}  // namespace signet

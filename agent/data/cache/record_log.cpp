#include "agent/data/cache/record_log.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "agent/data/file_stamps.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/mounts.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr std::string_view kRecordsEnding = ".records";

constexpr std::uint64_t kErasedKey = 0;

struct RecordHead {
  std::uint64_t key = 0, checksum = 0;
  std::uint32_t size = 0, own_checksum = 0;  ///< the size includes the head

  static RecordHead of(std::uint64_t key, ByteView bytes) {
    RecordHead head{key, digest(bytes),
                    static_cast<std::uint32_t>(sizeof(RecordHead) + bytes.size())};
    head.own_checksum = head.sum();
    return head;
  }
  std::uint32_t sum() const { return static_cast<std::uint32_t>(mix(key, size)); }
};

std::string path_of_records(const std::string& folder, std::uint64_t name) {
  return folder + "/" + to_hex(name) + std::string(kRecordsEnding);
}

/// Marks `own` as used if it exists, and deletes old files. Returns the bytes of the others that
/// stay.
Result<std::uint64_t> tidy_records(const std::string& folder, const std::string& own) {
  constexpr std::size_t kOthersMax = 7;
  const auto now = std::filesystem::file_time_type::clock::now();
  std::error_code failed;
  if (exists(own)) std::filesystem::last_write_time(own, now, failed);
  if (failed) return Error{ErrorKind::Denied, own + ": cannot be changed: " + failed.message()};
  const auto names = names_in(folder, kRecordsEnding);
  if (!names) return names.error();
  std::vector<FileStamp> others;
  for (const std::string& name : *names)
    if (name.find_first_not_of("0123456789abcdef") == 16 && name.substr(16) == kRecordsEnding &&
        !own.ends_with(name))
      others.push_back(stamp_of(std::string(folder).append("/").append(name)));
  std::ranges::sort(others, std::greater(), &FileStamp::changed);
  std::uint64_t bytes = 0;
  for (std::size_t i = 0; i < others.size(); ++i) {
    if (i < kOthersMax && others[i].changed > now - std::chrono::days(30)) {
      bytes += others[i].size;
    } else if (auto removed = remove_file(others[i].path); !removed) {
      return removed.error();
    }
  }
  return bytes;
}

}  // namespace

Result<RecordLog> RecordLog::open(const std::string& folder, std::uint64_t name,
                                  DataWriteBudget* budget, std::uint64_t memory_max) {
  const std::string path = path_of_records(folder, name);
  RecordLog log;
  log.budget_ = budget;
  log.records_max_ = memory_max / sizeof(Entry);
  auto is_whole = log.open_file(path);
  if (is_whole && !*is_whole && log.lock_) {
    log_warning("{}: this cache is damaged, and is built again", path);
    if (auto removed = remove_file(path); !removed) return removed.error();
    is_whole = log.open_file(path);
  }
  if (!is_whole) return is_whole.error();
  log.sort_index();
  if (!log.lock_) return log;
  const auto others = tidy_records(folder, path);
  const auto left = others ? space_left(folder) : others.error();
  if (!left) return left.error();
  constexpr std::uint64_t kBytesInRamMax = 8'000'000;
  std::uint64_t room = (*left + *others + log.end_) / 4;
  if (writes_stay_in_ram(path)) room = std::min(room, kBytesInRamMax);
  log.bytes_max_ = std::max(room, *others) - *others;
  return log;
}

Status RecordLog::remove(const std::string& folder, std::uint64_t name) {
  const std::string path = path_of_records(folder, name);
  if (exists(path))
    if (auto removed = remove_file(path); !removed) return removed;
  const auto others = tidy_records(folder, path);
  return others ? Status() : others.error();
}

/// Returns false if the chain of records is broken.
Result<bool> RecordLog::open_file(const std::string& path) {
  auto file = PlainFile::open(path, PlainFile::kOnlyOwner),
       lock = PlainFile::open(path, PlainFile::kOnlyOwner);
  if (!file || !lock) return file ? lock.error() : file.error();
  file_ = std::make_shared<PlainFile>(*std::move(file));
  lock_.reset();
  if (budget_ != nullptr && lock->lock()) lock_ = *std::move(lock);
  return read_index();
}

Result<bool> RecordLog::read_index() {
  const auto size = file_->size();
  if (!size) return size.error();
  index_.clear();
  RecordHead head;
  for (end_ = 0; end_ < *size && index_.size() < records_max_; end_ += head.size) {
    auto read = file_->read_at(end_, std::as_writable_bytes(std::span(&head, 1)));
    if (!read || !*read) return read;
    if (head.own_checksum != head.sum() || head.size < sizeof head || head.size > *size - end_)
      return false;
    index_.push_back({head.key, end_, head.size, false});
  }
  return true;
}

// The newest record of a key comes first, because it may replace a damaged one.
void RecordLog::sort_index() {
  std::ranges::sort(index_, {}, [](const Entry& entry) { return std::pair(entry.key, ~entry.at); });
  sorted_ = std::ssize(index_);
}

std::optional<RecordLog::Record> RecordLog::find(std::uint64_t key) {
  const auto end = index_.begin() + sorted_;
  const auto entry = std::ranges::lower_bound(index_.begin(), end, key, {}, &Entry::key);
  if (entry == end || entry->key != key) return std::nullopt;
  // Equal windows were put several times.
  for (auto same = entry; same != end && same->key == key && !same->is_used; ++same)
    same->is_used = true;
  buffer_.resize(entry->size);
  const auto read = file_->read_at(entry->at, buffer_);
  const ByteView bytes = ByteView(buffer_).subspan(sizeof(RecordHead));
  const RecordHead head = RecordHead::of(key, bytes);
  if (read && *read && std::memcmp(&head, buffer_.data(), sizeof head) == 0)
    return Record{bytes, entry->at + entry->size};
  if (!std::exchange(has_damage_, true))
    log_warning("{}: has damaged entries, which are computed again", file_->path());
  return std::nullopt;
}

std::optional<std::uint64_t> RecordLog::put(std::uint64_t key, ByteView bytes) {
  if (!lock_ || has_failed_) return std::nullopt;
  const Status written = append(key, bytes);
  if (written) return end_;
  has_failed_ = true;
  log_warning("cannot cache more of the data, so the next run reads them again: {}",
              written.error().message);
  return std::nullopt;
}

Status RecordLog::append(std::uint64_t key, ByteView bytes) {
  const RecordHead head = RecordHead::of(key, bytes);
  if (budget_->is_spent()) return Error{ErrorKind::Full, "today's limit of disk writes is reached"};
  if (end_ + head.size > bytes_max_)
    return Error{ErrorKind::Full,
                 "the caches fill a quarter of the free disk space, or 8 MB of a folder in RAM"};
  if (index_.size() >= records_max_)
    return Error{ErrorKind::Full, "data.memory has no room for a larger index"};
  const std::array<ByteView, 2> parts{std::as_bytes(std::span(&head, 1)), bytes};
  if (auto written = file_->write_at(end_, parts); !written) return written;
  budget_->spend(head.size);
  index_.push_back({key, std::exchange(end_, end_ + head.size), head.size, true});
  return {};
}

/// The head comes last, so that the next run repeats an interrupted erasure.
Status RecordLog::erase(Entry& entry) {
  buffer_.assign(entry.size - sizeof(RecordHead), std::byte{0});
  const RecordHead head = RecordHead::of(kErasedKey, buffer_);
  const std::array<ByteView, 1> zeros{buffer_}, heads{std::as_bytes(std::span(&head, 1))};
  budget_->spend(entry.size);
  entry.key = kErasedKey;
  const Status written = file_->write_at(entry.at + sizeof head, zeros);
  return written ? file_->write_at(entry.at, heads) : written;
}

void RecordLog::forget_unused(bool erases) {
  if (!lock_) return;
  std::uint64_t used = 0;
  for (const Entry& entry : index_) used += entry.is_used ? entry.size : 0;
  const bool is_stale = 3 * used <= end_;
  Status done = is_stale ? remove_file(file_->path()) : Status();
  for (Entry& entry : index_)
    if (done && erases && !is_stale && !entry.is_used && entry.key != kErasedKey)
      done = erase(entry);
  if (!done) log_warning("{}", done.error().message);
  sort_index();
}

}  // namespace signet

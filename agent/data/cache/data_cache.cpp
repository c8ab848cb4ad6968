#include "agent/data/cache/data_cache.hpp"

#include <algorithm>
#include <utility>

#include "agent/data/cache/cached_rows.hpp"
#include "agent/data/data_file.hpp"
#include "agent/data/data_keys.hpp"
#include "core/base/random.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

/// Smaller data are read within seconds.
constexpr std::uint64_t kCachedBytesMin = 8'000'000;
/// The statistics of shorter windows are larger than the log, and are computed fast.
constexpr std::size_t kCachedWindowRowsMin = 256;
constexpr std::uint64_t kRowsLog = 1, kWindowsLog = 2;

std::uint64_t bytes_of_files(const std::vector<Source>& files) {
  std::uint64_t bytes = 0;
  for (const Source& file : files)
    if (const FileStamp stamp = stamp_of(file.path); stamp.exists()) bytes += stamp.size;
  return bytes;
}

/// The file that has changed last, if that was within an hour; else "".
std::string find_growing(const std::vector<Source>& files) {
  FileStamp last{"", 0, std::filesystem::file_time_type::clock::now() - std::chrono::hours(1)};
  for (const Source& file : files)
    if (FileStamp stamp = stamp_of(file.path); stamp.changed >= last.changed)
      last = std::move(stamp);
  return last.path;
}

}  // namespace

DataCache::DataCache(const DataSpec& spec, const std::vector<Source>& files, DataStorage storage,
                     const Settings& settings)
    : name_(settings.name), is_renewal_(settings.is_renewal), storage_(std::move(storage)) {
  const bool is_log = format_named(spec.format).has_columns() && spec.series.windows();
  if (!(is_log || spec.format == kAudioFormat) ||
      bytes_of_files(files) < std::min(kCachedBytesMin, storage_.memory_max)) {
    if (settings.budget != nullptr) remove_logs();
    return;
  }
  DataWriteBudget* const budget = is_log && settings.is_renewal ? nullptr : settings.budget;
  // The rows of an interval depend on earlier files.
  if (spec.table.interval_ms == 0) rows_ = open_log(kRowsLog, budget);
  if (spec.series.derive == Derive::Statistics && spec.series.rows >= kCachedWindowRowsMin)
    windows_ = open_log(kWindowsLog, budget);
  if (is_log) growing_ = find_growing(files);
  if (is_log || !rows_) return;
  const std::size_t width = element_count(sound_shape(spec.media.sound)).value_or(0);
  clips_ = std::make_shared<CachedClips>(rows_->file(), storage_, width * sizeof(float));
  storage_.open_file = [clips = clips_] { return Result<std::shared_ptr<ValueFile>>(clips); };
}

std::optional<RecordLog> DataCache::open_log(std::uint64_t kind, DataWriteBudget* budget) const {
  const auto folder = data_file_folder();
  auto log = folder ? RecordLog::open(*folder, mix(name_, kind), budget, storage_.memory_max / 4)
                    : folder.error();
  if (log) return *std::move(log);
  if (budget != nullptr)
    log_warning("cannot cache the data, so each run reads all of them: {}", log.error().message);
  return std::nullopt;
}

/// The data may have been larger before.
void DataCache::remove_logs() const {
  const auto folder = data_file_folder(false);
  if (!folder || !exists(*folder)) return;
  for (const std::uint64_t kind : {kRowsLog, kWindowsLog})
    if (auto removed = RecordLog::remove(*folder, mix(name_, kind)); !removed)
      log_warning("{}", removed.error().message);
}

ReadOptions DataCache::begin_pass(RowSelection selection) {
  if (rows_) rows_->sort_index();
  return {.selection = std::move(selection),
          .storage = &storage_,
          .cache = rows_ || windows_ ? this : nullptr};
}

// During a renewal, the previous samples may still be read from the file.
void DataCache::forget_unused() {
  if (rows_) rows_->forget_unused(!is_renewal_);
  if (windows_) windows_->forget_unused(!is_renewal_);
}

Status DataCache::read(Reading& reading, RowSink& sink, const Parse& parse) {
  if (!reading.source.repeated.file.empty()) return parse(sink);  // Another file selects its rows.
  const FileStamp stamp = stamp_of(reading.source.path);
  const auto& is_growing = reading.options.selection.is_growing;
  if (!rows_ || !stamp.exists() || stamp.path == growing_ ||
      (!clips_ && is_growing && is_growing(stamp.path)))
    return parse(sink);
  const std::uint64_t key = mix(file_key(stamp), hash_text(reading.source.label));
  return read_cached_rows(*rows_, key, clips_.get(), reading, sink, parse);
}

void DataCache::derive(std::uint64_t key, std::span<float> inputs,
                       const std::function<void()>& compute) {
  const auto found = windows_ ? windows_->find(key) : std::nullopt;
  if (found && found->bytes.size() == inputs.size_bytes()) {
    std::ranges::copy(found->bytes, std::as_writable_bytes(inputs).begin());
    return;
  }
  compute();
  if (windows_) windows_->put(key, std::as_bytes(inputs));
}

}  // namespace signet

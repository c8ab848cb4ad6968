#include "agent/data/board_data.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "agent/data/data_keys.hpp"
#include "agent/data/fault_keeper.hpp"
#include "core/base/error.hpp"
#include "core/base/random.hpp"
#include "core/data/array.hpp"
#include "core/data/saved_dataset.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/description.hpp"
#include "core/input/log_order.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/sizes.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

void log_data(const std::string& path, const Dataset& data, const DataSpec& spec) {
  log_info("{}: {} samples", path, data.size());
  for (const std::string& line : describe(data, spec)) log_info("  {}", line);
  for (const std::string& line : reservations(data.notes())) log_warning("{}", line);
}

/// Logs only some changes, because a program may add a row every second, and the log is on the SD
/// card as well.
void log_growth(const std::string& path, std::size_t before, std::size_t now) {
  const std::size_t change = std::max(before, now) - std::min(before, now);
  if (change > before / 10) return log_info("{}: {} samples now, {} before", path, now, before);
  log_debug("{}: {} samples now, {} before", path, now, before);
}

Error no_data_path() {
  return make_error(ErrorKind::Missing,
                    "data.path: is not set, but this job trains on the board's data",
                    "set `path` in the [data] section of the configuration file, or give --data",
                    Cause::NoDataPath);
}

/// A board with several jobs often has a log for each.
Error with_other_log(Error error) {
  if (error.cause != Cause::ColumnNotInHeader) return error;
  return with_remedy(
      std::move(error),
      "if this job needs another log, run `signet set BOARD data.paths.JOB PATH`, or put the line "
      "\"JOB\" = \"PATH\" into the table [data.paths] at the end of agent.toml");
}

/// Of the files, and then of their tables of periods.
std::vector<FileStamp> stamps_of(const std::vector<Source>& files) {
  std::vector<FileStamp> stamps;
  std::set<std::string> tables;
  for (const Source& file : files) {
    stamps.push_back(stamp_of(file.path));
    tables.insert(file.period_tables.begin(), file.period_tables.end());
  }
  for (const std::string& table : tables) stamps.push_back(stamp_of(table));
  return stamps;
}

/// Parsing needs much more memory than its result.
void give_back_freed() {
  return_freed_memory();
  keep_freed_memory();
}

}  // namespace

BoardData::BoardData(std::string path, std::string shard, KeepRules keep, std::uint64_t memory,
                     std::map<std::string, std::string> renamed, std::string encoding)
    : path_(std::move(path)), shard_(std::move(shard)), keep_(keep), machine_(machine_files()) {
  machine_.renamed = std::move(renamed);
  machine_.encoding = std::move(encoding);
  if (const auto own = parse_shard(shard_); own) {
    storage_.shard = own->index;
    storage_.shards = own->count;
  }
  storage_.memory_max = memory > 0 ? memory : memory_total() / 4;
  storage_.open_file = [this]() -> Result<std::shared_ptr<ValueFile>> {
    auto file = new_file();
    if (!file) return file.error();
    return std::shared_ptr<ValueFile>(*file);
  };
}

void BoardData::use_path(const std::string& path) {
  if (std::exchange(path_, path) != path) release();
}

void BoardData::set_filter(Filter filter) {
  if (filter || filter_) data_.reset();
  filter_ = std::move(filter);
}

void BoardData::release() {
  data_.reset();
  measured_.reset();
  cache_.reset();
  may_delete_ = false;
}

/// True if rows or files can become too old without a change.
bool BoardData::ages() const {
  constexpr auto often = std::chrono::hours(1);
  return retention_ && (keep_.age > Duration::zero() || keep_.deletes) &&
         std::chrono::steady_clock::now() - read_at_ > often;
}

bool BoardData::unchanged() const {
  if (!format_->file_is_sample) {
    const auto now = find_with_periods(spec_, path_, Part::Train, machine_, true);
    if (now ? now->files != files_ : !files_.empty()) return false;
  }
  return !ages() &&
         std::ranges::all_of(stamps_, [](const FileStamp& s) { return s == stamp_of(s.path); });
}

bool BoardData::suits(const Dataset& data, const DataSpec& spec) const {
  return spec == spec_ || (format_->has_columns() && loads_alike(data, spec_, spec));
}

Result<Dataset> BoardData::read_anew(const DataSpec& spec) {
  measured_.reset();
  data_.reset();
  give_back_freed();
  const auto format = find_format(spec.format);
  if (!format) return format.error();
  format_ = *format;
  spec_ = spec;
  retention_.reset();
  if (keep_.any() && format_->has_columns()) retention_.emplace(keep_, spec, machine_);
  first_stamps_.clear();
  return read();
}

Result<BoardSamples> BoardData::filtered(Result<Dataset> data) {
  Result<BoardSamples> samples = Error();
  if (!data)
    samples = data.error();
  else if (filter_)
    samples = filter_(*std::move(data));
  else
    samples = board_samples(*std::move(data));
  may_delete_ = may_delete_ && samples;
  outdated_ = !samples;
  return samples;
}

Result<std::shared_ptr<const Dataset>> BoardData::load(const DataSpec& spec) {
  if (data_ != nullptr && !outdated_ && spec == spec_ && unchanged()) {
    cache_.reset();
    return data_;
  }
  // A log may have grown since measure(); renew() finds that.
  const bool is_measured = measured_ && suits(*measured_, spec);
  if (is_measured) spec_ = spec;
  auto samples = filtered(is_measured ? *std::exchange(measured_, std::nullopt) : read_anew(spec));
  if (!samples) return with_other_log(samples.error());
  log_data(path_, *samples->data, spec);
  if (samples->data->in_file())
    log_info("the data need more than {} MB and are kept in a file instead of in memory",
             storage_.memory_max / 1'000'000);
  use(*std::move(samples));
  return data_;
}

void BoardData::use(BoardSamples samples) {
  const auto kept = std::make_shared<const BoardSamples>(std::move(samples));
  data_ = {kept, kept->data.get()};  // `kept` lives as long as anybody uses the data
  give_back_freed();
  const std::lock_guard lock(shared_mutex_);
  shared_ = {path_, spec_, kept};
}

Result<BoardSamples> BoardData::load_beside(const std::string& path, const DataSpec& spec) const {
  if (path.empty()) return no_data_path();
  {
    const std::lock_guard lock(shared_mutex_);
    if (auto kept = shared_.samples.lock(); kept && shared_.path == path && shared_.spec == spec) {
      BoardSamples samples = *kept;
      if (!samples.episodes_of.empty())
        samples.read_all = [this, path, spec] { return read_beside(path, spec); };
      return samples;
    }
  }
  return read_beside(path, spec);
}

Result<BoardSamples> BoardData::read_beside(const std::string& path, const DataSpec& spec) const {
  BoardData other(path, shard_, keep_, storage_.memory_max, machine_.renamed, machine_.encoding);
  other.set_further_periods(machine_.further_periods);
  other.owns_saved_copy_ = false;
  const auto data = other.load(spec);
  if (!data) return data.error();
  return BoardSamples{*data};
}

Result<DataSizes> BoardData::measure(const DataSpec& spec) {
  if (path_.empty()) return no_data_path();
  measured_.reset();
  const auto format = find_format(spec.format);
  if (!format || !(*format)->has_columns()) return measure_data(spec, path_, machine_);
  // Data that cannot be loaded may still have sizes. load() then reports the error.
  if (can_measure_loaded(spec, {.has_all_rows = !keep_.any(), .is_shard = storage_.shards > 1}))
    if (auto data = read_anew(spec))
      return measure_loaded(spec, path_, measured_.emplace(*std::move(data)));
  const auto sources = find_sources(spec, {path_}, Part::Train, machine_.list, true);
  if (!sources) return sources.error();
  open_cache(spec, sources->files);
  auto sizes = measure_data(spec, path_, machine_, Part::Train, cache_->begin_pass());
  if (!sizes) return with_other_log(sizes.error());
  return sizes;
}

void BoardData::open_cache(const DataSpec& spec, const std::vector<Source>& files) {
  DataSpec open = without_sizes(spec);
  for (Category& column : open.table.categories) column.words.clear();
  std::error_code unknown;  // The path then stands alone.
  const std::string place = (std::filesystem::current_path(unknown) / path_).string();
  const std::uint64_t name = mix(settings_key(open, shard_, machine_), hash_text(place));
  if (cache_ && cache_->name() == name) return;
  cache_.emplace(
      spec, files, storage_,
      DataCache::Settings{name, owns_saved_copy_ ? budget_.get() : nullptr, data_ != nullptr});
}

std::string BoardData::saved_copy_key(const std::vector<Source>& files) const {
  std::uint64_t key =
      settings_key(format_->has_columns() ? without_sizes(spec_) : spec_, shard_, machine_);
  for (const FileStamp& stamp : stamps_of(files)) key = mix(key, file_key(stamp));
  return std::to_string(key);
}

Result<std::shared_ptr<const Dataset>> BoardData::renew() {
  if (data_ == nullptr || unchanged()) return std::shared_ptr<const Dataset>();
  constexpr auto seldom = std::chrono::hours(24);
  if (data_->in_file() && std::chrono::steady_clock::now() - read_at_ < seldom)
    return std::shared_ptr<const Dataset>();
  if (needed_file_ && budget_->is_spent()) return std::shared_ptr<const Dataset>();
  auto samples = filtered(read());
  if (needed_file_ && budget_->is_spent())
    log_warning(
        "{}: new rows wait for up to a day, because reading has reached today's limit of disk "
        "writes; raise data.memory, or rotate the log",
        path_);
  if (!samples) return samples.error();
  const std::size_t before = data_->size();
  // Remarks contain counts, so they are logged again only if there are more of them.
  if (const auto lines = reservations(samples->data->notes());
      lines.size() > reservations(data_->notes()).size())
    for (const std::string& line : lines) log_warning("{}", line);
  use(*std::move(samples));
  log_growth(path_, before, data_->size());
  if (data_->size() < before / 2 && !keep_.any())
    log_warning(
        "{}: fewer than half of the samples are left; check whether files were deleted or moved",
        path_);
  return data_;
}

/// True if the file has grown since load() or is new. Its last line may then be incomplete.
bool BoardData::is_written(const std::string& path) {
  const FileStamp now = stamp_of(path);
  if (data_ == nullptr) first_stamps_.emplace(path, now);
  const auto first = first_stamps_.find(path);
  return first == first_stamps_.end() || first->second != now;
}

void BoardData::confirm(std::size_t samples) {
  if (data_ != nullptr && std::exchange(may_delete_, false) && samples == data_->size())
    retention_->delete_old(data_->notes().columns, header_files_, other_jobs_);
}

Result<Dataset> BoardData::read() {
  read_at_ = std::chrono::steady_clock::now();
  may_delete_ = false;
  files_.clear();
  stamps_.clear();
  outdated_ = true;
  if (owns_saved_copy_) drop_unmarked_rows(spec_, path_, machine_);
  const DataFiles files = stamped_files();
  auto sources = find_with_periods(spec_, path_, Part::Train, files, true);
  if (!sources) return sources.error();
  if (!format_->file_is_sample) files_ = sources->files;
  for (FileStamp& stamp : stamps_of(files_)) stamps_.push_back(std::move(stamp));
  needed_file_ = false;
  open_cache(spec_, sources->files);
  return_large_blocks();
  auto data = read(*sources, files);
  while (retention_ && (data || data.error().cause == Cause::NoSamples) &&
         retention_->widen(data ? data->size() * storage_.shards : 0, selected_since_ms_)) {
    data = Error();  // Only one copy may be in memory.
    data = read(*sources, files);
  }
  keep_freed_memory();
  if (data) cache_->forget_unused();
  cache_.reset();
  if (data && owns_saved_copy_) keep_fault_rows(*data, spec_, path_, machine_);
  return data;
}

/// False, with a remark, if a file such as log.1.csv is only read because of its name. The user may
/// not expect that data.delete_old counts or deletes it.
bool BoardData::allows_deleting(Sources& sources) const {
  if (!keep_.deletes) return false;
  const auto named = find_with_periods(spec_, path_, Part::Train, machine_, false);
  for (const Source& file : sources.files) {
    const std::string name = name_part(file.path);
    if (with_rotation_last(name) == name || (named && std::ranges::count(named->files, file) > 0))
      continue;
    sources.remarks.push_back("data.delete_old deletes nothing, because data.path does not match " +
                              file.path +
                              ", which is read as a rotated log; set data.path to a pattern that "
                              "matches all your data files, including the rotated ones");
    return false;
  }
  return true;
}

/// Functions that record the stamp of each file, or of each folder if each file is a sample.
DataFiles BoardData::stamped_files() {
  DataFiles files = machine_;
  const auto stamp = [this](auto& access) {
    access = [this, access](const std::string& path) {
      stamps_.push_back(stamp_of(path_in_any_case(path)));
      return access(path);
    };
  };
  if (format_->file_is_sample) {
    stamp(files.list);
  } else {
    stamp(files.open);
  }
  return files;
}

/// Reads the files, or the service's saved copy of their samples.
Result<Dataset> BoardData::read(Sources sources, const DataFiles& files) {
  const std::string key = retention_ ? "" : saved_copy_key(sources.files);
  // With data.keep, no key fits, so an earlier copy is deleted.
  if (auto kept = restore(key); kept && has_sizes_of(*kept, spec_)) return kept;
  const bool deletes = retention_ && allows_deleting(sources);
  RowSelection selection{
      .is_growing = [this](const std::string& path) { return is_written(path); }};
  RotatedLogs logs(spec_, machine_, path_, sources);
  logs.remove_copies(sources);
  if (!retention_) {
    logs.put_in_order(sources);
  } else if (auto selected =
                 retention_->select(sources.files, selection,
                                    {.storage = &storage_, .cache = cache_->begin_pass().cache});
             !selected) {
    return selected.error();
  }
  if (retention_) order_by_rows(spec_, machine_, sources.files);
  logs.add_kept_rows(sources);
  auto data = logs.read(std::move(sources), [&](const Sources& chosen) {
    file_.reset();
    Reading reading{spec_, files, cache_->begin_pass(selection)};
    auto loaded = load_dataset(reading, chosen, Part::Train, *reading.options.storage);
    header_files_ = std::move(reading.found.header_files);
    selected_since_ms_ = reading.found.selected_since_ms;
    return loaded;
  });
  // Files that were left out may have counted as those that replace the older ones.
  may_delete_ = data && deletes && !logs.has_left_out();
  if (data && !retention_) keep_file(*data, key);
  file_.reset();
  return data;
}

Result<std::shared_ptr<DataFile>> BoardData::new_file() {
  const auto folder = data_file_folder();
  if (!folder) return folder.error();
  auto file = DataFile::create(*folder, budget_);
  needed_file_ = true;
  if (file) file_ = *file;
  return file;
}

Result<Dataset> BoardData::restore(const std::string& key) const {
  const std::string path = kept_data_file();
  if (path.empty()) return Error{ErrorKind::Missing, "only services save their data"};
  if (owns_saved_copy_) remove_unfinished_data_files(folder_of(path));
  const auto file = DataFile::open(path);
  if (!file) return file.error();
  const auto length = (*file)->size();
  if (!length) return length.error();
  auto data = restore_dataset(*file, *length, key);
  if (data) {
    if (auto moved = data->move_to_storage(storage_); !moved) return moved.error();
    return data;
  }
  if (!owns_saved_copy_) return data;
  // The copy is outdated or damaged, and the next one needs the space.
  if (auto removed = remove_file(path); !removed) log_warning("{}", removed.error().message);
  return data;
}

/// Saves pictures and large data for the next start, because decoding and parsing take long. The
/// features of a backbone and of sounds have their own caches.
void BoardData::keep_file(const Dataset& data, const std::string& key) {
  const std::string path = kept_data_file();
  const std::shared_ptr<DataFile> own = std::exchange(file_, nullptr);
  const bool pixels = format_->supports("backbone") && !spec_.media.has_backbone();
  const bool large = (format_->supports("backbone") || format_->has_columns()) && data.in_file();
  if (path.empty() || !owns_saved_copy_ || !(pixels || large)) return;
  if (spec_.series.windows() || !data.rows().is_whole()) return;
  const auto file = data.in_file() ? Result(own) : new_file();
  Status kept = file ? Status() : Status(file.error());
  if (kept) {
    const auto saved = save_dataset(data, key, **file);
    kept = saved ? (*file)->keep(path) : Status(saved.error());
  }
  if (!kept)
    log_warning("cannot cache the data, so they will be read again at the next start: {}",
                kept.error().message);
}

}  // namespace signet

#include "agent/data/board_data.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "agent/data/sources.hpp"
#include "agent/data/tables.hpp"
#include "core/base/version.hpp"
#include "core/data/saved_dataset.hpp"
#include "core/input/description.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/file_reader.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

auto fields_of(const DataSpec& s) {
  return std::tie(s.format, s.classes, s.label_column, s.target_columns, s.ignored_columns, s.input,
                  s.class_names, s.gathers_classes, s.feature_columns, s.missing_codes,
                  s.unreadable_max, s.channels_last, s.series);
}

void log_data(const std::string& path, const Dataset& data) {
  log_info("{}: {} samples", path, data.size());
  for (const std::string& line : describe(data)) log_info("  {}", line);
  for (const std::string& line : reservations(data.notes())) log_warning("{}", line);
}

/// Logs only some changes, because a program may add a row every second, and the log is on the SD
/// card as well.
void log_growth(const std::string& path, std::size_t before, std::size_t now) {
  const std::size_t change = std::max(before, now) - std::min(before, now);
  if (change > before / 10) return log_info("{}: {} samples now, {} before", path, now, before);
  log_debug("{}: {} samples now, {} before", path, now, before);
}

/// Parsing needs much more memory than its result.
void give_back_freed() {
  return_freed_memory();
  keep_freed_memory();
}

Result<OpenedFile> open_pieces(const std::string& path) {
  auto opened = FileReader::open(path);
  if (!opened) return opened.error();
  auto reader = std::make_shared<FileReader>(std::move(*opened));
  return OpenedFile{reader->size(), [reader] { return reader->read(); }};
}

}  // namespace

BoardData::BoardData(std::string path, std::string shard, KeepRules keep, std::uint64_t memory)
    : path_(std::move(path)), shard_(std::move(shard)), keep_(keep) {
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

std::vector<std::string> BoardData::tables() const {
  if (spec_.format != "csv") return {};
  return table_files(path_, keep_.any());
}

/// True if rows can become too old without a change of their file.
bool BoardData::ages() const {
  constexpr auto often = std::chrono::hours(1);
  return keep_.age > Duration::zero() && std::chrono::steady_clock::now() - read_at_ > often;
}

bool BoardData::unchanged() const {
  return !ages() && files_ == tables() &&
         std::ranges::all_of(stamps_, [](const FileStamp& s) { return s == stamp_of(s.path); });
}

Result<std::shared_ptr<const Dataset>> BoardData::load(const DataSpec& spec) {
  if (data_ != nullptr && fields_of(spec) == fields_of(spec_) && unchanged()) return data_;
  data_.reset();
  give_back_freed();
  spec_ = spec;
  first_stamps_.clear();
  auto data = read();
  if (!data) return data.error();
  log_data(path_, *data);
  if (data->in_file())
    log_info("the data need more than {} MB and are kept in a file",
             storage_.memory_max / 1'000'000);
  data_ = std::make_shared<const Dataset>(std::move(*data));
  give_back_freed();
  return data_;
}

Result<std::shared_ptr<const Dataset>> BoardData::renew() {
  if (data_ == nullptr || unchanged()) return std::shared_ptr<const Dataset>();
  constexpr auto seldom = std::chrono::hours(24);
  if (data_->in_file() && std::chrono::steady_clock::now() - read_at_ < seldom)
    return std::shared_ptr<const Dataset>();
  auto data = read();
  if (!data) return data.error();
  const std::size_t before = data_->size();
  data_ = std::make_shared<const Dataset>(std::move(*data));
  give_back_freed();
  log_growth(path_, before, data_->size());
  if (data_->size() < before / 2 && !keep_.any())
    log_warning(
        "{}: fewer than half of the samples are left; where files are renamed or emptied, "
        "as by logrotate, set data.keep, and the older ones count as well",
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

Result<Dataset> BoardData::read() {
  read_at_ = std::chrono::steady_clock::now();
  files_ = tables();
  stamps_.clear();
  // Without a table, also checks the folder, because a new file may take precedence over those that
  // were read.
  if (files_.empty()) stamps_.push_back(stamp_of(path_));
  DataSpec training = spec_;
  training.outliers = OutlierRule::Replace;
  if (files_.empty()) return read_whole(training, path_);
  const auto written = [this](const std::string& path) { return is_written(path); };
  const bool is_plain = files_.size() == 1 && !keep_.any() && is_table(files_[0]);
  if (is_plain && !is_written(files_[0])) return read_whole(training, files_[0]);
  std::vector<std::string> spent;
  auto data = read_tables(training, files_, keep_, written, stamped_files().read, spent);
  if (data && keep_.deletes) delete_spent(spent, files_, keep_);
  if (!data) return data;
  if (storage_.shards > 1) data = data->shard(storage_.shard, storage_.shards);
  if (auto moved = data->move_to_storage(storage_); !moved) return moved.error();
  file_.reset();
  return data;
}

/// Functions that record the stamp of each file they read.
DataFiles BoardData::stamped_files() {
  const auto stamped = [this](auto* open) {
    return [this, open](const std::string& name) {
      const std::string path = path_in_any_case(name);
      stamps_.push_back(stamp_of(path));
      return open(path);
    };
  };
  return {stamped(read_file), list_folder, stamped(open_pieces)};
}

/// Reads one table or folder, or the service's saved copy of it.
Result<Dataset> BoardData::read_whole(const DataSpec& spec, const std::string& path) {
  const bool images = spec.format == "images";
  const std::string key = std::string(kVersion) + "," + path + "," + shard_ + "," +
                          std::to_string(stamp_of_sources(spec.format, path)) + "," +
                          spec_key(spec);
  auto kept = restore(key);
  if (kept) {
    stamps_ = images ? stamps_of_folders(path) : std::vector{stamp_of(path)};
    return kept;
  }
  auto data = load_dataset(spec, path, Part::Train, stamped_files(), storage_);
  // The stamps of folders change when a picture is added or removed.
  if (images) stamps_ = stamps_of_folders(path);
  if (data) keep_file(spec, *data, key);
  file_.reset();
  return data;
}

Result<std::shared_ptr<DataFile>> BoardData::new_file() {
  const auto folder = data_file_folder();
  if (!folder) return folder.error();
  auto file = DataFile::create(*folder);
  if (file) file_ = *file;
  return file;
}

Result<Dataset> BoardData::restore(const std::string& key) const {
  const std::string path = kept_data_file();
  if (path.empty()) return Error{ErrorKind::Missing, "only services save their data"};
  remove_unfinished_data_files(folder_of(path));
  const auto file = DataFile::open(path);
  if (!file) return file.error();
  const auto length = (*file)->size();
  if (!length) return length.error();
  auto data = restore_dataset(*file, *length, key);
  if (data) {
    if (auto moved = data->move_to_storage(storage_); !moved) return moved.error();
    return data;
  }
  // The copy is outdated or damaged, and the next one needs the space.
  if (auto removed = remove_file(path); !removed) log_warning("{}", removed.error().message);
  return data;
}

/// Saves pictures and large tables for the next start, because decoding and parsing take long.
void BoardData::keep_file(const DataSpec& spec, const Dataset& data, const std::string& key) {
  const std::string path = kept_data_file();
  const std::shared_ptr<DataFile> own = std::exchange(file_, nullptr);
  const bool images = spec.format == "images";
  const bool large = spec.format == "csv" && data.in_file();
  if (path.empty() || !(images || large)) return;
  if (data.window_rows() != nullptr || !data.rows().is_whole()) return;
  const auto file = data.in_file() ? Result(own) : new_file();
  Status kept = file ? Status() : Status(file.error());
  if (kept) {
    const auto saved = save_dataset(data, key, **file);
    kept = saved ? (*file)->keep(path) : Status(saved.error());
  }
  if (!kept) log_warning("the data will be read again at the next start: {}", kept.error().message);
}

}  // namespace signet

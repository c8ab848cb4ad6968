#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "agent/config/config.hpp"
#include "agent/data/board_samples.hpp"
#include "agent/data/cache/data_cache.hpp"
#include "agent/data/data_file.hpp"
#include "agent/data/file_stamps.hpp"
#include "agent/data/retention.hpp"
#include "core/base/result.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"

namespace signet {

/// The data of this board, for successive runs. They are read again only if the job has other data
/// settings, or if a file has changed. Only load_beside() is thread-safe.
///
/// Features that need more than `memory` bytes are kept in a file (see DataFile). A service saves
/// pictures and large tables in a file, and uses it after a restart if the sources have not
/// changed. Large logs and sounds have a DataCache.
class BoardData {
 public:
  /// `shard` is "i/N", or "" for all samples; `memory` 0 is a quarter of the board's. `renamed` and
  /// `encoding` are those of DataFiles.
  BoardData(std::string path, std::string shard, KeepRules keep = {}, std::uint64_t memory = 0,
            std::map<std::string, std::string> renamed = {}, std::string encoding = {});
  BoardData(const BoardData&) = delete;
  BoardData& operator=(const BoardData&) = delete;

  /// Sets the path for the following calls, and forgets the data of another one.
  void use_path(const std::string& path);

  /// See DataFiles::further_periods. Call it before any data are read.
  void set_further_periods(const std::map<std::string, std::string>& tables) {
    use_further_periods(tables, machine_);
  }

  /// See Retention::delete_old().
  void set_other_jobs(std::map<std::string, std::string> paths) { other_jobs_ = std::move(paths); }

  /// load() and renew() give only the samples that `filter` leaves; all if it is empty.
  using Filter = std::function<Result<BoardSamples>(Dataset)>;
  void set_filter(Filter filter);
  /// Frees the data; the next load() reads them again.
  void release();

  /// Keeps at most one copy: callers must release the previous one before. Fails like
  /// load_dataset().
  Result<std::shared_ptr<const Dataset>> load(const DataSpec& spec);

  /// The data at `path`, without a change of this object or of its files: those of the last load()
  /// or renew() if they have the same settings, else a new copy without a filter. A filter must say
  /// in the BoardSamples what it has left out. Fails like load().
  Result<BoardSamples> load_beside(const std::string& path, const DataSpec& spec) const;

  /// The sizes of the data, for a job that leaves them open. Where these sizes change no sample,
  /// it keeps the samples for the next load(). Fails like measure_data().
  Result<DataSizes> measure(const DataSpec& spec);

  /// The samples that measure() has kept; null if there are none.
  const Dataset* measured() const { return measured_ ? &*measured_ : nullptr; }

  /// Reads the data of the last load() again; null if nothing has changed since the last call.
  /// Ignores an incomplete last line of a growing file. Keeps the previous copy until the new one
  /// is ready. Data in a file are read again once a day at most, because that writes all of them.
  /// Other readings that need a file stop when the DataWriteBudget is spent.
  /// Fails like load(); the next change is read again.
  Result<std::shared_ptr<const Dataset>> renew();

  /// Tells how many samples of the last load() or renew() the run uses. Only if these are all of
  /// them, data.delete_old deletes files.
  void confirm(std::size_t samples);

 private:
  /// The current data, for other threads.
  struct Shared {
    std::string path;
    DataSpec spec;
    std::weak_ptr<const BoardSamples> samples;
  };

  Result<BoardSamples> read_beside(const std::string& path, const DataSpec& spec) const;
  Result<Dataset> read_anew(const DataSpec& spec);
  bool suits(const Dataset& data, const DataSpec& spec) const;
  Result<BoardSamples> filtered(Result<Dataset> data);
  void open_cache(const DataSpec& spec, const std::vector<Source>& files);
  std::string saved_copy_key(const std::vector<Source>& files) const;
  void use(BoardSamples samples);
  bool unchanged() const;
  bool ages() const;
  bool allows_deleting(Sources& sources) const;
  bool is_written(const std::string& path);
  Result<Dataset> read();
  Result<Dataset> read(Sources sources, const DataFiles& files);
  Result<Dataset> restore(const std::string& key) const;
  void keep_file(const Dataset& data, const std::string& key);
  Result<std::shared_ptr<DataFile>> new_file();
  DataFiles stamped_files();

  std::string path_, shard_;
  KeepRules keep_;
  Filter filter_;
  DataFiles machine_;
  DataStorage storage_;
  std::shared_ptr<DataFile> file_;  // for the data that are being read
  DataSpec spec_;
  const Format* format_ = nullptr;
  std::optional<Retention> retention_;  // for tables with data.keep
  bool may_delete_ = false;             // the last reading succeeded, and is not confirmed yet
  bool outdated_ = false;  // the last reading failed, so data_ is not what the files have
  std::map<std::string, std::string> header_files_, other_jobs_;
  std::optional<std::int64_t> selected_since_ms_;  // of the last reading
  std::vector<Source> files_;                      // that path_ selects, unless each is a sample
  std::vector<FileStamp> stamps_;  // of these and all that were read; else of all folders
  std::map<std::string, FileStamp> first_stamps_;
  std::chrono::steady_clock::time_point read_at_;
  std::shared_ptr<const Dataset> data_;
  std::optional<Dataset> measured_;  // without the filter
  std::shared_ptr<DataWriteBudget> budget_ = std::make_shared<DataWriteBudget>();
  std::optional<DataCache> cache_;  // from measure() to the end of the next reading
  bool needed_file_ = false;        // in the last reading
  bool owns_saved_copy_ = true;     // it may replace and delete the service's file
  mutable std::mutex shared_mutex_;
  Shared shared_;
};

}  // namespace signet

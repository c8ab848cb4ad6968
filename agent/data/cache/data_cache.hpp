#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/data/cache/cached_clips.hpp"
#include "agent/data/cache/record_log.hpp"
#include "core/input/reading_cache.hpp"

namespace signet {

/// What a board keeps of large data between runs: the features of each sound, the parsed rows of
/// each file of a log with windows, and the statistics of long windows. These are found by the
/// values of their rows, so that neither other files nor outliers can make them wrong. Dropping
/// the oldest rows of a series usually moves its windows, which are then computed again.
class DataCache final : public ReadingCache {
 public:
  struct Settings {
    std::uint64_t name;       ///< identifies the data's path and settings
    DataWriteBudget* budget;  ///< null: nothing is written
    bool is_renewal;          ///< logs may be read every few seconds then, and add nothing
  };

  /// For data that are not worth it, it only deletes old files. `files` are all at the path.
  DataCache(const DataSpec& spec, const std::vector<Source>& files, DataStorage storage,
            const Settings& settings);

  std::uint64_t name() const { return name_; }
  /// Begins a pass, which finds what earlier ones have added. Its data set must use the storage of
  /// these options.
  ReadOptions begin_pass(RowSelection selection = RowSelection());
  /// After all data were read: removes what no pass has needed, such as the rows of deleted files.
  void forget_unused();

  Status read(Reading& reading, RowSink& sink, const Parse& parse) override;
  void derive(std::uint64_t key, std::span<float> inputs,
              const std::function<void()>& compute) override;

 private:
  std::optional<RecordLog> open_log(std::uint64_t kind, DataWriteBudget* budget) const;
  void remove_logs() const;

  std::uint64_t name_;
  bool is_renewal_;
  DataStorage storage_;
  std::string growing_;  // the file that a logger probably writes to
  std::optional<RecordLog> rows_, windows_;
  std::shared_ptr<CachedClips> clips_;
};

}  // namespace signet

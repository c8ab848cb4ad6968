#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "agent/config/config.hpp"
#include "agent/data/file_stamps.hpp"
#include "core/input/survey.hpp"

namespace signet {

/// Applies data.keep and data.delete_old to the tables of a board, for one job.
class Retention {
 public:
  Retention(KeepRules rules, DataSpec spec, DataFiles machine)
      : rules_(rules), spec_(std::move(spec)), machine_(std::move(machine)) {}

  /// Removes the files without rows that data.keep selects, orders the others by age, and sets the
  /// limits of `selection`. A job that takes its labels from periods also keeps their files. Fails
  /// with Missing if no recent file is left, or like LogPeriods. `options` are for
  /// counting the samples of files; their storage must outlive this object.
  Status select(std::vector<Source>& files, RowSelection& selection, const ReadOptions& options);

  /// Takes the result of loading the selected files; `since_ms` is ReadFindings::selected_since_ms.
  /// Returns true if data.keep needs more files, which the next select() then adds. Counts of
  /// single files cannot tell, because files may repeat rows, and not every window becomes a
  /// sample.
  bool widen(std::uint64_t samples, std::optional<std::int64_t> since_ms);

  /// Deletes the files that the last select() removed, where there is no doubt, and logs why others
  /// stay. The selected data must have been accepted: `columns` are their features, and
  /// `header_files` those of their Reading. `other_jobs` are the data paths of the board's other
  /// jobs, by their names; "" stands for jobs that are not known.
  void delete_old(const std::vector<std::string>& columns,
                  const std::map<std::string, std::string>& header_files,
                  const std::map<std::string, std::string>& other_jobs);

 private:
  struct File {
    FileStamp stamp;
    std::size_t by_name = 0;  ///< position in the order of the names
    bool selected = false;
    bool is_marked = false;  ///< it is read for the sake of a labelled period
    std::vector<std::string> period_tables = {};
  };
  struct Surveyed {
    FileStamp stamp;
    Result<FileSurvey> survey;
  };

  const Result<FileSurvey>& survey_of(const File& file);
  std::uint64_t samples_of(const File& file);
  void select_newest();
  Status select_marked(const std::vector<Source>& files);
  bool has_marked_rows(const File& file, const LogPeriods& periods, const Source& source);
  void add_doubts_of_periods(const std::map<std::string, std::string>& other_jobs,
                             std::map<std::string, std::string>& doubts);
  std::string doubt_of_contents(const File& file, const std::vector<std::string>& columns);
  void add_doubts_of_job(const std::string& job, const std::string& path,
                         std::map<std::string, std::string>& doubts) const;
  std::string doubt_of_age(const File& file);
  std::string doubt_of_order(const File& file);

  KeepRules rules_;
  std::uint64_t wanted_ = rules_.samples;  // as the sum of the files' own counts
  DataSpec spec_;
  DataFiles machine_;
  std::vector<File> files_;  // oldest first
  std::int64_t since_ms_ = 0;
  std::int32_t offset_ms_ = 0;
  bool by_time_ = false;
  const DataStorage* storage_ = nullptr;
  ReadingCache* cache_ = nullptr;              // during select()
  std::map<std::string, Surveyed> surveys_;    // a file is parsed again only if it changes
  std::map<std::string, std::string> logged_;  // why each file stays
};

}  // namespace signet

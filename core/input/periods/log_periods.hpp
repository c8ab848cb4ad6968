#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/input/periods/period_table.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// Finds the periods of the rows of one file. It looks at all periods only when the date changes.
class PeriodFinder {
 public:
  PeriodFinder() = default;
  explicit PeriodFinder(std::vector<const Period*> periods) : all_(std::move(periods)) {}

  bool empty() const { return all_.empty(); }
  /// The periods within about two days of a dated time, by both readings of an ambiguous date.
  std::span<const Period* const> near(const WrittenTime& time);
  /// True if data.keep must keep a row of this time; see Period::needs().
  bool needs(const WrittenTime& time);
  /// The same for any row from `first` to `last`.
  bool needs_any(const WrittenTime& first, const WrittenTime& last) const;

 private:
  std::vector<const Period*> all_, near_;
  std::optional<std::pair<std::int32_t, std::int32_t>> days_;  // of near_
};

/// The tables of periods for the files of one pass, and what its rows have shown about them.
class LogPeriods {
 public:
  enum class Use {
    Labels,   ///< every file with the name of a table must be one
    LeaveOut  ///< a file without the header may have another purpose, and gets a remark
  };

  /// Reads the tables of all `sources`. See problem().
  LogPeriods(const DataSpec& spec, std::span<const Source> sources, const DataFiles& files,
             Use use);
  LogPeriods(const LogPeriods&) = delete;
  LogPeriods& operator=(const LogPeriods&) = delete;

  /// The first error of read_period_table().
  const Status& problem() const { return problem_; }
  /// By their paths.
  const std::map<std::string, PeriodTable>& tables() const { return tables_; }
  /// Valid as long as this object.
  PeriodFinder finder_of(const Source& source) const;
  /// The same without the periods that are left out, whose rows data.keep need not keep.
  PeriodFinder finder_of_trained(const Source& source) const;
  /// True for the label of the job's normal class, or else "normal", in any letter case.
  bool is_normal(const Period& period) const;
  /// True if its rows are not trained: it has no label, or marks a fault for an anomaly model.
  bool leaves_out(const Period& period) const;

  /// Counts a row with a dated time, and returns its period; null if it has none. Fails if two
  /// periods give it different labels, or if an ambiguous date decides it.
  Result<const Period*> match(PeriodFinder& finder, const WrittenTime& time,
                              std::string_view group);

  // After the last row:
  /// Fails with PeriodsOnOtherClock if a period does not share the clock of the rows near it.
  Status check_clocks() const;
  std::uint64_t rows_of(const Period& period) const;
  /// The times of the oldest and the newest row; none without rows.
  const std::optional<WrittenTime>& oldest() const { return oldest_; }
  const std::optional<WrittenTime>& newest() const { return newest_; }
  /// True if the period has no end, or one that is more than a day after the newest row.
  bool covers_new_rows(const Period& period) const;
  /// Such as "the log runs from A to B".
  std::string span_text() const;
  /// The rows of the first periods, for the log; "" without periods.
  std::string summary() const;
  /// About the tables, periods without rows, open ones of the normal class, and others that have
  /// been open for three days. `is_selection`: data.keep drops rows.
  std::vector<std::string> remarks(bool is_selection = false) const;

 private:
  struct Count {
    std::uint64_t rows = 0;
    bool has_own_clock = false;              ///< one of these rows shares its clock
    std::optional<WrittenTime> misfit = {};  ///< the last row near it that does not
  };

  void read(const std::string& path, const DataFiles& files);
  std::vector<const Period*> periods_of(const Source& source) const;
  std::string doubt_of_end(const Period& period) const;

  DataSpec spec_;
  Use use_;
  Status problem_;
  std::map<std::string, PeriodTable> tables_;
  std::vector<std::string> remarks_;
  std::map<const Period*, Count> counts_;
  std::optional<WrittenTime> oldest_, newest_;
};

/// For an anomaly job that cannot use a table.
std::string remark_on_ignored_table(const std::string& table, std::string_view because);

/// The refusal of a period whose clock is not that of `last`, the log's last time. It has no place.
Error other_clock(const Period& period, const WrittenTime& last);

/// True for an error that the table has caused, so that leaving out files of the log is no cure.
bool is_of_periods(const Error& error);

/// The refusal of a log without dates.
Error log_without_times(const std::string& file);

}  // namespace signet

#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/data/notes.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/table/written_time.hpp"
#include "core/input/time_zone.hpp"
#include "core/input/trained_inputs.hpp"

namespace signet {

/// A file with times and the columns of data.known, such as a weather forecast. A value holds until
/// the next one of its column, but not across a gap, and the last one for the usual interval.
class KnownTable {
 public:
  /// The file may lack the column of data.group; then it applies to all groups. `trained` has the
  /// model's units. Fails like read_rows(), also at an unreadable row, and with Mismatch if no row
  /// has a date.
  static Result<KnownTable> read(const DataSpec& spec, const RowTraits& trained,
                                 const std::string& path, const DataFiles& files);

  /// The value `ahead_ms` after a row of the log; NaN if there is none. A value also counts if it
  /// begins at most `near_ms` later.
  float at(const std::string& group, const std::string& column, const WrittenTime& time,
           std::int64_t ahead_ms, std::int64_t near_ms) const;

  /// Why a forecast from `time` to `end` may lack values, with the remedy.
  std::string shortfall(const WrittenTime& time, const WrittenTime& end) const;

  /// A warning if `time`, of the log, does not say its zone, and the table may have another; else
  /// "".
  std::string doubt_of_clock(const WrittenTime& time) const;
  /// TrainedRange::warning(), or "".
  std::string doubt_of_values(const std::string& column, const TrainedRange& range) const;
  const std::map<std::string, std::string>& units() const { return units_; }

 private:
  bool shares_clock(const WrittenTime& time) const;
  Status apply_rules(const SeriesSpec& series, const DataFiles& files);
  std::int64_t own_ms(const WrittenTime& time, std::int64_t ahead_ms) const;
  class Collector;
  struct Column {
    std::map<std::int64_t, float> values;
    std::int64_t usual_ms = 0;
    std::int64_t lag_ms = 0;  ///< a value begins so long before its time
  };

  std::string path_;
  std::map<std::string, std::map<std::string, Column>> groups_;
  bool has_groups_ = false;
  std::map<std::string, std::string> units_;
  std::optional<std::int32_t> offset_ms_;  // of times without one, if the file states it
  std::optional<WrittenTime> newest_;
  std::string zone_name_;   // that the file states
  ZoneOffset zone_;         // of the log, by data.known_rules
  bool may_shift_ = false;  // a log's local times may have another offset in some months
};

/// True for the name of a zone other than UTC.
inline bool names_local_zone(const std::string& name) {
  return !name.empty() && name != "GMT" && name != "UTC";
}

/// The names of a table's columns. Fails like Table::read_start().
Result<std::vector<std::string>> known_table_columns(const std::string& path,
                                                     const DataFiles& files);
/// "temperature_2m" and "°C" of "temperature_2m (°C)". The second part is "" for other names.
std::pair<std::string, std::string> split_column_unit(const std::string& column);

}  // namespace signet

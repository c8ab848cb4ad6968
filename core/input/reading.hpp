// A source is one data file. Its format turns its bytes into rows, feature steps label, resample
// and check them, and a sink collects them as samples. A Reading is one such pass over all sources.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/notes.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/resampling/held_share.hpp"
#include "core/input/resampling/time_shares.hpp"
#include "core/input/row.hpp"
#include "core/input/sources.hpp"
#include "core/input/trained_inputs.hpp"

namespace signet {

struct DataStorage;
class FeatureCache;
class ReadingCache;

/// Selects among the rows of tables that grow.
struct RowSelection {
  std::optional<std::int64_t> since_ms = {};  ///< rows with an earlier time (UTC) are ignored
  std::uint64_t newest = 0;                   ///< number of the newest samples to keep; 0: all
  bool by_time = false;  ///< the newest are those with the latest times, not the last ones
  std::int32_t local_offset_ms = 0;  ///< from UTC, for times that are written without one
  /// True for files whose last line is ignored until it ends.
  std::function<bool(const std::string& path)> is_growing = {};

  bool any() const { return since_ms.has_value() || newest > 0; }
};

struct IntervalState;
class KnownTable;
class LogPeriods;
class SampleSink;

/// What a caller asks of a pass over data files.
struct ReadOptions {
  bool answers = true;  ///< false for predictions: labels and targets are not read
  // With "= {}" for members of this kind, gcc 12 wrongly warns of uninitialised members at -O3.
  RowSelection selection = RowSelection();
  bool several = false;      ///< the caller reads other files in other passes
  bool wants_times = false;  ///< rows get their times even if no step needs them
  /// If a model is applied, what its data are checked against; it may change between two rows.
  const TrainedInputs* trained = nullptr;
  /// A service follows the table, so that no single cell may end the reading.
  bool is_followed = false;
  /// A column with values but without a name is no error, as if the job listed its features.
  bool skips_nameless = false;
  SampleSink* sink = nullptr;  ///< of predictions; without one, warnings are remarks
  /// Columns that show which line is the header, if the job names none.
  std::vector<std::string> named_columns = {};
  const DataStorage* storage = nullptr;  ///< for rows that steps hold back; null: memory
  ReadingCache* cache = nullptr;
};

/// What a pass has found, for its later files and for the caller.
struct ReadFindings {
  DataNotes notes = {};
  std::shared_ptr<const KnownTable> known_beside = {};  ///< data.known_file
  std::optional<std::int32_t> stated_offset_ms = {};    ///< from UTC, in the lines above the header
  std::string stated_zone = {};                         ///< there too, such as "Europe/Berlin"
  /// For each table without a header, the rotated file that has it.
  std::map<std::string, std::string> header_files = {};
  std::pair<std::string, std::vector<std::string>> borrowed_header = {};  ///< the last such file
  bool times_are_guessed = false;      ///< several columns may have the times of the rows
  std::int64_t usual_interval_ms = 0;  ///< between the rows of a forecast's series; 0: unknown
  std::map<std::string, std::string> units = {};  ///< of the columns whose cells have one
  std::shared_ptr<IntervalState> intervals = {};  ///< what data.interval carries to the next file
  std::map<std::string, std::uint64_t> missing_values = {};  ///< in the rows made from states
  std::set<std::string> unchanged_states = {};               ///< for over a week
  std::size_t nameless_column = 0;  ///< from 1, if ReadOptions::skips_nameless has left one out
  HeldShare held_share = {};
  TimeShares time_shares = {};
  /// If load_dataset() has found as many samples as RowSelection::newest, the oldest one's time.
  std::optional<std::int64_t> selected_since_ms = {};
  /// The sensors that the job names, and some others; false for those that no file has had so far.
  std::map<std::string, bool> sensors = {};
  std::shared_ptr<LogPeriods> periods = {};  ///< null if the pass does not use tables of periods
};

/// The encoding of logs without a byte order mark; "" is UTF-8.
inline const std::string& log_encoding(const DataSpec& spec, const DataFiles& files) {
  return files.encoding.empty() ? spec.table.encoding : files.encoding;
}

/// One pass over data files. Formats and feature steps change only its findings.
struct Reading {
  const DataSpec& spec;
  const DataFiles& files;
  const ReadOptions options = ReadOptions();
  ReadFindings found = ReadFindings();
  Source source = Source();  ///< the current one
  std::size_t sources_count = 1;
  FeatureCache* cache = nullptr;   ///< for the features of a backbone; may be null
  bool needs_normal_rows = false;  ///< an anomaly model learns from them, so periods are left out

  /// True if there are other files, so that one may be empty.
  bool several() const { return options.several || sources_count > 1; }
  const std::string& encoding() const { return log_encoding(spec, files); }
  /// Loaded samples need their times for periods, and for the held-out stretches.
  bool wants_times() const {
    return options.wants_times || found.periods != nullptr || files.end || files.samples_from ||
           (options.sink == nullptr && spec.series.stretch_ms > 0);
  }
  // See SampleSink for these.
  FilePlace origin_of(const FilePlace& place) const;
  bool is_old(std::uint64_t line) const;
  const KnownTable* given_known() const;
  /// The same for the files of one log.
  std::string logger() const;
  /// KnownTable::at() of the given table, or else of the one beside the log.
  float known_value(const std::string& group, const std::string& column, const WrittenTime& time,
                    std::int64_t ahead_ms) const;
  bool has_labels() const { return options.answers && spec.classes > 0; }
  /// True if the row has the label or the targets that the job needs.
  bool is_answered(const InputRow& row) const;
  /// Counts the row of an interval. Fails with Mismatch if far too many are held.
  Status count_interval(bool is_held);
  /// Adds a remark to the notes, unless they have it already, or too many.
  void remark(const std::string& text);
  void remark(const FilePlace& place, const std::string& text);
  void warn(const std::string& text);
};

/// The input path: reads the bytes of each file with its format, and passes the rows through the
/// feature steps to `sink`. Without answers, files may have another format than the job's.
///
/// Fails with Missing or Denied (a file), Malformed, Mismatch (the data do not suit the job), Full
/// (memory), or like `sink`.
Status read_rows(Reading& reading, const Sources& sources, RowSink& sink);

/// The error for data that do not fit into memory.
Error out_of_memory(const std::string& file);

}  // namespace signet

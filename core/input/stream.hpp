#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/known_table.hpp"
#include "core/input/row.hpp"
#include "core/input/sources.hpp"
#include "core/input/table/written_time.hpp"
#include "core/input/trained_inputs.hpp"

namespace signet {

/// How many of its inputs from data.known a forecast has.
enum class KnownShare { Complete, Partial, Missing };

/// The position of a sample, or of its last row.
struct SamplePlace {
  std::uint64_t line = 0;  ///< from 1
  std::string group;       ///< its value in the column of groups
  /// The time of that row, if it has one, and the model or the sink needs times.
  std::optional<WrittenTime> time = {};
  std::optional<WrittenTime> forecast_time = {};  ///< of a forecast's last step, if known
  std::string time_text = {};  ///< what the format has in place of a time, if there is none
  /// With windows: see InputRow.
  std::optional<std::int64_t> series_ms = {};
  std::size_t series_rows = 0;
  bool begins_series = false;  ///< the earlier samples of its group are not from the same log
  /// With SampleSink::trained(): InputRow::digest, and one of the last kRecentRows rows.
  std::uint64_t digest = 0, recent_digest = 0;
  std::int64_t step_unit_ms = 1;  ///< see InputRow
  KnownShare known = KnownShare::Complete;
  std::vector<DeadColumn> dead_columns = {};
};

/// Why a sample with a dead column gets no answer.
std::string dead_column_text(const SamplePlace& place, const DataSpec& spec);

inline constexpr std::size_t kRecentRows = 8;

/// Receives samples without answers, in the order of their files. An error stops the reading.
class SampleSink {
 public:
  virtual ~SampleSink() = default;
  /// `features` is [places.size(), inputs] in raw units; NaN is a missing value.
  virtual Status add(const std::string& file, std::vector<float> features,
                     std::span<const SamplePlace> places) = 0;
  /// Takes the samples of files that only supply history.
  virtual void add_history(std::vector<float>&& /*features*/,
                           std::span<const SamplePlace> /*places*/) {}
  virtual Status add_unreadable(const std::string& file, const Error& problem) = 0;
  /// Reports a guess or an omission.
  virtual void remark(const std::string& /*text*/) {}
  /// Reports something that makes predictions unreliable.
  virtual void warn(const std::string& text) { remark(text); }
  /// A row gives no sample for this reason. It is readable, and would have a sample if all were
  /// well.
  virtual Status add_unusable(const std::string& /*file*/, const std::string& /*why*/) {
    return {};
  }
  /// If not null, rows are checked against this, and those without any input are unusable.
  virtual const TrainedInputs* trained() const { return nullptr; }
  /// Asked for a sample with a dead column, which is unusable if that may have falsified its
  /// answer. All earlier samples have been added.
  virtual bool doubts(std::span<const float> /*inputs*/, const SamplePlace& /*place*/) {
    return false;
  }
  /// If not null, it has values of data.known, which take precedence over those of later rows.
  virtual const KnownTable* known_table() { return nullptr; }
  /// True for rows that are only read for the sake of later ones. They get no warnings.
  virtual bool is_old(std::uint64_t /*line*/) const { return false; }
  /// The place that remarks give for `place`, if the stream is put together from several files.
  virtual FilePlace origin_of(const FilePlace& place) const { return place; }
  /// True for a service. Its places have times even if the model needs none, and an ambiguous
  /// number only costs its line.
  virtual bool follows() const { return false; }
  /// True if its places need times even if the model does not.
  virtual bool wants_times() const { return follows(); }
};

/// Finds data for predictions, as find_log() does. Folders may have files of another format than
/// that of `spec`.
Result<Sources> find_unlabelled(const DataSpec& spec, const std::vector<std::string>& paths,
                                const DataFiles& files);

/// Passes the samples on while the files are read, in batches of about 1 MiB, and whenever a pipe
/// has no more data. Forecasts with data.known wait for the later rows of their series, and in a
/// pipe too, unless the sink follows it or has a table. Fails like read_rows().
Status stream_samples(const DataSpec& spec, const Sources& sources, const DataFiles& files,
                      SampleSink& sink);

/// The features of all samples at `path`, [samples, inputs]. Also fails at an unreadable row, and
/// with `trained` at a wrong unit. Without windows, each row is a sample, even an empty one.
Result<std::vector<float>> read_features(const DataSpec& spec, const std::string& path,
                                         const DataFiles& files,
                                         const TrainedInputs* trained = nullptr);

}  // namespace signet

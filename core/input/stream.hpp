#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/spec.hpp"
#include "core/input/sources.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// The position of a sample, or of its last row.
struct SamplePlace {
  std::uint64_t line = 0;  ///< from 1
  std::string group;       ///< its value in the column of groups
  /// The time of that row, if it has one, and the model or the sink needs times.
  std::optional<WrittenTime> time = {};
  std::optional<WrittenTime> forecast_time = {};  ///< the time that a forecast is for, if known
  std::string time_text = {};  ///< what the format has in place of a time, if there is none
  /// With windows: see InputRow.
  std::optional<std::int64_t> series_ms = {};
  std::size_t series_rows = 0;
  bool begins_series = false;  ///< the earlier samples of its group are not from the same log
};

/// Receives samples without answers, in the order of their files. An error stops the reading.
class SampleSink {
 public:
  virtual ~SampleSink() = default;
  /// `features` is [places.size(), inputs] in raw units; NaN is a missing value.
  virtual Status add(const std::string& file, std::vector<float> features,
                     std::span<const SamplePlace> places) = 0;
  virtual Status add_unreadable(const std::string& file, const Error& problem) = 0;
  /// Reports a guess or an omission.
  virtual void remark(const std::string& /*text*/) {}
  /// The place that remarks give for `place`, if the stream is put together from several files.
  virtual FilePlace origin_of(const FilePlace& place) const { return place; }
  /// True if the places need times even if the model does not. Parsing them takes time.
  virtual bool wants_times() const { return false; }
};

/// Finds data for predictions. Folders may have files of another format than that of `spec`.
Result<Sources> find_unlabelled(const DataSpec& spec, const std::vector<std::string>& paths,
                                const ListFolder& list);

/// Passes the samples on while the files are read, in batches of about 1 MiB, and whenever a pipe
/// has no more data. Fails like read_rows().
Status stream_samples(const DataSpec& spec, const Sources& sources, const DataFiles& files,
                      SampleSink& sink);

/// The features of all samples at `path`, [samples, inputs]. Also fails at an unreadable row.
Result<std::vector<float>> read_features(const DataSpec& spec, const std::string& path,
                                         const DataFiles& files);

}  // namespace signet

// What the owner knows of a log: which of its rows had a fault.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/stream.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

struct Truth {
  enum class Kind { Unknown, Normal, Fault };

  Kind kind = Kind::Unknown;
  std::string_view fault = {};  ///< its name, if the labels have names
};

class TrueFaults {
 public:
  virtual ~TrueFaults() = default;
  /// Valid as long as this object.
  virtual Truth of(const std::string& file, const SamplePlace& place) = 0;
  /// The remarks, after the last sample. Fails if periods do not fit the log.
  virtual Result<std::vector<std::string>> finish() const { return std::vector<std::string>(); }
};

/// `labels` is the path of a table of periods, or a column. For an anomaly model, that has 0 in a
/// normal row and another number in a fault. Without `labels`, the log is labelled as for training:
/// by the model's column of labels or by the periods of `sources`. Null if an anomaly model has
/// none.
///
/// Fails like stream_samples() and LogPeriods, and with Mismatch or Malformed if the column is an
/// input of the model, or has words in place of numbers, or is empty.
Result<std::unique_ptr<TrueFaults>> read_true_faults(const ModelCard& card, const Sources& sources,
                                                     const std::optional<std::string>& labels,
                                                     const DataFiles& files);

}  // namespace signet

#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "agent/follow/recent_errors.hpp"
#include "core/base/time.hpp"
#include "core/predict/intervals/intervals.hpp"
#include "core/predict/predict.hpp"

namespace signet {

/// The intervals and the live error of a service. For a forecast of changes, they continue with a
/// new model of the same outputs, and after a restart from two files in the folder live/ beside the
/// model. These are written rarely, because the old rows of the log give what they lack.
class ForecastRecord {
 public:
  using Warn = std::function<void(const std::string& text)>;

  ForecastRecord(const PredictOptions& options, Intervals& intervals, Warn warn);

  /// Saves and forgets the errors, unless the next model continues them.
  void end_before(const ModelCard& next);
  /// Call it after end_before(), when the intervals have the model.
  void use(const ModelCard& card);
  /// Takes the next answers.
  void add(const Predictions& predictions, std::span<const SamplePlace> places, bool are_old);
  const RecentErrors& recent() const { return recent_; }

  /// Writes the files that have changed and are due; all are due at kNever.
  void save(Instant now);

 private:
  struct File {
    std::string path;
    Instant due = Instant::min();
    bool has_changed = false, has_failed = false;

    bool is_due(Instant now) const { return has_changed && now >= due; }
  };

  std::string subject_of(const ModelCard& card) const;
  bool continues_with(const ModelCard& card) const;
  /// The last line of a file, if the one before it is `subject_`.
  std::optional<std::string> state_in(const std::string& path) const;
  void load(const ModelCard& card);
  void write(File& file, const std::string& text);

  std::string model_path_, data_path_;
  std::optional<double> coverage_;
  Warn warn_;
  Intervals& intervals_;
  RecentErrors recent_;
  LiveError reported_;   // see read_live_error()
  std::string subject_;  // the log and the outputs that the errors are of; "": no forecast
  File error_file_, intervals_file_;
  Duration error_pause_ = std::chrono::seconds(1);
};

}  // namespace signet

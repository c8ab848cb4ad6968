#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace signet {

/// How well a prediction service has forecast in the last week, over all steps, targets and groups.
struct LiveError {
  double error = 0;  ///< the mean absolute error, in the unit of the target
  double trivial_error =
      0;  ///< the same for each step's best of last value, yesterday and last week
  std::uint64_t count = 0;       ///< of the values that were compared
  std::int64_t until_s = 0;      ///< Unix time of the newest true value
  std::uint64_t later_rows = 0;  ///< in the file: rows that were compared since these figures

  bool operator==(const LiveError&) const = default;
};

/// The figures that a service has last saved for the model NAME.JOB.safetensors at `model_path`, or
/// for its copy NAME.safetensors. They may be an hour old, and change only after ten more rows, so
/// that two of them reveal no single reading. None if there is no readable file.
std::optional<LiveError> read_live_error(const std::string& model_path, const std::string& job);

/// The file live/NAME.JOB.SUFFIX in the model's folder.
std::string live_path_beside(const std::string& model_path, const std::string& job,
                             const char* suffix);
/// The file in which a service saves these figures. It is beside the model, unless systemd gives
/// the service the state folder `live`, which is the only one that it may write to.
std::string live_error_path(const std::string& model_path, const std::string& job);
/// The newer file of these two places, for the agent and for a service that starts.
std::string saved_live_error_path(const std::string& model_path, const std::string& job);
/// The first line of that file. The service keeps its state below it.
std::string live_error_line(const LiveError& error);

}  // namespace signet

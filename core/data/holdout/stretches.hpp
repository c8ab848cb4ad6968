#pragma once

// Neighbouring rows of a log resemble each other, so a job with data.stretch holds out whole
// stretches of time. In a job for sounds, each recording is such a stretch.

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

namespace signet {

class Dataset;

/// True if the job has data.stretch, and the rows have dates.
bool has_stretches(const Dataset& data);
/// True if a sound file has given several clips.
bool has_long_recordings(const Dataset& data);
/// The number of a sample's stretch or recording, which is the same on all boards.
std::int64_t stretch_of(const Dataset& data, std::size_t sample);

/// True for each sample that `share` holds out. The rows of a class are always trained on for the
/// length of a stretch, from its first row on.
std::vector<bool> held_by_stretches(const Dataset& data, double share);

/// One day, halved until the times fall into 25 stretches; 0 if not even a second does that.
std::int64_t stretch_length_for(std::span<const std::int64_t> times_ms);

/// The sums of the absolute errors, or the numbers of mistakes, in one held-out stretch.
struct StretchErrors {
  double samples = 0, model = 0, trivial = 0;

  bool operator==(const StretchErrors&) const = default;
};
using ErrorsByStretch = std::map<std::int64_t, StretchErrors>;

/// True if the model's lead over the trivial answer is less than two standard errors, with each
/// stretch as one observation. False without stretches, or if the trivial answer has no error.
bool is_lead_unclear(const ErrorsByStretch& stretches);

}  // namespace signet

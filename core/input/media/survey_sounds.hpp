#pragma once

#include <cstddef>

#include "core/base/data_files.hpp"
#include "core/data/settings/media_spec.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// A summary of the headers of sound files. Rates and lengths are those of the readable ones.
struct SoundSurvey {
  std::size_t files = 0, unreadable = 0;
  std::size_t rate_min = 0, rate_max = 0;  ///< in Hz
  double median_s = 0, longest_s = 0, total_s = 0;
};

/// Fails with the error of the first file if none can be read.
Result<SoundSurvey> survey_sounds(const Sources& sources, const DataFiles& files);

/// Settings for such recordings: a clip holds a typical file, or a second of long recordings.
/// Anomalies may differ in loudness alone, so that it is kept for them.
SoundSpec suggested_sound(const SoundSurvey& survey, bool anomalies);

}  // namespace signet

#include "core/input/media/survey_sounds.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/media/open_sound.hpp"

namespace signet {
namespace {

struct SoundLength {
  std::size_t rate;
  double seconds;
};

Result<SoundLength> sound_length(const std::string& path, const DataFiles& files) {
  auto bytes = ByteStream::open(path, files);
  if (!bytes) return bytes.error();
  const auto opened = open_sound(*bytes);
  if (!opened) return with_place({path}, opened.error());
  SoundReader& sound = **opened;
  // The first samples show whether the file is usable. All are counted if the header has no length.
  std::uint64_t counted = 0;
  for (bool more = true; more;) {
    const auto samples = sound.next();
    if (!samples) return with_place({path}, samples.error());
    counted += samples->size();
    more = !samples->empty() && !sound.length();
  }
  return SoundLength{sound.rate(), static_cast<double>(sound.length().value_or(counted)) /
                                       static_cast<double>(sound.rate())};
}

}  // namespace

Result<SoundSurvey> survey_sounds(const Sources& sources, const DataFiles& files) {
  SoundSurvey survey{.files = sources.files.size()};
  std::vector<double> lengths;
  std::optional<Error> first;
  for (const Source& source : sources.files) {
    const auto length = sound_length(source.path, files);
    if (!length) {
      ++survey.unreadable;
      if (!first) first = length.error();
      continue;
    }
    survey.rate_min = lengths.empty() ? length->rate : std::min(survey.rate_min, length->rate);
    survey.rate_max = std::max(survey.rate_max, length->rate);
    lengths.push_back(length->seconds);
  }
  if (lengths.empty()) return first.value_or(Error{ErrorKind::Missing, "there are no sounds"});
  std::ranges::sort(lengths);
  survey.median_s = lengths[lengths.size() / 2];
  survey.longest_s = lengths.back();
  survey.total_s = std::accumulate(lengths.begin(), lengths.end(), 0.0);
  return survey;
}

SoundSpec suggested_sound(const SoundSurvey& survey, bool anomalies) {
  constexpr double event_max_s = 10;
  SoundSpec spec{.keeps_loudness = anomalies, .removes_offset = true};
  spec.rate = std::min(spec.rate, survey.rate_min);
  if (!anomalies && survey.median_s <= event_max_s)
    spec.seconds = std::max(1.0, std::round(survey.median_s));
  return spec;
}

}  // namespace signet

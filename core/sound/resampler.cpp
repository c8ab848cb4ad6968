#include "core/sound/resampler.hpp"

#include <string>

#include <soxr.h>

namespace signet {
namespace {

Error resampling_error(soxr_error_t cause) {
  return {ErrorKind::Full, std::string("its sample rate cannot be changed: ") + cause};
}

}  // namespace

Result<Resampler> Resampler::create(std::size_t from, std::size_t to) {
  if (from == to) return Resampler(nullptr);
  soxr_error_t failure = nullptr;
  soxr* const state = soxr_create(static_cast<double>(from), static_cast<double>(to), 1, &failure,
                                  nullptr, nullptr, nullptr);
  if (failure != nullptr) return resampling_error(failure);
  return Resampler(std::shared_ptr<soxr>(state, soxr_delete));
}

Result<std::vector<float>> Resampler::convert(std::vector<float> samples) {
  if (!state_) return samples;
  constexpr std::size_t room = 8192;
  std::vector<float> converted;
  for (std::size_t used = 0, made = room; used < samples.size() || made == room;) {
    const std::size_t before = converted.size();
    converted.resize(before + room);
    std::size_t taken = 0;
    if (const soxr_error_t failure =
            soxr_process(state_.get(), samples.empty() ? nullptr : samples.data() + used,
                         samples.size() - used, &taken, converted.data() + before, room, &made))
      return resampling_error(failure);
    used += taken;
    converted.resize(before + made);
  }
  return converted;
}

}  // namespace signet

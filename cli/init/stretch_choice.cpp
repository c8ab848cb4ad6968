#include "cli/init/stretch_choice.hpp"

#include "core/base/median.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/input/load.hpp"

namespace signet {

namespace {

std::int64_t stretch_for_board(Dataset data, double share) {
  SampleOrigins origins = data.origins();
  const std::int64_t length = origins.stretch_ms = stretch_length_for(origins.ms);
  data.set_origins(std::move(origins));
  const HoldoutSplit split = split_holdout(data, share);
  // Short recordings of each class hold out nothing, and long windows reach into other stretches.
  const std::size_t unused = data.size() - split.held.size() - split.training.size();
  return unused <= split.held.size() ? length : 0;
}

}  // namespace

Result<std::int64_t> choose_stretch(const std::vector<std::string>& paths, const Job& job,
                                    const DataFiles& files) {
  DataSpec with_times = job.data;
  with_times.series.stretch_ms = 1;
  std::vector<std::int64_t> lengths;
  for (const std::string& path : paths) {
    auto data = load_dataset(with_times, path, Part::Train, files);
    if (!data) return data.error();
    lengths.push_back(stretch_for_board(*std::move(data), job.evaluate.holdout.value_or(0)));
  }
  return median_of(std::move(lengths), Middle::Upper);
}

}  // namespace signet

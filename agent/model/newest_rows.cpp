#include "agent/model/newest_rows.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "agent/model/board_labels.hpp"
#include "agent/model/comparison.hpp"
#include "agent/model/decision.hpp"
#include "agent/model/good_night.hpp"
#include "agent/model/own_candidate.hpp"
#include "core/base/from_text.hpp"
#include "core/base/margins.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/level_samples.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {
namespace {

constexpr const char *kUsualErrorKey = "board_usual_error", *kNewestKey = "board_newest_samples";

/// The inputs that are derived from words and times never die.
std::vector<std::string> dead_columns_at_end(const ModelCard& card, const Dataset& data) {
  const auto trained = trained_inputs(card);
  if (!trained || !trained->watches_gaps) return {};
  const std::vector<std::string> derived = derived_features(card.data);
  std::vector<std::string> names = dead_columns(trained->rows.usual, data.notes().open_silences);
  std::erase_if(names,
                [&](const std::string& name) { return std::ranges::count(derived, name) > 0; });
  names.resize(std::min(names.size(), NewestRows::kNamedMax));
  return names;
}

/// Without times, these are the rows that were added since the last model, or else as many as then.
std::size_t count_of_newest(const Dataset& data, const ModelLabels* before) {
  if (const std::vector<std::int64_t>& ms = data.origins().ms; !ms.empty()) {
    constexpr std::int64_t kWeekMs = 7 * kMsPerDay;
    const auto is_recent = [&ms](std::int64_t one) { return std::abs(ms.back() - one) < kWeekMs; };
    return std::max(kComparedSamplesMin,
                    static_cast<std::size_t>(std::ranges::count_if(ms, is_recent)));
  }
  if (before == nullptr) return 0;
  const std::uint64_t known = samples_of(*before).value_or(data.size());
  if (data.size() >= known + kComparedSamplesMin)
    return static_cast<std::size_t>(data.size() - known);
  return from_text<std::size_t>(before->text(kNewestKey)).value_or(0);
}

/// The log's last sample tells its present time, because a wrong clock may have written later ones.
std::vector<std::size_t> newest_samples(const Dataset& data, std::size_t count) {
  constexpr std::size_t kMeasuredMax = 5000;
  std::vector<std::size_t> samples(data.size());
  std::iota(samples.begin(), samples.end(), std::size_t{0});
  const std::vector<std::int64_t>& ms = data.origins().ms;
  const auto age = [&](std::size_t i) {
    return std::pair(ms.empty() ? 0 : std::abs(ms.back() - ms[i]), data.size() - i);
  };
  std::ranges::nth_element(samples, samples.begin() + static_cast<std::ptrdiff_t>(count - 1), {},
                           age);
  samples.resize(count);
  std::ranges::sort(samples);
  return thinned(std::move(samples), kMeasuredMax);
}

}  // namespace

std::optional<std::vector<std::string>> present_dead_columns(const Job& job,
                                                             const ModelCard& in_use,
                                                             const LoadSamples& load) {
  if (in_use.has_normal_verdict() || !in_use.watches_gaps()) return std::nullopt;
  const auto data = load_samples(load, job);
  return data ? std::optional(dead_columns_at_end(in_use, **data)) : std::nullopt;
}

NewestLook look_at_newest_rows(const Candidate& candidate, const TrainedModel& model,
                               const ModelScore& score, const Dataset& data,
                               const ModelLabels* before) {
  const ModelCard& card = model.card;
  if (card.has_normal_verdict() || !candidate.may_be_held || data.notes().columns.empty())
    return {};
  NewestLook look{.found = {.dead_columns = dead_columns_at_end(card, data)}};
  // A forecast falls back on the trivial answer, and reports its live error.
  const auto night = card.data.series.forecasts() ? std::nullopt : night_error(score);
  const std::size_t count = std::min(count_of_newest(data, before), data.size());
  if (!night || count < kComparedSamplesMin) return look;
  const auto errors = sample_errors(card, model.parameters, data, newest_samples(data, count),
                                    {card, candidate.job.training.balance_classes});
  const auto newest = errors ? night_error(errors->score) : std::nullopt;
  if (!newest) return look;
  const auto is_far_above = [&](double usual) {
    return errors->mistakes.classes.empty() ? is_far_higher(*newest, usual)
                                            : has_far_more_mistakes(errors->mistakes, usual);
  };
  double usual = *night;
  if (candidate.forced) {
    usual = std::max(usual, *newest);
  } else if (const auto saved =
                 before != nullptr ? saved_night_error(*before, score) : std::nullopt) {
    usual = from_text<double>(before->text(kUsualErrorKey)).value_or(*saved);
  }
  look.found.are_mispredicted = is_far_above(usual);
  // The yardstick must not grow with the error that it measures.
  if (!look.found.are_mispredicted && !is_far_above(*night)) usual = *night;
  if (std::isfinite(usual)) look.keys.emplace_back(kUsualErrorKey, config::toml_number(usual));
  if (data.origins().ms.empty()) look.keys.emplace_back(kNewestKey, std::to_string(count));
  return look;
}

}  // namespace signet

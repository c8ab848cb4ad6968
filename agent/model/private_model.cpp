#include "agent/model/private_model.hpp"

#include <algorithm>
#include <cstddef>

#include "agent/model/comparison.hpp"
#include "agent/model/decision.hpp"
#include "agent/session/disclosure.hpp"
#include "core/data/dataset.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {
namespace private_model_detail {

bool beats_trivial(const ModelCard& card, const std::vector<float>& parameters,
                   const Dataset& data) {
  const auto is_useful_on = [&](const std::vector<std::size_t>& samples) {
    const auto result = evaluate(finished_model(card, parameters, nullptr), data.pick(samples));
    return result && is_useful(result->quality);
  };
  const std::vector<std::size_t> all = samples_to_compare(data, 0);
  if (all.size() < kComparedSamplesMin || is_useful_on(all)) return true;
  // One huge value can hide the difference between two mean errors, so the worst 1 % are left out.
  const auto found = sample_errors(card, parameters, data, all, ErrorScale{card});
  if (!found || found->score.accuracy) return false;
  std::vector<double> sorted = found->errors;
  std::ranges::sort(sorted);
  const double limit = sorted[sorted.size() - 1 - sorted.size() / 100];
  std::vector<std::size_t> usual;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (found->errors[i] < limit) usual.push_back(all[i]);
  return usual.size() > all.size() / 2 && is_useful_on(usual);
}

}  // namespace private_model_detail

std::string doubt_of_learning(const ModelCard& card, const std::vector<float>& parameters,
                              const Dataset* data) {
  if (data == nullptr)
    return "it may have learned only noise, and the board has no usable data to check that";
  return private_model_detail::beats_trivial(card, parameters, *data)
             ? ""
             : "it may have learned only noise: on this board's data, it is not clearly better "
               "than the trivial answer (the best prediction without a model)";
}

std::string doubt_of_learning(const Candidate& candidate, const OwnCandidate& own) {
  if (!candidate.job.privacy.enabled() || candidate.forced) return "";
  const Dataset* data = own.in_order != nullptr ? own.in_order->data() : nullptr;
  if (candidate.run_score.known() && (data != nullptr || is_independent_of_samples(own.data_error)))
    return "";
  return doubt_of_learning(own.model.card, own.model.parameters, data);
}

}  // namespace signet

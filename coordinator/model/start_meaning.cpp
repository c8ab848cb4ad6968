#include "coordinator/model/start_meaning.hpp"

#include <algorithm>
#include <span>

#include "core/data/names.hpp"
#include "core/data/settings/steps.hpp"
#include "core/job/job_card.hpp"

namespace signet {

namespace {

/// Outputs without a name have their number as a label.
std::vector<std::string> names_or_numbers(std::vector<std::string> names, std::size_t count) {
  while (names.size() < count) names.push_back(std::to_string(names.size()));
  return names;
}

/// The value of data.normalise with which each board has its own normalisation; "" for the others.
std::string own_normalisation_word(bool scales_on_boards, bool has_levels) {
  if (!scales_on_boards) return "";
  return has_levels ? "level" : "board";
}

bool can_keep_scales(const Job& job, const ModelCard& card) {
  if (job.normalise == Normalise::Level) return card.levels_on_boards;
  return job.normalise != Normalise::None && job.normalise != Normalise::Board &&
         !card.scales_on_boards;
}

void compare_own_normalisations(const Job& job, const ModelCard& card,
                                std::vector<std::string>& warnings) {
  const std::string of_file = own_normalisation_word(card.scales_on_boards, card.levels_on_boards);
  const std::string of_job =
      own_normalisation_word(normalises_on_boards(job), job.normalise == Normalise::Level);
  if (of_file == of_job) return;
  warnings.push_back(
      (of_file.empty()
           ? "this job uses data.normalise = \"" + of_job + "\", but the starting model does not"
           : "the starting model uses data.normalise = \"" + of_file +
                 "\", but this job does not") +
      "; the inputs are scaled differently, so the model will perform worse in the first rounds");
}

bool has_same_features(MediaSpec own, const MediaSpec& of_file) {
  own.backbone_path = of_file.backbone_path;
  own.sound.step_s = of_file.sound.step_s;
  return own == of_file;
}

void match_inputs(const Job& job, const ModelCard& card, StartTerms& terms,
                  std::vector<std::string>& warnings) {
  if (!has_same_features(job.data.media, card.data.media))
    warnings.emplace_back(
        "this job's data.sound or model.backbone settings differ from those of the starting model; "
        "use the same settings, or the model's layers will need retraining");
  if (!std::ranges::is_permutation(job.data.table.logarithms, card.data.table.logarithms)) {
    warnings.emplace_back(
        "this job has other logarithms in data.features than the starting model; use the same "
        "ones, or the model's layers will need retraining");
    return;
  }
  const std::size_t columns = card.columns_count();
  const bool same_count = columns == columns_count(job);
  if (!same_count && card.normalisation.mean.size() > 1) return;
  terms.keeps_order = true;
  if (same_count) terms.of_file.columns = card.feature_names;
  const Normalisation scales = normalisation_of(card);
  terms.of_file.mean = scales.mean;
  terms.of_file.deviation = scales.deviation;
  terms.keeps_scales = can_keep_scales(job, card);
  terms.has_levels = job.normalise == Normalise::Level;
  compare_own_normalisations(job, card, warnings);
  if (job.normalise == Normalise::None && !card.normalisation.mean.empty())
    warnings.emplace_back(
        "the starting model needs normalised inputs, but data.normalise is \"none\"; remove that "
        "setting to turn normalisation on, unless your data are already normalised");
}

/// Row i of the last layer gets the values of row order[i].
void reorder_outputs(const std::vector<ParameterBlock>& blocks,
                     const std::vector<std::size_t>& order, std::vector<float>& parameters) {
  for (const ParameterBlock& block : std::span(blocks).last(2)) {  // weight and bias
    float* rows = parameters.data() + block.offset;
    const std::vector<float> before(rows, rows + block.size);
    const std::size_t width = block.size / order.size();
    for (std::size_t i = 0; i < order.size(); ++i)
      std::copy_n(before.data() + order[i] * width, width, rows + i * width);
  }
}

/// Returns the row of the file for each of the job's outputs.
std::vector<std::size_t> match_classes(const Job& job, const ModelCard& card, StartTerms& terms) {
  std::vector<std::string> of_file = names_or_numbers(card.class_names, card.model.outputs);
  if (!job.data.gathers_classes)
    return order_like(names_or_numbers(job.data.class_names, job.model.outputs), of_file);
  while (!of_file.empty() && of_file.back() == unused_class_name(of_file.size() - 1))
    of_file.pop_back();
  terms.of_file.classes = std::move(of_file);
  return {};
}

std::vector<std::size_t> match_targets(const Job& job, const ModelCard& card, StartTerms& terms,
                                       std::vector<std::string>& warnings) {
  const std::vector<std::string> wanted = output_names(job.data);
  std::vector<std::string> of_file = output_names(card.data);
  if (of_file.size() != wanted.size()) return {};
  spell_as(wanted, of_file);
  std::vector<std::size_t> order = order_like(wanted, of_file);
  const Normalisation& scales = card.target_normalisation;
  std::vector<bool> known;
  for (const std::size_t from : order) {
    known.push_back(of_file[from] == wanted[known.size()]);
    if (scales.mean.empty()) continue;
    terms.of_file.target_mean.push_back(scales.mean[from % scales.mean.size()]);
    terms.of_file.target_deviation.push_back(scales.deviation[from % scales.mean.size()]);
  }
  if (std::ranges::count(known, false) > 0)
    warnings.push_back("the starting model predicts " + names_text(of_file) +
                       ", but this run predicts " + names_text(wanted) +
                       ". If these are the same quantities, use the starting model's names in your "
                       "data; otherwise the last layer must be retrained");
  if (can_keep_scales(job, card)) terms.keeps_target = std::move(known);
  return order;
}

}  // namespace

StartTerms match_start(const Job& job, const std::vector<ParameterBlock>& blocks,
                       const ModelCard& card, StartingPoint& start,
                       std::vector<std::string>& warnings) {
  StartTerms terms;
  if (start.has_first) match_inputs(job, card, terms, warnings);
  const bool same_outputs = start.has_last && card.model.loss == job.model.loss &&
                            card.model.outputs == job.model.outputs &&
                            blocks.back().size == job.model.outputs;
  if (!same_outputs || job.model.loss == LossKind::Reconstruction) return terms;
  const auto order = job.model.loss == LossKind::SoftmaxCrossEntropy
                         ? match_classes(job, card, terms)
                         : match_targets(job, card, terms, warnings);
  if (!order.empty()) reorder_outputs(blocks, order, start.parameters);
  return terms;
}

}  // namespace signet

#include "coordinator/results/class_findings.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/training_draws.hpp"

namespace signet {
namespace class_findings_detail {

struct Finding {
  std::string name;
  double recall = 0;
  std::uint64_t evaluated = 0;   ///< its samples that the model has not trained on
  bool is_of_one_board = false;  ///< among several

  bool on_trained_rows() const { return evaluated < kGroupMin; }
};

/// The weakest class comes first. Of classes with the same percentage, the rarest does.
std::vector<Finding> findings_of(const Coverage& model) {
  std::vector<Finding> findings;
  for (std::size_t label = 0; label < model.classes.size(); ++label) {
    const ClassRecall& known = model.classes[label];
    const ClassMistakes held =
        label < model.mistakes.size() ? model.mistakes[label] : ClassMistakes();
    Finding one{.name = printable(known.name),
                .evaluated = static_cast<std::uint64_t>(std::llround(held.samples)),
                .is_of_one_board = model.boards > 1 && known.boards.size() == 1};
    if (one.on_trained_rows() && !known.recall) continue;
    one.recall = one.on_trained_rows() ? *known.recall : 1 - held.wrong / held.samples;
    findings.push_back(std::move(one));
  }
  std::ranges::stable_sort(findings, {}, [](const Finding& one) {
    return std::pair(std::lround(100 * one.recall), one.evaluated);
  });
  return findings;
}

/// A very rare class is drawn more often anyway, and boards that lack a class give it no weight.
bool gains_by_balancing(const Job& job, const Finding& one, std::uint64_t largest) {
  const bool is_possible = !job.training.balance_classes && !job.privacy.enabled();
  return is_possible && !one.on_trained_rows() && !one.is_of_one_board &&
         !is_very_rare(one.evaluated, largest);
}

}  // namespace class_findings_detail

void add_class_findings(const Job& job, const Coverage& model, Quality& quality) {
  using namespace class_findings_detail;
  constexpr double kMostlyMissed = 0.5;
  constexpr const char* kRemedy =
      "Check the labels, record more examples, or add an input that shows the difference.";
  const std::vector<Finding> findings = findings_of(model);
  if (findings.empty()) return;
  const Finding& weakest = findings.front();
  quality.weakest = {
      .name = weakest.name, .recall = weakest.recall, .on_trained_rows = weakest.on_trained_rows()};

  const std::uint64_t largest = std::ranges::max(findings, {}, &Finding::evaluated).evaluated;
  std::vector<std::string> unlearned;
  std::string missed;  // the warning about the weakest rare class that is not among those
  for (const Finding& one : findings) {
    const bool is_missed =
        missed.empty() && one.recall < kMostlyMissed && is_rare(one.evaluated, largest);
    const std::string finds = "The model finds only " + percent_text(one.recall) +
                              " of the samples of the rare class '" + one.name + "'. ";
    if (is_missed && gains_by_balancing(job, one, largest))
      missed = finds +
               "To find more of them, at the cost of more false alarms, set "
               "training.balance_classes = \"yes\".";
    else if (one.recall < kKnownRecall)
      unlearned.push_back(one.name);
    else if (is_missed)
      missed = finds + kRemedy;
  }
  if (!missed.empty()) add_warning_once(std::move(missed), quality);
  if (!unlearned.empty())
    add_warning_once("The model has not learned " + names_text(unlearned) +
                         ": it finds under a quarter of such samples. " + kRemedy,
                     quality);
}

}  // namespace signet

#include "coordinator/results/class_findings.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <string_view>
#include <utility>

#include "coordinator/control/words.hpp"
#include "coordinator/deployment/task_label.hpp"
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
  std::uint64_t boards = 0;      ///< that have measured `recall`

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
    one.boards = one.on_trained_rows() ? known.board_count : known.held_out_boards;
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

/// See WeakestClass::all_are_found.
bool finds_all(const Coverage& model, const std::vector<Finding>& findings) {
  return findings.size() == model.classes.size() &&
         std::ranges::all_of(findings, [](const Finding& one) {
           return one.recall >= 1 && !one.on_trained_rows() && one.boards > 1;
         });
}

/// The job's normal class, or else one with nine tenths of the evaluated samples.
std::optional<std::size_t> normal_label(const Job& job, const Coverage& model) {
  double samples = 0;
  for (const ClassMistakes& one : model.mistakes) samples += one.samples;
  const std::string& given = job.data.normal_class;
  for (std::size_t label = 0; label < std::min(model.classes.size(), model.mistakes.size());
       ++label) {
    const bool is_normal = given.empty() ? 10 * model.mistakes[label].samples >= 9 * samples
                                         : model.classes[label].name == given;
    if (is_normal) return label;
  }
  return std::nullopt;
}

FalseAlarms false_alarms_of(const Job& job, const Coverage& model) {
  const auto label = normal_label(job, model);
  if (!label || model.classes.size() < 2) return {};
  const ClassMistakes& normal = model.mistakes[*label];
  if (normal.samples < kGroupMin) return {};
  return {.normal_class = printable(model.classes[*label].name),
          .in_1000 = 1000 * normal.wrong / normal.samples,
          .samples = static_cast<std::uint64_t>(std::llround(normal.samples))};
}

}  // namespace class_findings_detail

void add_new_classes(const Job& job, const KnownClasses& earlier, const Coverage& model,
                     Quality& quality) {
  constexpr std::size_t kNamedMax = 10;
  if (earlier.recalls.empty() || earlier.label != task_label(job.data)) return;
  std::set<std::string_view> known;
  for (const ClassRecall& one : earlier.recalls) known.insert(one.name);
  std::vector<std::string> names;
  for (const ClassRecall& one : model.classes)
    if (!known.contains(one.name) && names.size() < kNamedMax) names.push_back(printable(one.name));
  // A run that is opened again may be the last good one itself, and keeps its saved names.
  if (!names.empty()) quality.new_classes = std::move(names);
}

void add_class_findings(const Job& job, const Coverage& model, Quality& quality) {
  using namespace class_findings_detail;
  constexpr double kMostlyMissed = 0.5;
  constexpr const char* kRemedy =
      "Check the labels, record more examples, or add an input that shows the difference.";
  const std::vector<Finding> findings = findings_of(model);
  if (findings.empty()) return;
  const Finding& weakest = findings.front();
  quality.weakest = {.name = weakest.name,
                     .recall = weakest.recall,
                     .on_trained_rows = weakest.on_trained_rows(),
                     .boards = weakest.boards,
                     .all_are_found = finds_all(model, findings)};
  quality.false_alarms = false_alarms_of(job, model);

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

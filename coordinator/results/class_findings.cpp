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

constexpr double kMostlyMissed = 0.5;
constexpr const char* kBalancing =
    "To find more of them, at the cost of more false alarms, set training.balance_classes = "
    "\"yes\".";

struct Finding {
  std::string name;
  double recall = 0;
  std::uint64_t evaluated = 0;   ///< its samples that the model has not trained on
  bool is_of_one_board = false;  ///< among several
  std::uint64_t boards = 0;      ///< that have measured `recall`
  bool on_trained_rows = false;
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
    one.on_trained_rows = one.evaluated < kGroupMin;
    if (one.on_trained_rows && !known.recall) continue;
    one.recall = one.on_trained_rows ? *known.recall : 1 - held.wrong / held.samples;
    one.boards = one.on_trained_rows ? known.board_count : known.held_out_boards;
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
  return is_possible && !one.on_trained_rows && !one.is_of_one_board &&
         !is_very_rare(one.evaluated, largest);
}

/// See WeakestClass::all_are_found.
bool finds_all(const Coverage& model, const std::vector<Finding>& findings) {
  return findings.size() == model.classes.size() &&
         std::ranges::all_of(findings, [](const Finding& one) {
           return one.recall >= 1 && !one.on_trained_rows && one.boards > 1;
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

/// `largest` is the number of evaluated samples of the most frequent class.
void warn_of_classes(const Job& job, const std::vector<Finding>& findings, std::uint64_t largest,
                     Quality& quality) {
  constexpr const char* kRemedy =
      "Check the labels, record more examples, or add an input that shows the difference.";
  std::vector<std::string> unlearned;
  std::string missed;  // the warning about the weakest rare class that is not among those
  for (const Finding& one : findings) {
    const bool is_missed =
        missed.empty() && one.recall < kMostlyMissed && is_rare(one.evaluated, largest);
    const std::string finds = "The model finds only " + percent_text(one.recall) +
                              " of the samples of the rare class '" + one.name + "'. ";
    if (is_missed && gains_by_balancing(job, one, largest))
      missed = finds + kBalancing;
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

void warn_of_false_alarms(const Job& job, Quality& quality) {
  const double share = quality.false_alarms.in_1000.value_or(0) / 1000;
  if (share <= kMostlyMissed) return;
  add_warning_once("The model calls " + percent_text(share) + " of the normal samples a fault. " +
                       (takes_labels_from_periods(job.data)
                            ? "Check with `signet label BOARD` that each period has the right "
                              "times and an end."
                            : "Check the labels."),
                   quality);
}

/// What to do about a fault that is really missed. It follows a comma.
std::string remedy_for_fault(const Job& job) {
  return takes_labels_from_periods(job.data)
             ? "mark each time that any board has had this fault, because unmarked faults are "
               "learned as normal, and check the times with `signet label BOARD`."
             : "label each time that any board has had this fault, because unmarked faults are "
               "learned as normal, and check that an input shows the fault.";
}

/// A model that has learned nothing finds marked rows about as often as it names normal ones.
bool is_unlearned(const Finding& fault, const FalseAlarms& alarms) {
  return fault.recall < kMostlyMissed && fault.recall <= 2 * alarms.in_1000.value_or(0) / 1000;
}

/// A good model has a low recall if most marked rows are healthy, so those causes come first.
void warn_of_missed_faults(const Job& job, const std::vector<Finding>& faults,
                           std::uint64_t largest, Quality& quality) {
  constexpr std::size_t kNamedMax = 4;
  std::vector<std::string> unlearned, shares;
  bool advises_balancing = false;
  for (const Finding& one : faults) {
    if (one.recall >= kMostlyMissed) continue;
    advises_balancing = advises_balancing ||
                        (is_rare(one.evaluated, largest) && gains_by_balancing(job, one, largest));
    if (is_unlearned(one, quality.false_alarms))
      unlearned.push_back(one.name);
    else
      shares.push_back(percent_text(one.recall) + " of the rows marked '" + one.name + "'");
  }
  const std::string remedy =
      remedy_for_fault(job) + (advises_balancing ? std::string(" ") + kBalancing : "");
  if (!shares.empty())
    add_warning_once("The model finds " + list_text(shares, kNamedMax) +
                         ". That is fine if the other rows are rests of the machine, or healthy "
                         "rows at the generous ends of a period. Otherwise, " +
                         remedy,
                     quality);
  if (!unlearned.empty())
    add_warning_once("The model has not learned " + names_text(unlearned) +
                         ": it finds hardly any of the marked rows. Rests and generous ends lower "
                         "that share, but seldom so far. To teach it, " +
                         remedy,
                     quality);
}

void warn_of_unmeasured_faults(const Job& job, const Coverage& model,
                               const std::vector<Finding>& faults, Quality& quality) {
  std::vector<std::string> names;
  for (const ClassRecall& one : model.classes)
    if (one.name != job.data.normal_class &&
        std::ranges::count(faults, printable(one.name), &Finding::name) == 0)
      names.push_back(one.name);
  if (names.empty()) return;
  const std::string cause =
      model.unmeasured.empty()
          ? "a recall needs ten samples in one log. Check the marked rows with `signet predict`, "
            "and mark the fault again when it returns."
          : names_text(model.unmeasured) + " missed the evaluation.";
  add_warning_once(
      "The result does not say whether the model finds " + names_text(names) + ", because " + cause,
      quality);
}

}  // namespace class_findings_detail

bool finds_no_fault(const Job& job, const Coverage& model) {
  using namespace class_findings_detail;
  if (!is_of_faults(job.data)) return false;
  std::vector<Finding> faults = findings_of(model);
  const std::string normal = printable(job.data.normal_class);
  std::erase_if(faults, [&normal](const Finding& one) { return one.name == normal; });
  const FalseAlarms alarms = false_alarms_of(job, model);
  return !faults.empty() &&
         std::ranges::all_of(faults, [&](const Finding& one) { return is_unlearned(one, alarms); });
}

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
  std::vector<Finding> findings = findings_of(model);
  if (findings.empty()) return;
  quality.false_alarms = false_alarms_of(job, model);
  const bool all_are_found = finds_all(model, findings);
  const std::uint64_t largest = std::ranges::max(findings, {}, &Finding::evaluated).evaluated;
  if (!is_of_faults(job.data)) {
    warn_of_classes(job, findings, largest, quality);
  } else {
    // The false alarms describe the normal class.
    const std::string normal = printable(job.data.normal_class);
    std::erase_if(findings, [&normal](const Finding& one) { return one.name == normal; });
    warn_of_false_alarms(job, quality);
    warn_of_missed_faults(job, findings, largest, quality);
    warn_of_unmeasured_faults(job, model, findings, quality);
  }
  if (findings.empty()) return;
  const Finding& weakest = findings.front();
  quality.weakest = {.name = weakest.name,
                     .recall = weakest.recall,
                     .on_trained_rows = weakest.on_trained_rows,
                     .boards = weakest.boards,
                     .all_are_found = all_are_found};
}

}  // namespace signet

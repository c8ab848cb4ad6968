// Gathers the evidence for choose_round(), and carries out its choice.
#include <algorithm>

#include "coordinator/results/run_results.hpp"
#include "coordinator/round/attendance.hpp"
#include "core/base/margins.hpp"
#include "core/data/names.hpp"
#include "core/job/result_stops.hpp"

namespace signet {
namespace {

/// See RoundEvidence::is_plain.
bool is_plain_job(const Job& job) {
  const bool has_patience = job.stop.patience && stops_by_result(job);
  return !has_patience && !job.privacy.enabled() && external_parameters(job.model) == 0 &&
         job.model.loss != LossKind::Reconstruction;
}

/// `complete_round` is that of SavedQuality.
void add_lost_boards(const RoundMachine& machine, std::uint64_t complete_round,
                     RoundEvidence& evidence) {
  evidence.all_kept_voting = true;
  for (const auto& [name, board] : machine.roster().members()) {
    if (board.statistics.voted_rounds() == 0 || attendance_of(machine, name).took_part()) continue;
    evidence.has_lost_a_board = true;
    const std::uint64_t missed =
        machine.replica().next_round().value - board.statistics.voted_until().value;
    if (complete_round == 0 || board.statistics.voted_rounds() <= complete_round + missed)
      evidence.all_kept_voting = false;
  }
}

/// For results without counts by class, as those of external models are.
Mistakes as_one_class(const ModelScore& score, std::uint64_t samples) {
  const auto count = static_cast<double>(std::max<std::uint64_t>(samples, 1));
  return {.classes = {{.samples = count, .wrong = count * score.mistakes().value_or(1)}}};
}

void add_margins(const Mistakes& last, const Mistakes& best, RoundEvidence& evidence) {
  evidence.last_is_much_better = has_many_more_mistakes(best, last);
  evidence.last_does_harm = has_many_more_mistakes(last, best);
  evidence.lead_may_be_chance = has_hardly_more_mistakes(last, best);
}

void add_margins(const ModelScore& last, const ModelScore& best, RoundEvidence& evidence) {
  evidence.last_is_much_better =
      last.mean_error && is_much_higher(best.mean_error.value_or(0), *last.mean_error);
  evidence.lead_may_be_chance = is_lead_negligible(best, last);
}

}  // namespace

bool RunResults::boards_have_changed() const {
  const Coverage &last = last_.coverage, &best = best_.coverage;
  return best.boards > 0 && best.boards != last.boards && last.absent.empty();
}

RoundEvidence RunResults::gather_evidence() const {
  const Job& job = machine_.job();
  const Quality last = last_quality();
  const Quality& best = best_quality_;
  const Coverage &of_last = last_.coverage, &of_best = best_.coverage;
  const bool knows_best = of_best.round == best.round;
  RoundEvidence evidence{
      .needs_last = !may_offer_earlier_model(job),
      .classifies = last.score.accuracy.has_value(),
      .continues = machine_.continues(),
      .has_periods =
          takes_labels_from_periods(job.data) && (machine_.continues() || !setup_.has_test_data),
      .is_plain = is_plain_job(job) && !machine_.continues() && !setup_.has_test_data,
      .boards_have_changed = boards_have_changed(),
      .last_lacks_a_board = !of_last.absent.empty(),
      .last_is_useful = current_score().known() && watch_.may_offer(last, margin_for(last)),
      .best_is_useful = watch_.may_offer(best, Margin::BestOfMany),
      .only_last_knows_a_class =
          knows_best && !lost_classes(of_last.classes, of_best.classes).empty(),
      .only_best_knows_a_class = !lost_classes(of_best.classes, of_last.classes).empty(),
      .is_untested = last.is_untested(),
      .best_is_start = machine_.is_start(RoundId{best.round}),
      .last_beats_start = is_better(last.score, last.start),
      .has_learned = watch_.has_learned()};
  add_lost_boards(machine_, complete_round_, evidence);
  const bool has_counts = knows_best && !of_best.mistakes.empty() && !of_last.mistakes.empty();
  const bool is_balanced = job.training.balance_classes;
  if (!evidence.classifies)
    add_margins(last.score, best.score, evidence);
  else if (has_counts)
    add_margins(Mistakes{of_last.mistakes, is_balanced}, Mistakes{of_best.mistakes, is_balanced},
                evidence);
  else
    add_margins(as_one_class(last.score, last.samples), as_one_class(best.score, last.samples),
                evidence);
  // Stretches that cannot show a lead over the trivial answer cannot show one between two rounds.
  if (2 * best.by_board.unclear > best.by_board.judged) evidence.lead_may_be_chance = true;
  return evidence;
}

void RunResults::choose_offer() {
  if (!setup_.best || setup_.best->path == setup_.model_path) return;  // The last one is the best.
  complete_best(*setup_.best);
  const bool has_chosen = repeats_end() && done_before_->choice;
  choice_ = has_chosen ? *done_before_->choice : decide_round();
  best_quality_.is_earlier = offers_best();
  if (offers_best()) offer_best();
}

void RunResults::complete_best(const KeptModel& kept) {
  if (best_quality_.round == kept.round) return add_adapted(machine_.kept_adapted(), best_quality_);
  // The coordinator was killed between the model's file and its evaluation.
  best_quality_ = earlier_quality(last_quality(), kept.round, kept.score);
  best_.by_class = {};
  actions_.emplace_back(KeepEvaluation{RoundId{kept.round}});
}

RunResults::Choice RunResults::decide_round() {
  const RoundReason reason = choose_round(gather_evidence());
  const Choice choice = is_for_last_model(reason) ? Choice::Last : Choice::Best;
  const std::string model = choice == Choice::Last
                                ? "its last model"
                                : "the model of round " + std::to_string(best_quality_.round);
  actions_.emplace_back(
      Note{NoteLevel::Info, "the run chooses " + model + ", because " + reason_text(reason)});
  return choice;
}

void RunResults::offer_best() {
  best_quality_ = with_findings(watch_.completed(best_quality_), best_.coverage);
  const std::string partial = "The model is that of round " + std::to_string(best_quality_.round) +
                              ", and later ones may be better, but the last evaluation lacked " +
                              names_text(last_.coverage.absent) + ". Train again with all boards.";
  if (!last_.coverage.absent.empty()) add_warning_once(partial, best_quality_);
  actions_.emplace_back(KeepEvaluation{RoundId{best_quality_.round}, true});
}

}  // namespace signet

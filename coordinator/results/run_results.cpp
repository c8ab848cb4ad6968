#include "coordinator/results/run_results.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "coordinator/deployment/task_label.hpp"
#include "coordinator/results/class_findings.hpp"
#include "coordinator/results/unit_warnings.hpp"
#include "core/base/cause.hpp"
#include "core/base/check.hpp"
#include "core/base/margins.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/job/result_stops.hpp"

namespace signet {
namespace run_results_detail {

ExportedModel exported(const OfferedModel& model) {
  const SnapshotRecord& x = *model.snapshot;
  return {x.next_round,  x.digest, x.parameters,       model.score,
          model.tensors, false,    model.error_counts, model.snapshot};
}

SharedSnapshot copy_of(RoundId round, std::uint64_t digest, std::span<const float> parameters) {
  return std::make_shared<const SnapshotRecord>(
      SnapshotRecord{round, digest, {parameters.begin(), parameters.end()}});
}

}  // namespace run_results_detail

RunResults::RunResults(const RoundMachine& machine, Setup setup, Saved saved, Instant now)
    : machine_(machine),
      setup_(std::move(setup)),
      watch_(machine.job(), machine.continues()),
      exports_(setup_.best ? setup_.best->score : ModelScore(),
               machine.job().rate.horizon == Horizon::Open, setup_.bytes_per_day, now),
      done_before_(done_before(saved)),
      last_{std::move(saved.quality.last)},
      best_{std::move(saved.quality.best)},
      best_quality_(std::move(saved.quality.best_quality)),
      comparable_(saved.quality.comparable),
      error_counts_(std::move(saved.quality.error_counts)),
      complete_round_(saved.quality.complete_round),
      model_path_(saved.ending ? saved.ending->model : "") {
  watch_.restore(std::move(saved.quality.quality), saved.evaluations);
  ending_.model = model_path_;
  actions_.emplace_back(ending_);
  best_quality_.is_earlier = false;  // until this process has chosen
  if (best_.coverage.round > 0)
    actions_.emplace_back(KeepEvaluation{RoundId{best_.coverage.round}});
}

std::optional<RunResults::DoneBefore> RunResults::done_before(const Saved& saved) {
  if (!saved.ending || saved.ending->how != StoredEnding::How::Done) return std::nullopt;
  DoneBefore done{saved.ending->next_round, std::nullopt};
  const Quality& best = saved.quality.best_quality;
  if (best.round > 0) done.choice = best.is_earlier ? Choice::Best : Choice::Last;
  return done;
}

// --- events ---------------------------------------------------------------------------------

void RunResults::follow(Instant now, const CoordinatorAction& action) {
  if (const auto* report = std::get_if<Report>(&action)) {
    watch_.add_round(report->report.round, report->report.train_loss);
    if (report->report.round == RoundId{0}) save_quality();
  } else if (const auto* due = std::get_if<Evaluate>(&action)) {
    // Without test data, the machine gets no result, and therefore asks only once.
    test(TestModel::Reason::Due, run_results_detail::exported({due->snapshot}));
  } else if (const auto* judged = std::get_if<BoardsJudged>(&action)) {
    on_judgement(*judged);
  } else if (const auto* snapshot = std::get_if<SaveSnapshot>(&action)) {
    on_snapshot(now, *snapshot);
  } else if (std::holds_alternative<SaveNormalisation>(action)) {
    for (std::string& text : data_warnings())
      actions_.emplace_back(Note{NoteLevel::Warning, std::move(text)});
  } else if (const auto* finish = std::get_if<FinishRun>(&action)) {
    on_finish(finish->summary);
  }
}

void RunResults::add_evaluation(RoundId round, Quality result, bool comparable) {
  watch_.add_evaluation(round, std::move(result));
  unsaved_.push_back({round, score()});
  has_evaluated_ = true;
  comparable_ = comparable;
}

void RunResults::on_judgement(const BoardsJudged& judged) {
  const std::optional<HoldoutResult>& result = machine_.held_out();
  SIGNET_CHECK(result, "the round machine keeps the result that it reports");
  error_counts_ = result->error_counts;
  if (setup_.has_test_data) return;  // they decide, because they are the same for all models
  // To the other boards, a model that has forgotten an absent board's classes looks better.
  const bool competes = judged.absent.empty() || machine_.job().rate.horizon == Horizon::Open;
  add_evaluation(judged.next_round,
                 with_boards(held_out_quality(machine_.job(), *result, machine_.normalisation())),
                 judged.enough && (competes || !exports_.best().known()));
  if (machine_.is_start(judged.next_round)) watch_.add_start(score());
  cover(judged.next_round, result->boards, machine_.recalls());
  for (const HoldoutResult::Class& one : result->classes)
    last_.coverage.mistakes.push_back({.samples = one.samples, .wrong = one.samples - one.correct});
  if (judged.absent.empty()) complete_round_ = judged.next_round.value;
  last_.coverage.absent = judged.absent;
  last_.coverage.absent.resize(std::min<std::size_t>(last_.coverage.absent.size(), 10));
  if (!judged.enough || judged.snapshot == nullptr) return;
  add_candidate({judged.snapshot, competes ? score() : ModelScore(), machine_.merger().tensors(),
                 error_counts_},
                judged.best);
}

/// `classes` are by label, and may be fewer than the model has.
void RunResults::cover(RoundId round, std::uint64_t boards, std::vector<ClassRecall> classes) {
  const ModelSpec& model = machine_.job().model;
  const std::size_t gathered = machine_.normalisation().classes.size();
  const bool has_classes = has_accuracy(model.loss) && model.outputs <= kCountedClassesMax;
  classes.resize(!has_classes ? 0 : gathered > 0 ? gathered : model.outputs);
  for (std::size_t label = 0; label < classes.size(); ++label)
    classes[label].name = machine_.class_name(label);
  last_.coverage = {.round = round.value, .boards = boards, .classes = std::move(classes)};
  const bool lacks_recall = std::ranges::any_of(last_.coverage.classes,
                                                [](const ClassRecall& one) { return !one.recall; });
  if (lacks_recall && !setup_.has_test_data) last_.coverage.unmeasured = machine_.unmeasured();
}

void RunResults::add_candidate(OfferedModel model, bool preferred) {
  if (is_better(model.score, exports_.best())) {
    best_ = last_;
    best_quality_ = watch_.quality();
    best_quality_.warnings.clear();
    actions_.emplace_back(KeepEvaluation{RoundId{best_.coverage.round}});
  }
  exports_.add_evaluated(std::move(model), preferred);
}

// Without evaluations, snapshots are exported. The last one is left to final_model().
void RunResults::on_snapshot(Instant now, const SaveSnapshot& snapshot) {
  const Job& job = machine_.job();
  const bool by_boards = job.evaluate.holdout && exports_.has_evaluations();
  const bool evaluates = (setup_.has_test_data || by_boards) && job.evaluate.every > 0;
  if (evaluates || machine_.rounds_over() || !exports_.wants_unevaluated(now)) return;
  const TensorMerger& merger = machine_.merger();
  if (merger.has_buffers()) {
    if (merger.snapshot()) exports_.add_unevaluated({merger.snapshot(), {}, merger.tensors()});
    return;
  }
  if (snapshot.next_round == RoundId{0}) return;  // the parameters are not trained yet
  exports_.add_unevaluated(
      {run_results_detail::copy_of(snapshot.next_round, snapshot.digest, snapshot.parameters),
       {},
       merger.tensors(),
       error_counts_});
}

void RunResults::on_finish(const RunSummary& summary) {
  summary_ = summary;
  stage_ = Stage::Finished;
  if (summary.next_round == RoundId{0}) return;
  // Without any held-out sample, the boards have still measured the recall.
  if (last_.coverage.boards == 0 && (last_.coverage.classes.empty() || !setup_.has_test_data))
    cover(summary.next_round, 0, machine_.recalls());
  test(TestModel::Reason::End, current_model());
}

void RunResults::tested(const TestModel& request, TestResult result) {
  --tests_open_;
  // The starting model is no candidate for the best one, and does not count for stop.patience.
  if (request.reason == TestModel::Reason::Start) {
    watch_.add_start(result.quality.score);
    return save_quality();
  }
  last_.by_class = std::move(result.by_class);
  add_evaluation(request.model.round, std::move(result.quality), true);
  std::vector<ClassRecall> classes(last_.by_class.classes.size());
  for (std::size_t label = 0; label < classes.size(); ++label)
    if (last_.by_class.classes[label].samples >= kGroupMin)
      classes[label].recall = last_.by_class.classes[label].recall();
  cover(request.model.round, 0, std::move(classes));
  if (!last_.coverage.classes.empty())
    for (const ClassCounts& one : last_.by_class.classes)
      last_.coverage.mistakes.push_back({.samples = static_cast<double>(one.samples),
                                         .wrong = static_cast<double>(one.samples - one.correct)});
  if (request.reason == TestModel::Reason::Due)
    add_candidate({request.model.owner, score()}, false);
}

void RunResults::written(Instant now, const Status& status, std::optional<KeptModel> best) {
  SIGNET_CHECK(writing_, "a model was to be written");
  const auto [model, evaluations] = *std::exchange(writing_, std::nullopt);
  setup_.best = std::move(best);
  write_error_ = status ? std::nullopt : std::optional(status.error());
  if (status) model_path_ = setup_.model_path;
  if (!status && stage_ != Stage::FinalModelOffered) {
    actions_.emplace_back(
        Note{NoteLevel::Warning, "the model was not written: " + status.error().message});
    if (status.error().cause != Cause::Diverged)
      exports_.give_back({model.owner, model.score, model.tensors, model.error_counts}, now);
  }
  if (stage_ != Stage::Training) return;
  if (ending_.model != model_path_) {
    ending_.model = model_path_;
    actions_.emplace_back(ending_);
  }
  save_evaluations(evaluations);
}

void RunResults::abandon() {
  if (stage_ != Stage::Over) stage_ = Stage::Abandoned;
  std::erase_if(actions_, [](const ResultAction& action) {
    return !std::holds_alternative<TestModel>(action) &&
           !std::holds_alternative<WriteModel>(action);
  });
}

// --- actions --------------------------------------------------------------------------------

std::optional<ResultAction> RunResults::next(Instant now) {
  if (actions_.empty() && !writing_) plan(now);
  if (actions_.empty()) return std::nullopt;
  ResultAction action = std::move(actions_.front());
  actions_.pop_front();
  return action;
}

void RunResults::plan(Instant now) {
  if (stage_ != Stage::Training) return plan_end();
  test_start();
  if (const auto model = exports_.take(now)) return write(run_results_detail::exported(*model));
  save_evaluations(unsaved_.size());
}

// The best model comes first, regardless of the limit of writes. The files then decide whether the
// final one is better.
void RunResults::plan_end() {
  if (stage_ == Stage::Over || tests_open_ > 0) return;
  if (const auto best = exports_.take_best()) return write(run_results_detail::exported(*best));
  if (stage_ == Stage::Finished) {
    stage_ = Stage::FinalModelOffered;
    write_error_.reset();
    if (auto model = final_model()) return write(*std::move(model));
  }
  if (stage_ != Stage::Abandoned) {
    ending_ = final_ending();
    if (ending_.how == StoredEnding::How::Done) choose_offer();
    if (unsaved_.empty()) save_quality();
    save_evaluations(unsaved_.size());
    actions_.emplace_back(ending_);
  }
  stage_ = Stage::Over;
}

void RunResults::test_start() {
  const Replica& x = machine_.replica();
  if (machine_.job().start.empty() || !setup_.has_test_data || !machine_.begun() ||
      x.next_round() != RoundId{0} || start_tested_)
    return;
  start_tested_ = true;
  const SharedSnapshot start = run_results_detail::copy_of(RoundId{0}, x.digest(), x.parameters());
  test(TestModel::Reason::Start, run_results_detail::exported({start}));
}

void RunResults::test(TestModel::Reason reason, ExportedModel model) {
  if (!setup_.has_test_data) return;
  ++tests_open_;
  actions_.emplace_back(TestModel{reason, std::move(model)});
}

void RunResults::write(ExportedModel model) {
  writing_ = Writing{model, unsaved_.size()};
  actions_.emplace_back(WriteModel{std::move(model)});
}

void RunResults::save_evaluations(std::size_t count) {
  if (count == 0) return;
  for (; count > 0; --count, unsaved_.pop_front())
    actions_.emplace_back(SaveEvaluation{unsaved_.front(), setup_.has_test_data && !summary_});
  save_quality();
}

void RunResults::save_quality() {
  if (stage_ != Stage::Abandoned)
    actions_.emplace_back(SavedQuality{last_quality(), comparable_, error_counts_, last_.coverage,
                                       best_.coverage, best_quality_, complete_round_});
}

// --- the end --------------------------------------------------------------------------------

ExportedModel RunResults::current_model() const {
  const Replica& x = machine_.replica();
  return {x.next_round(),
          x.digest(),
          x.parameters(),
          comparable_ ? current_score() : ModelScore(),
          machine_.merger().tensors(),
          summary_ && summary_->diverged,
          error_counts_};
}

/// None before the first round, and if the last file has to stay.
std::optional<ExportedModel> RunResults::final_model() {
  const ExportedModel model = current_model();
  if (model.round == RoundId{0}) return std::nullopt;
  const TensorMerger& merger = machine_.merger();
  // Buffers only fit the parameters of their round.
  const bool stopped = summary_ && summary_->stopped;
  if (!stopped || !merger.has_buffers() || model.tensors->buffers_round == model.round.value)
    return model;
  const SharedSnapshot& last = merger.snapshot();
  if (!last) return model_path_.empty() ? std::optional(model) : std::nullopt;
  actions_.emplace_back(
      Note{NoteLevel::Info,
           "the model file is from round " + std::to_string(last->next_round.value) +
               ", the last round in which the boards' BatchNorm statistics were merged"});
  return run_results_detail::exported({last, {}, merger.tensors()});
}

StoredEnding RunResults::final_ending() const {
  using How = StoredEnding::How;
  const RunSummary summary = summary_.value_or(RunSummary());
  StoredEnding ending{How::Done, summary.why, summary.next_round, model_path_};
  if (summary.diverged || summary.declined) {
    ending.how = How::Failed;
  } else if (write_error_ && !summary.stopped && write_error_->cause == Cause::Diverged) {
    ending.how = How::Failed;
    ending.why += ", but training has diverged";
  } else if (write_error_) {
    ending.how = How::Stopped;
    ending.why += ", but the model was not written";
  } else if (summary.stopped) {
    ending.how = How::Stopped;
  }
  return ending;
}

// --- questions ------------------------------------------------------------------------------

Quality RunResults::with_boards(Quality quality) const {
  if (const auto& held_out = machine_.held_out(); held_out && held_out->boards > 1) {
    quality.worst_board = machine_.worst_board().name;
    quality.worst = machine_.worst_board().score;
  }
  add_adapted(machine_.adapted(), quality);
  return quality;
}

std::vector<std::string> RunResults::data_warnings() const {
  std::vector<std::string> texts = unit_warnings(machine_.job(), machine_.roster()), fewer;
  for (const auto& [name, member] : machine_.roster().members())
    if (const std::uint64_t usual = machine_.awaited_boards().usual_samples(name);
        member.data.samples > 0 && 2 * member.data.samples < usual)
      fewer.push_back(quoted_text(name) + " (" + std::to_string(member.data.samples) +
                      " instead of " + std::to_string(usual) + ")");
  if (!fewer.empty())
    texts.push_back("There are far fewer samples than in the last good run on " +
                    list_text(fewer, 5) +
                    (takes_labels_from_periods(machine_.job().data)
                         ? ". Rows near alarms are left out, so answer those that `signet "
                           "alarms` lists. If there are none, check"
                         : ". Check") +
                    " the data files there with `signet-agent doctor`.");
  std::vector<std::string> not_finite;
  for (const auto& [name, member] : machine_.roster().members())
    if (member.held_out_not_finite) not_finite.push_back(name);
  if (!not_finite.empty())
    texts.push_back("The result leaves out " + names_text(not_finite) +
                    ", where the loss on the held-out samples is not finite. Let the trainer drop "
                    "or fill in the rows with NaN or infinity.");
  if (std::string ignored = ignored_stops_warning(machine_.job()); !ignored.empty())
    texts.push_back(std::move(ignored));
  for (const std::string& key : machine_.job().ignored_keys)
    texts.push_back("The job's value of " + key + " is no longer used. Remove this key.");
  if (const std::string alike = alike_classes(machine_.normalisation().classes); !alike.empty())
    texts.push_back("The " + alike + ". " +
                    remedy_for_alike_classes(task_label(machine_.job().data)));
  return texts;
}

Quality RunResults::with_findings(Quality quality, const Coverage& model) const {
  if (!machine_.begun()) return quality;
  // Without held-out samples there is no result, but the boards have measured the final recall.
  const std::uint64_t round =
      quality.score.known() ? quality.round : machine_.replica().next_round().value;
  if (model.round == round) add_class_findings(machine_.job(), model, quality);
  add_new_classes(machine_.job(), setup_.earlier_classes, model, quality);
  for (std::string& text : data_warnings()) add_warning_once(std::move(text), quality);
  return quality;
}

ModelScore RunResults::current_score() const {
  return watch_.quality_after(machine_.replica().next_round()).score;
}

Quality RunResults::current_quality() const {
  if (offers_best()) return best_quality_;
  const RoundId round = machine_.replica().next_round();
  const Quality quality = with_findings(watch_.quality_after(round), last_.coverage);
  return machine_.held_out_round() == round ? with_boards(quality) : quality;
}

std::string RunResults::offered_model() const {
  const auto best = better_model();
  return best && may_offer_earlier_model(machine_.job()) ? best->path : model_path_;
}

ModelOutcome RunResults::outcome() const {
  if (stage_ != Stage::Over || ending_.how != StoredEnding::How::Done) return ModelOutcome::None;
  const Quality result = quality();
  const bool is_blind = result.weakest.recall && finds_no_fault(machine_.job(), chosen().coverage);
  if (is_blind || !watch_.may_offer(result, margin_for(result))) return ModelOutcome::NotUseful;
  return result.loss_has_risen && !result.score.known() ? ModelOutcome::LossHasRisen
                                                        : ModelOutcome::Useful;
}

std::optional<KeptModel> RunResults::better_model() const {
  const bool final_is_missing = summary_ && write_error_;
  if (!setup_.best || final_is_missing) return setup_.best;
  // A job that always offers its last model still names its best one.
  const bool prefers_last = choice_ == Choice::Last && may_offer_earlier_model(machine_.job());
  if (setup_.best->path == setup_.model_path || boards_have_changed() || prefers_last)
    return std::nullopt;
  return setup_.best;
}

}  // namespace signet

#include "agent/model/model_choice.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "agent/model/board_labels.hpp"
#include "agent/model/external_choice.hpp"
#include "agent/model/good_night.hpp"
#include "agent/model/measurement.hpp"
#include "agent/model/newest_rows.hpp"
#include "agent/model/own_candidate.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/run_levels.hpp"
#include "agent/model/saved_first_rows.hpp"
#include "agent/model/stored_model.hpp"
#include "agent/session/disclosure.hpp"
#include "core/base/cause.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/export/divergence.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/predictor.hpp"
#include "core/predict/same_inputs.hpp"

namespace signet {

std::string figures_text(const ModelScore& offered, const ModelScore& in_use) {
  if (const auto mistakes = offered.mistakes(), old = in_use.mistakes(); mistakes && old)
    return fmt::format("{} accuracy of {:.1f} % against the old model's {:.1f} %",
                       offered.balanced_accuracy ? "a balanced" : "an", 100 * (1 - *mistakes),
                       100 * (1 - *old));
  if (offered.mean_error && in_use.mean_error)
    return fmt::format("a mean error of {:.3g} against the old model's {:.3g}", *offered.mean_error,
                       *in_use.mean_error);
  return fmt::format("a loss of {:.3g} against the old model's {:.3g}", offered.loss.value_or(0),
                     in_use.loss.value_or(0));
}

Choice choice_of_others(OfferReview review) {
  if (review == OfferReview::Open)
    return {OfferOutcome::Waiting, "the board cannot compare it, and waits for the other boards"};
  return {OfferOutcome::Declined,
          "the board cannot compare it, and the other boards have declined it"};
}

namespace model_choice_detail {

std::string comparison_text(const Measurement& found) {
  const Comparison& compared = found.evidence.compared;
  if (compared.samples == 0) return found.why_not_compared;
  if (found.evidence.has_periods)
    return fmt::format("alarms in {:.1f} % of {} against the old model's {:.1f} %",
                       100 * compared.error, counted(compared.samples, "normal sample"),
                       100 * compared.old_error);
  return figures_text(found.compared, found.old_compared) + " on " +
         counted(compared.samples, "held-out sample");
}

Choice declined(std::string reason, ModelScore score = {}) {
  return {OfferOutcome::Declined, std::move(reason), score};
}

Choice not_written(const Error& error) {
  return {OfferOutcome::Failed, error.kind == ErrorKind::Full
                                    ? "the board's disk is full"
                                    : "the board cannot write its model file; see the board's log"};
}

Choice choice_for(const Measurement& found, const Error& data_error) {
  const Evidence& evidence = found.evidence;
  const std::string figures = comparison_text(found);
  switch (decide(evidence)) {
    case Decision::Take: break;
    case Decision::Wait:
      return {OfferOutcome::Failed,
              "the board cannot use its data to check the model: " +
                  public_data_error(data_error).text +
                  "; if they are gone for good, `signet deploy --force` puts it into use"};
    case Decision::WaitForOthers:
    case Decision::DeclineLikeOthers: return choice_of_others(evidence.review);
    case Decision::DeclineWorseNight:
      return declined(worse_night_text(evidence, figures), found.old_score);
    case Decision::DeclineNoise:
      return declined(found.doubt + "; `signet deploy --force` puts it into use");
    case Decision::DeclineWorse:
      return declined("it is worse than the old model, with " + figures, found.old_score);
    case Decision::DeclineFewSamples:
      return declined(
          fmt::format("the board has only {} samples against the old model's {}, and too few "
                      "held-out ones for a comparison; `signet deploy --force` puts it into use",
                      evidence.samples.value_or(0), evidence.old_samples.value_or(0)));
  }
  return {OfferOutcome::Taken, figures, found.score};
}

class Chooser {
 public:
  Chooser(Candidate candidate, const BoardModels& files, const LoadSamples& load)
      : candidate_(std::move(candidate)),
        files_(files),
        load_(load),
        in_use_(is_external() ? std::nullopt : read_stored(files.current(candidate_.job.name))) {
    ModelCard& card = candidate_.card;
    if (card.digest.empty()) card.digest = to_hex(digest(std::span(candidate_.parameters)));
    candidate_.labels.emplace_back(kOfferedKey, card.digest);
    add_run_score(candidate_.run_score, candidate_.labels);
  }

  Choice choose(const Cancelled& cancelled) {
    if (is_external()) return choose_from_scores();
    if (in_use_ && is_candidate(in_use_->labels) && !candidate_.new_normal)
      return confirm(*in_use_);
    if (candidate_.forced && !candidate_.new_normal)
      if (auto restored = restore()) return *std::move(restored);
    if (auto saved = card_with_run_levels(files_, candidate_.job, candidate_.card.run))
      candidate_.run_levels = std::move(saved->normalisation.mean);
    auto own =
        own_candidate(candidate_, [this](const Job& job) { return load_normal(job); }, cancelled);
    if (own && own->data != nullptr) settle_silences(own->data->notes(), own->model.card);
    Choice choice = own || own.error().kind != ErrorKind::Unavailable
                        ? judge(own)
                        : Choice{OfferOutcome::Failed, own.error().message};
    choice.left_out = left_out_;
    const bool has_data = own && own->data != nullptr;
    choice.awaits_data =
        in_use_ && !has_data && !choice.unfit && choice.outcome != OfferOutcome::Taken;
    return choice;
  }

 private:
  /// The board has neither the data nor the code of an external model, and uses it unchanged.
  Choice choose_from_scores() {
    Choice choice = choose_external(candidate_, files_);
    if (choice.outcome != OfferOutcome::Taken) return choice;
    const OwnCandidate own{own_model(candidate_.card, std::move(candidate_.parameters), nullptr)};
    if (has_diverged(own.model)) return declined("it has diverged");
    if (!candidate_.job.privacy.enabled()) add_night_score(choice.score, candidate_.labels);
    const Status written = install(own);
    return written ? choice : not_written(written.error());
  }

  void settle_silences(const DataNotes& log, ModelCard& card) const {
    if (candidate_.new_normal)
      accept_dead_columns(log.open_silences, card.rows.usual);
    else if (in_use_)
      inherit_silences(in_use_->model.card.rows.usual, log.open_silences, card.rows.usual);
  }

  /// After the decision, but before the candidate is written.
  void add_newest_rows(const OwnCandidate& own, Choice& choice) {
    const bool is_taken = choice.outcome == OfferOutcome::Taken;
    const bool has_rival = in_use_ && have_same_task(own.model.card, in_use_->model.card);
    const bool can_keep = has_rival && have_same_inputs(own.model.card, in_use_->model.card);
    if (own.data == nullptr || (!is_taken && !can_keep)) return;
    NewestLook look =
        look_at_newest_rows(candidate_, is_taken ? own.model : in_use_->model, choice.score,
                            *own.data, has_rival ? &in_use_->labels : nullptr);
    choice.newest_rows = std::move(look.found);
    std::ranges::move(look.keys, std::back_inserter(candidate_.labels));
  }

  Result<BoardSamples> load_normal(const Job& job) {
    auto loaded = load_with_whole_log(load_, job);
    if (!loaded) return loaded;
    if (loaded->whole_log) whole_log_ = loaded->whole_log;
    const bool judges = in_use_ && !candidate_.new_normal && !is_provisional(*in_use_) &&
                        can_find_episodes(in_use_->model.card, job);
    if (judges && loaded->episodes_of == judge_key(in_use_->labels)) {
      left_out_ = loaded->left_out;
      return loaded;
    }
    if (loaded->left_out.percent > 0) loaded = loaded->read_all();
    if (!loaded || !judges) return loaded;
    auto normal =
        normal_rows(finished_model(in_use_->model.card, in_use_->model.parameters, nullptr),
                    *loaded->data, left_out_);
    if (!normal) return normal.error();
    return board_samples(*std::move(normal));
  }

  /// A model that the board cannot complete or predict with does not reach the decision.
  Choice judge(const Result<OwnCandidate>& own) {
    if (const Error& why = own ? own->data_error : own.error();
        why.cause == Cause::NoNormalRows || why.cause == Cause::UnansweredAlarms)
      return declined(public_data_error(why).text);
    const InputFit fit = own && own->data != nullptr
                             ? InputFit::Unknown
                             : candidate_.probe(input_settings(candidate_.card));
    if (fit == InputFit::Lacks)
      return {OfferOutcome::Declined,
              "the board's data lack inputs of the model; see the board's log",
              {},
              true};
    if (!own)
      return {in_use_ ? OfferOutcome::Failed : OfferOutcome::Declined,
              "the board cannot use its data to compute the model's normalisation: " +
                  public_data_error(own.error()).text};
    if (has_diverged(own->model)) return declined("it has diverged");
    const Measurement found = measure_models({candidate_, *own, in_use_, files_, load_, fit});
    Choice choice = choice_for(found, own->data_error);
    choice.is_compared = found.evidence.is_compared();
    if (choice.outcome == OfferOutcome::Declined && is_worse_night(found.evidence))
      choice.check = OfferCheck::WorseNight;
    add_newest_rows(*own, choice);
    if (choice.outcome != OfferOutcome::Taken) return choice;
    // These would be figures of the data in a file with a privacy guarantee.
    if (own->data != nullptr && !candidate_.job.privacy.enabled()) {
      add_samples(own->data->size(), candidate_.labels);
      add_night_score(choice.score, candidate_.labels);
    }
    const Status written = install(*own);
    return written ? choice : not_written(written.error());
  }

  bool is_external() const { return external_parameters(candidate_.job.model) > 0; }

  bool is_candidate(const ModelLabels& file) const {
    return file.run() == candidate_.card.run && file.text(kOfferedKey) == candidate_.card.digest;
  }

  Choice confirm(const StoredModel& in_use) const {
    const Status repaired = files_.repair_copy(in_use.model, {.more = in_use.more()});
    return repaired ? Choice() : not_written(repaired.error());
  }

  /// The way back leads to the file that the board had, because its data may be broken by now.
  std::optional<Choice> restore() const {
    const auto replaced = files_.replaced(candidate_.job.name);
    const auto found =
        std::ranges::find_if(replaced, [this](const auto& file) { return is_candidate(file); });
    if (found == replaced.end()) return std::nullopt;
    const auto earlier = read_stored(*found);
    if (!earlier) return std::nullopt;
    // The write may delete the oldest replaced model, so that the file is read before.
    Metadata more = earlier->more();
    if (const auto first = inherited_first_rows()) set_first_rows(first, more);
    const Status written = files_.write(earlier->model, {.more = more}, BoardModels::Copy::Always);
    if (!written) return not_written(written.error());
    if (auto removed = remove_file(found->path); !removed)
      log_warning("{}", removed.error().message);
    return Choice();
  }

  bool saves_first_rows() const { return takes_labels_from_periods(candidate_.job.data); }

  std::optional<FirstRows> inherited_first_rows() const {
    const bool inherits = saves_first_rows() && in_use_ && can_judge(*in_use_);
    return inherits ? saved_first_rows(files_, *in_use_) : std::nullopt;
  }

  /// None on a board without a judge that was only given the model, because its log may have faults
  /// that the model knows.
  std::optional<FirstRows> first_rows() const {
    if (const auto inherited = inherited_first_rows()) return inherited;
    if (!whole_log_ || !saves_first_rows()) return std::nullopt;
    const FirstRows& present = whole_log_->first_rows;
    if (!whole_log_->judge_digest.empty() || candidate_.origin == Candidate::Origin::Renewal)
      return present;
    return trained_rows(present, files_, candidate_.card.run);
  }

  BaselineOrigin baseline_origin(const Dataset& data) const {
    return {.samples = data.size(),
            .has_trained = candidate_.origin != Candidate::Origin::Offer || candidate_.new_normal ||
                           files_.in_training(candidate_.job.name),
            .in_use = in_use_ ? &*in_use_ : nullptr};
  }

  Status install(const OwnCandidate& own) const {
    Metadata more = candidate_.labels;
    if (own.data != nullptr && !own.model.card.baseline.empty())
      mark_if_provisional(baseline_origin(*own.data), candidate_.job.data, more);
    const auto first = first_rows();
    if (saves_first_rows()) set_first_rows(first, more);
    if (own.reference)
      if (auto written = files_.write_reference(own.model, *own.reference); !written) {
        log_warning("the model was not written: {}", written.error().message);
        return written;
      }
    // A model that may not fit the board's log must not take the place of another job's.
    const bool fits = own.data != nullptr ||
                      (is_external() && files_.current(candidate_.job.name)) ||
                      candidate_.origin != Candidate::Origin::Offer ||
                      (in_use_ && in_use_->labels.run() == own.model.card.run);
    Status written =
        files_.write(own.model, {.more = more},
                     fits ? BoardModels::Copy::Always : BoardModels::Copy::UnlessOfOtherJob);
    if (written && first) remove_old_first_rows_file(files_, candidate_.job.name);
    return written;
  }

  Candidate candidate_;
  const BoardModels& files_;
  const LoadSamples& load_;
  std::optional<StoredModel> in_use_;
  LeftOut left_out_;
  std::optional<WholeLog> whole_log_;
};

}  // namespace model_choice_detail

Choice choose_model(Candidate candidate, const BoardModels& files, const LoadSamples& load,
                    const Cancelled& cancelled) {
  return model_choice_detail::Chooser(std::move(candidate), files, load).choose(cancelled);
}

void log_choice(const std::string& name, const Choice& choice) {
  if (choice.outcome == OfferOutcome::Waiting)
    return log_info("{} is not in use yet: {}", name, choice.reason);
  if (choice.outcome == OfferOutcome::Failed)
    return log_warning("{} is not in use yet: {}", name, choice.reason);
  log_info("{} is {}{}{}", name, choice.outcome == OfferOutcome::Taken ? "in use" : "declined",
           choice.reason.empty() ? "" : ": ", choice.reason);
}

void log_no_adaptation(const Error& why) {
  log_at(why.kind == ErrorKind::Corrupt ? LogLevel::Warning : LogLevel::Info,
         "this board keeps the shared model: {}", why.message);
}

}  // namespace signet

#include "agent/model/model_choice.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "agent/model/board_labels.hpp"
#include "agent/model/comparison.hpp"
#include "agent/model/own_candidate.hpp"
#include "agent/model/private_model.hpp"
#include "agent/session/disclosure.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/export/divergence.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace model_choice_detail {

constexpr const char* kWorse = "it is worse than the old model, with ";
constexpr const char* kTrivial =
    "on this board's data, it is not clearly better than the trivial answer (the best prediction "
    "without a model)";

constexpr const char* kDoubtful =
    "the board's labels may be wrong, because its data have become much harder to predict and the "
    "new model is not much better than the old one: it has ";
constexpr double kErrorOfDoubtfulMax = 0.75, kHighSkill = 0.4;

/// If many labels are broken, a model that has learned from them fits the board's samples as well
/// as a good one. After a real change, new models reach the earlier skill again.
bool has_lost_skill(std::optional<double> skill, std::optional<double> earlier) {
  return skill && earlier && *earlier >= kHighSkill && *skill < *earlier / 2;
}

/// True for a job's first model, which the board has written during a run without any check. Files
/// of earlier versions do not state their holdout, and may be good.
bool is_first_model(const ModelLabels& file) {
  return file.text(kOfferedKey).empty() && holdout_of(file).has_value();
}

/// A model file of the board.
struct StoredModel {
  ModelLabels labels;
  TrainedModel model;

  /// Its keys besides those of its card.
  Metadata more() const {
    const ModelLabels of_card{"", to_metadata(model.card)};
    Metadata more = labels.metadata;
    std::erase_if(more, [&](const auto& entry) { return !of_card.text(entry.first).empty(); });
    return more;
  }
};

std::optional<StoredModel> read_stored(const std::optional<ModelLabels>& labels) {
  if (!labels) return std::nullopt;
  const auto bytes = read_file(labels->path);
  auto model = bytes ? read_model_file(*bytes) : Result<TrainedModel>(bytes.error());
  if (model) return StoredModel{*labels, *std::move(model)};
  log_warning("{}: cannot be used: {}", labels->path, model.error().message);
  return std::nullopt;
}

/// Such as "an accuracy of 61.2 % against the old model's 93.0 %".
std::string figures_text(const ModelScore& offered, const ModelScore& in_use) {
  if (offered.accuracy && in_use.accuracy)
    return fmt::format("an accuracy of {:.1f} % against the old model's {:.1f} %",
                       100 * *offered.accuracy, 100 * *in_use.accuracy);
  if (offered.mean_error && in_use.mean_error)
    return fmt::format("a mean error of {:.3g} against the old model's {:.3g}", *offered.mean_error,
                       *in_use.mean_error);
  return fmt::format("a loss of {:.3g} against the old model's {:.3g}", offered.loss.value_or(0),
                     in_use.loss.value_or(0));
}

Choice declined(std::string reason, ModelScore score = {}) {
  return {OfferOutcome::Declined, std::move(reason), score};
}

Choice not_written(const Error& error) {
  return {OfferOutcome::Failed, error.kind == ErrorKind::Full
                                    ? "the board's disk is full"
                                    : "the board cannot write its model file; see the board's log"};
}

/// The errors of a model on the samples that it has not learned from, and on all samples.
struct Errors {
  std::optional<SampleErrors> held_out, all;
};

class Chooser {
 public:
  Chooser(Candidate candidate, const BoardModels& files, const LoadSamples& load)
      : candidate_(std::move(candidate)),
        files_(files),
        load_(load),
        in_use_(read_stored(files.current(candidate_.job.name))) {
    ModelCard& card = candidate_.card;
    if (card.digest.empty()) card.digest = to_hex(digest(std::span(candidate_.parameters)));
    candidate_.labels.emplace_back(kOfferedKey, card.digest);
    add_run_score(candidate_.run_score, candidate_.labels);
  }

  Choice choose(const Cancelled& cancelled) {
    if (in_use_ && is_candidate(in_use_->labels)) return confirm(*in_use_);
    if (candidate_.forced)
      if (auto restored = restore()) return *std::move(restored);
    auto own = own_candidate(candidate_, load_, cancelled);
    if (!own && own.error().kind == ErrorKind::Unavailable)
      return {OfferOutcome::Failed, own.error().message};
    if ((!own || own->data == nullptr) && !is_external())
      fit_ = candidate_.probe(input_settings(candidate_.card));
    if (fit_ == InputFit::Lacks)
      return {OfferOutcome::Declined,
              "the board's data lack inputs of the model; see the board's log",
              {},
              true};
    if (!own)
      return {in_use_ ? OfferOutcome::Failed : OfferOutcome::Declined,
              "the board cannot use its data to compute the model's normalisation: " +
                  public_data_error(own.error())};
    if (has_diverged(own->model)) return declined("it has diverged");
    if (const std::string doubt = doubt_of_learning(candidate_, *own); !doubt.empty())
      return declined(doubt + "; `signet deploy --force` puts it into use");
    const bool compares =
        in_use_ && !candidate_.forced &&
        (candidate_.renews || !is_unchecked(in_use_->labels, candidate_.card.run));
    const auto skill = measure_skill(*own, holdout());
    if (skill) add_skill(*skill, candidate_.labels);
    Choice choice = compares ? compare(*own, skill, *in_use_) : Choice();
    if (choice.outcome != OfferOutcome::Taken) return choice;
    if (const auto errors = errors_of(*own, holdout(), false).held_out)
      choice.score = errors->score;
    const Status written = install(*own);
    return written ? choice : not_written(written.error());
  }

 private:
  double holdout() const { return candidate_.job.evaluate.holdout.value_or(0); }
  bool is_external() const { return external_parameters(candidate_.job.model) > 0; }

  bool is_candidate(const ModelLabels& file) const {
    return file.run() == candidate_.card.run && file.text(kOfferedKey) == candidate_.card.digest;
  }

  Choice confirm(const StoredModel& in_use) const {
    // The tensors of an external model are only in the candidate.
    const Status repaired =
        is_external()
            ? files_.repair_copy(finished_model(candidate_.card, candidate_.parameters, nullptr),
                                 {.more = candidate_.labels})
            : files_.repair_copy(in_use.model, {.more = in_use.more()});
    return repaired ? Choice() : not_written(repaired.error());
  }

  /// The way back leads to the file that the board had, because its data may be broken by now.
  std::optional<Choice> restore() const {
    const auto replaced = files_.replaced(candidate_.job.name);
    const auto found =
        std::ranges::find_if(replaced, [this](const auto& file) { return is_candidate(file); });
    if (found == replaced.end() || is_external()) return std::nullopt;
    const auto earlier = read_stored(*found);
    if (!earlier) return std::nullopt;
    // The write may delete the oldest replaced model, so that the file is read before.
    const Status written =
        files_.write(earlier->model, {.more = earlier->more()}, BoardModels::Copy::Always);
    if (!written) return not_written(written.error());
    if (auto removed = remove_file(found->path); !removed)
      log_warning("{}", removed.error().message);
    return Choice();
  }

  Status install(const OwnCandidate& own) const {
    if (own.reference)
      if (auto written = files_.write_reference(own.model, *own.reference); !written) {
        log_warning("the model was not written: {}", written.error().message);
        return written;
      }
    // A model that may not fit the board's log must not take the place of another job's.
    const bool fits =
        own.data != nullptr || (in_use_ && in_use_->labels.run() == own.model.card.run);
    return files_.write(own.model, {.more = candidate_.labels},
                        fits ? BoardModels::Copy::Always : BoardModels::Copy::UnlessOfOtherJob);
  }

  /// `held_out`: the parameters for the held-out samples; null if there are none.
  Errors errors_on(const Dataset& data, const TrainedModel& model,
                   const std::vector<float>* held_out, double share, const ModelCard& units,
                   bool also_all) const {
    const ErrorScale scale{units, candidate_.job.training.balance_classes};
    const auto measure = [&](const std::vector<float>& parameters, double of_share) {
      const auto samples = samples_to_compare(data, of_share);
      auto errors = samples.size() < kComparedSamplesMin
                        ? Error{ErrorKind::Mismatch, "too few samples"}
                        : sample_errors(model.card, parameters, data, samples, scale);
      return errors ? std::optional(*std::move(errors)) : std::nullopt;
    };
    Errors errors;
    if (held_out != nullptr && share > 0) errors.held_out = measure(*held_out, share);
    if (also_all) errors.all = measure(model.parameters, 0);
    return errors;
  }

  Errors errors_of(const OwnCandidate& own, double share, bool also_all) const {
    if (own.data == nullptr) return {};
    return errors_on(*own.data, own.model, &own.untrained_on_held_out(), share, own.model.card,
                     also_all);
  }

  /// The board's data as the model in use reads them; null if it cannot.
  std::shared_ptr<const Dataset> data_of(const ModelCard& card) const {
    Job job = candidate_.job;
    job.model = card.model;
    job.data = input_settings(card);
    job.data.classes = candidate_.job.data.classes;
    job.data.class_names = candidate_.job.data.class_names;
    job.data.gathers_classes = candidate_.job.data.gathers_classes;
    auto data = load_samples(load_, job);
    if (!data)
      log_info(
          "the old model cannot read the board's data, so the new model is not compared with it: "
          "{}",
          data.error().message);
    return data ? *std::move(data) : nullptr;
  }

  Choice compare(const OwnCandidate& own, std::optional<double> skill,
                 const StoredModel& in_use) const {
    const ModelCard& card = in_use.model.card;
    const bool same_task = have_same_task(own.model.card, card);
    if (own.data == nullptr && !is_external()) return compare_without_data(own, in_use, same_task);
    // On broken labels, a model that has learned nothing looks better than a good one. A board on
    // which no model beats the trivial answer still follows the good runs of its fleet.
    const auto earlier_skill = skill_of(in_use.labels);
    const bool may_be_good = earlier_skill != 0.0 && !is_first_model(in_use.labels);
    if (skill == 0.0 && (may_be_good || !candidate_.run_score.known())) return declined(kTrivial);
    if (!same_task)
      return {OfferOutcome::Taken,
              "it was not compared with the old model, which was trained for another task (for "
              "example, other targets or labels)"};
    if (is_external()) return by_results_of_runs(in_use, Standing::Alike, "");

    const bool paired = have_same_inputs(own.model.card, card);
    const auto data = paired ? own.data : data_of(card);
    // Files of earlier versions do not state their holdout.
    const double its_share = holdout_of(in_use.labels).value_or(holdout());
    const double common = std::min(holdout(), its_share);
    const auto reference = card.adapted_from.empty() ? std::optional(in_use.model.parameters)
                                                     : files_.read_reference(in_use.model);
    const auto measure = [&](bool also_all) {
      return std::pair(errors_of(own, paired ? common : holdout(), also_all),
                       data == nullptr
                           ? Errors()
                           : errors_on(*data, in_use.model, reference ? &*reference : nullptr,
                                       paired ? common : its_share, own.model.card, also_all));
    };
    if (const auto [offered, used] = measure(false); offered.held_out && used.held_out) {
      const std::string figures = figures_text(offered.held_out->score, used.held_out->score) +
                                  " on " +
                                  counted(offered.held_out->errors.size(), "held-out sample");
      if (standing_of(*offered.held_out, *used.held_out, paired) == Standing::Worse)
        return declined(kWorse + figures, used.held_out->score);
      if (has_lost_skill(skill, earlier_skill) &&
          offered.held_out->mean() > kErrorOfDoubtfulMax * used.held_out->mean())
        return declined(kDoubtful + figures, used.held_out->score);
      return {OfferOutcome::Taken, figures};
    }
    const auto [offered, used] = measure(true);
    if (!offered.all || !used.all)
      return {OfferOutcome::Taken,
              "it was not compared with the old model, because one of the two models cannot be "
              "evaluated on the board's data"};
    return by_results_of_runs(in_use, standing_of(*offered.all, *used.all, paired),
                              figures_text(offered.all->score, used.all->score) + " on " +
                                  counted(offered.all->errors.size(), "training sample"));
  }

  /// Training samples flatter a model that has learned them by heart, so that a better result of
  /// its run outweighs them.
  Choice by_results_of_runs(const StoredModel& in_use, Standing on_board,
                            const std::string& figures) const {
    const ModelScore earlier = run_score_of(in_use.labels);
    const Standing runs = standing_of(candidate_.run_score, earlier);
    if (on_board == Standing::Worse && runs != Standing::Better) return declined(kWorse + figures);
    if (runs == Standing::Worse && on_board != Standing::Better)
      return declined("its training run scored worse than the old model's run, with " +
                      figures_text(candidate_.run_score, earlier));
    return {OfferOutcome::Taken, figures.empty()
                                     ? "it was not compared with the old model on this board's data"
                                     : figures};
  }

  Choice compare_without_data(const OwnCandidate& own, const StoredModel& in_use,
                              bool same_task) const {
    const ModelCard& card = in_use.model.card;
    const bool is_own = !card.adapted_from.empty() || !card.baseline.empty();
    const bool can_predict =
        fit_ != InputFit::Unknown || (same_task && have_same_inputs(own.model.card, card));
    if (!is_own && can_predict)
      return same_task ? by_results_of_runs(in_use, Standing::Alike, "") : Choice();
    return {OfferOutcome::Failed, "the board cannot use its data to check the model: " +
                                      public_data_error(own.data_error)};
  }

  Candidate candidate_;
  const BoardModels& files_;
  const LoadSamples& load_;
  std::optional<StoredModel> in_use_;
  InputFit fit_ = InputFit::Unknown;
};

}  // namespace model_choice_detail

Choice choose_model(Candidate candidate, const BoardModels& files, const LoadSamples& load,
                    const Cancelled& cancelled) {
  return model_choice_detail::Chooser(std::move(candidate), files, load).choose(cancelled);
}

bool is_unchecked(const ModelLabels& file, const std::string& run) {
  return file.run() == run && file.text(kOfferedKey).empty();
}

void log_choice(const std::string& name, const Choice& choice) {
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

// A board has one model *in use* for each job. A *candidate* is a shared model that may replace it.
// The board adapts the candidate, measures both models on its own samples, and takes the
// candidate unless decide() finds that it does harm. docs/rules.md has the rules.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "agent/data/board_samples.hpp"
#include "agent/data/data_probe.hpp"
#include "agent/model/board_models.hpp"
#include "agent/model/normal_rows.hpp"
#include "agent/trainer/adaptation.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// Reads the board's data for a job, without disturbing a run. Any thread may call it. If it is
/// empty, the board has no data.
using LoadSamples = std::function<Result<BoardSamples>(const Job&)>;

/// A shared model, with the board's local layers if it has any.
struct Candidate {
  enum class Origin {
    Offer,
    Renewal,  ///< the board's replica in a run that offers no model
  };

  Job job;
  ModelCard card;  ///< with scales_on_boards, the board adds its own normalisation
  std::vector<float> parameters;
  Metadata labels = {};       ///< further keys for the file, including board_labels()
  ModelScore run_score = {};  ///< its result in the run
  bool forced = false;        ///< it is not compared
  bool new_normal = false;    ///< see ModelOffer
  Origin origin = Origin::Offer;
  /// Called with input_settings() if the board cannot train on its data.
  std::function<InputFit(const DataSpec&)> probe = [](const DataSpec&) {
    return InputFit::Unknown;
  };
  /// The means of card_with_run_levels(), which choose_model() looks up; empty if there are none.
  std::vector<float> run_levels = {};
  bool may_be_held = false;                ///< after a much worse night; see good_night.hpp
  OfferReview review = OfferReview::None;  ///< see ModelOffer
  std::optional<double> first_loss = {};   ///< see ModelOffer
  bool is_holding = false;                 ///< see Evidence
};

struct Choice {
  OfferOutcome outcome = OfferOutcome::Taken;  ///< or Declined, Failed or Waiting
  /// Why, with the figures of the comparison. It may be sent to the coordinator of a job without
  /// privacy, and never quotes data.
  std::string reason = {};
  ModelScore score = {};  ///< of the model that is in use afterwards, on held-out samples
  bool unfit = false;     ///< see BoardModel
  LeftOut left_out = {};
  bool awaits_data = false;  ///< the board has kept its model, and could not read its data
  OfferCheck check = OfferCheck::Usual;
  bool is_compared = false;  ///< the outcome follows from a comparison of both models
  /// Of the model that is in use afterwards; none if the board has not looked.
  std::optional<NewestRows> newest_rows = {};
};

/// The only way into use. Adapts the candidate if its job says so, compares it with the job's model
/// in use, and replaces that if decide() says so. After Failed, the model in use is still whole.
///
/// Costs two adaptations, and predictions for 20,000 samples at most with each model.
Choice choose_model(Candidate candidate, const BoardModels& files, const LoadSamples& load,
                    const Cancelled& cancelled);

/// The choice for Decision::WaitForOthers or DeclineLikeOthers, by the offer's review.
Choice choice_of_others(OfferReview review);

/// Such as "an accuracy of 61.2 % against the old model's 93.0 %".
std::string figures_text(const ModelScore& offered, const ModelScore& in_use);
/// `name` is such as "the model of run 3".
void log_choice(const std::string& name, const Choice& choice);
/// Logs that the board keeps the shared model.
void log_no_adaptation(const Error& why);

}  // namespace signet

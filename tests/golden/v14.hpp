#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/wire/enrolment.hpp"
#include "core/wire/messages.hpp"
#include "core/wire/model_messages.hpp"
#include "tests/support/sign_patterns.hpp"

// The content of the messages in tests/golden/v14: each kind, with all fields that are still read.
// The values must not change, because a release wrote the files.
namespace signet::test::v14 {

inline constexpr std::size_t kDimension = 100;
inline constexpr RunId kRun{0x1122334455667788}, kOtherRun{0x8877665544332211};
inline constexpr std::uint64_t kOffer = 0x100000007;

inline Directions directions() {
  return {{127, -3, 40, -127}, {0.0078125F, 0.00390625F}};
}

inline ExternalTensors tensors() {
  ExternalTensors made{{{"words", {49, 2}, {0.5F, 0}, 2}, {"scale", {2}}},
                       {{"running_var", {2}, {1, 4}}},
                       32,
                       TensorMatching::ByName};
  made.state = UntrainedState{.constants = {{"mask", "BOOL", {3}, Bytes(3, std::byte{1})}},
                              .changing = {{"steps", "I64", {1}, Bytes(8, std::byte{2})}},
                              .frozen_digest = "0123456789abcdef",
                              .first_loss = 2.25F,
                              .keeps_statistics = true};
  return made;
}

inline VoteTerms terms() {
  return {.compare = true,
          .carry = true,
          .weight_decay = 1e-4F,
          .samples_full = 6000,
          .units = {120, 97},
          .secant = true,
          .step = 0.01F,
          .reset = {30},
          .by_tensor = true};
}

inline Hello first_hello() {
  Hello made;
  made.protocol_min = made.protocol_max = 1;
  made.name = "kitchen";
  made.software = "signet 0.13";
  made.job_version = 11;
  made.job_digests = {0xabc, 0xdef};
  made.takes_models = made.far = made.has_offers = true;
  return made;
}

inline Hello hello_with_sizes() {
  Hello made = first_hello();
  made.sizes = DataSizes{{3, 1, 24}, {"off", "on"}, 7, {{"wind", {"N", "S"}}, {"site", {}}}};
  made.sizes->has_unused_marks = true;
  return made;
}

inline Hello hello() {
  Hello made = first_hello();
  made.run = kRun;
  made.next_round = {41};
  made.digest = 0xabcdef;
  made.ready = made.late = true;
  made.data.samples = 123;
  made.data.mean = {1.5, 2};
  made.data.variance = {0.25, 4};
  made.data.target_mean = {1000};
  made.data.target_variance = {16};
  made.data.columns = {"heat", "speed"};
  made.data.classes = {"idle", "worn"};
  made.data.lines_left_out = 3;
  made.data.held_out = 14;
  made.data.magnitude = {0, 130};
  made.data.target_magnitude = {131};
  made.data.row_interval_ms = 3'600'000;
  made.data.directions = directions();
  made.data.empty_tenths = {0, 8};
  made.data.only_recall = true;
  made.data.slow_rows = 130;
  made.data.left_out_percent = 96;
  return made;
}

inline Welcome welcome() {
  Welcome made;
  made.job_version = 11;
  made.job_digest = 0xabc;
  made.protocol = 1;
  made.agent = {7};
  made.run = kRun;
  made.job = "name = \"job\"\n";
  made.begun = true;
  made.round = {42};
  made.normalisation.mean = {0.5F, 1.5F};
  made.normalisation.deviation = {2, 3};
  made.normalisation.target_mean = {1000};
  made.normalisation.target_deviation = {4};
  made.normalisation.columns = {"heat", "speed"};
  made.normalisation.classes = {"idle", "worn"};
  made.normalisation.whitening = directions();
  made.normalisation.gain = 1.75F;
  made.name = "kitchen";
  made.digest = 43;
  made.holdout = 0.1;
  made.terms = terms();
  made.tensors = tensors();
  made.omit_moments = made.adapt = made.serving = true;
  return made;
}

inline Vote vote(ByteView signs, ByteView abstained) {
  Vote made{kRun, {42}, 0xfeed, 1.5F, 0.5F, 2.25F, 64, Abstention::None, "", signs, abstained};
  made.curvature = 0.75F;
  made.agreement = -0.25F;
  made.overflows = {2};
  made.pattern = 77;
  made.epsilon = 2.5F;
  made.trainer_curvature = 3.5F;
  made.history = {{30}, 11};
  return made;
}

inline Vote abstention() {
  Vote made{kRun, {42}, 0xfeed, 0, 0, 0, 0, Abstention::Paused, "it is warm", {}, {}};
  made.hindrance = Hindrance::Heat;
  return made;
}

inline Update update(ByteView signs, ByteView ties) {
  Update made{kRun, {42}, 0.125F, 0xbeef, 2000, 4, signs, ties, true, terms(), true, {30}};
  made.terms.receipt = {AgentSet::of(std::vector<AgentId>{{1}, {2}, {7}}), 0.5F, 0.125F};
  return made;
}

inline Holdout holdout_of_classes() {
  Holdout made{kRun, {42}, 0xfeed, {60, 40, 2.5, {40, 20}, {30, 10}, {30, 10, 10, 10}}};
  made.sums.recall_samples = {50, 35};
  made.sums.recall_correct = {45, 21};
  made.sums.lead_is_unclear = true;
  return made;
}

inline Holdout holdout_of_errors() {
  Holdout made{kRun, {42}, 0xfeed, {60, 0, 2.5, {}, {}, {}}, true};
  made.sums.trivial = {.loss = 1.25, .mean_error = 0.75};
  made.sums.error_counts = {0, 41, 19};
  made.sums.error_sum = 9.5;
  return made;
}

inline Goodbye goodbye() {
  return {kRun, GoodbyeReason::Declined, "no log", {43}, 0xf00d, 1000, 2000,
          {30}, Hindrance::MissingFile};
}

/// The name of each file, and its message. The views are of static vectors.
inline std::vector<std::pair<std::string, Message>> messages() {
  static const SignVector signs = random_signs(kDimension, 1);
  static const SignVector plane = random_signs(kDimension, 2);
  static const Bytes piece(100, std::byte{0xa5});
  return {
      {"hello", hello()},
      {"hello-with-sizes", hello_with_sizes()},
      {"welcome", welcome()},
      {"refuse",
       Refuse{RefusalReason::NameMismatch, "the key is of cellar", {42}, 1, 1, true, 220, 11}},
      {"vote", vote(signs.bytes(), plane.bytes())},
      {"abstention", abstention()},
      {"update", update(signs.bytes(), plane.bytes())},
      {"holdout-of-classes", holdout_of_classes()},
      {"holdout-of-errors", holdout_of_errors()},
      {"tensors", Tensors{kRun, {42}, 0xfeed, tensors()}},
      {"catch-up-request",
       CatchUpRequest{kRun, true, {7}, 0xfeed, {42}, 1, {44}, 64, 4096, 0xbeef}},
      {"snapshot-chunk", SnapshotChunk{kRun, {42}, 0xbeef, 1, 2, piece, 64}},
      {"file-request", FileRequest{"0123456789abcdef", 3, 64, 4096}},
      {"file-chunk", FileChunk{"0123456789abcdef", 3, 9, piece, 64, 200}},
      {"heartbeat", Heartbeat{kRun, {42}, Activity::Training, true, 51.5F, 0.25F, 220}},
      {"goodbye", goodbye()},
  };
}

inline constexpr LogTime kNoon{1'772'366'400'000}, kEvening{1'772'388'000'000};
inline constexpr LogTime kZonedNoon{kNoon.clock_ms, 60}, kZonedEvening{kEvening.clock_ms, -330};

inline ModelOffers offers() {
  ModelOffers made{
      "kitchen",
      kRun,
      0xd1ce,
      {{kOffer, "photos", kOtherRun, "6", 0xfedcba9876543210, 9000, 800, true, false},
       {kOffer + 1, "power", kRun, "7", 0xbeef, 400, 0, false, true, OfferReview::Declined, 1.5}},
      {"doors", "trial"}};
  made.saved_alarms = {{"odd", 5}, {"pumps", kOffer}};
  made.marks_after = 40;
  made.marks = {{41, "pumps", kZonedNoon, kZonedEvening, "clog", "left", "pump"},
                {42, "", kNoon},
                {.number = 43, .from = kEvening, .is_withdrawn = true}};
  return made;
}

inline BoardAlarms alarms() {
  const BoardAlarm fault{.id = 7,
                         .number = 9,
                         .from = kZonedNoon,
                         .to = kZonedEvening,
                         .rows = 360,
                         .seen_s = 1'800'000'000,
                         .group = "left",
                         .fault = "clog",
                         .is_open = true,
                         .is_summary = true};
  const BoardAlarm anomaly{.id = 4,
                           .number = 5,
                           .from = kNoon,
                           .to = kEvening,
                           .rows = 3,
                           .causes = {{"flow"}, {"bar"}, {"amps"}},
                           .is_answered = true,
                           .is_unmarkable = true};
  return {1'800'000'060, {{"odd", 5, {anomaly}}, {"pumps", 9, {fault}}}};
}

inline BoardModel board_model() {
  BoardModel made{"power", kOffer, OfferOutcome::Declined, "it is worse", kOtherRun, "6"};
  made.since = 4'102'444'800;
  made.unfit = made.stays_unusual = true;
  made.score = {.accuracy = 0.875, .loss = 2.5, .mean_error = 1.25, .balanced_accuracy = 0.75};
  made.live_error = 1.5;
  made.live_trivial_error = 3.25;
  made.live_forecasts = 168;
  made.data_age_days = 4;
  made.left_out_percent = 12;
  made.loses_to_trivial = true;
  made.alarms = AlarmReport{12, 37};
  made.check = OfferCheck::WorseNight;
  made.uncompared = true;
  made.watch = AlarmWatch::WithoutRows;
  made.log = 2;
  return made;
}

inline std::vector<std::pair<std::string, ModelMessage>> model_messages() {
  const ModelReport report{AgentStage::Fetching,
                           0xd1ce,
                           {board_model(),
                            {"doors", 0, OfferOutcome::None},
                            {"photos", 2, OfferOutcome::Taken},
                            {"pumps", 3, OfferOutcome::Failed},
                            {"rooms", 4, OfferOutcome::Private},
                            {"winds", 5, OfferOutcome::Waiting}},
                           {.limit = 8, .spent = 4.5, .left = 5.75},
                           {43, {{42, MarkOutcome::BeforeLog}, {41, MarkOutcome::Overlap}}}};
  return {
      {"model-offers", offers()},
      {"model-request", ModelRequest{kOffer, 64, 4096, 0xabc}},
      {"board-alarms", alarms()},
      {"model-chunk", ModelChunk{kOffer, 0, Bytes(100, std::byte{0xc3}), "name = \"photos\"\n"}},
      {"model-report", report},
      {"model-report-staying", ModelReport{AgentStage::Staying, 1}},
      {"model-report-deciding", ModelReport{AgentStage::Deciding, 3}},
      {"model-report-gone", ModelReport{AgentStage::Gone, 5}},
  };
}

inline EnrolRequest enrol_request() {
  return {
      1, Bytes(16, std::byte{0x21}), "kitchen", "raspberrypi", "signet 0.13", std::string(40, 'a')};
}

inline EnrolAnswer enrol_answer() {
  return {1, EnrolVerdict::BadName, "kitchen", "the name is taken"};
}

}  // namespace signet::test::v14

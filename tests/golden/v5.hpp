#pragma once

#include <string>
#include <utility>
#include <vector>

#include "tests/golden/v4.hpp"

// The content of the messages in tests/golden/v5: that of version 4, and the fields that were
// added. The values must not change, because a release wrote the files.
namespace signet::test::v5 {

using v2::kRun;

inline Directions directions() {
  return {{127, -3, 40, -127}, {0.0078125F, 0.00390625F}};
}

inline Hello hello() {
  Hello hello = v4::hello();
  hello.job_version = 5;
  hello.data.directions = directions();
  hello.data.empty_tenths = {0, 8};
  return hello;
}

inline Welcome welcome() {
  Welcome welcome = v4::welcome(true, true);
  welcome.normalisation.whitening = directions();
  welcome.normalisation.gain = 1.75F;
  return welcome;
}

inline Holdout holdout() {
  Holdout holdout{kRun, {42}, 0xfeed, {60, 40, 2.5, {40, 20}, {30, 10}, {30, 10, 10, 10}}};
  holdout.sums.recall_samples = {50, 35};
  holdout.sums.recall_correct = {45, 21};
  holdout.sums.lead_is_unclear = true;
  return holdout;
}

/// The name of each file, and its message. Messages that got no fields are not repeated.
inline std::vector<std::pair<std::string, Message>> messages() {
  static const SignVector signs = random_signs(v2::kDimension, 1);
  Update update{kRun, {42}, 0.125F, 0xbeef, 2000, 4, signs.bytes(), {}, true, v3::terms()};
  update.best = {30};
  return {
      {"hello", hello()},
      {"welcome", welcome()},
      {"update", update},
      {"holdout", holdout()},
      {"goodbye", Goodbye{kRun, GoodbyeReason::Finished, "done", {43}, 0xf00d, 1000, 2000, {30}}},
  };
}

inline std::vector<std::pair<std::string, ModelMessage>> model_messages() {
  ModelOffers offers = v4::offers();
  offers.offers[1].new_normal = true;
  ModelReport report = v4::report();
  report.models[0].unfit = true;
  report.models[0].data_age_days = 4;
  report.models[2].left_out_percent = 12;
  report.models[2].stays_unusual = true;
  return {{"model-offers", offers}, {"model-report", report}};
}

}  // namespace signet::test::v5

#pragma once

#include <string>
#include <utility>
#include <vector>

#include "tests/golden/v8.hpp"

// The messages of version 11 that have new fields. Their values must not change, because a release
// wrote the files.
namespace signet::test::v11 {

inline Hello hello() {
  Hello made = v3::hello_with_sizes();
  made.job_version = 8;
  made.sizes->has_unused_marks = true;
  return made;
}

inline std::vector<std::pair<std::string, ModelMessage>> model_messages() {
  ModelOffers offers = v4::offers();
  offers.retired_jobs = {"doors", "trial"};
  ModelReport report = v8::report();
  report.models[0].alarms = AlarmReport{12, {{"clog", 3, 1}, {"leak", 1, 6}}};
  report.models[2].alarms = AlarmReport{};  // It has looked, and found none.
  return {{"model-offers", offers}, {"model-report", report}};
}

}  // namespace signet::test::v11

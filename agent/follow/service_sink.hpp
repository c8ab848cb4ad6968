#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "agent/follow/prediction_service.hpp"

namespace signet {

/// Passes all samples of a file or pipe to the service.
class ServiceSink final : public SampleSink {
 public:
  /// `time_ms`: see PredictionService::answer().
  explicit ServiceSink(PredictionService& service, std::optional<std::int64_t> time_ms = {})
      : service_(service), time_ms_(time_ms) {}

  Status add(const std::string& file, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    service_.answer(file, std::move(features), {places.begin(), places.end()}, time_ms_);
    return service_.runs() ? Status() : Error{ErrorKind::Unavailable, "the service has ended"};
  }
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    service_.warn(problem.message);
    service_.outage_watch().add_unusable("the rows cannot be read: " + problem.message,
                                         Outage::UnreadableRows);
    return {};
  }
  Status add_unusable(const std::string& /*file*/, const std::string& why) override {
    service_.outage_watch().add_unusable(why);
    return {};
  }
  const TrainedInputs* trained() const override { return service_.trained(); }
  bool doubts(std::span<const float> inputs, const SamplePlace& place) override {
    return service_.doubts(inputs, place);
  }
  const KnownTable* known_table() override { return service_.known_table(); }
  void remark(const std::string& text) override { service_.warn(text); }
  bool follows() const override { return true; }

 private:
  PredictionService& service_;
  std::optional<std::int64_t> time_ms_;
};

}  // namespace signet

#include "agent/offers/report_pace.hpp"

#include <utility>

#include "core/base/digest.hpp"

namespace signet {
namespace {

// The live errors of a board that predicts change all the time.
constexpr Duration kReportEvery = std::chrono::minutes(5), kFarReportEvery = std::chrono::hours(2);
// A leaving agent repeats its report to show that it is there. While it waits for a model, both
// sides give up after ten seconds.
constexpr Duration kLeavingReportEvery = std::chrono::seconds(1),
                   kFarFetchingReportEvery = std::chrono::seconds(5),
                   kFarDecidingReportEvery = std::chrono::minutes(1);

}  // namespace

void ReportPace::take_offers(const ModelOffers& offers, bool are_first, bool is_leaving) {
  // Later offers may have crossed a report.
  if (are_first || offers.report_digest == 0) digest_ = offers.report_digest;
  if (are_first) stay();
  // The coordinator answers no request before it has a report.
  if (!is_leaving || are_first) hurry();
}

bool ReportPace::needs(Instant now, ModelReport& report, bool is_far, bool is_leaving) {
  const Duration usual = is_far ? kFarReportEvery : kReportEvery;
  due_ = now + (is_leaving ? kLeavingReportEvery : usual);
  const AgentStage stage = std::exchange(report.stage, AgentStage::Staying);
  report.digest = digest(ByteView(encode_model_message(report))) | 1U;
  report.stage = stage;
  const bool is_known = report.digest == digest_ && stage == stage_;
  const bool shows_presence = stage != AgentStage::Staying && now >= repeat_at_;
  return !is_known || shows_presence;
}

void ReportPace::sent(Instant now, const ModelReport& report, bool is_far) {
  digest_ = report.digest;
  stage_ = report.stage;
  const Duration far_repeat =
      stage_ == AgentStage::Fetching ? kFarFetchingReportEvery : kFarDecidingReportEvery;
  repeat_at_ = now + (is_far ? far_repeat : kLeavingReportEvery);
}

}  // namespace signet

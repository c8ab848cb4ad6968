#include "core/predict/evaluation/alarm_counts.hpp"

#include <array>
#include <string>
#include <vector>

#include "core/input/periods/log_times.hpp"
#include "core/input/rotated_logs.hpp"
#include "tests/core/predict/fault_logs.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace {

/// The model gives a row with this value the probability 0.61 of a fault, but calls it normal.
constexpr int kDoubtful = 14;

std::vector<AlarmCounts> counts_of(const std::vector<int>& values, const std::string& periods,
                                   AlarmCounting counting = {},
                                   TrainedModel model = faults_model()) {
  const DataFiles files =
      text_files({{"log.csv", log_with(values)}, {"log.labels", "from,to,label\n" + periods}});
  Predictor predictor(std::move(model));
  const auto sources = find_log(spec_with_periods(), "log.csv", Part::Any, files);
  REQUIRE(sources);
  counting.rule = AlarmFinder::Rule::Calm;
  counting.uses_marks = true;
  const auto counts = count_alarms(predictor, *sources, files, counting);
  REQUIRE(counts);
  return *counts;
}

}  // namespace

TEST_CASE("faults are found, missed or late, and alarms are true, false or unknown", "[predict]") {
  std::vector<int> values(1441, kHealthy);
  fill(values, 105, 20, kClogged);  // It is marked from row 100 on.
  fill(values, 300, 2, kClogged);   // Two rows are no alarm.
  fill(values, 500, 5, kLeaking);
  fill(values, 700, 5, kClogged);
  fill(values, 900, 9, kLeaking);  // The owner calls it something else.
  const AlarmCounts counts =
      counts_of(values, period_line(100, 125, "clog") + period_line(300, 310, "clog") +
                            period_line(690, 720, "") + period_line(900, 909, "dry"))
          .at(0);
  CHECK(counts.events == 3);
  CHECK(counts.events_found == 2);
  CHECK(counts.event_list.at(0).delay_ms == 7 * kMinuteMs);
  CHECK(!counts.event_list.at(1).delay_ms);
  CHECK(counts.event_list.at(2).delay_ms == 2 * kMinuteMs);
  CHECK(counts.median_delay_ms() == 270'000);
  using enum CountedAlarm::Verdict;
  std::vector<CountedAlarm::Verdict> verdicts;
  verdicts.reserve(counts.alarm_list.size());
  for (const CountedAlarm& one : counts.alarm_list) verdicts.push_back(one.verdict);
  CHECK(verdicts == std::vector{True, False, Unknown, True});
  CHECK(counts.alarms == 3);
  CHECK(std::lround(counts.false_alarms_a_month().value_or(0)) == 30);
}

TEST_CASE("a fault that has begun before the date counts neither way", "[predict]") {
  // Of a long log, the oldest rows are not scored.
  const unsigned old = GENERATE(0U, 20'000U);
  std::vector<int> values(old + 1000, kHealthy);
  for (const std::size_t first : {20U, old + 100, old + 490, old + 800})
    fill(values, first, 20, kClogged);
  const AlarmCounts counts =
      counts_of(values,
                period_line(20, 40, "clog") + period_line(old + 490, old + 510, "clog") +
                    period_line(old + 800, old + 820, "clog"),
                {.from = LogTime{log_ms(old + 500)}})
          .at(0);
  CHECK(counts.remarks.empty());
  CHECK(counts.events == 1);
  CHECK(counts.events_found == 1);
  CHECK(counts.false_alarms == 0);
  CHECK(counts.alarm_list.size() == 2);
  CHECK(counts.answered_samples == 500);
}

TEST_CASE("a further sensitivity counts as a model with that probability does", "[predict]") {
  std::vector<int> values(600, kHealthy);
  fill(values, 100, 20, kDoubtful);
  fill(values, 300, 20, kClogged);
  const std::string periods = period_line(100, 120, "clog") + period_line(300, 320, "clog");
  constexpr std::array kValues{0.45, 0.7, 0.9};
  const auto all = counts_of(values, periods, {.sensitivities = kValues});
  CHECK(all.at(0).events_found == 1);
  for (std::size_t i = 0; i < kValues.size(); ++i) {
    TrainedModel model = faults_model();
    model.card.fault_probability = kValues.at(i);
    const auto card = card_from_metadata(to_metadata(model.card), nullptr);
    REQUIRE(card);
    CHECK(card->fault_probability == kValues.at(i));
    CHECK(all.at(i + 1).events_found == 2 - i);
    const auto own = counts_of(values, periods, {}, std::move(model));
    CHECK(own.at(0).events_found == 2 - i);
  }
}

TEST_CASE("the causes of a fault are judged by the machine's own running level", "[predict]") {
  // The model's mean is 10, and this machine runs at 3, so only its own level makes 8 high.
  TrainedModel model = faults_model();
  model.parameters = {10, 0, 0, 0, 0, 0, 8, -1, 0};
  std::vector<int> values(2000, 0);
  for (std::size_t first = 0; first < values.size(); first += 100) fill(values, first + 70, 30, 3);
  fill(values, 1500, 40, 8);
  const AlarmCounts counts = counts_of(values, "", {}, std::move(model)).at(0);
  REQUIRE(counts.alarm_list.size() == 1);
  const std::vector<AlarmCause>& causes = counts.alarm_list[0].alarm.causes;
  REQUIRE(causes_text(causes) == "a high");
  const AlarmCurve curve = causes[0].curve.value_or(AlarmCurve());
  REQUIRE(curve.is_valid());
  CHECK(curve.usual == 3);
  CHECK(curve.points.size() == 16 + 10);
  CHECK(curve.value_at(15) == 3);
  CHECK(curve.value_at(16) == 8);
}

}  // namespace signet::test

#include "core/predict/alarms/alarms.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/predict/alarms/board_baseline.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "tests/core/predict/some_models.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace alarms_test {

using Names = std::vector<std::string>;

/// Its network gives 0 for all inputs. The normal median is 1, and the threshold for 1 % is 5.
TrainedModel running_model(const Names& columns, const std::vector<Category>& categories = {}) {
  ModelCard card;
  card.data.format = "csv";
  card.data.series = {.rows = 64, .group_column = "", .derive = Derive::Running};
  card.data.table.categories = categories;
  card.feature_names = input_names(card.data, columns);
  const std::size_t inputs = card.feature_names.size();
  card.model = model({inputs}, {dense(1), dense(inputs)}, 0, LossKind::Reconstruction);
  card.data.input = {inputs};
  card.normal_errors = {{0.5, 1}, {0.01, 5}};
  Network network = make(card.model);
  std::vector<float> parameters(network.dimension());
  return {std::move(card), std::move(network), std::move(parameters)};
}

/// Samples with given scores.
struct Stream {
  Alarms alarms;

  explicit Stream(bool is_fixed, const ModelCard& card = running_model({"a"}).card) {
    alarms.use(card, 5, is_fixed);
  }
  AlarmState add(double score, std::vector<float> parts = {1},
                 const SamplePlace& place = {.group = "", .series_rows = 99}) {
    Predictions found;
    found.errors = {score};
    found.column_parts = std::move(parts);
    alarms.apply(found, {&place, 1});
    return found.alarms.at(0);
  }
};

TEST_CASE("the threshold follows no high score while a logarithm is unusual", "[core][predict]") {
  ModelCard card = running_model({"heat", "bytes"}).card;
  card.data.table.logarithms = {"bytes"};
  // The threshold starts at 6.
  const auto anomalies_of = [&](double score, const std::vector<float>& parts) {
    Stream stream(false, card);
    int anomalies = 0;
    for (int row = 0; row < 600; ++row) anomalies += stream.add(score, parts).is_anomaly ? 1 : 0;
    return anomalies;
  };
  CHECK(anomalies_of(19, {1, 18}) == 600);
  CHECK(anomalies_of(19, {17.5, 1.5}) == 600);
  CHECK(anomalies_of(17, {1, 16}) == 125);
  CHECK(anomalies_of(19, {18.5, 0.5}) == 125);
  card.data.table.logarithms.clear();
  CHECK(anomalies_of(19, {1, 18}) == 125);
}

TEST_CASE("each group's threshold and alarms follow their definition", "[core][predict]") {
  for (const bool is_fixed : {false, true}) {
    Rng rng(3);
    Stream stream(is_fixed);
    std::map<std::string, std::vector<double>> scores;
    std::map<std::string, std::size_t> last_anomaly;
    std::set<AlarmPhase> phases;
    for (std::size_t i = 0; i < 4000; ++i) {
      const std::string group = rng.below(2) == 0 ? "x" : "y";
      const bool begins = scores[group].empty() || rng.below(1500) == 0;
      if (begins) scores[group].assign(250, 1);
      if (begins) last_anomaly[group] = 0;
      std::vector<double>& earlier = scores[group];
      const std::size_t rows = earlier.size() - 249;
      const double level = group == "x" && i > 1000 && i < 2500 ? 8 : 0.5;
      const double score = level * static_cast<double>(rng.below(60) == 0 ? 40 : 1 + rng.below(3));

      std::vector<double> recent(earlier.end() - 250, earlier.end());
      std::ranges::sort(recent);
      const double threshold = (is_fixed ? 5 : 6 * std::clamp(recent[125], 1.0, 10.0)) *
                               std::max(1.0, 16 / static_cast<double>(rows));
      const std::size_t since = earlier.size() - last_anomaly[group];
      using enum AlarmPhase;
      const AlarmPhase phase = score > threshold ? (since > 30 ? Start : On)
                               : since < 30      ? On
                               : since == 30     ? End
                                                 : Off;
      const AlarmState found =
          stream.add(score, {1}, {.group = group, .series_rows = rows, .begins_series = begins});
      REQUIRE(found.threshold == Approx(threshold));
      REQUIRE(found.is_anomaly == (score > threshold));
      REQUIRE(found.phase == phase);
      REQUIRE(found.causes == (phase == Off ? Names() : Names{"a"}));
      if (score > threshold) last_anomaly[group] = earlier.size();
      earlier.push_back(score);
      phases.insert(phase);
    }
    CHECK(phases.size() == 4);
  }
}

TEST_CASE("an alarm lasts as long as a strong fault", "[core][predict]") {
  Stream stream(false);
  for (int i = 0; i < 2000; ++i) REQUIRE(stream.add(61).is_anomaly);
  CHECK(stream.add(61).threshold == Approx(60));
  for (int i = 0; i < 250; ++i) stream.add(1);
  CHECK(stream.add(1).threshold == Approx(6));
}

TEST_CASE("scores that are no numbers are anomalies, and do not move the threshold",
          "[core][predict]") {
  Stream stream(false);
  for (int i = 0; i < 300; ++i)
    REQUIRE(stream.add(i % 2 == 0 ? std::nan("") : HUGE_VAL, {NAN}).is_anomaly);
  CHECK(stream.add(1).threshold == Approx(6));
}

TEST_CASE("a normal median of 0 does not make the threshold infinite", "[core][predict]") {
  ModelCard card = running_model({"a"}).card;
  card.normal_errors.front().error = 0;
  Stream stream(false, card);
  CHECK(stream.add(1).threshold == Approx(6));
  for (int i = 0; i < 300; ++i) stream.add(1);
  CHECK(stream.add(1).threshold == Approx(20));
}

TEST_CASE("the causes of an alarm are the table's columns with most of its blame",
          "[core][predict]") {
  Stream stream(true, running_model({"a", "b", "c", "w=N", "w=S"}, {{"w", {"N", "S"}}}).card);
  CHECK(stream.add(9, {1, 8, -20, 0, 0}).causes == Names{"b"});
  CHECK(stream.add(1, {99, 0, 0, 0, 0}).causes == Names{"b"});  // a normal row
  CHECK(stream.add(9, {0, 0, 0, 5, 5}).causes == Names{"w", "b"});
  CHECK(stream.add(9, {5, 0, 7, 0, 0}).causes == Names{"w", "b", "c"});
  for (int i = 0; i < 30; ++i) stream.add(1, {0, 0, 0, 0, 0});
  CHECK(stream.add(9, {1, 0, 0, 0, 0}).causes == Names{"a"});
}

/// Inputs with deviations of about 0.3, of which each resembles the one before in time.
Dataset smooth_inputs(std::size_t samples, std::size_t inputs, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> values(samples * inputs);
  for (std::size_t i = 0; i < values.size(); ++i)
    values[i] = (i < inputs ? 0 : 0.9F * values[i - inputs]) +
                (static_cast<float>(rng.below(101)) - 50) / 220;
  return {{inputs}, std::move(values), {}, {}};
}

Names numbered(std::size_t count) {
  Names names;
  for (std::size_t i = 0; i < count; ++i) names.push_back(std::to_string(i) + "th");
  return names;
}

TEST_CASE("the default threshold of a short, wide log holds for new rows", "[core][predict]") {
  const Dataset normal = smooth_inputs(400, 60, 1);
  Predictor predictor(with_baseline(running_model(numbered(20)), normal));
  const std::vector<double> own = errors_on(predictor, normal);
  CHECK(std::accumulate(own.begin(), own.end(), 0.0) / 400 == Approx(1).epsilon(1e-3));
  const double threshold = threshold_for(predictor.card().normal_errors, 0.01);
  const std::vector<double> later = errors_on(predictor, smooth_inputs(2000, 60, 2));
  const auto above = [&](double limit) {
    return std::ranges::count_if(later, [&](double score) { return score > 1.2 * limit; });
  };
  CHECK(above(threshold) < 40);
  CHECK(above(threshold_for(quantiles_of(own), 0.01)) > 400);
}

TEST_CASE("the baseline of many columns has a bounded size, and keeps a column's inputs together",
          "[core][predict]") {
  for (const std::size_t columns : {1U, 32U, 33U, 1000U}) {
    const TrainedModel found =
        with_baseline(running_model(numbered(columns)), smooth_inputs(3, 3 * columns, 1));
    const Baseline& baseline = found.card.baseline;
    CHECK(baseline.whitening.size() <= 65'536);
    CHECK((baseline.blocks.size() == 1) == (columns <= 32));
    for (const auto& block : baseline.blocks)
      for (const std::size_t input : block)
        REQUIRE(std::ranges::count(block, (input + columns) % (3 * columns)) == 1);
    const auto read = read_model_file(file_of(found));
    REQUIRE(static_cast<bool>(read));
    CHECK(read->card.baseline == baseline);
  }
}

TEST_CASE("a damaged baseline is refused", "[core][predict]") {
  const ModelCard card = with_baseline(running_model({"a"}), smooth_inputs(50, 3, 1)).card;
  const std::vector<std::pair<std::string, std::string>> changes{
      {"baseline_blocks", "[[0,1]]"},
      {"baseline_blocks", "[[0,1,1]]"},
      {"baseline_blocks", "[[0,1,3]]"},
      {"baseline_blocks", "[0,1,2]"},
      {"baseline_blocks", "[[],[0,1,2]]"},
      {"baseline_whitening", "[1]"},
      {"baseline_mean", "[]"},
      {"baseline_error_mean", "[1,2]"},
      {"baseline_error_scale", "[1,2,null]"}};
  for (const auto& [key, value] : changes) {
    Metadata metadata = to_metadata(card);
    std::ranges::find(metadata, key, &Metadata::value_type::first)->second = value;
    const auto read = card_from_metadata(metadata, nullptr);
    REQUIRE(!read);
    CHECK(read.error().message.find(key) != std::string::npos);
  }
}

}  // namespace alarms_test
}  // namespace signet::test

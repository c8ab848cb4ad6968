#include "core/data/anomaly/running.hpp"

#include <cmath>
#include <random>

#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::running_test {

/// The input that ends with the last of `values`, by its definition.
float defined(RunningInput::Kind kind, std::span<const float> values,
              std::span<const double> weights) {
  const bool is_step = kind == RunningInput::Kind::Step;
  if (kind == RunningInput::Kind::Last && !std::isnan(values.back())) return values.back();
  double sum = 0, total = 0;
  for (std::size_t back = 0; back + (is_step ? 1 : 0) < std::min(values.size(), weights.size());
       ++back) {
    const std::size_t at = values.size() - 1 - back;
    const double step = is_step ? double{values[at]} - double{values[at - 1]} : 0;
    const double term = is_step ? step * step : double{values[at]};
    if (std::isnan(term)) continue;
    sum += weights[back] * term;
    total += weights[back];
  }
  return static_cast<float>(is_step ? std::sqrt(sum / total) : sum / total);
}

TEST_CASE("running inputs follow their definition, also with missing values", "[input][running]") {
  DataSpec spec;
  spec.format = "csv";
  spec.series.derive = Derive::Running;
  spec.series.rows = 12;
  const std::vector<std::string> names{"a", "b", "c", "d", "e", "f"};
  const bool has_gaps = GENERATE(false, true);
  std::vector<std::vector<float>> columns(names.size());
  std::mt19937 random(1);
  std::string text = "a,b,c,d,e,f\n";
  std::vector<float> wanted;
  for (int row = 0; row < 200; ++row) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const bool is_missing =
          i > 0 && row > 0 && ((has_gaps && random() % 4 == 0) || row / 20 == 3);
      const auto value = random() % 1000;
      columns[i].push_back(is_missing ? NAN : static_cast<float>(value));
      text += (is_missing ? "" : std::to_string(value)) + (i + 1 < columns.size() ? "," : "\n");
    }
    for (const RunningInput& input : running_inputs(spec, names))
      wanted.push_back(defined(input.kind, columns[input.column], running_weights(spec.series)));
  }
  const test::Streamed found(spec, "t.csv", test::text_files({{"t.csv", text}}));
  CHECK(found.error.empty());
  // The first rows may give no sample.
  REQUIRE(found.values.size() >= 18 * (200 - spec.series.rows));
  wanted.erase(wanted.begin(), wanted.end() - std::ssize(found.values));
  CHECK(test::same_values(found.values, wanted));
}

}  // namespace signet::running_test

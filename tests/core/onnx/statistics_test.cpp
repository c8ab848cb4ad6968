#include <cmath>
#include <cstdlib>
#include <fstream>

#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/input/derived/deriver.hpp"
#include "core/onnx/onnx.hpp"
#include "core/predict/predictor.hpp"
#include "tests/core/model/model_samples.hpp"

namespace signet::test {
namespace onnx_statistics_test {

constexpr std::size_t kSamples = 1000;
constexpr float kCode = -200;

/// [samples, columns, rows]. Some columns of a window are constant, and with `gaps` some are empty.
std::vector<float> raw_windows(std::size_t columns, std::size_t rows, bool gaps) {
  std::vector<float> values = random_values(kSamples * columns * rows, 3);
  Rng rng(4);
  for (std::size_t first = 0; first < values.size(); first += rows) {
    const std::uint64_t kind = rng.below(10);
    for (float& value : std::span(values).subspan(first, rows)) {
      value = kind == 0 ? 2.3F : value + 2;
      if (gaps && (kind == 1 || rng.below(10) == 0)) value = NAN;
    }
  }
  return values;
}

Dataset derived(const DataSpec& spec, const std::vector<std::string>& columns,
                const std::vector<float>& windows) {
  auto deriver = Deriver::create(spec, columns, "");
  REQUIRE(deriver);
  const std::size_t rows = spec.series.rows;
  std::vector<float> inputs, row(columns.size());
  for (std::size_t i = 0; i < kSamples * rows; ++i) {
    for (std::size_t column = 0; column < row.size(); ++column)
      row[column] = windows[(i / rows * row.size() + column) * rows + i % rows];
    const auto sample = deriver->add({.ends_sample = (i + 1) % rows == 0}, row);
    inputs.insert(inputs.end(), sample.begin(), sample.end());
  }
  return Dataset({deriver->names().size()}, std::move(inputs), {}, {});
}

template <typename Values>
void write_file(const std::string& path, const Values& values) {
  std::ofstream file(path, std::ios::binary);
  file.write(reinterpret_cast<const char*>(values.data()),
             static_cast<std::streamsize>(std::span(values).size_bytes()));
  REQUIRE(file.good());
}

void write_case(const std::string& stem, const std::vector<std::string>& columns, std::size_t rows,
                bool gaps) {
  ModelCard card;
  card.data.format = "csv";
  card.data.missing_codes = {"-200"};
  card.data.table.categories = {{"door", {"open"}}};
  card.data.series.rows = rows;
  card.data.series.derive = Derive::Statistics;
  card.feature_names = input_names(card.data, columns);
  const std::size_t inputs = card.feature_names.size();
  card.model = model({inputs}, {dense(3)}, 3);
  card.normalisation = {random_values(inputs, 1), std::vector<float>(inputs, 2)};
  std::vector<float> windows = raw_windows(columns.size(), rows, gaps);
  const Dataset data = derived(card.data, columns, windows);
  Network network = make(card.model);
  auto parameters = network.initial_parameters(2);
  TrainedModel trained{std::move(card), std::move(network), std::move(parameters)};
  write_file(stem + ".onnx", to_onnx(trained, gaps));
  for (std::size_t row = 0; row < rows; ++row)
    for (std::size_t sample = 0; sample < kSamples; sample += 2)
      if (float& value = windows[sample * columns.size() * rows + row]; std::isnan(value))
        value = kCode;
  write_file(stem + ".input", windows);
  Predictor predictor(std::move(trained));
  write_file(stem + ".probabilities", predictor.predict(data, 0, kSamples).outputs);
}

/// Not a test of its own: statistics_test.py calls it, and compares.
TEST_CASE("exported models of statistics and their expected outputs are written", "[.statistics]") {
  const char* folder = std::getenv("SIGNET_ONNX_SAMPLES");
  REQUIRE(folder != nullptr);
  const std::pair<std::size_t, std::vector<std::string>> cases[] = {
      {5, {"b", "door=open", "a"}},
      {16, {"c", "door=open", "a", "b"}},
      {50, {"y", "x", "z"}},
      {421, {"g"}}};
  for (const auto& [rows, columns] : cases) {
    const std::string stem = std::string(folder) + "/rows" + std::to_string(rows);
    write_case(stem, columns, rows, false);
    write_case(stem + ".missing", columns, rows, true);
  }
}

}  // namespace onnx_statistics_test
}  // namespace signet::test

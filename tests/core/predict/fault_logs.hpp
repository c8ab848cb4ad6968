// Logs from 2026-03-01 on, and a model that names a fault by the column a: "clog" above 15, and
// "leak" below 5. The column b counts the rows.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/input/periods/period.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/predict/some_models.hpp"

namespace signet::test {

inline constexpr std::int64_t kMinuteMs = 60'000;
inline constexpr int kHealthy = 10, kClogged = 20, kLeaking = 0;

inline DataSpec spec_with_periods() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 3;
  spec.gathers_classes = true;
  spec.normal_class = "normal";
  return spec;
}

inline TrainedModel faults_model() {
  ModelCard card;
  card.job = "j";
  card.model = model({2}, {dense(3)}, 3);
  card.data = spec_with_periods();
  card.data.input = {2};
  card.feature_names = {"a", "b"};
  card.class_names = {"clog", "leak", "normal"};
  card.normalisation = {{10, 0}, {5, 1e6F}};
  Network network = make(card.model);
  return {std::move(card), std::move(network), {1, 0, -1, 0, 0, 0, 0, 0, 1}};
}

inline WrittenTime log_time(std::int64_t ms) {
  return time_after(parse_time("2026-03-01 00:00").value_or(WrittenTime()), ms);
}

/// Like SampleOrigins::ms.
inline std::int64_t log_ms(std::int64_t minute) {
  return log_time(minute * kMinuteMs).latest_utc_ms(0);
}

inline std::string log_with(const std::vector<int>& values, std::int64_t step_ms = kMinuteMs) {
  std::string text = "time,a,b\n";
  for (std::size_t i = 0; i < values.size(); ++i)
    text += iso_text(log_time(static_cast<std::int64_t>(i) * step_ms)) + "," +
            std::to_string(values[i]) + "," + std::to_string(i) + "\n";
  return text;
}

inline void fill(std::vector<int>& values, std::size_t first, std::size_t count, int value) {
  for (std::size_t i = first; i < first + count; ++i) values.at(i) = value;
}

inline std::string period_line(std::int64_t from, std::int64_t to, const std::string& label,
                               std::int64_t step_ms = kMinuteMs) {
  return iso_text(log_time(from * step_ms)) + "," + iso_text(log_time(to * step_ms)) + "," + label +
         "\n";
}

}  // namespace signet::test

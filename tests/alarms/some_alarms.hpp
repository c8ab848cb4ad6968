#pragma once

#include <cstdint>
#include <string>

#include "coordinator/control/alarm_protocol.hpp"
#include "tests/support/catch.hpp"

namespace signet::alarm_tests {

constexpr std::int64_t kMinuteMs = 60'000, kDayMin = 1440, kDayS = 86'400;
/// 2026-03-01 00:00 by the log's clock, and the coordinator's time.
constexpr std::int64_t kLogStartMs = 1'772'323'200'000, kNow = 1'800'000'000;

inline LogTime minute(std::int64_t count) {
  return {kLogStartMs + count * kMinuteMs};
}

/// A row in each minute.
inline BoardAlarm run_at(std::int64_t first, std::uint32_t rows, std::string fault = "clog") {
  return {
      .from = minute(first), .to = minute(first + rows), .rows = rows, .fault = std::move(fault)};
}

inline Mark typed(const MarkOrder& order) {
  const auto mark = mark_of(order);
  REQUIRE(mark);
  return *mark;
}

template <typename Kind>
Kind over_wire(const Kind& message) {
  const auto decoded = decode_saved<Kind>(encode_model_message(message));
  REQUIRE(decoded);
  CHECK((*decoded == message));
  return *decoded;
}

}  // namespace signet::alarm_tests

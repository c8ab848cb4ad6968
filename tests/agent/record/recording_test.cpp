#include <algorithm>

#include "agent/record/daily_files.hpp"
#include "agent/record/record_line.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace recording_test {

constexpr std::int32_t kHour = 3'600'000;
constexpr WallClock kEvening{1'740'869'999'120, kHour};  // 2025-03-01T23:59:59.120+01:00
constexpr WallClock kNextDay{kEvening.utc_ms + 1000, kHour};

std::string content_of(const std::string& path) {
  const auto bytes = read_file(path);
  REQUIRE(bytes);
  return to_text(*bytes);
}

TEST_CASE("a recorded line has the local time with its offset", "[agent][record]") {
  CHECK(record_line(kEvening, {"a/\"b\"", "1", false}) ==
        R"({"time":"2025-03-01T23:59:59.120+01:00","topic":"a/\"b\"","payload":1})"
        "\n");
  CHECK(record_line({kEvening.utc_ms, -7 * kHour / 2}, {"a", "1", true}) ==
        R"({"time":"2025-03-01T19:29:59.120-03:30","topic":"a","retain":1,"payload":1})"
        "\n");
}

TEST_CASE("payloads in JSON keep their text, and others become strings", "[agent][record]") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"{\"a\":\r\n 1.10,\"b\":12345678901234567890}", R"({"a": 1.10,"b":12345678901234567890})"},
      {"\xEF\xBB\xBF[1]", "[1]"},
      {"21.5\n", "21.5"},
      {"true", "true"},
      {"", "null"},
      {"ON", R"("ON")"},
      {"007", R"("007")"},
      {"1\n2", R"("1\n2")"},
      {R"(1,"topic":"b")", R"("1,\"topic\":\"b\"")"},
      {"21 \xB0", "\"21 \xEF\xBF\xBD\""}};
  for (const auto& [payload, json] : cases) {
    const std::string line = record_line(kEvening, {"a", payload, false});
    CHECK(line.substr(line.find("\"payload\":") + 10) == json + "}\n");
  }
  CHECK(is_reading({"a", std::string(kReadingBytesMax, '1')}));
  CHECK_FALSE(is_reading({"a", std::string(kReadingBytesMax + 1, '1')}));
  CHECK_FALSE(is_reading({"a", std::string("\xFF\xD8\0", 3)}));
}

TEST_CASE("each day has a file that begins with the last values", "[agent][record]") {
  const test::TemporaryFolder folder;
  DailyFiles files(folder / ".");
  std::string first_day;
  for (const MqttMessage& message :
       {MqttMessage{"state", "empty", true}, {"state", "occupied", false}, {"co2", "500", false}}) {
    REQUIRE(files.add(kEvening, message));
    first_day += record_line(kEvening, message);
  }
  REQUIRE(files.add(kNextDay, {"co2", "600", false}));
  CHECK(content_of(folder / "2025-03-01.jsonl") == first_day);
  CHECK(content_of(folder / "2025-03-02.jsonl") ==
        record_line(kNextDay, {"state", "occupied", true}) +
            record_line(kNextDay, {"co2", "600", false}));
}

TEST_CASE("what a power cut has left of a line is removed", "[agent][record]") {
  const test::TemporaryFolder folder;
  const std::string path = folder / "2025-03-01.jsonl", line = record_line(kEvening, {"a", "1"});
  for (const std::string& whole : {std::string(), line})
    for (const std::size_t torn : {0U, 1U, 255U, 256U, 257U, 5000U}) {
      REQUIRE(write_public_file(path, view_bytes(whole + std::string(torn, '\0'))));
      REQUIRE(DailyFiles(folder / ".").add(kEvening, {"a", "1"}));
      CHECK(content_of(path) == whole + line);
    }
}

TEST_CASE("the last messages of a flood of topics take bounded memory", "[agent][record]") {
  const test::TemporaryFolder folder;
  DailyFiles files(folder / ".");
  for (int i = 0; i < 200; ++i)
    REQUIRE(files.add(kEvening, {std::to_string(i), std::string(10'000, 'x')}));
  REQUIRE(files.add(kNextDay, {"a", "1"}));
  CHECK(std::ranges::count(content_of(folder / "2025-03-02.jsonl"), '\n') ==
        DailyFiles::kLastBytesMax / 10'000 + 1);
}

}  // namespace recording_test
}  // namespace signet

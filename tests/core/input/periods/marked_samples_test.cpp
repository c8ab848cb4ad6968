// What a data set with periods knows of its samples, and what follows for the held-out ones.
#include <algorithm>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/past_errors.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::marked_samples_test {

constexpr int kRows = 6000;

WrittenTime time_at(int minute) {
  return time_after(parse_time("2026-03-01 00:00").value_or(WrittenTime()),
                    std::int64_t{60'000} * minute);
}

/// Of each 500 minutes, the first 100 are marked: as a clog and as normal in turn.
bool is_marked_at(std::int64_t minute) {
  return minute % 500 < 100;
}

enum class Kind { Rows, Stretches, Windows, Statistics, StatisticsInStretches };

Dataset marked_log(Kind kind) {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.gathers_classes = true;
  spec.normal_class = "normal";
  if (kind == Kind::Stretches || kind == Kind::StatisticsInStretches)
    spec.series.stretch_ms = kMsPerHour;
  if (kind >= Kind::Windows) spec.series.rows = 8;
  if (kind >= Kind::Statistics) spec.series.derive = Derive::Statistics;
  test::TextDisk disk{{"log.csv", "time,x\n"}, {"log.labels", "from,to,label\n"}};
  Rng rng(1);
  for (int minute = 0; minute < kRows; ++minute)
    disk["log.csv"] += iso_text(time_at(minute)) + "," + std::to_string(rng.below(100'000)) + "\n";
  for (int from = 0; from < kRows; from += 500)
    disk["log.labels"] += iso_text(time_at(from)) + "," + iso_text(time_at(from + 100)) +
                          (from % 1000 == 0 ? ",clog\n" : ",normal\n");
  auto data = load_dataset(spec, "log.csv", Part::Train, test::text_files(disk));
  REQUIRE(data);
  return *std::move(data);
}

std::int64_t minute_of(const Dataset& data, std::size_t sample) {
  return (data.origins().ms.at(sample) - time_at(0).latest_utc_ms(0)) / 60'000;
}

TEST_CASE("each marked sample is trained on, and none is held out", "[periods]") {
  const Dataset data = marked_log(GENERATE(Kind::Rows, Kind::Stretches, Kind::Windows,
                                           Kind::Statistics, Kind::StatisticsInStretches));
  const HoldoutSplit split = split_holdout(data, 0.3);
  CHECK(split.held.size() > data.size() / 10);
  for (std::size_t i = 0; i < data.size(); ++i) {
    REQUIRE(data.origins().is_marked(i) == is_marked_at(minute_of(data, i)));
    if (data.origins().is_marked(i)) REQUIRE(std::ranges::binary_search(split.training, i));
  }
  for (const std::uint32_t i : split.held) REQUIRE(!data.origins().is_marked(i));
}

TEST_CASE("leaving out samples gives the same as picking the others", "[periods]") {
  const Kind kind = GENERATE(Kind::Stretches, Kind::Windows, Kind::Statistics);
  const bool is_shared = GENERATE(false, true);
  const Dataset whole = marked_log(kind);
  Rng rng(2);
  std::vector<bool> is_left_out;
  std::vector<std::size_t> kept, all;
  for (std::size_t i = 0; i < whole.size(); ++i) {
    is_left_out.push_back(rng.below(3) == 0);
    if (is_left_out.back()) continue;
    all.push_back(kept.size());
    kept.push_back(i);
  }
  Dataset rest = is_shared ? whole : marked_log(kind);
  rest.leave_out(is_left_out);
  REQUIRE(rest.size() == kept.size());
  Batch found, expected;
  rest.gather(all, {}, found);
  whole.gather(kept, {}, expected);
  CHECK(found.features == expected.features);
  CHECK(found.labels == expected.labels);
  CHECK(rest.origins().ms == whole.pick(kept).origins().ms);
  CHECK(split_holdout(rest, 0.3).held == split_holdout(whole.pick(kept), 0.3).held);
  for (std::size_t i = 0; i < rest.size(); ++i) {
    REQUIRE(rest.origins().is_marked(i) == is_marked_at(minute_of(rest, i)));
    REQUIRE(rest.origins().marks.groups[i] == group_key(""));
  }
}

}  // namespace signet::marked_samples_test

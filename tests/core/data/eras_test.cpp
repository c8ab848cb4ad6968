#include "core/data/eras.hpp"

#include <cmath>
#include <cstring>
#include <memory>
#include <vector>

#include "core/data/dataset.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace eras_test {

constexpr std::size_t kDay = 96;  // rows
constexpr std::int64_t kStepMs = kMsPerDay / kDay;

struct Log {
  std::vector<float> values;  // of the columns bar and valve
  std::vector<std::int32_t> labels;
  std::vector<bool> is_named;
  SampleOrigins origins;
  std::vector<std::int64_t> normal_marks_ms;

  enum Kind { Unmarked, Named, Normal, Fault };

  /// The machine rests in every eighth row.
  Log& add(std::size_t rows, float level, Kind kind = Unmarked) {
    if (kind == Normal) normal_marks_ms.push_back(std::ssize(labels) * kStepMs);
    for (std::size_t i = 0; i < rows; ++i) {
      const std::size_t row = labels.size();
      values.push_back(row % 8 == 7 ? 0.5F : level + static_cast<float>(row % 3) - 1);
      values.push_back(level > 20 ? 1 : 0);
      labels.push_back(kind == Fault ? 1 : 0);
      is_named.push_back(kind == Named);
      origins.ms.push_back(static_cast<std::int64_t>(row) * kStepMs);
      origins.marks.is_marked.push_back(kind == Normal || kind == Fault);
      origins.marks.groups.push_back(0);
    }
    return *this;
  }

  Dataset with(FeatureRows rows) const {
    Dataset data({2}, std::move(rows), labels, {},
                 {.columns = {"bar", "valve"},
                  .classes = {"normal", "clog"},
                  .normal_marks_ms = normal_marks_ms});
    data.set_origins(origins);
    return data;
  }
  Dataset data() const { return with(FeatureRows(values, 2)); }
};

DataSpec spec_of_faults() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.normal_class = "normal";
  return spec;
}

std::vector<ColumnEras::Era> older_eras(const Log& log) {
  Eras eras = find_eras(log.data(), spec_of_faults(), log.is_named);
  CHECK_FALSE(eras.contains("valve"));
  return eras["bar"].older;
}

Log repaired() {
  return Log().add(3 * kDay, 30).add(8, 36, Log::Fault).add(2 * kDay, 20);
}

std::vector<float> first_column(const Dataset& data, std::size_t row, std::size_t count) {
  const auto all = data.laid_out(row, 1).rows().all_values();
  REQUIRE(all);
  const auto& values = std::get<std::vector<float>>(*all);
  return {values.begin(), values.begin() + static_cast<std::ptrdiff_t>(count)};
}

struct BytesFile final : ValueFile {
  std::vector<float> values;
  Status write(std::uint64_t /*at*/, ByteView /*bytes*/) override { return {}; }
  Status read(std::uint64_t at, std::span<std::byte> into) const override {
    std::memcpy(into.data(), &values.at(at / sizeof(float)), into.size());
    return {};
  }
};

TEST_CASE("an era begins after a fault and at a normal mark, if the values differ", "[eras]") {
  using Older = std::vector<ColumnEras::Era>;
  constexpr auto kRepairMs = static_cast<std::int64_t>(3 * kDay + 8) * kStepMs;
  CHECK(older_eras(repaired()) == Older{{kRepairMs, -10}});
  CHECK(older_eras(repaired().add(kDay, 24, Log::Normal)) ==
        Older{{kRepairMs, -6}, {kRepairMs + 2 * kMsPerDay, 4}});
  CHECK(older_eras(repaired().add(kDay, 21, Log::Normal)).size() == 1);
}

TEST_CASE("no era begins without a mark, a healthy day, or the end of the fault", "[eras]") {
  const Log before = Log().add(3 * kDay, 30);
  CHECK(older_eras(Log(before).add(9 * kDay, 20)).empty());
  CHECK(older_eras(Log(before).add(8, 36, Log::Fault).add(kDay / 2, 20)).empty());
  CHECK(
      older_eras(Log(before).add(8, 36, Log::Fault).add(kDay / 4, 34, Log::Named).add(4 * kDay, 34))
          .empty());
}

TEST_CASE("older rows move to the newest level in memory, in a file and in windows", "[eras]") {
  const Log log = repaired();
  const auto file = std::make_shared<BytesFile>();
  file->values = log.values;
  for (Dataset data : {log.data(), log.with(FeatureRows(file, false, log.labels.size(), 2))}) {
    const Dataset before = data;
    move_to_newest_era(data, spec_of_faults());
    CHECK(first_column(data, 1, 2) == std::vector{20.0F, 1.0F});
    CHECK(first_column(data, 7, 1) == std::vector{0.5F});
    CHECK(first_column(data, 3 * kDay + 1, 1) == std::vector{26.0F});
    CHECK(first_column(data, 4 * kDay + 1, 1) == std::vector{20.0F});
    CHECK(first_column(before, 1, 1) == std::vector{30.0F});
  }

  std::vector<std::uint32_t> first_rows;
  std::vector<std::size_t> last_rows;
  for (std::uint32_t row = 0; row + 3 <= log.labels.size(); ++row) {
    first_rows.push_back(row);
    last_rows.push_back(row + 2);
  }
  Dataset windows = Dataset::windows(log.data(), 3, first_rows, {2, 1, 3});
  windows.set_origins(log.data().pick(last_rows).origins());
  move_to_newest_era(windows, spec_of_faults());
  CHECK(first_column(windows, 0, 3) == std::vector{19.0F, 20.0F, 21.0F});
  CHECK(first_column(windows, 3 * kDay + 6, 3) == std::vector{25.0F, 0.5F, 21.0F});
}

}  // namespace eras_test
}  // namespace signet

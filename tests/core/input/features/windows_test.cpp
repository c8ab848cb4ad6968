// Samples of consecutive rows.

#include <cmath>
#include <numeric>

#include "core/input/load.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace windows_test {

using test::check_fails;
using test::parse_csv;

/// Windows of three rows, from each row on.
DataSpec series_spec(std::size_t step = 1) {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 10;
  spec.label_column = "y";
  spec.input = {2, 1, 3};
  spec.series.rows = 3;
  spec.series.step = step;
  return spec;
}

Dataset read(const DataSpec& spec, const std::string& text) {
  auto data = parse_csv(spec, view_bytes(text), "t.csv");
  if (!data) FAIL(data.error().message);
  return std::move(*data);
}

Batch all_of(const Dataset& data, const Normalisation& normalisation = {}) {
  std::vector<std::size_t> indices(data.size());
  std::iota(indices.begin(), indices.end(), std::size_t{0});
  Batch batch;
  data.gather(indices, normalisation, batch);
  return batch;
}

/// A row a second from 12:00:00 on, with a = 1, 2, ..., b = 10 a and the label a % 10.
std::string rows(int first, int last) {
  std::string text;
  for (int i = first; i <= last; ++i)
    text += "2024-05-31 12:00:" + std::string(i < 10 ? "0" : "") + std::to_string(i) + "," +
            std::to_string(i) + "," + std::to_string(10 * i) + "," + std::to_string(i % 10) + "\n";
  return text;
}

const std::string kHeader = "time,a,b,y\n";

TEST_CASE("a window has its rows column by column, and the label of the last one",
          "[core][data][windows]") {
  const Dataset data = read(series_spec(), kHeader + rows(1, 5));
  CHECK(data.size() == 3);
  CHECK(data.features_count() == 6);
  CHECK(data.columns_count() == 2);
  const Batch batch = all_of(data);
  CHECK(batch.features ==
        std::vector<float>{1, 2, 3, 10, 20, 30, 2, 3, 4, 20, 30, 40, 3, 4, 5, 30, 40, 50});
  CHECK(batch.labels == std::vector<std::int32_t>{3, 4, 5});
  CHECK(all_of(read(series_spec(2), kHeader + rows(1, 6))).labels ==
        std::vector<std::int32_t>{3, 5});
}

TEST_CASE("a column of a window has one mean and one deviation", "[core][data][windows]") {
  const Dataset data = read(series_spec(), kHeader + rows(1, 5));
  const DataSummary summary = data.summarise(2);
  CHECK(summary.samples == 3);
  CHECK(summary.mean == std::vector<double>{3, 30});
  CHECK(summary.variance == std::vector<double>{2, 200});
  CHECK(summary.columns == std::vector<std::string>{"a", "b"});
  const Batch batch = all_of(data, {{3, 30}, {1, 10}});
  CHECK(std::vector<float>(batch.features.begin(), batch.features.begin() + 6) ==
        std::vector<float>{-2, -1, 0, -2, -1, 0});
}

TEST_CASE("no window crosses a gap in time", "[core][data][windows]") {
  const std::string text = kHeader + rows(1, 4) + rows(10, 13);
  CHECK(all_of(read(series_spec(), text)).labels == std::vector<std::int32_t>{3, 4, 2, 3});
  // Six seconds between are none where the job says so.
  DataSpec patient = series_spec();
  patient.series.gap_s = 6;
  CHECK(read(patient, text).size() == 6);
  // Neither does one go back in time, as after a logger's clock was set.
  CHECK(read(series_spec(), kHeader + rows(10, 13) + rows(1, 4)).size() == 4);
  // Several rows in one second are no gap, nor is the next second.
  std::string quick = kHeader;
  for (int i = 0; i < 12; ++i) quick += "2024-05-31 12:00:0" + std::to_string(i / 4) + ",1,2,3\n";
  CHECK(read(series_spec(), quick).size() == 10);
}

TEST_CASE("times are found in every usual form", "[core][data][windows]") {
  const auto with_times = [](const std::vector<std::string>& times, const std::string& name) {
    std::string text = name + ",a,b,y\n";
    for (const std::string& time : times) text += "\"" + time + "\",1,2,3\n";
    return read(series_spec(), text).size();
  };
  // Three rows, a gap of a day, and three more: two samples.
  CHECK(with_times({"31.5.2024 23:58", "31.5.2024 23:59", "1.6.2024 00:00", "2.6.2024 00:00",
                    "2.6.2024 00:01", "2.6.2024 00:02"},
                   "Zeit") == 2);
  CHECK(with_times({"1/2/2024 11:58 PM", "1/2/2024 11:59 PM", "1/3/2024 12:00 AM",
                    "1/4/2024 12:00 AM", "1/4/2024 12:01 AM", "1/4/2024 12:02 AM"},
                   "when") == 2);
  CHECK(with_times(
            {"1717156800", "1717156860", "1717156920", "1717243320", "1717243380", "1717243440"},
            "timestamp") == 2);
  CHECK(with_times({"1717156800000", "1717156860000", "1717156920000", "1717243320000",
                    "1717243380000", "1717243440000"},
                   "ts") == 2);
}

TEST_CASE("a column of dates and one of clocks are one time", "[core][data][windows]") {
  const std::string text =
      "Date;Time;a;b;y\n10/03/2004;23.00.00;1;2;0\n11/03/2004;00.00.00;1;2;1\n"
      "11/03/2004;01.00.00;1;2;2\n13/03/2004;02.00.00;1;2;3\n13/03/2004;03.00.00;1;2;4\n"
      "13/03/2004;04.00.00;1;2;5\n";
  CHECK(all_of(read(series_spec(), text)).labels == std::vector<std::int32_t>{2, 5});
}

TEST_CASE("no window has rows of two groups, however they are mixed", "[core][data][windows]") {
  std::string text = "machine,a,b,y\n";
  for (int i = 1; i <= 4; ++i)
    for (const char* machine : {"saw", "drill"}) {
      const int a = i + (machine[0] == 's' ? 0 : 4);
      text += std::string(machine) + "," + std::to_string(a) + ",0," + std::to_string(a) + "\n";
    }
  DataSpec spec = series_spec();
  spec.series.group_column = "machine";
  const Dataset data = read(spec, text);
  const Batch batch = all_of(data);
  CHECK(batch.labels == std::vector<std::int32_t>{3, 4, 7, 8});
  CHECK(std::vector<float>(batch.features.begin() + 12, batch.features.begin() + 15) ==
        std::vector<float>{5, 6, 7});
  CHECK(data.notes().columns == std::vector<std::string>{"a", "b"});
  spec.series.group_column = "robot";
  check_fails(parse_csv(spec, view_bytes(text), "t.csv"), ErrorKind::Mismatch,
              {"'robot'", "'machine'"});
}

TEST_CASE("an unreadable line is a row without values", "[core][data][windows]") {
  DataSpec spec = series_spec();
  spec.unreadable_max = 0.2;
  const Dataset data = read(spec, kHeader + rows(1, 3) + "2024-05-31 12:0\n" + rows(5, 8));
  CHECK(data.notes().lines == 8);
  CHECK(data.notes().lines_left_out == 1);
  const Batch batch = all_of(data);
  // No answer is known for the window that ends there.
  CHECK(batch.labels == std::vector<std::int32_t>{3, 5, 6, 7, 8});
  // The mean of the seven others stands for it.
  CHECK(batch.features[7] == Approx(32.0 / 7));
}

TEST_CASE("rows are kept once, also by the parts of a data set", "[core][data][windows]") {
  const Dataset data = read(series_spec(), kHeader + rows(1, 9));
  const Dataset odd = data.shard(1, 2);
  CHECK(odd.window_rows() == data.window_rows());
  CHECK(all_of(odd).labels == std::vector<std::int32_t>{4, 6, 8});
  CHECK(odd.laid_out(1, 1).features() ==
        Dataset({6}, std::vector<float>{4, 5, 6, 40, 50, 60}, {}, {}).features());
}

TEST_CASE("columns in another order give the same windows", "[core][data][windows]") {
  Dataset data = read(series_spec(), "b,a,y\n10,1,1\n20,2,2\n30,3,3\n");
  Normalisation order;
  order.columns = {"a", "b"};
  REQUIRE(data.align(order));
  CHECK(all_of(data).features == std::vector<float>{1, 2, 3, 10, 20, 30});
}

TEST_CASE("data without a window report the length of their series", "[core][data][windows]") {
  check_fails(parse_csv(series_spec(), view_bytes(kHeader + rows(1, 2) + rows(20, 21)), "t.csv"),
              ErrorKind::Missing,
              {"t.csv: a sample needs 3 consecutive rows", "has only 2", "3 s", "data.gap_s"});
  DataSpec wide = series_spec();
  wide.input = {5, 1, 3};
  check_fails(parse_csv(wide, view_bytes(kHeader + rows(1, 9)), "t.csv"), ErrorKind::Mismatch,
              {"'a', 'b'", "data.window.rows"});
}

TEST_CASE("hour and weekday are places on a circle", "[core][data][time]") {
  DataSpec spec;
  spec.format = "csv";
  spec.series.time_features = {TimeFeature::Hour, TimeFeature::Weekday};
  const Dataset data = read(spec, "a,when\n7,2024-06-03 06:00\n8,2024-06-03 18:00\n9,NA\n");
  CHECK(data.notes().columns ==
        std::vector<std::string>{"a", "hour_sin", "hour_cos", "weekday_sin", "weekday_cos"});
  const auto& values = std::get<std::vector<float>>(data.features());
  CHECK(values[1] == Approx(1));
  CHECK(values[2] == Approx(0).margin(1e-6));
  CHECK(values[3] == Approx(0).margin(1e-6));  // a Monday
  CHECK(values[4] == Approx(1));
  CHECK(values[6] == Approx(-1));
  CHECK(std::isnan(values[11]));
  const std::string unclear = "a,when\n7,05/06/2024 06:00\n";
  check_fails(parse_csv(spec, view_bytes(unclear), "t.csv"), ErrorKind::Malformed,
              {"t.csv:2", "'05/06/2024 06:00'", "data.dates"});
  spec.series.dates = DateOrder::DayFirst;
  CHECK(read(spec, unclear).size() == 1);
  check_fails(parse_csv(spec, view_bytes("a,b\n1,2\n"), "t.csv"), ErrorKind::Mismatch,
              {"data.time", "'a', 'b'"});
}

TEST_CASE("numbers that are times are left out where the model has no input for them",
          "[core][data][time]") {
  DataSpec spec;
  spec.format = "csv";
  spec.input = {2};
  const std::string text = "timestamp,a,b\n1717156800,1,2\n1717156801,3,4\n";
  CHECK(all_of(read(spec, text)).features == std::vector<float>{1, 2, 3, 4});
  spec.input = {3};
  CHECK(read(spec, text).features_count() == 3);
}

TEST_CASE("rows of an array become windows, too", "[core][data][windows]") {
  DataSpec spec;
  spec.format = "npy";
  spec.input = {2, 1, 3};
  spec.series.rows = 3;
  spec.series.step = 2;
  const auto file =
      test::files_of({{"d/train-features.npy",
                       test::npy_of<float>("<f4", "(5, 2)", {1, 10, 2, 20, 3, 30, 4, 40, 5, 50})}});
  const auto data = load_dataset(spec, "d", Part::Train, file);
  if (!data) FAIL(data.error().message);
  CHECK(all_of(*data).features == std::vector<float>{1, 2, 3, 10, 20, 30, 3, 4, 5, 30, 40, 50});
}

}  // namespace windows_test
}  // namespace signet

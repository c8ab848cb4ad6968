// Tables as pandas, R, spreadsheets and loggers save them give the samples of a clean one.
#include <cmath>
#include <functional>
#include <numeric>

#include "core/base/random.hpp"
#include "core/input/table/csv_number.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace tables_test {

using test::check_fails;
using test::parse_csv;

DataSpec pump_spec() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "pump";
  spec.input = {2};
  return spec;
}

Result<Dataset> read(const DataSpec& spec, std::string_view text) {
  return parse_csv(spec, view_bytes(text), "t.csv");
}

Batch all_of(const Result<Dataset>& data) {
  if (!data) FAIL(data.error().message);
  std::vector<std::size_t> indices(data->size());
  std::iota(indices.begin(), indices.end(), std::size_t{0});
  Batch batch;
  data->gather(indices, {}, batch);
  return batch;
}

const std::string kClean = "bar,celsius,pump\n1.5,20.25,0\n2.5,21.75,1\n0.5,19.5,1\n";

/// Checks that a text holds the samples of kClean.
void check_clean(const DataSpec& spec, const std::string& text) {
  INFO(text);
  const Batch batch = all_of(read(spec, text));
  CHECK(batch.features == std::vector<float>{1.5F, 20.25F, 2.5F, 21.75F, 0.5F, 19.5F});
  CHECK(batch.labels == std::vector<std::int32_t>{0, 1, 1});
}

TEST_CASE("a table of pandas or R is read without the numbering of its lines",
          "[core][data][csv]") {
  check_clean(pump_spec(), kClean);
  check_clean(pump_spec(), ",bar,celsius,pump\n0,1.5,20.25,0\n1,2.5,21.75,1\n2,0.5,19.5,1\n");
  check_clean(pump_spec(),
              "Unnamed: 0,bar,celsius,pump\n0,1.5,20.25,0\n1,2.5,21.75,1\n2,0.5,19.5,1\n");
  check_clean(pump_spec(),
              "\"\",\"bar\",\"celsius\",\"pump\"\n\"a\",1.5,20.25,0\n\"b\",2.5,21.75,1\n"
              "\"c\",0.5,19.5,1\n");
  // R's write.table gives the row names no place in the header.
  check_clean(pump_spec(),
              "\"bar\"\t\"celsius\"\t\"pump\"\n\"1\"\t1.5\t20.25\t0\n\"2\"\t2.5\t21.75\t1\n"
              "\"3\"\t0.5\t19.5\t1\n");
}

TEST_CASE("a table of a spreadsheet is read without its empty cells and title",
          "[core][data][csv]") {
  check_clean(pump_spec(),
              "bar;celsius;pump;;\n1,5;20,25;0;;\n;;;;\n2,5;21,75;1;;\n0,5;19,5;1;;\n;;;;\n;;;;\n");
  check_clean(pump_spec(), "bar;celsius;pump\n1,5;20,25;0;\n2,5;21,75;1;\n0,5;19,5;1;\n");
  check_clean(pump_spec(),
              "Pumps of May;;\n;;\nbar;celsius;pump\n1,5;20,25;0\n2,5;21,75;1\n0,5;19,5;1\n");
  check_clean(pump_spec(), "# logger 7, build 3\n" + kClean);
  check_clean(pump_spec(), "sep=,\r\n" + kClean);
}

TEST_CASE("a title above a table without column names is detected by its position",
          "[core][data][csv]") {
  const Batch batch = all_of(read(DataSpec{}, "Readings\n\na,b\n1,2\n3,4\n"));
  CHECK(batch.features == std::vector<float>{1, 2, 3, 4});
}

TEST_CASE("a header that comes again is no sample", "[core][data][csv]") {
  check_clean(pump_spec(),
              "bar,celsius,pump\n1.5,20.25,0\nbar,celsius,pump\n2.5,21.75,1\n0.5,19.5,1\n");
}

TEST_CASE("numbers are read as every country writes them", "[core][data][csv]") {
  const auto value = [](const std::string& text) {
    const Batch batch = all_of(read(DataSpec{}, "a;b\n" + text + ";1\n"));
    return batch.features[0];
  };
  CHECK(value("27,5") == 27.5F);
  CHECK(value("-0,125") == -0.125F);
  CHECK(value("1.234,5") == 1234.5F);
  CHECK(value("1,234.5") == 1234.5F);
  CHECK(value("1.234.567") == 1234567);
  CHECK(value("1\xC2\xA0"
              "234,5") == 1234.5F);
  CHECK(value("\xE2\x88\x92"
              "5") == -5);
  CHECK(value("1,5e3") == 1500);
  CHECK(value("True") == 1);
  CHECK(value("FALSE") == 0);
  CHECK(value("1,234") == 1.234F);
}

TEST_CASE("a number that can be read in two ways is refused with its line", "[core][data][csv]") {
  check_fails(read(DataSpec{}, "a;b\n1,234;1\n5.5;2\n"), ErrorKind::Malformed,
              {"t.csv, line 2: '1,234' can be 1234 or 1.234", "'5.5' in line 3",
               "without thousands separators"});
  check_fails(read(DataSpec{}, "a;b\n27,5;1\n1.234;2\n"), ErrorKind::Malformed,
              {"line 3: '1.234' can be 1234 or 1.234"});
  check_fails(read(DataSpec{}, "a,b\n\"1,234\",1\n"), ErrorKind::Malformed, {"line 2", "'1,234'"});
  CHECK(all_of(read(DataSpec{}, "a,b\n1.234,1\n5.5,2\n")).features[0] == 1.234F);
  CHECK(all_of(read(DataSpec{}, "a;b\n0.125;1\n27,5;2\n")).features[0] == 0.125F);
}

TEST_CASE("whole numbers make 2,450 ambiguous, whatever separates the columns",
          "[core][data][csv]") {
  for (const std::string between : {";", "\t", "|", ","})
    for (const std::string number : {"2,450", "2.450", "-2.450", "2,450 W"}) {
      CAPTURE(between, number);
      const std::string whole = number.ends_with('W') ? "640 W" : "640";
      const auto line = [&](const std::string& cell) {
        return "7" + between + '"' + cell + "\"\n";
      };
      const std::string header = "a" + between + "b\n";
      check_fails(read(DataSpec{}, header + line(whole) + line(number)), ErrorKind::Malformed,
                  {"t.csv, line 3: '", "450' can be ", "without thousands separators"});
      check_fails(read(DataSpec{}, header + line(number) + line(whole)), ErrorKind::Malformed,
                  {"t.csv, line 2: '", "450' can be "});
    }
  check_fails(read(DataSpec{}, "a;b\n0;1\n1.450;1\n"), ErrorKind::Malformed, {"'0' in line 2"});
}

TEST_CASE("three decimals are read unless their column makes them ambiguous", "[core][data][csv]") {
  DataSpec spec;
  spec.missing_codes = {"-999"};
  for (const char* text :
       {"a;b\n2,450;640\n3,100;7\n", "a;b\n2.450;640\n3.100;7\n", "a;b\n2,450;1\n640;0,5\n",
        "a;b\n2,450;1\n640;1\n0,125;1\n", "a,b\n2.450,1\n640,21.5\n", "a,b\n2.450,1\n0,1\n4,1\n",
        "a\tb\n2.450\t1\n0\t1\n", "a;b\n2,450;1\n-999;1\n",
        "a,b\n2.450 kW,1\n3.100 kW,1\n640 W,1\n", "{\"a\": 2.450}\n{\"a\": 640}\n"}) {
    CAPTURE(text);
    CHECK(all_of(read(spec, text)).features[0] == 2.45F);
  }
}

TEST_CASE("the sensors of a long table are ambiguous each on its own", "[core][data][csv]") {
  DataSpec spec;
  spec.table.interval_ms = 60'000;
  const std::string log =
      "time;sensor;value\n2026-01-05 10:00;kwh;2,450\n2026-01-05 10:00;watts;640\n"
      "2026-01-05 10:01;kwh;2,461\n2026-01-05 10:01;watts;";
  CHECK(all_of(read(spec, log + "655\n")).features == std::vector{2.45F, 640.0F, 2.461F, 655.0F});
  check_fails(read(spec, log + "1,210\n"), ErrorKind::Malformed, {"line 5: '1,210' can be 1210"});
}

TEST_CASE("a followed log loses only the lines with ambiguous numbers", "[core][data][csv]") {
  NumberForms forms;
  std::string verdicts;
  std::size_t line = 0;
  for (const char* cell : {"640", "2.450", "12", "3.100", "0.5", "3.100"}) {
    const double value = forms.parse(cell, ++line, 0).value_or(0);
    if (forms.is_new_in_column(cell, value, 0)) forms.add_to_column(cell, value, line, 0);
    verdicts += forms.judge_line() ? '+' : '-';
    CHECK_FALSE(forms.ambiguity("t.csv"));
  }
  CHECK(verdicts == "+-+-++");
}

TEST_CASE("repeated names get the next free number, whichever a job uses", "[core][data][csv]") {
  const std::string text = "t,t,t.1,t\n1,2,3,4\nt,t,t.1,t\n5,6,7,8\n";
  const auto all = read(DataSpec{}, text);
  REQUIRE(all);
  const std::vector<std::string> names{"t", "t.2", "t.1", "t.3"};
  CHECK(all->notes().columns == names);
  for (std::size_t i = 0; i < names.size(); ++i) {
    DataSpec spec;
    spec.feature_columns = {names[i]};
    const auto first = static_cast<float>(i + 1);
    CHECK(all_of(read(spec, text)).features == std::vector{first, first + 4});
  }
}

TEST_CASE("an ignored name covers its repetitions, unless it is numbered", "[core][data][csv]") {
  const auto rest = [](const std::string& ignored) {
    DataSpec spec;
    spec.ignored_columns = {ignored};
    return all_of(read(spec, "t,x,t,t\n1,2,3,4\n")).features;
  };
  CHECK(rest("t") == std::vector<float>{2});
  CHECK(rest("t.1") == std::vector<float>{1, 2, 4});
}

TEST_CASE("a column must not be named like an input that the job computes", "[core][data][csv]") {
  DataSpec spec;
  spec.table.categories = {{"door", {"open", "shut"}}};
  check_fails(read(spec, "door,door=open\nopen,1\n"), ErrorKind::Mismatch,
              {"'door=open' has the name of an input", "rename"});
}

TEST_CASE("a column with 1,006.9 settles its 1,007", "[core][data][csv]") {
  const auto values = [](const std::string& text) {
    return all_of(read(DataSpec{}, text)).features;
  };
  using Values = std::vector<float>;
  CHECK(values("a;b\n1,007;1.125\n1,006.9;2\n") == Values{1007, 1.125F, 1006.9F, 2});
  CHECK(values("a;b\n-1.007;1,125\n1.006,9;2\n") == Values{-1007, 1.125F, 1006.9F, 2});
  CHECK(values("a,b\n\"1,007 W\",1\n\"2,000,001 W\",2\n") == Values{1007, 1, 2'000'001, 2});
  std::string start = "a;b\n";
  for (int row = 0; row < 300; ++row) start += "999.5;1\n";
  CHECK(values(start + "1,000;1\n1,000.5;1\n")[600] == 1000);
  for (const char* rest : {"1,000;1\n", "1,000;1,000.5\n", "1,000;1\n1,000.5;1\n2,5;1\n"})
    check_fails(read(DataSpec{}, start + rest), ErrorKind::Malformed, {"line 302: '1,000' can be"});
  const auto alone = read(with_independent_rows({}), "a;b\n1,007;1\n1,006.9;2\n");
  CHECK(all_of(alone).features[0] == 1.007F);
}

TEST_CASE("too many columns are refused at the header, unless the job picks some",
          "[core][data][csv]") {
  std::string header = "x", row = "\n7";
  for (int i = 0; i < 66'000; ++i) {
    header += ",c" + std::to_string(i);
    row += ",1";
  }
  DataSpec spec;
  check_fails(read(spec, header + "\n"), ErrorKind::Mismatch,
              {"more than 65536 columns", "data.features"});
  spec.feature_columns = {"x"};
  CHECK(all_of(read(spec, header + row + "\n")).features[0] == 7);
}

TEST_CASE("all usual texts for missing values are accepted, and the job's codes",
          "[core][data][csv]") {
  DataSpec spec;
  spec.missing_codes = {"-200", "off"};
  std::string text = "a,b\n1,1\n";
  const std::vector<std::string> gaps = {"",     "NA",     "NaN", "null",   "NULL", "None",
                                         "N/A",  "#N/A",   "-",   "?",      "n/a",  "<NA>",
                                         "-200", "-200.0", "off", "#DIV/0!"};
  for (const auto& gap : gaps) text += gap + ",1\n";
  const auto data = read(spec, text);
  if (!data) FAIL(data.error().message);
  CHECK(data->size() == gaps.size() + 1);
  CHECK(data->feature_ranges()[0] == ValueRange{1, 1, gaps.size()});
}

TEST_CASE("labels are words of the job, or whole numbers in any form", "[core][data][csv]") {
  DataSpec spec = pump_spec();
  check_clean(spec, "bar,celsius,pump\n1.5,20.25,0.0\n2.5,21.75,1.0\n0.5,19.5,True\n");
  spec.class_names = {"off", "on"};
  check_clean(spec, "bar,celsius,pump\n1.5,20.25,off\n2.5,21.75,\"on\"\n0.5,19.5, on\n");
  check_fails(read(spec, "bar,celsius,pump\n1,2,broken\n"), ErrorKind::Mismatch,
              {"t.csv:2: column 3 ('pump')", "'broken' is none of the job's classes 'off', 'on'"});
  spec.class_names = {"1", "2"};
  check_clean(spec, "bar,celsius,pump\n1.5,20.25,1\n2.5,21.75,2.0\n0.5,19.5,2\n");
}

TEST_CASE("columns are found by their names, in any letter case", "[core][data][csv]") {
  check_clean(pump_spec(), "BAR,Celsius,PUMP\n1.5,20.25,0\n2.5,21.75,1\n0.5,19.5,1\n");
  // One column is meant: the other one has the very name.
  DataSpec spec = pump_spec();
  spec.ignored_columns = {"note"};
  check_clean(spec, "bar,celsius,pump,NOTE\n1.5,20.25,0,a\n2.5,21.75,1,b\n0.5,19.5,1,c\n");
  check_fails(read(pump_spec(), "x,y,Pump,PUMP\n1,2,0,1\n"), ErrorKind::Mismatch,
              {"the label column 'pump' is not in the header"});
}

TEST_CASE("a column of words is ignored if the model needs just the others", "[core][data][csv]") {
  DataSpec spec = pump_spec();
  spec.input = {2};
  const std::string text =
      "bar,celsius,pump,remark\n1.5,20.25,0,\n2.5,21.75,1,checked\n0.5,19.5,1,\n";
  check_clean(spec, text);
  const auto data = read(spec, text);
  REQUIRE(data);
  CHECK(data->notes().unused == std::vector<std::string>{"remark"});
  CHECK(data->notes().remarks ==
        std::vector<std::string>{"column 'remark' holds words and is left out; list it in "
                                 "data.categories to use it, or in data.ignore to hide this note"});
  // Here it could be a column of numbers that are broken.
  spec.input = {3};
  check_fails(read(spec, text), ErrorKind::Malformed, {"t.csv:3: column 4 ('remark'): 'checked'"});
}

TEST_CASE("gathered classes are numbered by their names, in any order of appearance",
          "[core][data][csv]") {
  DataSpec spec = pump_spec();
  spec.gathers_classes = true;
  auto data = read(spec, "x,y,pump\n1,1,on\n2,2,jammed\n3,3,off\n");
  if (!data) FAIL(data.error().message);
  CHECK(data->summarise(0).classes == std::vector<std::string>{"jammed", "off", "on"});
  CHECK(all_of(data).labels == std::vector<std::int32_t>{2, 0, 1});
  Normalisation known;
  known.classes = {"dry", "jammed", "off", "on"};
  REQUIRE(data->align(known));
  CHECK(all_of(data).labels == std::vector<std::int32_t>{3, 1, 2});
  known.classes = {"off", "on"};
  auto other = read(spec, "x,y,pump\n1,1,jammed\n");
  check_fails(Result<int>(other->align(known).error()), ErrorKind::Mismatch,
              {"'jammed'", "'off', 'on'"});
}

TEST_CASE("columns are put in everybody's order by their names", "[core][data][csv]") {
  Normalisation order;
  order.columns = {"bar", "celsius"};
  auto turned = read(pump_spec(), "celsius,pump,bar\n20.25,0,1.5\n21.75,1,\n");
  REQUIRE(turned->align(order));
  CHECK(all_of(turned).features == std::vector<float>{1.5F, 20.25F, 1.5F, 21.75F});
  CHECK(turned->notes().columns == order.columns);
  order.columns = {"bar", "volt"};
  check_fails(Result<int>(turned->align(order).error()), ErrorKind::Mismatch,
              {"'bar', 'celsius'", "'bar', 'volt'"});
}

TEST_CASE("the job may name the feature columns", "[core][data][csv]") {
  DataSpec spec = pump_spec();
  spec.feature_columns = {"bar", "celsius"};
  check_clean(spec, "note,celsius,pump,bar\nx,20.25,0,1.5\ny,21.75,1,2.5\nz,19.5,1,0.5\n");
  check_fails(read(spec, "celsius,pump\n1,0\n"), ErrorKind::Mismatch, {"feature column 'bar'"});
}

TEST_CASE("columns of times are ignored, which the notes say", "[core][data][csv]") {
  for (const char* time : {"2024-05-31 12:00:00", "2024-05-31T12:00:00Z", "31.5.2024", "12:30"}) {
    INFO(time);
    const auto data = read(
        pump_spec(), std::string("at,bar,celsius,pump\n") + time + ",1,2,0\n" + time + ",3,4,1\n");
    if (!data) FAIL(data.error().message);
    CHECK(data->notes().unused == std::vector<std::string>{"at"});
    CHECK(data->notes().remarks.empty());
  }
}

/// `good` lines of "i,2i,label".
std::string lines(std::size_t good) {
  std::string text = "a,b,pump\n";
  for (std::size_t i = 0; i < good; ++i)
    text += std::to_string(i) + "," + std::to_string(2 * i) + "," + std::to_string(i % 2) + "\n";
  return text;
}

TEST_CASE("unreadable lines are ignored, up to the job's limit", "[core][data][csv]") {
  DataSpec spec = pump_spec();
  for (const std::string& broken :
       {std::string(8, '\0'), std::string("1,2"), std::string("1,x,1"), std::string("1,\"2,1"),
        std::string("1,2,0,7"), std::string("1,2,9")}) {
    INFO(broken);
    const auto data = read(spec, lines(200) + broken + "\n5,6,1\n");
    if (!data) FAIL(data.error().message);
    CHECK(data->size() == 201);
    CHECK(data->notes().lines_left_out == 1);
    REQUIRE(data->notes().causes.size() == 1);
    CHECK(data->notes().causes[0].find("t.csv:202: ") == 0);
    CHECK(data->summarise(0).lines_left_out == 1);
    CHECK(all_of(data).features.back() == 6);
  }
  const std::string three = lines(200) + "x,1,1\ny,1,1\nz,1,1\n";
  check_fails(read(spec, three), ErrorKind::Malformed,
              {"3 of 203 lines", "data.bad_lines", "t.csv:202: column 1 ('a')"});
  spec.unreadable_max = 0.1;
  CHECK(read(spec, three)->size() == 200);
  spec.unreadable_max = 0;
  check_fails(read(spec, lines(200) + "x,1,1\n"), ErrorKind::Malformed, {"t.csv:202: "});
}

TEST_CASE("a label that comes again and again is a class that the job lacks", "[core][data][csv]") {
  check_fails(read(pump_spec(), lines(2000) + "1,2,2\n1,2,2\n1,2,2\n"), ErrorKind::Mismatch,
              {"t.csv:2002: ", "'2' is outside 0 to 1"});
}

/// Ways to write one table, each of which may be combined with the others.
struct Form {
  char separator = ',';
  bool comma = false, quotes = false, numbering = false, mark = false, wide = false, title = false;
  std::string line_end = "\n";
};

std::string written(const std::vector<std::vector<std::string>>& cells, const Form& form) {
  std::string text = form.mark ? "\xEF\xBB\xBF" : "";
  if (form.title) text += "All readings" + form.line_end;
  for (std::size_t row = 0; row < cells.size(); ++row) {
    std::string line = !form.numbering ? "" : row == 0 ? "" : std::to_string(row);
    for (std::size_t i = 0; i < cells[row].size(); ++i) {
      std::string cell = cells[row][i];
      if (form.comma && row > 0) std::replace(cell.begin(), cell.end(), '.', ',');
      if (form.quotes) cell = '"' + cell + '"';
      if (i > 0 || form.numbering) line += form.separator;
      line += cell;
    }
    if (form.wide) line += std::string(2, form.separator);
    text += line + (row + 1 < cells.size() ? form.line_end : "");
  }
  return text;
}

TEST_CASE("a table has the same result in all supported notations", "[core][data][csv]") {
  Rng rng(11);
  const auto coin = [&rng] { return rng.below(2) == 1; };
  for (int trial = 0; trial < 300; ++trial) {
    std::vector<std::vector<std::string>> cells{{"bar", "celsius", "pump"}};
    const std::size_t rows = 3 + static_cast<std::size_t>(rng.below(30));
    for (std::size_t i = 0; i < rows; ++i)
      cells.push_back({std::to_string(rng.below(100)) + "." + std::to_string(rng.below(10)),
                       coin() ? "NA" : std::to_string(rng.below(90)) + ".25",
                       std::to_string(rng.below(2))});
    const Batch clean = all_of(read(pump_spec(), written(cells, {})));
    Form form;
    form.separator = std::array{',', ';', '\t'}[static_cast<std::size_t>(rng.below(3))];
    form.comma = form.separator != ',' && coin();
    form.quotes = coin();
    form.numbering = coin();
    form.mark = coin();
    form.wide = coin();
    form.title = coin();
    form.line_end = std::array{"\n", "\r\n", "\r"}[static_cast<std::size_t>(rng.below(3))];
    const std::string text = written(cells, form);
    INFO(text);
    const Batch other = all_of(read(pump_spec(), text));
    CHECK(other.features == clean.features);
    CHECK(other.labels == clean.labels);
  }
}

}  // namespace tables_test
}  // namespace signet

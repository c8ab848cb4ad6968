// Tables. Each input is read once, with the settings that its first byte selects, so that a fuzzer
// gets through many inputs.
#include <vector>

#include "core/data/settings/time_pattern.hpp"
#include "core/input/description.hpp"
#include "core/input/row_codec.hpp"
#include "core/input/table/interval_table.hpp"
#include "core/input/table/reading_times.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

namespace fuzzed_tables {

using Specs = std::vector<DataSpec>;

DataSpec classes() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 3;
  spec.label_column = "class";
  return spec;
}

DataSpec targets() {
  DataSpec spec;
  spec.format = "csv";
  spec.target_columns = {"y"};
  return spec;
}

DataSpec forecast(std::int64_t ms, Derive derive) {
  DataSpec spec = targets();
  spec.series.rows = 2;
  spec.series.ahead_ms = ms;
  spec.series.derive = derive;
  spec.series.row_interval_ms = derive == Derive::Changes ? ms : 0;
  return spec;
}

Specs single_rows() {
  DataSpec words = classes(), gathered = classes();
  words.class_names = {"off", "on", "jammed"};
  words.missing_codes = {"-200", "x"};
  gathered.gathers_classes = true;
  gathered.feature_columns = {"x"};
  gathered.unreadable_max = 1;
  return {classes(), targets(), words, gathered};
}

Specs windows() {
  DataSpec categories = targets(), parts = forecast(60'000, Derive::None);
  categories.table.categories = {{"class", {"on", "off"}}, {"g"}};
  categories.table.header = {"g", "x", "class", "y"};
  categories.series.rows = categories.series.ahead_rows = 1;
  parts.table.time_from = "{date:day} {clock:hhmm} {half}";
  return {forecast(60'000, Derive::None), forecast(60'000, Derive::Changes), categories, parts};
}

Specs intervals() {
  constexpr std::int64_t kHourMs = 3'600'000;
  DataSpec readings = forecast(60'000, Derive::None), means = forecast(kHourMs, Derive::Changes);
  readings.table.interval_ms = 60'000;
  readings.series.gap_s = 600;
  readings.unreadable_max = 1;
  means.table.resampling = Resampling::Means;
  means.table.interval_ms = kHourMs;
  means.series.dates = DateOrder::YearFirst;
  DataSpec groups = readings, states = means, words = single_rows()[2], numbers = targets();
  groups.series.group_column = "g";
  states.table.resampling = Resampling::States;
  words.table = numbers.table = means.table;
  return {readings, groups, means, states, words, numbers};
}

Specs logs() {
  return {targets(), windows()[3], intervals()[2], intervals()[4]};
}

const DataSpec& take_spec(const Specs& specs, ByteView& input) {
  if (input.empty()) return specs[0];
  const auto choice = std::to_integer<std::size_t>(input[0]);
  input = input.subspan(1);
  return specs[choice % specs.size()];
}

void read_one(const Specs& specs, ByteView input) {
  const DataSpec& spec = take_spec(specs, input);
  static_cast<void>(bool{parse_csv(spec, input, "fuzz.csv")});
}

std::vector<Bytes> table_seeds() {
  return {
      bytes_of("x,class,y\n1.5,2,-3e2\n+4, 0 ,.5\n"),
      bytes_of("\xef\xbb\xbf"
               "a;\"b;\"\"c\";class\r\n1;2;0\r\n;NaN;1\r\n"),
      bytes_of("a 1.5V on 2\na 2V \"off\" 3\n"),
      bytes_of("time g x class y\n2025-05-01 10:00 a 1 on 2\n2025-05-01 10:01 a 2 on "
               "3\n2025-05-01 10:02 b 3 off 4\n"),
      bytes_of("{\"ts\": 1700000000, \"x\": [1, {\"a\": NaN}], \"class\": 1, \"y\": \"2 "
               "W\"}\n{\"ts\": 1700000060, \"y\": 3e0}\n{\"ts\": 1700000120, \"y\": 4}"),
      bytes_of("entity_id,state,last_changed\ny,1,2025-05-01T10:00:00Z\ny,2,2025-05-01T10:03:"
               "00+00:00\nx,unknown,1746093600\n"),
      bytes_of("#a\n,_time,_value,_field,g\n,1700000000,1,y,a\n\n,_field,_time,_value,g,h\n,y,"
               "1700000180,2,a,b\n"),
      bytes_of(R"({"tst":"2025-05-01T10:00:00.5Z+0100","topic":"y","payload":"1 kW"})"
               "\r"
               R"({"tst":1746093700,"topic":"x","payload":"{\"a\":[1,2]}"})"
               "\r\n"
               R"({"tst":1746093760,"topic":"y","payload":"2 W"})"),
      bytes_of("Online\na/b {\"Time\":\"2025-05-01T10:00:00\",\"y\":{\"z\":1}}\n"),
      bytes_of("Entity Id,State,Last Changed,temperature\nc,heat,04/03/2025 10:00,21\ny,"
               "\"1\r\n\",Tue Mar 04 2025 10:01:00 GMT+0100 (CET)\n"),
      bytes_of("time,y\n2025050110,T=1\n2025-05-01_11-00-00,T=2\n25-05-01 12:0:0,T=3\n13:00:00 "
               "2025/5/1,T=4\n20250501190000,unknown\n"),
      bytes_of("timezone,utc_offset_seconds\nCET,7200\n\ntime,y\n2025-05-01T10:00,1\n2025-05-"
               "01T11:00,2\n\ntime,z\n2025-05-01,3\n"),
      bytes_of("date,clock,half,y\n5/1/2025 "
               "0:00,0110,AM,1\n5/1/2025,111.0,a.m.,2\ny,half,clock,date\n3,PM,112,5/13/2025\n"),
      bytes_of("time,y\n[2025-05-01 10:00:00,123],1\n2025:05:01 10:01:00,004,2\n"),
      bytes_of("2025-05-01 10:00:00,123 1\n[2025-05-01 10:01:00,004] 2\n"),
      bytes_of("time;y\nMay 1, 2025 at 2 p.m.;1\n2025-05-01T14:01:00:123+02:00[Europe/Berlin];2\n"),
      bytes_of("TOA5,site\nTIMESTAMP,x,y\nTS,,V\n,Smp,Avg\n2025-05-01 10:00:00,1,NAN\n"),
      bytes_of("m,g=a y=1i,x=2 1746093600000000000\n"),
      bytes_of(R"({"users": ["a"], "user_data": {"a": {"x": [[1]]}}, "num_samples": [1]})"),
      bytes_of("a\tclass\ty\n1\t0\tinf\n"),
      bytes_of("May;;;\n;x;class;\n1;1.234,5;on;\n2;#N/A;off;\n3;-200;\"on\";\n")};
}

std::vector<Bytes> seeds_for(std::size_t choices) {
  std::vector<Bytes> seeds;
  for (const Bytes& table : table_seeds())
    for (std::size_t choice = 0; choice < choices; ++choice)
      seeds.push_back(bytes_of(static_cast<char>(choice) + to_text(table)));
  return seeds;
}

}  // namespace fuzzed_tables

void fuzz_csv(ByteView input) {
  static const auto specs = fuzzed_tables::single_rows();
  fuzzed_tables::read_one(specs, input);
}

std::vector<Bytes> csv_seeds() {
  return fuzzed_tables::seeds_for(fuzzed_tables::single_rows().size());
}

void fuzz_csv_windows(ByteView input) {
  static const auto specs = fuzzed_tables::windows();
  fuzzed_tables::read_one(specs, input);
}

std::vector<Bytes> csv_windows_seeds() {
  return fuzzed_tables::seeds_for(fuzzed_tables::windows().size());
}

void fuzz_csv_intervals(ByteView input) {
  static const auto specs = fuzzed_tables::intervals();
  fuzzed_tables::read_one(specs, input);
}

std::vector<Bytes> csv_intervals_seeds() {
  return fuzzed_tables::seeds_for(fuzzed_tables::intervals().size());
}

/// The second file repeats the first half of the other.
void fuzz_csv_files(ByteView input) {
  static const auto specs = fuzzed_tables::logs();
  const DataSpec& spec = fuzzed_tables::take_spec(specs, input);
  const DataFiles halves = files_of(
      {{"d/a.csv", to_bytes(input)}, {"d/b.csv", to_bytes(input.first(input.size() / 2))}});
  static_cast<void>(bool{load_dataset(spec, "d", Part::Train, halves)});
}

std::vector<Bytes> csv_files_seeds() {
  return fuzzed_tables::seeds_for(fuzzed_tables::logs().size());
}

/// What `init` and `doctor` read without a job.
void fuzz_csv_survey(ByteView input) {
  if (input.empty()) return;
  const DataFiles files = files_of({{"t", to_bytes(input.subspan(1))}});
  const Sources sources{{{"t"}}};
  if (std::to_integer<int>(input[0]) % 2 == 0) {
    const auto interval_ms = interval_of_long_table(sources.files[0], files);
    static_cast<void>(bool{describe_tables(sources, files, interval_ms ? *interval_ms : 0)});
  } else {
    static_cast<void>(bool{scan_readings(sources.files, DataSpec(), files, ScannedTables::Any)});
  }
}

std::vector<Bytes> csv_survey_seeds() {
  return fuzzed_tables::seeds_for(2);
}

void fuzz_cached_rows(ByteView input) {
  static_cast<void>(bool{decode_rows(input, [](InputRow& /*row*/) { return Status(); })});
}

std::vector<Bytes> cached_rows_seeds() {
  const std::vector<float> values{1, 2};
  RowEncoder encoder;
  encoder.add({.line = 5, .features = std::span(values), .time = WrittenTime(), .group = "pump"});
  encoder.add({.line = 6, .problem = Error{ErrorKind::Malformed, "torn"}});
  return {to_bytes(encoder.bytes())};
}

void fuzz_time_pattern(ByteView input) {
  if (const auto pattern = TimePattern::parse(to_text(input)))
    static_cast<void>(parse_time(pattern->fill({pattern->parts.size(), pattern->end})));
}

std::vector<Bytes> time_pattern_seeds() {
  return {bytes_of("20{a:day} {b:hhmmss}{c}10"), bytes_of("{date}2025-05-01 10:00")};
}

}  // namespace signet::test

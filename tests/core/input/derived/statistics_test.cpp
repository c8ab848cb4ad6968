// data.derive = "statistics": the inputs, the windows that are trained on, and the holdout.
#include <bit>
#include <cmath>
#include <complex>
#include <numbers>
#include <numeric>

#include "core/base/random.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/holdout/holdout.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace statistics_test {

using Values = std::vector<double>;
using Texts = std::vector<std::string>;
using Inputs = std::map<std::string, double>;

DataSpec statistics_of(std::size_t rows) {
  DataSpec spec;
  spec.format = "csv";
  spec.series.rows = rows;
  spec.series.derive = Derive::Statistics;
  return spec;
}

Dataset load(const DataSpec& spec, const std::string& text, Part part = Part::Train) {
  auto data = load_dataset(spec, "t.csv", part, text_files({{"t.csv", text}}));
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

std::string table_of(const std::vector<std::pair<std::string, Values>>& columns) {
  std::string text;
  for (const auto& column : columns) text += (text.empty() ? "" : ",") + column.first;
  for (std::size_t row = 0; row < columns[0].second.size(); ++row)
    for (const auto& [name, values] : columns)
      text += (name == columns[0].first ? "\n" : ",") +
              (std::isnan(values[row]) ? "NA" : std::to_string(values[row]));
  return text + "\n";
}

Inputs last_inputs(const Dataset& data) {
  const std::vector<float> values = raw_features(data);
  const Texts& names = data.notes().columns;
  Inputs inputs;
  for (std::size_t i = 0; i < names.size(); ++i)
    inputs[names[i]] = double{values[values.size() - names.size() + i]};
  REQUIRE(inputs.size() == names.size());
  return inputs;
}

/// Multiples of 1/64, which texts and floats have exactly.
Values noise(Rng& rng, std::size_t count, double level = 0, std::uint64_t missing_percent = 0) {
  Values values(count);
  for (double& value : values)
    value = rng.below(100) < missing_percent ? double{NAN}
                                             : level + static_cast<double>(rng.below(640)) / 64;
  return values;
}

double mean_of(const Values& values, std::size_t first, std::size_t end) {
  double sum = 0, count = 0;
  for (std::size_t i = first; i < end; ++i) {
    sum += std::isnan(values[i]) ? 0 : values[i];
    count += std::isnan(values[i]) ? 0 : 1;
  }
  return sum / count;
}

Values centred(Values values) {
  const double mean = mean_of(values, 0, values.size());
  for (double& value : values) value = (std::isnan(value) ? mean : value) - mean;
  return values;
}

double covariance(const Values& a, const Values& b) {
  return std::inner_product(a.begin(), a.end(), b.begin(), 0.0) / static_cast<double>(a.size());
}

/// The mean power of the bins from 1, over Hann windows that overlap by half or more.
Values welch(const Values& x) {
  const std::size_t frame = std::min<std::size_t>(x.size(), 256), length = std::bit_ceil(frame);
  const std::size_t rest = x.size() - frame, step = rest == 0 ? 1 : rest / ((rest + 127) / 128);
  Values powers(length / 2);
  const double pi = std::numbers::pi,
               frames = std::floor(static_cast<double>(rest) / static_cast<double>(step)) + 1;
  for (std::size_t first = 0; first <= rest; first += step)
    for (std::size_t bin = 1; bin <= powers.size(); ++bin) {
      std::complex<double> sum;
      double weights = 0;
      for (std::size_t i = 0; i < frame; ++i) {
        const double hann =
            1 - std::cos(pi * static_cast<double>(2 * i + 1) / static_cast<double>(frame));
        sum += hann * x[first + i] *
               std::polar(1.0, 2 * pi * static_cast<double>(bin * i) / static_cast<double>(length));
        weights += hann * hann;
      }
      powers[bin - 1] += std::norm(sum) / weights / frames;
    }
  return powers;
}

void add_by_definition(const std::string& name, const Values& raw, Inputs& inputs) {
  const std::size_t rows = raw.size(), bands = std::clamp<std::size_t>(rows / 8, 4, 32);
  const Values x = centred(raw), powers = welch(x);
  const double mean = mean_of(raw, 0, rows), variance = covariance(x, x);
  Values steps;
  for (std::size_t i = 1; i < rows; ++i) steps.push_back(std::abs(x[i] - x[i - 1]));
  inputs[name + ":last"] = mean + x.back();
  inputs[name + ":mean"] = mean;
  inputs[name + ":min"] = mean + std::ranges::min(x);
  inputs[name + ":max"] = mean + std::ranges::max(x);
  inputs[name + ":deviation"] = std::pow(variance, 0.125);
  inputs[name + ":step"] = std::pow(mean_of(steps, 0, rows - 1), 0.25);
  for (std::size_t i = 0; i < 8; ++i)
    inputs[name + ":part" + std::to_string(i + 1)] = mean_of(x, i * rows / 8, (i + 1) * rows / 8);
  for (std::size_t i = 0; i < bands; ++i)
    inputs[name + ":band" + std::to_string(i + 1)] =
        std::pow(mean_of(powers, i * powers.size() / bands, (i + 1) * powers.size() / bands) +
                     1e-6 * variance,
                 0.125);
}

TEST_CASE("the statistics of a window follow their definition, in any order of the columns",
          "[input][statistics]") {
  Rng rng(1);
  for (const std::size_t rows : {16U, 17U, 50U, 127U, 256U, 257U, 701U}) {
    const std::size_t all = rows + rng.below(2 * rows);
    std::vector<std::pair<std::string, Values>> columns{{"gaps", noise(rng, all, -3, 20)},
                                                        {"hPa", noise(rng, all, 1000)},
                                                        {"still", Values(all, 7.25)},
                                                        {"void", noise(rng, all)}};
    std::fill_n(columns[3].second.rbegin(), rows, NAN);
    Inputs expected;
    std::map<std::string, Values> earlier;
    for (const auto& [name, values] : columns) {
      const Values window(values.end() - static_cast<std::ptrdiff_t>(rows), values.end());
      add_by_definition(name, window, expected);
      const Values x = centred(window);
      for (const auto& [other, y] : earlier) {
        const double scale = std::sqrt(covariance(x, x) * covariance(y, y));
        expected[other + ":correlation(" + name + ")"] = scale == 0 ? 0 : covariance(x, y) / scale;
      }
      earlier[name] = x;
    }
    const DataSpec spec = statistics_of(rows);
    for (int order = 0; order < 2; ++order, std::ranges::reverse(columns)) {
      const Dataset data = load(spec, table_of(columns), Part::Evaluation);
      CHECK(data.size() == all - rows + 1);
      CHECK(source_columns(spec, data.notes().columns).front() == columns[0].first);
      const Inputs found = last_inputs(data);
      REQUIRE(found.size() == expected.size());
      for (const auto& [name, value] : expected) {
        INFO(rows << " rows, " << name);
        CHECK((std::isnan(value) ? std::isnan(found.at(name))
                                 : found.at(name) == Approx(value).epsilon(1e-6).margin(1e-5)));
      }
      const Streamed predicted(spec, "t.csv", text_files({{"t.csv", table_of(columns)}}));
      CHECK(same_values(predicted.values, raw_features(data)));
    }
  }
}

TEST_CASE("the statistics of the largest and the smallest numbers are finite",
          "[input][statistics]") {
  std::string text = "huge,tiny\n";
  for (int i = 0; i < 16; ++i) text += i < 2 ? "3e38,2e-38\n" : "-3e38,-2e-38\n";
  const Inputs inputs = last_inputs(load(statistics_of(16), text, Part::Evaluation));
  for (const auto& [name, value] : inputs) CHECK(std::isfinite(value));
  CHECK(inputs.at("huge:correlation(tiny)") == Approx(1));
}

TEST_CASE("the inputs of a short window are its values", "[input][statistics]") {
  const Dataset data = load(statistics_of(3), "a,b\n1,10\n2,\n3,30\n4,40\n");
  CHECK(data.notes().columns == Texts{"a:-2", "b:-2", "a:-1", "b:-1", "a:last", "b:last"});
  CHECK(same_values(raw_features(data), {1, 10, 2, NAN, 3, 30, 2, NAN, 3, 30, 4, 40}));
  CHECK(raw_features(load(statistics_of(1), "a,b\n1,2\n3,4\n")) == std::vector<float>{1, 2, 3, 4});
}

TEST_CASE("a word has its last value and its share of the window", "[input][statistics]") {
  DataSpec spec = statistics_of(16);
  spec.table.categories = {{"door", {"open", "shut"}}};
  std::string text = "door,x\n";
  for (int i = 0; i < 16; ++i) text += i < 12 ? "shut,1\n" : "open,2\n";
  const Inputs inputs = last_inputs(load(spec, text));
  CHECK(inputs.size() == 18 + 2 * 2);
  CHECK(inputs.at("door=open:last") == 1);
  CHECK(inputs.at("door=open:mean") == 0.25);
  CHECK(inputs.at("x:max") == 2);
}

TEST_CASE("many columns have fewer bands and pairs, in any order", "[input][statistics]") {
  const DataSpec spec = statistics_of(512);
  for (const auto& [count, bands, pairs] :
       {std::array<std::size_t, 3>{1, 32, 0}, {12, 32, 66}, {45, 11, 87}, {500, 4, 499}}) {
    Texts columns;
    for (std::size_t i = 0; i < count; ++i) columns.push_back("s:" + std::to_string(i));
    const Texts names = input_names(spec, columns);
    CHECK(names.size() == count * (14 + bands) + pairs);
    CHECK(source_columns(spec, names) == columns);
    std::ranges::reverse(columns);
    const Texts reversed = input_names(spec, columns);
    CHECK(std::set(names.begin(), names.end()) == std::set(reversed.begin(), reversed.end()));
  }
}

/// A log of recordings. `x` numbers the rows, so that a sample tells its place.
struct Log {
  DataSpec spec;
  Texts lines = {};
  std::size_t takes = 0;

  explicit Log(std::size_t rows, std::size_t classes = 20) : spec(statistics_of(rows)) {
    spec.classes = classes;
    if (classes > 0) spec.label_column = "y";
    if (classes == 0) spec.ignored_columns = {"y"};
    spec.series.group_column = "take";
  }

  void record(Rng& rng, std::size_t rows, const std::string& label, bool is_new = true) {
    takes += is_new ? 1 : 0;
    for (std::size_t i = 0; i < rows; ++i)
      lines.push_back(std::to_string(lines.size()) + "," + std::to_string(rng.below(1000)) + ",t" +
                      std::to_string(takes) + "," + label + "\n");
  }

  Dataset read(std::size_t first = 0, std::size_t end = SIZE_MAX) const {
    std::string text = "x,noise,take,y\n";
    for (std::size_t i = first; i < std::min(end, lines.size()); ++i) text += lines[i];
    return load(spec, text);
  }
};

/// The last rows of `samples`, or of all samples.
std::vector<std::size_t> ends_of(const Dataset& data, const std::vector<std::uint32_t>& samples) {
  const std::vector<float> values = raw_features(data);
  std::vector<std::size_t> ends;
  for (std::size_t i = 0; i < (samples.empty() ? data.size() : samples.size()); ++i)
    ends.push_back(static_cast<std::size_t>(
        values[(samples.empty() ? i : samples[i]) * data.features_count()]));
  return ends;
}

/// The windows with the last rows `ends` that share a row with those of `others`.
std::size_t count_overlapping(const std::vector<std::size_t>& ends,
                              const std::vector<std::size_t>& others, std::size_t rows) {
  return static_cast<std::size_t>(std::ranges::count_if(ends, [&](std::size_t end) {
    const auto next = std::ranges::lower_bound(others, end + 1 - rows);
    return next != others.end() && *next < end + rows;
  }));
}

TEST_CASE("the training skips close windows, unless their labels differ", "[input][statistics]") {
  Rng rng(2);
  Log log(64);
  log.record(rng, 73, "0");
  log.record(rng, 1, "1", false);
  log.record(rng, 2, "0", false);
  log.record(rng, 5, "", false);
  log.record(rng, 1, "0", false);
  log.record(rng, 65, "0");
  CHECK(ends_of(log.read(), {}) == std::vector<std::size_t>{63, 67, 71, 73, 74, 81, 145});
  log.spec.series.step = 9;
  CHECK(ends_of(log.read(), {}) == std::vector<std::size_t>{63, 72, 81, 145});
}

TEST_CASE("about the requested share of the windows is held out, and at most half of a class",
          "[input][statistics][holdout]") {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const std::size_t rows = 16 + rng.below(30), classes = seed % 4 == 0 ? 0 : 2 + rng.below(8);
    const double share = seed % 3 == 0 ? 0.2 : 0.1;
    Log log(rows, classes);
    // Short and long recordings, or one log in which the classes take turns.
    for (std::size_t label = 0; label < std::max<std::size_t>(1, classes); ++label)
      for (std::size_t left = 12 * rows, length = 0; left > 2 * rows; left -= length) {
        length = std::min<std::size_t>(left, 2 * rows + rng.below(10 * rows));
        log.record(rng, length, std::to_string(label), seed % 5 != 0);
      }
    const Dataset data = log.read();
    const HoldoutSplit split = split_holdout(data, share);
    const double wanted = share * static_cast<double>(data.size());
    CHECK(static_cast<double>(split.held.size()) >= 0.8 * wanted);
    CHECK(static_cast<double>(split.held.size()) <= 1.25 * wanted);
    CHECK(holdout_warning(data, share).empty());
    CHECK(count_overlapping(ends_of(data, split.held), ends_of(data, split.training), rows) == 0);
    for (std::int32_t label = 0; label < static_cast<std::int32_t>(classes); ++label) {
      const auto has_label = [&](std::uint32_t i) { return data.labels()[i] == label; };
      CHECK(2 * std::ranges::count_if(split.held, has_label) <=
            std::ranges::count(data.labels(), label));
      CHECK(std::ranges::count_if(split.training, has_label) >= 10);
      const double of_class = share * static_cast<double>(std::ranges::count(data.labels(), label));
      CHECK(static_cast<double>(std::ranges::count_if(split.held, has_label)) <=
            std::max(1.25 * of_class, 20.0));
    }
  }
}

TEST_CASE("a short event at the end of a log is trained on", "[input][statistics][holdout]") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    Rng rng(seed);
    Log log(16);
    log.record(rng, 600, "0");
    log.record(rng, 4, "1", false);
    log.record(rng, 20, "0", false);
    const Dataset data = log.read();
    const HoldoutSplit split = split_holdout(data, 0.1);
    CHECK(std::ranges::count_if(split.training, [&](auto i) { return data.labels()[i] == 1; }) ==
          4);
  }
}

TEST_CASE("a growing log never holds out a window that was trained on",
          "[input][statistics][holdout]") {
  for (std::uint64_t seed = 0; seed < 8; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    Log log(20, 0);
    while (log.lines.size() < 3000) log.record(rng, 40 + rng.below(400), "", seed % 2 == 0);
    std::set<std::size_t> trained;
    for (std::size_t end = 300; end < 3000; end += 1 + rng.below(500)) {
      const Dataset data = log.read(0, end);
      const HoldoutSplit split = split_holdout(data, 0.1);
      REQUIRE(!split.held.empty());
      for (const std::size_t row : ends_of(data, split.held)) REQUIRE(!trained.contains(row));
      for (const std::size_t row : ends_of(data, split.training)) trained.insert(row);
    }
  }
}

TEST_CASE("a long log keeps most of its choice when old rows are deleted",
          "[input][statistics][holdout]") {
  Rng rng(5);
  Log log(20, 0);
  log.record(rng, 40'000, "");
  const Dataset before = log.read(0, 36'000), after = log.read(4001);
  const auto held = ends_of(after, split_holdout(after, 0.1).held);
  const auto trained = ends_of(before, split_holdout(before, 0.1).training);
  CHECK(held.size() > 1400);
  // Of a new choice, nine tenths would have been trained on.
  CHECK(count_overlapping(held, trained, 20) < held.size() / 4);
}

TEST_CASE("the held-out windows do not depend on the order of the columns, and may be constant",
          "[input][statistics][holdout]") {
  Rng rng(6);
  const Values a = noise(rng, 5000), b = noise(rng, 5000, 0, 10), still(5000, 1);
  const auto held = [](const std::string& table) {
    return split_holdout(load(statistics_of(16), table), 0.1).held;
  };
  CHECK(held(table_of({{"a", a}, {"b", b}})) == held(table_of({{"b", b}, {"a", a}})));
  CHECK(held(table_of({{"a", still}})).size() == 399);
}

TEST_CASE("too few windows are all trained on, with a warning", "[input][statistics][holdout]") {
  Rng rng(7);
  const Dataset data = load(statistics_of(16), table_of({{"a", noise(rng, 40)}}));
  CHECK(split_holdout(data, 0.1).training.empty());
  CHECK(holdout_warning(data, 0.1).starts_with(
      "0 of 25 samples are held out, far from the requested fraction (evaluate.holdout = 0.1), "
      "because the first windows"));
}

}  // namespace statistics_test
}  // namespace signet::test

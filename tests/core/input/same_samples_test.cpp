// Training and predictions get the samples that were written, with every format and feature step.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <memory>
#include <numbers>
#include <span>
#include <utility>

#include "core/base/random.hpp"
#include "core/data/settings/keys.hpp"
#include "core/input/features/step.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/sound/log_mel.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/core/sound/made_sounds.hpp"
#include "tests/support/synthetic.hpp"

namespace signet::test {
namespace same_samples_test {

constexpr std::size_t kWidth = 3;
constexpr std::uint8_t kCode = 7;

/// Rows of three values, one an hour, with a class each.
struct Truth {
  std::vector<std::uint8_t> values, labels;
  DataSpec spec;
};

bool coin(Rng& rng) {
  return rng.below(2) == 1;
}

Disk write_csv(const Truth& truth, Rng& rng) {
  const std::string separator(1, ",;\t|"[rng.below(4)]), quote = coin(rng) ? "\"" : "";
  const std::string end = std::array{"\n", "\r\n", "\r"}[rng.below(3)];
  const std::string fraction = coin(rng) ? "" : separator == "," ? ".0" : ",0";
  const auto turn = static_cast<std::ptrdiff_t>(rng.below(5));
  std::string text = coin(rng) ? "Readings" + end : "";
  const auto add = [&](std::vector<std::string> cells) {
    std::rotate(cells.begin(), cells.begin() + turn, cells.end());
    for (const std::string& cell : cells)
      text += quote + cell + quote + (&cell == &cells.back() ? end : separator);
  };
  add({"time", "p", coin(rng) ? "Q" : "q", "r", "kind"});
  const bool reversed = truth.spec.series.windows() && coin(rng);
  for (std::size_t i = 0; i < truth.labels.size(); ++i) {
    const std::size_t row = reversed ? truth.labels.size() - 1 - i : i;
    const auto cell = [&](std::size_t column) {
      return std::to_string(truth.values[row * kWidth + column]) + fraction;
    };
    add({std::to_string(1'728'000'000 + 3600 * row), cell(0), cell(1), cell(2),
         std::to_string(truth.labels[row])});
  }
  std::string wide = "\xFF\xFE";
  for (const char c : text) wide += {c, '\0'};
  return {{"d/train.csv", text_bytes(coin(rng) ? wide : text)}};
}

Disk write_npy(const Truth& truth, Rng& rng) {
  const auto array = [&](const std::string& type, const std::string& width, const auto& values) {
    return npy_bytes("{'descr': '" + type + "', 'fortran_order': False, 'shape': (" +
                         std::to_string(truth.labels.size()) + "," + width + ")}",
                     std::as_bytes(std::span(values)));
  };
  const std::vector<double> doubles(truth.values.begin(), truth.values.end());
  return {{"d/train-features.npy",
           coin(rng) ? array("|u1", "3", truth.values) : array("<f8", "3", doubles)},
          {"d/train-labels.npy", array("|u1", "", truth.labels)}};
}

Disk write_idx(const Truth& truth, Rng& /*rng*/) {
  return {{"d/train-images-idx3-ubyte",
           make_idx(std::vector<std::size_t>{truth.labels.size(), 1, kWidth}, truth.values)},
          {"d/train-labels-idx1-ubyte", make_idx_labels(truth.labels)}};
}

Disk write_images(const Truth& truth, Rng& /*rng*/) {
  Disk disk;
  for (std::size_t row = 0; row < truth.labels.size(); ++row) {
    const auto pixels = std::span(truth.values).subspan(row * kWidth, kWidth);
    disk["d/" + std::to_string(truth.labels[row]) + "/" + std::to_string(1000 + row) + ".png"] =
        png_of({kWidth, 1, 1, {pixels.begin(), pixels.end()}});
  }
  return disk;
}

/// Its spectrogram has one band and three frames.
std::vector<float> clip_of(const Truth& truth, std::size_t row) {
  std::vector<float> clip(72);
  for (std::size_t i = 0; i < clip.size(); ++i)
    clip[i] = static_cast<float>(truth.values[row * kWidth + i % kWidth]) / 32;
  return clip;
}

Disk write_audio(const Truth& truth, Rng& rng) {
  Disk disk;
  for (std::size_t row = 0; row < truth.labels.size(); ++row)
    disk["d/" + std::to_string(truth.labels[row]) + "/" + std::to_string(1000 + row) + ".wav"] =
        wav_of(clip_of(truth, row),
               {.rate = 1000, .bits = std::size_t{8} << rng.below(3), .extensible = coin(rng)});
  return disk;
}

Truth draw(const Format& format, Rng& rng) {
  Truth truth;
  const std::size_t rows = 10 + rng.below(format.has_columns() && rng.below(8) == 0 ? 1500 : 20);
  for (std::size_t i = 0; i < rows * kWidth; ++i)
    truth.values.push_back(static_cast<std::uint8_t>(rng.below(20)));
  for (std::size_t i = 0; i < rows; ++i)
    truth.labels.push_back(static_cast<std::uint8_t>(3 * i / rows));
  DataSpec& spec = truth.spec;
  spec.format = format.name;
  spec.classes = 3;
  if (format.supports("label")) spec.label_column = "kind";
  if (format.supports("features")) spec.feature_columns = {"p", "q", "r"};
  if (format.supports("missing") && coin(rng)) spec.missing_codes = {std::to_string(kCode), "-1"};
  if (format.supports("time") && coin(rng)) spec.series.time_features = {TimeFeature::Hour};
  if (format.supports("sound")) spec.media.sound = {0.072, 0, 1000, 1, true};
  spec.gathers_classes = format.has_class_names() && coin(rng);
  const std::size_t columns = kWidth + 2 * spec.series.time_features.size();
  spec.input = {1, 1, columns};
  if (!format.supports("window") || coin(rng)) return truth;
  spec.series.rows = 2 + rng.below(4);
  spec.series.step = 1 + rng.below(3);
  spec.input = {columns, 1, spec.series.rows};
  return truth;
}

float value_at(const Truth& truth, std::size_t row, std::size_t column) {
  if (truth.spec.format == "audio")
    return LogMel(truth.spec.media.sound).compute(clip_of(truth, row))[column];
  const double angle = 2 * std::numbers::pi * (static_cast<double>(row % 24) / 24);
  if (column >= kWidth)
    return static_cast<float>(column == kWidth ? std::sin(angle) : std::cos(angle));
  const std::uint8_t value = truth.values[row * kWidth + column];
  return value == kCode && !truth.spec.missing_codes.empty() ? NAN : static_cast<float>(value);
}

void check_samples(const Truth& truth, const Disk& disk, Rng& rng) {
  const SeriesSpec& series = truth.spec.series;
  const std::size_t length = std::max<std::size_t>(1, series.rows);
  std::vector<float> expected;
  std::vector<std::int32_t> labels;
  for (std::size_t first = 0; first + length <= truth.labels.size(); first += series.step) {
    labels.push_back(truth.labels[first + length - 1]);
    for (std::size_t column = 0; column < kWidth + 2 * series.time_features.size(); ++column)
      for (std::size_t row = first; row < first + length; ++row)
        expected.push_back(value_at(truth, row, column));
  }
  const auto data = load_dataset(truth.spec, "d", Part::Train, files_of(disk, 1 + rng.below(300)));
  if (!data) FAIL(data.error().message);
  CHECK(same_values(raw_features(*data), expected));
  CHECK(std::ranges::equal(data->labels(), labels));
  const Streamed streamed(truth.spec, "d", files_of(disk, 1 + rng.below(300), coin(rng)));
  CHECK(streamed.error.empty());
  CHECK(same_values(streamed.values, expected));
}

/// A format with more keys has more cases.
std::uint64_t seeds_for(const Format& format) {
  std::uint64_t seeds = 30;
  for (const DataKey& key : data_keys())
    if (!key.formats.empty() && key.is_for(format.name)) seeds += 20;
  return seeds;
}

TEST_CASE("every format gives training and predictions the samples that were written",
          "[input][slow]") {
  const std::map<std::string_view, Disk (*)(const Truth&, Rng&)> writers{{"csv", write_csv},
                                                                         {"npy", write_npy},
                                                                         {"idx", write_idx},
                                                                         {"images", write_images},
                                                                         {"audio", write_audio}};
  for (const Format& format : formats())
    for (std::uint64_t seed = 0; seed < seeds_for(format); ++seed) {
      INFO(format.name << ", seed " << seed);
      REQUIRE(writers.contains(format.name));
      Rng rng(seed);
      const Truth truth = draw(format, rng);
      Disk disk;
      const bool packed = rng.below(4) == 0;
      for (const auto& [path, bytes] : writers.at(format.name)(truth, rng))
        disk[packed ? path + ".gz" : path] = packed ? gzip_bytes(bytes) : bytes;
      check_samples(truth, disk, rng);
    }
}

/// A log with the time, a number p, a number q and a word in each hour.
struct Log {
  std::vector<std::array<std::string, 4>> rows;
  DataSpec spec;
  std::map<std::string, std::string> renamed;
};
enum class Style { Csv, Spaces, NoHeader, Json, Long };

Log draw_log(Style style, Rng& rng) {
  Log log;
  const std::size_t rows = 12 + rng.below(rng.below(8) == 0 ? 1500 : 30);
  for (std::size_t row = 0; row < rows; ++row)
    log.rows.push_back({std::to_string(1'728'000'000 + 3600 * row), std::to_string(rng.below(20)),
                        std::to_string(rng.below(20)), std::string(1, "abc"[rng.below(3)])});
  DataSpec& spec = log.spec;
  spec.format = "csv";
  spec.feature_columns = {"p", "q"};
  spec.target_columns = {"q"};
  spec.table.categories = {{"word", {"b", "a"}}};
  spec.series.rows = 1 + rng.below(4);
  spec.series.step = 1 + rng.below(3);
  spec.series.ahead_rows = 1 + rng.below(5);
  if (coin(rng))
    spec.series.ahead_ms =
        3'600'000 * static_cast<std::int64_t>(std::exchange(spec.series.ahead_rows, 0));
  if (style == Style::Long || coin(rng)) spec.table.interval_ms = 3'600'000;
  if (style == Style::NoHeader) spec.table.header = {"time", "p", "q", "word"};
  if (style != Style::NoHeader && coin(rng)) log.renamed = {{"own", "p"}};
  return log;
}

std::string write_log(const Log& log, std::span<const std::array<std::string, 4>> rows, Style style,
                      Rng& rng) {
  const std::array<std::string, 4> names{"time", log.renamed.empty() ? "p" : "own", "q", "word"};
  const std::string unit = coin(rng) ? "kW" : "", separator = style == Style::Spaces ? "  " : ",";
  const auto cell = [&](const auto& row, std::size_t i) { return row[i] + (i == 2 ? unit : ""); };
  std::string text;
  if (style == Style::Long) {
    text = "entity_id,state,last_changed\n";
    // A sensor that does not change has no reading.
    for (std::size_t i = 1; i < names.size(); ++i)
      for (std::size_t row = 0; row < rows.size(); ++row)
        if (i == 1 || row == 0 || rows[row][i] != rows[row - 1][i])
          text += names[i] + "," + cell(rows[row], i) + "," + rows[row][0] + "\n";
    return text;
  }
  for (std::size_t i = 0; i < names.size() && style < Style::NoHeader; ++i)
    text += names[i] + (i == 3 ? "\n" : separator);
  for (const auto& row : rows)
    for (std::size_t i = 0; i < names.size(); ++i)
      text += style == Style::Json ? (i == 0 ? "{\"" : "\"") + names[i] + "\": \"" + cell(row, i) +
                                         (i == 3 ? "\"}\n" : "\", ")
                                   : cell(row, i) + (i == 3 ? "\n" : separator);
  return text;
}

void check_forecast(const Log& log, const TextDisk& disk, Rng& rng) {
  const SeriesSpec& series = log.spec.series;
  const std::size_t ahead =
      series.ahead_rows + static_cast<std::size_t>(series.ahead_ms / 3'600'000);
  std::vector<float> windows, targets;
  for (std::size_t first = 0; first + series.rows <= log.rows.size(); first += series.step) {
    const auto window = std::span(log.rows).subspan(first, series.rows);
    for (const std::size_t column : {1U, 2U})
      for (const auto& row : window) windows.push_back(std::stof(row[column]));
    for (const char* word : {"b", "a"})
      for (const auto& row : window)
        windows.push_back(row[3] == word ? 1 : row[3] == "a" || row[3] == "b" ? 0 : NAN);
    if (const std::size_t later = first + series.rows - 1 + ahead; later < log.rows.size())
      targets.push_back(std::stof(log.rows[later][2]));
  }
  DataFiles files = text_files(disk, 1 + rng.below(300), coin(rng));
  files.renamed = log.renamed;
  const Streamed streamed(log.spec, "d", files);
  CHECK(streamed.error == "");
  CHECK(same_values(streamed.values, windows));
  const auto data = load_dataset(log.spec, "d", Part::Train, files);
  if (!data) FAIL(data.error().message);
  windows.resize(targets.size() * 4 * series.rows);
  CHECK(same_values(raw_features(*data), windows));
  CHECK(std::ranges::equal(data->targets(), targets));
}

TEST_CASE("a log gives the same forecast in every style and in any number of files",
          "[input][slow]") {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const auto style = static_cast<Style>(seed % 5);
    const Log log = draw_log(style, rng);
    TextDisk disk;
    for (auto rest = std::span(log.rows); !rest.empty();) {
      const std::size_t count = std::min<std::size_t>(rest.size(), 1 + rng.below(log.rows.size()));
      disk["d/log-" + std::to_string(disk.size()) + ".csv"] =
          write_log(log, rest.first(count), style, rng);
      rest = rest.subspan(count);
    }
    check_forecast(log, disk, rng);
  }
}

TEST_CASE("every format names a file that is empty or of another kind", "[input]") {
  for (const Format& format : formats())
    for (const char* text : {"", "\x01\x02 nothing of use"}) {
      Rng rng(1);
      const std::string path = "d/0/train" + std::string(format.endings[0]);
      const auto data =
          load_dataset(draw(format, rng).spec, path, Part::Train, text_files({{path, text}}));
      REQUIRE_FALSE(data);
      CHECK(data.error().message.starts_with(path));
    }
}

struct LineSink final : RowSink {
  std::vector<std::uint64_t> lines;
  Status begin(const RowLayout& /*layout*/) override { return {}; }
  Status add(InputRow& row) override {
    lines.push_back(row.problem ? 0 : row.line);
    return {};
  }
};

TEST_CASE("every feature step passes on unreadable rows, and holds none back from a pipe",
          "[input]") {
  DataSpec spec;
  spec.media.backbone_path = "unused.onnx";
  spec.classes = 2;
  spec.missing_codes = {"-1"};
  spec.series.rows = 2;
  spec.series.ahead_rows = 1;
  spec.table.categories = {{"wind", {"N"}}};
  spec.table.logarithms = {"x"};
  spec.series.time_features = {TimeFeature::Hour};
  DataFiles files;
  files.samples_from = LogTime();
  files.end = LogTime{std::int64_t{1} << 45};
  const std::vector<float> values{1};
  for (const FeatureStep& kind : feature_steps()) {
    // These need later rows or another file.
    if (kind.name == "resample" || kind.name == "recordings" || kind.name == "known_columns")
      continue;
    if (kind.name == "time_order") continue;  // It is only for single rows.
    INFO(kind.name);
    const TrainedInputs trained;
    Reading reading{spec, files, {.selection = {.since_ms = 0}, .trained = &trained}};
    reading.found.periods = std::make_shared<LogPeriods>(spec, std::span<const Source>(), files,
                                                         LogPeriods::Use::Labels);
    LineSink sink;
    const auto step = kind.make(reading, sink);
    REQUIRE(step != nullptr);
    REQUIRE(step->begin({.file = "t", .shape = {1}, .columns = {"x"}, .has_times = true}));
    const InputRow good{.line = 2,
                        .features = std::span(values),
                        .label_text = "1",
                        .time = parse_time("2025-01-01 10:00")};
    for (InputRow row : {good, InputRow{.line = 3, .problem = Error{}}, good})
      REQUIRE(step->add(row));
    REQUIRE(step->idle());
    CHECK(sink.lines == std::vector<std::uint64_t>{2, 0, 2});
  }
}

}  // namespace same_samples_test

}  // namespace signet::test

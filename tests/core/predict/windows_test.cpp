// A model of consecutive rows, applied to a table that arrives line by line.
#include <numeric>

#include "core/predict/predict.hpp"
#include "core/predict/prediction_text.hpp"
#include "core/predict/predictor.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/predict/some_models.hpp"

namespace signet::test {
namespace predict_windows_test {

/// Gives the sum of the last three values of a.
TrainedModel sum_model(std::size_t step = 1) {
  ModelCard card;
  card.model = model({1, 1, 3}, {flatten(), dense(1)}, 1, LossKind::MeanSquaredError);
  card.data.format = "csv";
  card.data.target_columns = {"sum"};
  card.data.input = card.model.input;
  card.data.series.rows = 3;
  card.data.series.step = step;
  card.feature_names = {"a"};
  Network network = make(card.model);
  return {std::move(card), std::move(network), {1, 1, 1, 0}};
}

/// What is printed after each line of the table.
std::vector<std::string> answers(const TrainedModel& trained,
                                 const std::vector<std::string>& lines) {
  std::vector<std::string> printed;
  const auto next = [&]() -> Result<Bytes> {
    if (printed.size() == lines.size()) return Bytes();
    printed.emplace_back();
    return to_bytes(view_bytes(lines[printed.size() - 1]));
  };
  PredictIo io;
  io.files = files_of({{"m", file_of(trained)}});
  io.files.open = [&](const std::string& /*path*/) {
    return OpenedFile{0, next, [] { return true; }};
  };
  io.write = [&](std::string_view text) {
    printed.back() += text.substr(text.starts_with("line,") ? text.find('\n') + 1 : 0);
    return true;
  };
  io.warn = [&](const std::string& text) {
    printed.back() += text.starts_with("standard input:") ? "! " : "";
  };
  io.fail = [](const std::string& text) { FAIL(text); };
  PredictOptions options;
  options.model = "m";
  predict(options, io);
  return printed;
}

TEST_CASE("a window is answered as soon as its last row has arrived", "[core][predict][windows]") {
  using Texts = std::vector<std::string>;
  CHECK(answers(sum_model(), {"b,a\n", "0,1\n", "0,2\n", "0,3\n", "0,4\n"}) ==
        Texts{"", "", "", "4,6\n", "5,9\n"});
  CHECK(answers(sum_model(2), {"a\n1\n2\n3\n", "4\n", "5\n", "6\n"}) ==
        Texts{"4,6\n", "", "6,12\n", ""});
  // A row that cannot be read has no values, which are 0 here.
  CHECK(answers(sum_model(), {"a\n1\n2\n", "x\n", "4\n"}) == Texts{"", "! 4,3\n", "5,6\n"});
  PredictionFormat format;
  CHECK(prediction_header(sum_model().card, format) == "line,sum\n");
}

TEST_CASE("a forecast says which time it is for", "[core][predict][windows]") {
  using Texts = std::vector<std::string>;
  TrainedModel trained = sum_model();
  trained.card.data.target_columns = {"a"};
  trained.card.data.series.ahead_ms = 86'400'000;
  const Texts log{"time,a\n2024-05-31 21:00+02:00,1\n", "2024-05-31 22:00+02:00,2\n",
                  "2024-05-31 23:00+02:00,3\n"};
  CHECK(prediction_header(trained.card, {}) == "line,time,forecast_time,a\n");
  CHECK(answers(trained, log).back() ==
        "4,2024-05-31T23:00:00+02:00,2024-06-01T23:00:00+02:00,6\n");
  trained.card.data.series.ahead_ms = 0;
  trained.card.data.series.ahead_rows = 2;
  CHECK(answers(trained, log).back() ==
        "4,2024-05-31T23:00:00+02:00,2024-06-01T01:00:00+02:00,6\n");
  CHECK(answers(trained, {"a\n1\n2\n3\n"}) == Texts{"4,,,6\n"});
}

TEST_CASE("a model's categories are inputs by their names, and have no missing codes",
          "[core][predict][windows]") {
  TrainedModel trained = sum_model();
  trained.card.data.table.categories = {{"door", {"open"}}};
  trained.card.feature_names = {"door=open"};
  trained.card.data.missing_codes = {"1"};
  CHECK(answers(trained, {"a,door\n5,open\n5,shut\n5,Open\n"}) ==
        std::vector<std::string>{"4,2\n"});
  CHECK(same_values(trained.card.missing_codes().at(0), {NAN, NAN, NAN}));
}

TEST_CASE("a gap in time and another group begin a new window", "[core][predict][windows]") {
  using Texts = std::vector<std::string>;
  CHECK(answers(sum_model(), {"time,a\n", "12:00:00,1\n", "12:00:01,2\n", "12:00:02,3\n",
                              "12:30:00,4\n", "12:30:01,5\n", "12:30:02,6\n"}) ==
        Texts{"", "", "", "4,6\n", "", "", "7,15\n"});
  // That the first time between rows was a gap shows when the next is known.
  CHECK(answers(sum_model(), {"time,a\n", "12:00:00,1\n", "12:30:00,2\n", "12:30:01,3\n",
                              "12:30:02,4\n"}) == Texts{"", "", "", "", "5,9\n"});
  TrainedModel grouped = sum_model();
  grouped.card.data.series.group_column = "machine";
  CHECK(answers(grouped, {"machine,a\n", "saw,1\ndrill,10\n", "saw,2\ndrill,20\n", "drill,30\n",
                          "saw,3\n"}) == Texts{"", "", "", "6,drill,60\n", "7,saw,6\n"});
}

TEST_CASE("a table gives the same windows in pieces as whole", "[core][predict][windows]") {
  TrainedModel trained = sum_model(2);
  std::string text = "time,a\n";
  Rng rng(7);
  std::int64_t seconds = 1717156800;
  for (int i = 0; i < 400; ++i) {
    seconds += rng.below(20) == 0 ? 600 : 1;
    text += std::to_string(seconds) + "," + std::to_string(rng.below(100)) + "\n";
  }
  DataSpec spec = trained.card.data;
  spec.target_columns.clear();
  const auto whole = parse_csv(spec, view_bytes(text), "t.csv");
  if (!whole) FAIL(whole.error().message);
  const auto expected = whole->laid_out(0, whole->size()).features();
  for (const std::size_t size : {7U, 100U, 100000U}) {
    const Streamed found(input_settings(trained.card), "-", text_files({{"-", text}}, size, true));
    CHECK(found.values == std::get<std::vector<float>>(expected));
  }
}

TEST_CASE("the card of a model with windows is restored from its metadata",
          "[core][predict][windows]") {
  ModelCard card = sum_model(2).card;
  card.data.series.group_column = "machine";
  card.data.series.gap_s = 2.5;
  card.data.series.dates = DateOrder::MonthFirst;
  card.data.series.time_columns = {"day", "clock"};
  card.data.missing_codes = {"-127", "off"};
  card.data.unreadable_max = 0.25;
  card.data.channels_last = true;
  card.data.outliers = OutlierRule::Keep;
  const auto read = card_from_metadata(to_metadata(card), nullptr);
  if (!read) FAIL(read.error().message);
  CHECK(read->data == card.data);
  CHECK(read->feature_names == card.feature_names);
}

}  // namespace predict_windows_test
}  // namespace signet::test

#include "core/job/job.hpp"
#include "core/job/job_card.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace job_tables_test {

constexpr const char* kForecast = "targets = [\"load\"]\nwindow = { rows = 4 }\n";

Result<Job> job_with(const std::string& data, bool classifies = false) {
  return parse_job(
      "name = \"x\"\n[data]\nformat = \"csv\"\n" + data + "\n[model]\ninput = [8]\n" +
          (classifies
               ? "layers = [{ type = \"dense\", units = 3 }]\n"
               : "loss = \"mean_squared_error\"\nlayers = [{ type = \"dense\", units = 1 }]\n"),
      "x.toml");
}

/// Also checks that the job's text and the model file keep the settings.
DataSpec data_of(const std::string& data, bool classifies = false) {
  const auto job = job_with(data, classifies);
  if (!job) FAIL(job.error().message);
  const auto again = parse_job(canonical_text(*job), "again");
  CHECK((again && *again == *job));
  const auto card = card_from_metadata(to_metadata(model_card(*job)), nullptr);
  const auto is_open = [](const Category& category) { return category.words.empty(); };
  if (std::ranges::any_of(job->data.table.categories, is_open)) return job->data;
  if (!card) FAIL(card.error().message);
  CHECK(card->data.format == "csv");
  CHECK(card->data.series == job->data.series);
  CHECK(card->data.table == job->data.table);
  return job->data;
}

TEST_CASE("a forecast looks ahead by a time or by rows", "[core][job][tables]") {
  const std::string start = kForecast;
  CHECK(data_of(start + "ahead = \"1 day\"\nfeatures = [\"load\"]").series.ahead_ms == 86'400'000);
  CHECK(data_of(start + "ahead = 24").series.ahead_rows == 24);
}

TEST_CASE("only an anomaly job has a share of false alarms, which its model keeps",
          "[core][job][tables]") {
  const std::string alarms = "alarms.false_alarms = 0.002\nname = \"x\"\n";
  const std::string model = "[model]\ninput = [2]\nlayers = [{ type = \"dense\", units = 2 }]\n";
  const auto job = parse_job(alarms + model + "loss = \"reconstruction\"", "x.toml");
  REQUIRE(job);
  CHECK(*parse_job(canonical_text(*job), "again") == *job);
  const auto card = card_from_metadata(to_metadata(model_card(*job)), nullptr);
  REQUIRE(card);
  CHECK(card->false_alarms == 0.002);
  const auto refused = parse_job(alarms + model, "x.toml");
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.contains("only for an anomaly job"));
}

TEST_CASE("a feature can be the logarithm of its column", "[core][job][tables]") {
  const auto job = job_with("targets = [\"y\"]\nfeatures = [\"a\", { log = \"b\" }, \"log(c)\"]");
  REQUIRE(job);
  CHECK(job->data.feature_columns == std::vector<std::string>{"a", "b", "log(c)"});
  CHECK(job->data.table.logarithms == std::vector<std::string>{"b"});
  CHECK(*parse_job(canonical_text(*job), "again") == *job);
  ModelCard card = model_card(*job);
  card.feature_names = {"a", "B", "c", "d", "e", "f", "g", "h"};
  CHECK(card_from_metadata(to_metadata(card), nullptr)->data.table == job->data.table);
  card.feature_names[1] = "i";
  CHECK(card_from_metadata(to_metadata(card), nullptr)
            .error()
            .message.find("must name different features") != std::string::npos);
}

TEST_CASE("logarithms are for the numbers of single rows", "[core][job][tables]") {
  const auto refuses = [](const std::string& data, const char* reason) {
    const auto job = job_with("targets = [\"y\"]\n" + data);
    return !job && job.error().message.find(reason) != std::string::npos;
  };
  const std::string start = "features = [{ log = \"a\" }]\n";
  CHECK(refuses(start + "window = { rows = 4 }", "only for classifiers and regressions"));
  CHECK(refuses(start + "categories = [\"a\"]", "'a', which is no column of numbers"));
  CHECK(refuses(start + "[privacy]\nepsilon = 3", "privacy.ranges cannot scale logarithms"));
  CHECK(refuses("features = [\"a\", { log = \"a\" }]", "names 'a' twice"));
  CHECK(refuses("features = [{ root = \"a\" }]", "data.features[0]: is a table"));
}

TEST_CASE("changes need a forecast of each row", "[core][job][tables]") {
  const auto error_of = [](const std::string& data) {
    const auto job = job_with("targets = [\"load\"]\n" + data);
    return job ? "" : job.error().message;
  };
  const std::string changes = "derive = \"changes\"\n";
  CHECK(error_of(changes + "ahead = 2\nwindow = { rows = 3 }\nrow_interval = \"1h\"").empty());
  CHECK(error_of(changes + "window = { rows = 3 }").find("add data.ahead") != std::string::npos);
  CHECK(
      error_of(changes + "ahead = 2\nwindow = { rows = 3, step = 2 }").find("must have step = 1") !=
      std::string::npos);
  CHECK(error_of(R"(row_interval = "1h")").find("without data.window") != std::string::npos);
}

TEST_CASE("a job describes logs as they are", "[core][job][tables]") {
  const DataSpec data = data_of(
      "label_from = \"folder\"\nheader = [\"t\", \"who\", \"what\"]\ninterval = \"300s\"\ngap_s = "
      "900\n"
      "sensor_column = \"who\"\nvalue_column = \"what\"\n"
      "[data.categories]\nwind = [\"S\", \"N\"]\n\"a.b\" = [\"\\\"\"]",
      true);
  CHECK(data.table == TableSpec{{{"a.b", {"\""}}, {"wind", {"S", "N"}}},
                                {"t", "who", "what"},
                                LabelSource::Folder,
                                300'000,
                                {"who"},
                                "what"});
  CHECK(data.gathers_classes);
  const std::string start = kForecast;
  CHECK(data_of(start + "categories = [\"b\", \"a\"]").table.categories ==
        std::vector<Category>{{"a"}, {"b"}});
  CHECK(data_of(start + "categories = { a = [], b = [\"x\"] }").table.categories ==
        std::vector<Category>{{"a"}, {"b", {"x"}}});
}

TEST_CASE("settings of tables that cannot work are refused with a remedy", "[core][job][tables]") {
  const std::string start = kForecast;
  std::string words = "\"w\"";
  for (std::size_t i = 0; i < kCategoryWordsMax; ++i) words += ", \"" + std::to_string(i) + "\"";
  const auto check = [](const Result<Job>& job, const std::string& part) {
    REQUIRE_FALSE(job);
    INFO(job.error().message);
    CHECK(job.error().message.find(part) != std::string::npos);
  };
  check(job_with(start + "ahead = \"soon\""), "data.ahead: is 'soon'; allowed: a time such as");
  check(job_with("targets = [\"load\"]\nahead = 1"), "a forecast needs data.window");
  check(job_with("classes = 3\nlabel = \"y\"\nahead = 1", true), "a forecast needs data.targets");
  check(job_with(start + "ahead = \"90s\"\ninterval = \"1min\""), "a multiple of data.interval");
  check(job_with(start + "interval = \"5\""), "data.interval");
  check(job_with(start + "value_column = \"v\""), "but data.interval is missing");
  check(job_with(start + "categories = [\"load\"]"), "'load', which is also in data.targets");
  check(job_with(start + "categories = { a = [" + words + "] }"),
        "has 257 words; allowed: at most 256");
  check(job_with(start + "categories = { a = [\"\"] }"), "a word of 1 to 128 bytes");
  check(job_with(start + "label_from = \"file\""), "uses labels: leave data.label_from out");
  check(job_with("label = \"y\"\nlabel_from = \"file\"", true), "leave one of them out");
}

TEST_CASE("a model that needs new steps has a format that earlier versions refuse",
          "[core][job][tables]") {
  const auto metadata_of = [](const std::string& data) {
    const auto job = job_with(kForecast + data);
    REQUIRE(job);
    return to_metadata(model_card(*job));
  };
  const auto has_format = [&](const std::string& data, const std::string& format) {
    return std::ranges::count(metadata_of(data), Metadata::value_type("data_format", format)) == 1;
  };
  CHECK(has_format("header = [\"load\"]", "csv"));
  for (const char* data : {"ahead = 1", "interval = \"1h\"", "categories = { a = [\"x\"] }"})
    CHECK(has_format(data, "table"));
  for (const auto& [key, value] : Metadata{{"ahead", "soon"},
                                           {"ahead", "1h"},
                                           {"interval", "0s"},
                                           {"categories", "[]"},
                                           {"categories", R"({"a": [1]})"}}) {
    Metadata damaged = metadata_of("ahead = 1");
    damaged.emplace_back(key, value);
    const auto card = card_from_metadata(damaged, nullptr);
    REQUIRE_FALSE(card);
    CHECK(card.error().message.find(key + ": ") != std::string::npos);
  }
}

}  // namespace job_tables_test
}  // namespace signet

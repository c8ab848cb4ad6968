#include <cmath>
#include <string>
#include <vector>

#include "core/job/job.hpp"
#include "core/job/open_sizes.hpp"
#include "core/job/privacy_plan.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace job_privacy_test {

constexpr const char* kLabels = "data.label = \"state\"\ndata.classes = [\"off\", \"on\"]\n";
constexpr const char* kRanges = "privacy.ranges = { heat = [0, 30], co2 = [400, 1600] }\n";
constexpr const char* kDense = "model.layers = [{ type = \"dense\" }]\n";

Result<Job> private_job(const std::string& format, const std::string& lines) {
  return parse_job("name = \"p\"\nprivacy.epsilon = 3\ndata.format = \"" + format + "\"\n" + lines,
                   "job.toml");
}

std::string error_of(const Result<Job>& job) {
  return job ? "" : job.error().message;
}

TEST_CASE("the ranges of a private job give its columns, sizes and normalisation", "[job]") {
  const auto job = private_job("csv", std::string(kLabels) + kRanges + kDense +
                                          "data.categories = { wind = [\"N\", \"S\"] }\n");
  REQUIRE(error_of(job).empty());
  CHECK_FALSE(has_open_sizes(*job));
  CHECK(job->model.input == std::vector<std::size_t>{4});
  CHECK(job->feedback == FeedbackKind::Carry);
  CHECK(job->data.outliers == OutlierRule::Keep);
  const Normalisation scales = private_normalisation(*job);
  CHECK(scales.columns == std::vector<std::string>{"co2", "heat", "wind=N", "wind=S"});
  CHECK(scales.mean == std::vector<float>{1000, 15, 0, 0});
  CHECK(std::abs(scales.deviation.at(0) - 346.41F) < 0.01F);
  CHECK(scales.deviation.at(2) == 1);
  CHECK(*parse_job(canonical_text(*job), "saved") == *job);
}

TEST_CASE("a private forecast normalises its target, and sounds need no range", "[job]") {
  const auto forecast =
      private_job("csv", std::string(kRanges) + kDense +
                             "model.loss = \"mean_squared_error\"\ndata.targets = [\"heat\"]\n"
                             "data.window = { rows = 3, step = 5 }\ndata.ahead = 2\n");
  REQUIRE(error_of(forecast).empty());
  CHECK(forecast->model.input == std::vector<std::size_t>{6});
  CHECK(private_normalisation(*forecast).target_mean == std::vector<float>{15});
  const auto sound = private_job("audio", std::string("data.classes = [\"a\", \"b\"]\n") + kDense);
  REQUIRE(error_of(sound).empty());
  CHECK(sound->model.input == std::vector<std::size_t>{std::size_t{32} * 49});
  CHECK(private_normalisation(*sound).mean == std::vector<float>{-6});
}

TEST_CASE("a private job refuses what its guarantee would not cover", "[job]") {
  const std::string table = std::string(kLabels) + kRanges + kDense;
  const auto refused = [](const char* format, const std::string& lines, const std::string& key) {
    const std::string error = error_of(private_job(format, lines));
    CAPTURE(lines, error);
    CHECK(error.find(key + ": ") != std::string::npos);
    CHECK(error.find("with privacy.epsilon") != std::string::npos);
  };
  for (const std::string line :
       {"evaluate.holdout = 0.1", "data.window = { rows = 4, step = 3 }",
        "data.interval = \"5min\"", "data.categories = [\"wind\"]", "data.normalise = \"board\"",
        "data.outliers = \"replace\"", "training.balance_classes = \"yes\"",
        "training.weight_decay = 0.1", "vote.feedback = \"none\"", "rate.smoothness = \"secant\"",
        "rate.controller = \"paper\"", "rate.horizon = \"open\"", "stop.rounds = 10000001"})
    refused("csv", table + line + "\n", line.substr(0, line.find(' ')));
  refused("csv", std::string("data.label = \"state\"\n") + kRanges + kDense, "data.classes");
  refused("csv", std::string(kLabels) + kDense, "privacy.ranges");
  refused("csv", table + "data.features = [\"heat\", \"light\"]\n", "privacy.ranges");
  refused("csv", std::string(kLabels) + kDense + "privacy.ranges = [0, 1]\n", "data.features");
  refused(
      "csv",
      std::string(kLabels) + kRanges +
          R"(model.layers = [{ type = "dense", units = 3 }, { type = "dense", trainable = "local" }])",
      "model.layers");
  refused("idx", std::string("data.classes = 2\n") + kDense, "model.input");
  refused("npy", std::string("data.classes = 2\nmodel.input = [3]\n") + kDense, "privacy.ranges");
  refused("audio",
          std::string("data.classes = [\"a\", \"b\"]\ndata.sound = { step_s = 0.5 }\n") + kDense,
          "data.sound");
  refused("idx", "model.type = \"external\"\nmodel.parameters = 9\n", "model.type");
}

TEST_CASE("privacy settings without an epsilon are an error, and the rounds cannot change",
          "[job]") {
  const std::string text =
      std::string("name = \"p\"\ndata.classes = 2\nmodel.input = [3]\n") + kDense;
  CHECK(error_of(parse_job(text + "privacy.delta = 1e-6\n", "job")).find("not private") !=
        std::string::npos);
  const Job job = *parse_job(text + "privacy.epsilon = 1\n", "job");
  const Job longer = *with_overrides(job, {{}, {}, 2000});
  Job patient = job;
  patient.stop.patience = 3;
  CHECK(check_test_data(patient, false)
            .error()
            .message.ends_with("give --data, or remove these keys"));
  CHECK(changed_keys(job, longer) == std::vector<std::string>{"stop.rounds"});
  const PrivacyPlan plan = privacy_plan(longer).value_or(PrivacyPlan());
  CHECK(plan.mechanism.sample_rate == 0.02);
  CHECK(plan.epsilon_after(0) == 0);
  CHECK(plan.epsilon_after(2000) > 0.998);
  CHECK(plan.epsilon_after(5000) <= 1);
}

}  // namespace job_privacy_test
}  // namespace signet

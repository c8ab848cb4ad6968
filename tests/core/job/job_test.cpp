#include "core/job/job.hpp"

#include <string>
#include <vector>

#include "core/job/vote_method.hpp"
#include "tests/core/config/source_tree.hpp"
#include "tests/core/job/some_jobs.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace job_test {

Error error_of(const std::string& text) {
  const auto job = parse_job(text, "jobs/x.toml");
  INFO(text);
  REQUIRE_FALSE(job);
  return job.error();
}

/// The smallest job with `lines` after it, which begin at line 4.
Error error_after_smallest(const std::string& lines) {
  return error_of(test::smallest_job() + lines);
}

/// A contradiction: its kind and all of its text.
void check_contradiction(const std::string& lines, const std::string& message) {
  const auto error = error_after_smallest(lines);
  CHECK(error.kind == ErrorKind::Mismatch);
  CHECK(error.message == message);
}

}  // namespace job_test

using job_test::check_contradiction;
using job_test::error_after_smallest;
using job_test::error_of;

TEST_CASE("an external model's batch has two parts, unless its saved run has more", "[core][job]") {
  const std::string text = "name = 'x'\nmodel = { type = 'external', parameters = 5 }\n";
  const Job usual = *parse_job(text, "x.toml");
  const Job four = *parse_job(text + "training.micro_batches = 4", "x.toml");
  CHECK(usual.training.micro_batches == 2);
  CHECK(four.training.micro_batches == 4);
  CHECK(parse_job(test::smallest_job(), "x.toml")->training.micro_batches == 4);
  CHECK(parse_job(canonical_text(usual), "saved")->training.micro_batches == 2);
  CHECK(changed_keys(four, continued(usual, four)).empty());
  CHECK(changed_keys(usual, continued(four, usual)) ==
        std::vector<std::string>{"training.micro_batches"});
}

TEST_CASE("reconstructions and external models are not adapted", "[core][job]") {
  const auto message = [](const std::string& model) {
    return error_of("name = \"x\"\ntraining.adapt = \"yes\"\n" + model).message;
  };
  CHECK(message(
            R"(model = { input = [2], loss = "reconstruction", layers = [{ type = "dense" }] })") ==
        "jobs/x.toml:2: training.adapt: is \"yes\", which would cause more false alarms with "
        "model.loss = \"reconstruction\": leave training.adapt out");
  CHECK(message(R"(model = { type = "external", parameters = 5 })") ==
        "jobs/x.toml:2: training.adapt: is \"yes\", but agents cannot train a copy of an external "
        "model: leave training.adapt out");
}

TEST_CASE("true and false give the same canonical text as yes and no", "[core][job]") {
  const auto canonical = [](const std::string& key, const std::string& value) {
    const auto job = parse_job(key + " = " + value + R"(
name = "x"
data.format = "csv"
data.label = "state"
data.classes = 2
data.interval = "5min"
evaluate.holdout = 0.1
model = { input = [2], layers = [{ type = "dense", units = 2 }] })",
                               "x.toml");
    if (!job) FAIL(job.error().message);
    return canonical_text(*job);
  };
  for (const char* key :
       {"data.resample", "training.adapt", "training.balance_classes", "stop.early"}) {
    INFO(key);
    CHECK(canonical(key, "true").find(std::string(key) + " = \"yes\"\n") != std::string::npos);
    CHECK(canonical(key, "true") == canonical(key, "\"yes\""));
    CHECK(canonical(key, "false") == canonical(key, "\"no\""));
  }
  CHECK(error_of("data.format = true").message.find("data.format: is a boolean; expected a") !=
        std::string::npos);
}

TEST_CASE("a minimal job has all defaults", "[core][job]") {
  const auto job = parse_job(test::smallest_job(), "x.toml");
  REQUIRE(job);
  CHECK(job->name == "x");
  CHECK(job->seed == 1);
  CHECK(job->data.format == "idx");
  CHECK(job->data.classes == 2);
  CHECK(job->normalise == Normalise::All);
  CHECK(job->training == TrainingSpec{});
  CHECK(vote_method(*job).local_steps == 1);
  CHECK(job->distribution == Distribution::Auto);
  CHECK(job->tie == TieRule::Random);
  CHECK(job->rate == RateSpec{});
  CHECK(job->round == RoundSpec{});
  CHECK(job->stop == StopSpec{});
  CHECK(job->state == StateSpec{});
  CHECK(job->evaluate == EvaluateSpec{});
}

TEST_CASE("the job for agents has the number of local steps, so that versions cannot differ",
          "[core][job]") {
  const auto job = parse_job(test::smallest_job() + "vote.feedback = 'rotated'\n", "x.toml");
  REQUIRE(job);
  CHECK(canonical_text_for_run(*job).find("training.local_steps = 10\n") != std::string::npos);
}

TEST_CASE("a change of data.distribution shows as that key alone", "[core][job]") {
  const Job equal = *parse_job(test::smallest_job() + "data.distribution = 'equal'\n", "x.toml");
  CHECK(changed_keys(*parse_job(test::smallest_job(), "x.toml"), equal) ==
        std::vector<std::string>{"data.distribution"});
}

TEST_CASE("a job without data.distribution is auto, unless a key belongs to another rule",
          "[core][job]") {
  const auto with = [](const std::string& lines) {
    return *parse_job(test::smallest_job() + lines, "x.toml");
  };
  const auto chooses_rule = [](const Job& job) {
    return vote_method(job).rule == RuleKind::MajorityThenCarry;
  };
  CHECK(chooses_rule(with("")));
  CHECK(chooses_rule(*parse_job(canonical_text(with("training.weight_decay = 0")), "saved")));
  for (const char* line :
       {"training.zero = 'abstain'", "vote.tie = 'hold'", "vote.weights = 'mismatch'",
        "vote.feedback = 'none'", "rate.controller = 'paper'", "rate.smoothness = 'secant'"}) {
    INFO(line);
    CHECK(with(line).distribution == Distribution::Equal);
  }
  const Job plain = with("data.distribution = 'auto'\nvote.feedback = 'none'");
  CHECK_FALSE(chooses_rule(*parse_job(canonical_text(plain), "saved")));
  // A saved run keeps its rule.
  const Job saved = *parse_job(canonical_text(with("data.distribution = 'equal'")), "saved");
  CHECK_FALSE(chooses_rule(continued(with(""), saved)));
  CHECK(changed_keys(saved, continued(with(""), saved)).empty());
}

TEST_CASE("votes with a carry are refused with learned weights or abstentions", "[core][job]") {
  const std::string carry = "vote.feedback = 'carry'\n";
  CHECK(job_test::error_after_smallest(carry + "vote.weights = 'mismatch'")
            .message.ends_with("use \"equal\""));
  CHECK(job_test::error_after_smallest(carry + "training.zero = 'abstain'")
            .message.ends_with("use \"random\""));
}

TEST_CASE("the outputs of the model follow from its loss and the data", "[core][job]") {
  const std::string layers = "model.layers = [{ type = \"dense\", units = 2 }]\nname = \"x\"\n";
  const auto softmax = parse_job(layers + "data.classes = 7\nmodel.input = [4]\n", "x.toml");
  REQUIRE(softmax);
  CHECK(softmax->model.outputs == 7);
  CHECK(softmax->data.input == std::vector<std::size_t>{4});
  const auto squared = parse_job(layers +
                                     "data.format = \"csv\"\ndata.targets = [\"a\", \"b\"]\n"
                                     "model.input = [4]\nmodel.loss = \"mean_squared_error\"\n",
                                 "x.toml");
  REQUIRE(squared);
  CHECK(squared->model.outputs == 2);
  const auto autoencoder =
      parse_job(layers + "model.input = [3, 5, 7]\nmodel.loss = \"reconstruction\"\n", "x.toml");
  REQUIRE(autoencoder);
  CHECK(autoencoder->model.outputs == 105);
}

TEST_CASE("every key of a job reaches its field", "[core][job]") {
  const auto job = parse_job(test::unusual_job(), "x.toml");
  REQUIRE(job);
  CHECK(job->name == "unusual");
  CHECK(job->seed == 9223372036854775807ULL);
  CHECK(job->data.format == "csv");
  CHECK(job->data.classes == 3);
  CHECK(job->data.label_column == "species");
  CHECK(job->data.ignored_columns == std::vector<std::string>{"time", "a \"b\" \\ c"});
  CHECK(job->normalise == Normalise::Feature);
  CHECK(job->model.input == std::vector<std::size_t>{2, 12, 10});
  CHECK(job->start == "models/last month.safetensors");
  CHECK(job->training ==
        TrainingSpec{100, 5, 0.1, ZeroRule::Abstain, 1, 0.30000000000000004, false, {}});
  CHECK(job->distribution == Distribution::Equal);
  CHECK(job->tie == TieRule::Previous);
  CHECK(job->rate == RateSpec{ControllerKind::InverseSqrt, 0.30000000000000004, 1234.5,
                              Statistic::Cross, Horizon::Open});
  CHECK(job->round.agents == 9);
  CHECK(job->round.quorum == 5);
  CHECK(job->round.deadline_min == std::chrono::milliseconds(250));
  CHECK(job->round.deadline_max == std::chrono::seconds(90));
  CHECK(job->round.heartbeat == std::chrono::milliseconds(500));
  CHECK(job->round.silence == std::chrono::microseconds(7500001));
  CHECK(job->round.rejoin == std::chrono::seconds(0));
  CHECK(job->stop == StopSpec{77, 0.875, 6, std::chrono::seconds(3600)});
  CHECK(job->state == StateSpec{3, Durability::Snapshot});
  CHECK(job->evaluate == EvaluateSpec{11});
}

TEST_CASE("classes are a number, names, or gathered", "[core][job]") {
  const auto with = [](const std::string& classes) {
    const std::string text =
        "name = \"x\"\ndata.format = \"csv\"\ndata.label = \"c\"\ndata.classes = " + classes +
        "\nmodel.input = [4]\nmodel.layers = [{ type = \"dense\", units = 3 }]\n";
    const auto job = parse_job(text, "x.toml");
    if (!job) FAIL(job.error().message);
    CHECK(*parse_job(canonical_text(*job), "canonical") == *job);
    return *job;
  };
  CHECK(with("3").data.class_names.empty());
  const Job named = with("[\"off\", \"on\", \"jammed\"]");
  CHECK(named.data.classes == 3);
  CHECK(named.data.class_names == std::vector<std::string>{"off", "on", "jammed"});
  const Job gathered = with("\"gather\"");
  CHECK(gathered.data.gathers_classes);
  CHECK(gathered.data.classes == 3);
  CHECK(gathered.model.outputs == 3);
}

TEST_CASE("normalisation follows from the format, and a saved run keeps its own", "[core][job]") {
  const auto with = [](const std::string& format, const std::string& input) {
    return *parse_job("name = \"x\"\ndata.classes = 2\n" + format + "model.input = " + input +
                          "\nmodel.layers = [{ type = \"flatten\" }, { type = \"dense\", units = "
                          "2 }]\n",
                      "x.toml");
  };
  const std::string csv = "data.format = \"csv\"\ndata.label = \"c\"\n";
  const Job table = with(csv, "[4]");
  CHECK(table.normalise == Normalise::Feature);
  CHECK(with("data.format = \"npy\"\n", "[4]").normalise == Normalise::Feature);
  CHECK(with("data.format = \"npy\"\n", "[1, 2, 2]").normalise == Normalise::All);
  CHECK(with("", "[4]").normalise == Normalise::All);

  // A run that an older version began has its default in its job's text.
  const Job begun = with(csv + "data.normalise = \"all\"\n", "[4]");
  CHECK(continued(table, begun).normalise == Normalise::All);
  CHECK(canonical_text(continued(table, begun)) == canonical_text(begun));
  CHECK(continued(begun, table).normalise == Normalise::All);
}

TEST_CASE("a misspelt key of a job names the nearest of all tables", "[core][job]") {
  const auto error = error_after_smallest("[training]\nbacth = 64\n");
  CHECK(error.kind == ErrorKind::Malformed);
  CHECK(error.message ==
        "jobs/x.toml:6: training.bacth: unknown key; did you mean training.batch?");
  CHECK(error_after_smallest("momentum = 0.5\n").message ==
        "jobs/x.toml:5: momentum: unknown key; did you mean training.momentum?");
}

TEST_CASE("errors for wrong values of a job name the allowed ones", "[core][job]") {
  CHECK(error_after_smallest("training.batch = 0\n").message ==
        "jobs/x.toml:5: training.batch: is 0; allowed: 1 to 65536 samples");
  CHECK(error_after_smallest("training.batch = \"64\"\n").message ==
        "jobs/x.toml:5: training.batch: is a string; expected an integer");
  CHECK(error_after_smallest("rate.controller = \"gaurded\"\n").message ==
        "jobs/x.toml:5: rate.controller: is 'gaurded'; allowed: guarded, paper, fixed, "
        "inverse_sqrt, cosine; did you mean guarded?");
  CHECK(error_after_smallest("training.micro_batches = 1\n").message ==
        "jobs/x.toml:5: training.micro_batches: is 1; allowed: 2 to 127 parts");
  CHECK(error_after_smallest("training.batch = 256\ntraining.micro_batches = 128\n").message ==
        "jobs/x.toml:6: training.micro_batches: is 128; allowed: 2 to 127 parts");
  CHECK(error_after_smallest("round.agents = 65536\n").message ==
        "jobs/x.toml:5: round.agents: is 65536; allowed: 1 to 65535 agents");
  CHECK(error_after_smallest("training.momentum = 1\n").message ==
        "jobs/x.toml:5: training.momentum: is 1; allowed: 0 to below 1");
  CHECK(error_after_smallest("seed = -1\n").message ==
        "jobs/x.toml:5: seed: is -1; allowed: 0 to 9223372036854775807");
  CHECK(error_after_smallest("stop.target_accuracy = nan\n").message ==
        "jobs/x.toml:5: stop.target_accuracy: is not a finite number; allowed: above 0 to 1");
  CHECK(error_after_smallest("rate.smoothness = \"dimensions\"\n").message ==
        "jobs/x.toml:5: rate.smoothness: is 'dimensions'; allowed: dimension, secant, or a number; "
        "did you "
        "mean dimension?");
  CHECK(error_after_smallest("rate.smoothness = 0\n").message ==
        "jobs/x.toml:5: rate.smoothness: is 0; allowed: above 0 to 1e+18");
  // Too large for any integer of TOML.
  const auto overflow = error_after_smallest("seed = 9223372036854775808\n").message;
  CHECK(overflow.rfind("jobs/x.toml:5:", 0) == 0);
  CHECK(overflow.find("TOML syntax: ") != std::string::npos);
}

TEST_CASE("the shape of a sample is one to three sizes, and not too large", "[core][job]") {
  const std::string rest =
      "name = \"x\"\ndata.classes = 2\nmodel.layers = [{ type = \"dense\", units = 2 }]\n";
  CHECK(error_of(rest + "model.input = [1, 1, 28, 28]\n").message ==
        "jobs/x.toml:4: model.input: has 4 sizes; allowed: 1 ([features]), 2 ([channels, length]) "
        "or 3 ([channels, height, width])");
  CHECK(error_of(rest + "model.input = [1, 0, 28]\n").message ==
        "jobs/x.toml:4: model.input[1]: is 0; allowed: 1 to 65536 values");
  CHECK(error_of(rest + "model.input = [65536, 65536, 65536]\n").message ==
        "jobs/x.toml:4: model.input: is 281474976710656 values in all; allowed: 1 to 16777216 "
        "values");
  CHECK(error_of(rest + "model.input = 784\n").message ==
        "jobs/x.toml:4: model.input: is an integer; expected a list of integers");
}

TEST_CASE("an empty job file is refused with all required keys", "[core][job]") {
  const auto error = error_of("");
  CHECK(error.kind == ErrorKind::Malformed);
  for (const char* key : {"name", "model.layers"}) {
    INFO(error.message);
    CHECK(error.message.find("jobs/x.toml: " + std::string(key) + ": is missing; example: ") !=
          std::string::npos);
  }
}

TEST_CASE("a smoothness by secant is for rates that divide by it", "[core][job]") {
  const std::string secant = "[rate]\nsmoothness = \"secant\"\n";
  CHECK(error_after_smallest(secant + "controller = \"fixed\"\nvalue = 0.1\n").message ==
        "jobs/x.toml:6: rate.smoothness: is \"secant\", which has no effect here: only "
        "rate.controller "
        "= \"guarded\" and \"paper\" use the smoothness");
}

TEST_CASE("all errors of a job file are reported together", "[core][job]") {
  const auto error =
      error_after_smallest("[training]\nbatch = 2\n[round]\nquorum = 5\n[vote]\nties = \"hold\"\n");
  CHECK(error.kind == ErrorKind::Malformed);
  CHECK(error.message ==
        "jobs/x.toml:6: training.micro_batches: is 4, more than training.batch = 2: each part "
        "needs a sample\njobs/x.toml:8: round.quorum: is 5, more than round.agents = 4: no round "
        "could ever finish\njobs/x.toml:10: vote.ties: unknown key; did you mean vote.tie?");
}

TEST_CASE("classes and their label must fit the loss and the format", "[core][job]") {
  const std::string rest =
      "name = \"x\"\nmodel.input = [4]\nmodel.layers = [{ type = \"dense\", units = 2 }]\n";
  auto error = error_of(rest);
  CHECK(error.kind == ErrorKind::Mismatch);
  CHECK(error.message ==
        "jobs/x.toml: data.classes: is 0, but model.loss = \"softmax_cross_entropy\" needs 2 or "
        "more: set data.classes to the number of labels");
  CHECK(
      error_of(rest + "data.classes = 1\n").message.rfind("jobs/x.toml:4: data.classes: is 1", 0) ==
      0);
  CHECK(error_of(rest + "data.classes = 3\nmodel.loss = \"reconstruction\"\n").message ==
        "jobs/x.toml:4: data.classes: is 3, but only model.loss = \"softmax_cross_entropy\" uses "
        "classes: leave data.classes out");
  check_contradiction("data.format = \"csv\"\n",
                      "jobs/x.toml:5: data.label: is missing, but data.format = \"csv\" with "
                      "classes needs the label's column");
  check_contradiction("data.label = \"y\"\n",
                      "jobs/x.toml:5: data.label: names a column, but data.format = \"idx\" has no "
                      "columns: leave data.label out, or set data.format = \"csv\"");
}

TEST_CASE("targets and ignored columns must fit the loss and the format", "[core][job]") {
  const std::string rest =
      "name = \"x\"\nmodel.input = [4]\nmodel.layers = [{ type = \"dense\", units = 2 }]\n"
      "model.loss = \"mean_squared_error\"\n";
  CHECK(error_of(rest + "data.format = \"npy\"\n").message ==
        "jobs/x.toml:4: data.targets: is missing, but model.loss = \"mean_squared_error\" needs "
        "the columns to predict");
  CHECK(error_of(rest + "data.targets = [\"a\"]\n").message ==
        "jobs/x.toml:4: data.format: is idx, which has labels only, but model.loss = "
        "\"mean_squared_error\" needs targets: use csv or npy");
  CHECK(error_of(rest + "data.format = \"csv\"\ndata.targets = [\"a\"]\ndata.ignore = [\"a\"]\n")
            .message ==
        "jobs/x.toml:7: data.ignore: names 'a', which is also the label or a target");
  check_contradiction(
      "data.targets = [\"a\"]\n",
      "jobs/x.toml:5: data.targets: is given, but only model.loss = "
      "\"mean_squared_error\" or \"mean_absolute_error\" predicts targets: leave data.targets out");
  check_contradiction("data.ignore = [\"a\"]\n",
                      "jobs/x.toml:5: data.ignore: is given, but only data.format = \"csv\" uses "
                      "it: leave it out");
}

TEST_CASE("a rate's value is needed by fixed and cosine, optional for inverse_sqrt, else refused",
          "[core][job]") {
  check_contradiction("rate.controller = \"fixed\"\n",
                      "jobs/x.toml:5: rate.value: is missing, but rate.controller = \"fixed\" "
                      "needs a learning rate, such as 0.0003");
  check_contradiction("rate.controller = \"cosine\"\n",
                      "jobs/x.toml:5: rate.value: is missing, but rate.controller = \"cosine\" "
                      "needs a learning rate, such as 0.0003");
  for (const std::string controller : {"guarded", "paper"})
    check_contradiction(
        "rate.value = 0.1\nrate.controller = \"" + controller + "\"\n",
        "jobs/x.toml:5: rate.value: is given, but only rate.controller = \"fixed\", "
        "\"cosine\" and \"inverse_sqrt\" use it: leave it out");
  const auto plain =
      parse_job(test::smallest_job() + "rate.controller = \"inverse_sqrt\"\n", "x.toml");
  REQUIRE(plain);
  CHECK(plain->rate.value == 1);
  const auto fixed = parse_job(
      test::smallest_job() + "rate.controller = \"fixed\"\nrate.value = 3e-4\n", "x.toml");
  REQUIRE(fixed);
  CHECK(fixed->rate.value == 3e-4);
}

TEST_CASE("features of their own are refused where their figures would not fit a message",
          "[core][job]") {
  const auto job_with = [](const std::string& normalise) {
    return "name = \"x\"\nmodel.input = [64, 64, 64]\n"
           "model.layers = [{ type = \"flatten\" }, { type = \"dense\", units = 2 }]\n"
           "data.classes = 2\ndata.normalise = \"" +
           normalise + "\"\n";
  };
  CHECK(parse_job(job_with("all"), "x.toml"));
  const auto error = error_of(job_with("feature"));
  CHECK(error.message.find(
            "data.normalise: is \"feature\", which is for at most 250000 features, and "
            "model.input has 262144: use \"all\"") != std::string::npos);
}

TEST_CASE("weighted votes are refused for more agents than can be compared", "[core][job]") {
  check_contradiction(
      "vote.weights = \"mismatch\"\nround.agents = 1001\n",
      "jobs/x.toml:5: vote.weights: is \"mismatch\", which is for at most 1000 agents, "
      "and round.agents is 1001: use \"equal\"");
}

TEST_CASE("waits that contradict each other are refused", "[core][job]") {
  check_contradiction("round.deadline_min_s = 3\nround.deadline_max_s = 2.5\n",
                      "jobs/x.toml:5: round.deadline_min_s: is 3 s, more than round.deadline_max_s "
                      "= 2.5 s");
  check_contradiction(
      "round.silence_s = 1\n",
      "jobs/x.toml:5: round.silence_s: is 1 s; it must be at least twice round.heartbeat_s "
      "= 1 s, or healthy agents are dropped");
  // Beats come up to a quarter later than they are told to.
  check_contradiction(
      "round.heartbeat_s = 10\nround.silence_s = 11\n",
      "jobs/x.toml:6: round.silence_s: is 11 s; it must be at least twice round.heartbeat_s "
      "= 10 s, or healthy agents are dropped");
}

TEST_CASE("stopping by accuracy needs a loss and evaluations that give one", "[core][job]") {
  check_contradiction("evaluate.every = 0\nstop.patience = 3\n",
                      "jobs/x.toml:6: stop.patience: is given, but evaluate.every = 0 measures the "
                      "accuracy only at the end: set evaluate.every to 1 or more");
  const auto error = error_of(
      "name = \"x\"\nmodel.input = [4]\nmodel.layers = [{ type = \"dense\", units = 4 }]\n"
      "model.loss = \"reconstruction\"\nstop.target_accuracy = 0.5\n");
  CHECK(error.message ==
        "jobs/x.toml:5: stop.target_accuracy: is given, but accuracy is measured only with "
        "model.loss = \"softmax_cross_entropy\": leave stop.target_accuracy out");
}

TEST_CASE("overrides obey the bounds and the rules of the file", "[core][job]") {
  const auto job = parse_job(test::smallest_job() + "round.quorum = 3\n", "x.toml");
  REQUIRE(job);
  const auto changed = with_overrides(*job, {8, 0, 12});
  REQUIRE(changed);
  CHECK(changed->round.agents == 8);
  CHECK(changed->seed == 0);
  CHECK(changed->stop.rounds == 12);
  const auto same = with_overrides(*job, {});
  REQUIRE(same);
  CHECK(*same == *job);

  const JobOverrides wrong{0, -1, 0};
  const std::string message =
      "--agents: is 0; allowed: 1 to 65535 agents\n"
      "--seed: is -1; allowed: 0 to 9223372036854775807\n"
      "--rounds: is 0; allowed: 1 to 1000000000000 rounds";
  const auto checked = check_overrides(wrong);
  REQUIRE_FALSE(checked);
  CHECK(checked.error().message == message);
  const auto refused = with_overrides(*job, wrong);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().kind == ErrorKind::Malformed);
  CHECK(refused.error().message == message);

  CHECK(check_overrides({2, {}, {}}));
  const auto contradiction = with_overrides(*job, {2, {}, {}});
  REQUIRE_FALSE(contradiction);
  CHECK(contradiction.error().kind == ErrorKind::Mismatch);
  CHECK(contradiction.error().message ==
        "job with command-line overrides: round.quorum: is 3, more than round.agents = 2: no round "
        "could ever finish");
}

}  // namespace signet

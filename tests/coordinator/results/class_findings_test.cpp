#include "coordinator/results/class_findings.hpp"

#include "tests/support/catch.hpp"

namespace signet::class_findings_test {

/// Two boards hold out 10,000 normal rows.
Quality findings(const ClassRecall& clog, ClassMistakes held_out, const Job& job = {}) {
  const Coverage model{.boards = 2,
                       .classes = {{"normal", 1.0, {"a", "b"}}, clog},
                       .mistakes = {{10'000, 3}, held_out}};
  Quality quality;
  add_class_findings(job, model, quality);
  add_class_findings(job, model, quality);  // as after a restart
  return quality;
}

TEST_CASE("the weakest class is measured on trained rows unless ten are held out",
          "[coordinator][results]") {
  const Quality trained = findings({"clog", 1.0}, {9, 9}), held = findings({"clog", 1.0}, {10, 2});
  CHECK(trained.weakest.name == "clog");
  CHECK(trained.weakest.recall == 1.0);
  CHECK(trained.weakest.on_trained_rows);
  CHECK(held.weakest.recall.value_or(0) == Approx(0.8));
  CHECK_FALSE(held.weakest.on_trained_rows);
  CHECK(trained.warnings.size() + held.warnings.size() == 0);
  CHECK(findings({"clog"}, {}).weakest.name == "normal");
}

TEST_CASE("a model is blind if it has learned none of the measured faults",
          "[coordinator][results]") {
  const auto is_blind = [](std::optional<double> clog, std::optional<double> leak,
                           const char* normal_class = "normal") {
    Job job;
    job.data.normal_class = normal_class;
    return finds_no_fault(job, {.boards = 2,
                                .classes = {{"normal", 1.0}, {"clog", clog}, {"leak", leak}},
                                .mistakes = {{10'000, 50}, {}, {}}});
  };
  CHECK(is_blind(0, 0));
  CHECK(is_blind(0.005, std::nullopt));  // It names normal rows as often.
  CHECK_FALSE(is_blind(0, 0.05));
  CHECK_FALSE(is_blind(std::nullopt, std::nullopt));
  CHECK_FALSE(is_blind(0, 0, ""));
}

/// Three boards have all classes, and hold out these samples of them.
Coverage coverage_of(const std::vector<ClassMistakes>& held_out) {
  Coverage model{.boards = 3, .mistakes = held_out};
  for (const char* name : {"idle", "ok", "leak"})
    model.classes.push_back({name, 1.0, {"a", "b", "c"}, 3, 3});
  return model;
}

Quality findings_in(const Coverage& model, const std::string& normal_class = "") {
  Job job;
  job.data.normal_class = normal_class;
  Quality quality;
  add_class_findings(job, model, quality);
  return quality;
}

TEST_CASE("false alarms are those of the normal class, or of one with nine tenths of the samples",
          "[coordinator][results]") {
  const FalseAlarms usual = findings_in(coverage_of({{300, 30}, {3600, 9}, {100, 1}})).false_alarms;
  CHECK(usual.normal_class == "ok");
  CHECK(usual.in_1000.value_or(0) == Approx(2.5));
  CHECK(usual.samples == 3600);

  const Coverage mixed = coverage_of({{301, 30}, {3600, 9}, {100, 1}});
  CHECK_FALSE(findings_in(mixed).false_alarms.in_1000);
  CHECK(findings_in(mixed, "idle").false_alarms.in_1000.value_or(0) == Approx(30'000.0 / 301));
  CHECK_FALSE(findings_in(mixed, "not a class").false_alarms.in_1000);

  // The held-out samples may test nothing else, or hardly the normal class.
  CHECK(findings_in(coverage_of({{}, {500, 2}, {}})).false_alarms.in_1000 == 4.0);
  CHECK_FALSE(findings_in(coverage_of({{9, 1}, {500, 2}, {}}), "idle").false_alarms.in_1000);
  CHECK_FALSE(findings_in(coverage_of({})).false_alarms.in_1000);
}

TEST_CASE("all classes are found only without a mistake on held-out samples of several boards",
          "[coordinator][results]") {
  Coverage model = coverage_of({{300, 0}, {30'000, 0}, {40, 0}});
  CHECK(findings_in(model).weakest.all_are_found);
  CHECK(findings_in(model).weakest.boards == 3);
  SECTION("one board holds out a class") {
    model.classes[2].held_out_boards = 1;
    CHECK(findings_in(model).weakest.boards == 1);
  }
  SECTION("a class is measured on the trained rows of seven boards") {
    model.mistakes[2].samples = 9;
    model.classes[2].board_count = 7;
    CHECK(findings_in(model).weakest.boards == 7);
  }
  SECTION("a class is not measured") {
    model.mistakes[2] = {};
    model.classes[2] = {"leak"};
  }
  SECTION("a class that is not named as the weakest has a mistake") {
    model.mistakes[1].wrong = 1;
  }
  CHECK_FALSE(findings_in(model).weakest.all_are_found);
}

TEST_CASE("a class is new if the last good run of the same label lacked it",
          "[coordinator][results]") {
  const auto new_classes = [](const KnownClasses& earlier) {
    Job job;
    job.data.label_column = "state";
    Quality quality;
    add_new_classes(job, earlier, coverage_of({}), quality);
    return quality.new_classes;
  };
  CHECK(new_classes({"state", {{"ok"}, {"Leak"}, {"idle"}}}) == std::vector<std::string>{"leak"});
  CHECK(new_classes({"state", {{"ok"}, {"leak"}, {"idle"}, {"gone"}}}).empty());
  CHECK(new_classes({"mood", {{"good"}}}).empty());
  CHECK(new_classes({"state"}).empty());
}

TEST_CASE("a class that the model has not learned gets a warning", "[coordinator][results]") {
  const auto warnings = findings({"clog", 0.2}, {}).warnings;
  REQUIRE(warnings.size() == 1);
  CHECK(warnings[0].starts_with("The model has not learned 'clog'"));
}

TEST_CASE("balanced classes are only advised where they help", "[coordinator][results]") {
  const auto advises = [](const Quality& quality) {
    REQUIRE(quality.warnings.size() == 1);
    CHECK(quality.warnings[0].starts_with("The model finds only 40 %"));
    return quality.warnings[0].find("balance_classes") != std::string::npos;
  };
  const ClassRecall of_both{"clog", 0.9, {"a", "b"}};
  CHECK(advises(findings(of_both, {500, 300})));
  CHECK_FALSE(advises(findings(of_both, {50, 30})));
  CHECK_FALSE(advises(findings({"clog", 0.9, {"a"}}, {500, 300})));
  Job balanced;
  balanced.training.balance_classes = true;
  CHECK_FALSE(advises(findings(of_both, {500, 300}, balanced)));
}

Job fault_job(const std::string& label_column = "") {
  Job job;
  job.data.normal_class = "normal";
  job.data.label_column = label_column;
  return job;
}

std::string only_warning(const Quality& quality) {
  REQUIRE(quality.warnings.size() == 1);
  return quality.warnings[0];
}

TEST_CASE("the normal class of a job for faults is never its weakest", "[coordinator][results]") {
  const Job job = fault_job(GENERATE("", "state"));
  const Coverage model{
      .boards = 2, .classes = {{"normal", 0.9}, {"clog", 1.0}}, .mistakes = {{3240, 324}, {}}};
  Quality quality;
  add_class_findings(job, model, quality);
  CHECK(quality.weakest.name == "clog");
  CHECK(quality.false_alarms.count() == 324);
  CHECK(quality.warnings.empty());

  const Quality unmeasured = findings({"clog"}, {}, job);
  CHECK_FALSE(unmeasured.weakest.recall);
  CHECK(only_warning(unmeasured)
            .starts_with("The result does not say whether the model finds 'clog', because a recall "
                         "needs ten"));
}

TEST_CASE("a low recall of a fault names the harmless causes, and then unmarked faults",
          "[coordinator][results]") {
  const Job job = fault_job(GENERATE("", "state"));
  const double recall = GENERATE(0.0, 0.1, 0.4);
  const std::string text = only_warning(findings({"clog", recall}, {}, job));
  CAPTURE(text);
  CHECK(text.starts_with(recall == 0 ? "The model has not learned 'clog'" : "The model finds "));
  const std::size_t unmarked = text.find("unmarked faults");
  REQUIRE(unmarked != std::string::npos);
  CHECK(text.find("ests ") < unmarked);
  CHECK(text.find("generous ends") < unmarked);
  CHECK(text.contains("signet label") == job.data.label_column.empty());
}

TEST_CASE("a model that calls most normal samples a fault gets a warning",
          "[coordinator][results]") {
  const Coverage model{
      .boards = 2, .classes = {{"normal", 0.2}, {"clog", 1.0}}, .mistakes = {{1000, 800}, {}}};
  Quality quality;
  add_class_findings(fault_job(), model, quality);
  CHECK(only_warning(quality).starts_with("The model calls 80 % of the normal samples a fault."));
}

}  // namespace signet::class_findings_test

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

}  // namespace signet::class_findings_test

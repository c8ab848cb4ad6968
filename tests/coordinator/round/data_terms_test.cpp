#include "coordinator/round/admission/data_terms.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace data_terms_test {

Job table_job() {
  Job job;
  job.data.format = "csv";
  job.data.classes = 2;
  job.normalise = Normalise::Feature;
  job.model.input = {2};
  return job;
}

DataSummary summary_of(std::vector<std::string> columns) {
  DataSummary data;
  data.samples = 5;
  data.mean = {1, 2};
  data.variance = {10, 20};
  data.columns = std::move(columns);
  return data;
}

std::string refusal(const Result<DataSummary>& data) {
  REQUIRE_FALSE(data);
  return data.error().message;
}

bool holds(const std::string& text, const std::string& part) {
  INFO(text);
  return text.find(part) != std::string::npos;
}

TEST_CASE("an agent's figures are put in the order of the first agent's columns",
          "[coordinator][round]") {
  const DataSummary first = summary_of({"heat", "noise"});
  const DataSummary* others[] = {&first};
  const DataTerms terms = data_terms(table_job(), std::nullopt, others);
  const auto second = fit_to_run(summary_of({"noise", "heat"}), terms);
  REQUIRE(second);
  CHECK(second->mean == std::vector<double>{2, 1});
  CHECK(second->variance == std::vector<double>{20, 10});
  CHECK(second->columns == first.columns);
  const std::string said = refusal(fit_to_run(summary_of({"noise", "volt"}), terms));
  CHECK(holds(said, "'noise', 'volt'"));
  CHECK(holds(said, "'heat', 'noise'"));
  // An agent of an older version says nothing of its columns.
  CHECK(fit_to_run(summary_of({}), terms));
}

TEST_CASE("the first agent's columns are compared with the test data's", "[coordinator][round]") {
  Job job = table_job();
  job.data.feature_columns = {"heat", "noise"};
  const DataTerms terms = data_terms(job, std::nullopt, {});
  CHECK(fit_to_run(summary_of({"noise", "heat"}), terms));
  CHECK(holds(refusal(fit_to_run(summary_of({"a", "b"}), terms)), "has other columns"));
}

TEST_CASE("classes are gathered until the run begins, up to the number of outputs",
          "[coordinator][round]") {
  Job job = table_job();
  job.data.gathers_classes = true;
  DataSummary first = summary_of({}), second = summary_of({});
  first.classes = {"on"};
  second.classes = {"off", "on"};
  const DataSummary* others[] = {&first};
  const DataTerms open = data_terms(job, std::nullopt, others);
  CHECK(fit_to_run(second, open));
  second.classes = {"jammed", "off"};
  CHECK(holds(refusal(fit_to_run(second, open)), "has room for only 2 classes"));
  Normalisation begun;
  begun.mean = begun.deviation = {1, 1};
  begun.classes = {"on"};
  second.classes = {"off"};
  CHECK(holds(refusal(fit_to_run(second, data_terms(job, begun, {}))),
              "cannot add classes after it has begun"));
}

TEST_CASE("an agent that cannot normalise targets is refused where the run does",
          "[coordinator][round]") {
  Normalisation begun;
  begun.mean = begun.deviation = {1, 1};
  begun.target_mean = {101325};
  begun.target_deviation = {130};
  const DataTerms terms = data_terms(table_job(), begun, {});
  DataSummary data = summary_of({});
  CHECK(holds(refusal(fit_to_run(data, terms)), "update the agent if it is older"));
  data.target_mean = data.target_variance = {7};
  CHECK(fit_to_run(data, terms));
}

}  // namespace data_terms_test
}  // namespace signet

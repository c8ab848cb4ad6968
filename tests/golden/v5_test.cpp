// The saved jobs and model files of version 5. models_test.py has its predictions, and
// v5_runs_test.py continues its runs.
#include <map>
#include <string>

#include "tests/golden/golden_checks.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v5 {

TEST_CASE("the saved jobs of version 5 keep their keys and values", "[golden][job]") {
  for (const std::string& folder : golden::folders_in("v5/models", 11))
    golden::check_saved_job(folder + "/saved-job.toml");
}

TEST_CASE("a model of version 5 keeps its metadata when it is written again", "[golden][model]") {
  for (const std::string& folder : golden::folders_in("v5/models", 11)) {
    golden::check_rewritten_model(folder + "/shared.safetensors", {"test_"});
    golden::check_rewritten_model(folder + "/board.safetensors",
                                  {"board_", "offered_digest", "run_test_", "data_format"});
  }
}

TEST_CASE("a model is written in a format that only programs with the same answers accept",
          "[golden][model]") {
  const std::map<std::string, std::string> formats{
      {"classes/board", "csv"},     {"sparse/board", "csv"},       {"whitened/board", "csv"},
      {"regression/shared", "csv"}, {"regression/board", "csv 5"}, {"usual-day/shared", "csv 4"},
      {"usual-day/board", "csv 5"}, {"forecast/board", "csv 5"},   {"recordings/board", "csv 5"}};
  for (const auto& [name, format] : formats) {
    INFO(name);
    const auto model = read_model_file(golden_bytes("v5/models/" + name + ".safetensors"));
    if (!model) FAIL(model.error().message);
    const Metadata written = to_metadata(model->card);
    CHECK(std::ranges::count(written, Metadata::value_type("data_format", format)) == 1);
    CHECK(card_from_metadata(written, nullptr));
  }
}

}  // namespace signet::test::v5

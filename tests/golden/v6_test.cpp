// The saved jobs and model files of version 6. models_test.py has its predictions, and
// v6_runs_test.py continues its runs.
#include <string>

#include "tests/golden/golden_checks.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v6 {

TEST_CASE("the saved jobs of version 6 keep their keys and values", "[golden][job]") {
  for (const std::string& folder : golden::folders_in("v6/models", 5))
    golden::check_saved_job(folder + "/saved-job.toml");
}

TEST_CASE("a model of version 6 keeps its metadata when it is written again", "[golden][model]") {
  for (const std::string& folder : golden::folders_in("v6/models", 5)) {
    golden::check_rewritten_model(folder + "/shared.safetensors", {"test_"});
    golden::check_rewritten_model(folder + "/board.safetensors",
                                  {"board_", "offered_digest", "run_name", "run_test_"});
  }
}

}  // namespace signet::test::v6

// The saved jobs of version 8. v8_runs_test.py continues its runs.
#include "tests/golden/golden_checks.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v8 {

TEST_CASE("a saved job of version 8 keeps its outcome", "[golden][job]") {
  golden::check_saved_job("v8/orthogonal/saved-job.toml");
}

}  // namespace signet::test::v8

// The deployments, a result and a saved job of version 11. v11_runs_test.py continues its runs.
#include <filesystem>
#include <string>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/store/store.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v11 {

using golden::check_nothing_is_lost;
using golden::value_of;

TEST_CASE("the result of a run with an alarm of version 11 is read whole", "[golden][store]") {
  const TemporaryFolder folder;  // Opening a store may change it.
  std::filesystem::copy_file(golden_file("v11/serve/runs/2/pumps.signet"), folder / "state");
  const auto store = value_of(Store::open(folder / "state", Durability::Round));
  const Bytes before = value_of(store->blob(Blob::Quality));
  REQUIRE_FALSE(before.empty());
  const Bytes now = pack_quality(value_of(unpack_quality(before)));
  check_nothing_is_lost(parse_json(to_text(now)), parse_json(to_text(before)));
}

TEST_CASE("the deployments of version 11 keep the shares of their alarms", "[golden][store]") {
  const std::string before = to_text(golden_bytes("v11/serve/signet.deployments"));
  REQUIRE(before.find("newest_age_days") != std::string::npos);
  golden::check_deployments_are_whole(before);
}

TEST_CASE("a saved job of version 11 keeps its local steps", "[golden][job]") {
  const auto job = parse_stored_job(to_text(golden_bytes("v11/unequal/saved-job.toml")), "job");
  REQUIRE(job);
  CHECK(job->has_retired_rule);
}

}  // namespace signet::test::v11

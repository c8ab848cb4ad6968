// The fleet file and the saved jobs of version 2. v2_runs_test.py has its runs and models.
#include <filesystem>
#include <sstream>
#include <string>

#include "coordinator/store/fleet_file.hpp"
#include "coordinator/store/store.hpp"
#include "core/job/job.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/fleet_values.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v2 {

using golden::hash;
using golden::key;

std::string saved_job(const std::string& run) {
  const TemporaryFolder folder;
  std::filesystem::copy_file(golden_file("v2/" + run + "/stopped/run.signet"),
                             folder / "run.signet");
  const auto store = Store::open(folder / "run.signet", Durability::Round);
  if (!store) FAIL(store.error().message);
  const auto header = (*store)->header();
  REQUIRE((header && *header));
  return (*header)->job_text;
}

Job parsed(const std::string& text) {
  auto job = parse_stored_job(text, "job.toml");
  if (!job) FAIL(job.error().message);
  return *std::move(job);
}

TEST_CASE("the fleet file of version 2 has its boards and tokens", "[golden][store]") {
  const TemporaryFolder folder;
  std::filesystem::copy_file(golden_file("v2/signet.fleet"), folder / "signet.fleet");
  const auto fleet = open_fleet_file(folder / "signet.fleet");
  if (!fleet) FAIL(fleet.error().message);
  const auto record = (*fleet)->load();
  REQUIRE(record);
  CHECK(record->keys ==
        std::vector<FleetKey>{{key('a'), "pantry", false}, {key('b'), "cellar", true}});
  CHECK(record->tokens == std::vector<FleetToken>{{hash(1), 1, "", key('a')},
                                                  {hash(2), 2, "cellar", key('b')},
                                                  {hash(4), 4, "garage", ""}});
  CHECK((*fleet)->save(BoardEnrolled{key('c'), "garage", hash(4)}));
}

TEST_CASE("the saved jobs of version 2 keep the value of every key", "[golden][job]") {
  for (const char* run : {"weights", "local"}) {
    const std::string saved = saved_job(run), now = "\n" + canonical_text(parsed(saved));
    INFO(run << now);
    std::istringstream lines(golden::without_retired_lines(saved));
    for (std::string line; std::getline(lines, line);) {
      INFO(line);
      CHECK(now.find("\n" + line + "\n") != std::string::npos);
    }
  }
}

TEST_CASE("the saved jobs of version 2 with unequal data have a retired rule", "[golden][job]") {
  for (const char* run : {"feedback", "windows"}) CHECK(parsed(saved_job(run)).has_retired_rule);
}

}  // namespace signet::test::v2

// The deployments of version 13. v13_runs_test.py serves its fleet.
#include <string>

#include "coordinator/control/saved_deployments.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v13 {

using golden::value_of;

TEST_CASE("the deployments of version 13 keep their offers and reports", "[golden][store]") {
  const std::string text = to_text(golden_bytes("v13/serve/signet.deployments"));
  const DeploymentRecord record = value_of(read_deployments(text));
  const Json now = parse_json(deployments_text(record));
  Json before = parse_json(text);
  for (Json& offer : before["offers"])
    for (const char* key : {"declined_by", "taken_by"}) offer.erase(key);  // The history has them.
  for (const char* key : {"last_id", "offers", "boards", "schedules"})
    golden::check_nothing_is_lost(now.at(key), before.at(key), key);
  const JobHistory& heat = record.jobs.at("heat");
  CHECK(heat.reference.run == 1);
  CHECK(heat.good_run().number == 6);
  REQUIRE(heat.standing_of(11) == Standing::Declined);
  CHECK(heat.find(11)->declined_by == std::vector<std::string>{"attic", "cellar"});
  CHECK(heat.find(11)->taken_by == 1);
  CHECK(record.jobs.at("odd").odd_boards == std::set<std::string>{"garage"});
  CHECK((value_of(read_deployments(deployments_text(record))) == record));
}

}  // namespace signet::test::v13

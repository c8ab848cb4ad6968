#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "coordinator/daemon/memory_allowance.hpp"
#include "coordinator/round/admission/ready_data.hpp"
#include "coordinator/store/store.hpp"
#include "tests/coordinator/round/round_fixture.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::joining_test {

using std::chrono::seconds;
using Classes = std::set<std::string>;

Classes classes_of(const std::vector<const DataSummary*>& data) {
  Classes classes;
  for (const DataSummary* one : data) classes.insert(one->classes.begin(), one->classes.end());
  return classes;
}

TEST_CASE("an agent that joins is compared with one agent per class, not with all",
          "[coordinator][fleet]") {
  Roster roster(seconds(10));
  std::vector<Member*> members;
  for (int i = 0; i < 1000; ++i) {
    const std::string name = "agent-" + std::to_string(i);
    members.push_back(*roster.join(name, name, Instant{}, Duration::zero()));
  }
  ReadyData ready;
  CHECK(ready.others(*members[0]).empty());
  for (std::uint32_t i = 0; i < members.size(); ++i) {
    roster.mark_ready(*members[i]);
    members[i]->data.classes = {i == 700 ? "rare" : i % 2 == 0 ? "even" : "odd"};
    if (i == 800) members[i]->data.columns = {"heat"};
    ready.add(*members[i]);
  }
  const auto others = ready.others(*members[0]);
  CHECK(others == std::vector<const DataSummary*>{&members[1]->data, &members[800]->data,
                                                  &members[2]->data, &members[700]->data});
  CHECK(classes_of(ready.others(*members[700])) == Classes{"even", "odd"});
  members[700]->data.classes = {"new"};
  ready.add(*members[700]);
  CHECK(classes_of(ready.others(*members[0])) == Classes{"even", "new", "odd"});
  roster.leave(*members[700]);
  CHECK(classes_of(ready.others(*members[0])) == Classes{"even", "odd"});
}

TEST_CASE("the length of the deadline is computed once per round", "[coordinator][fleet]") {
  test::RoundFixture fixture;
  fixture.join_all({"ada", "bob", "cid"});
  fixture.pass(seconds(1));
  fixture.vote("ada");
  fixture.vote("bob");
  CHECK(fixture.machine().status(fixture.now).deadline_length == seconds(20));
  fixture.vote("cid");
  CHECK(fixture.machine().status(fixture.now).deadline_length == seconds(3));
}

TEST_CASE("agents that join together are saved in one transaction", "[coordinator][fleet]") {
  const test::TemporaryFolder folder;
  const auto store = Store::open(folder / "state", Durability::Round);
  REQUIRE(store);
  REQUIRE((*store)->begin_run({RunId{1}, "job", 8, {}}));
  std::vector<StoredAgent> agents;
  for (std::uint32_t id = 1; id <= 256; ++id)
    agents.push_back({"board-" + std::to_string(id), AgentId{id}, 10});
  REQUIRE((*store)->save_agents(agents));
  CHECK((*store)->agents()->size() == 256);
  // Each transaction appends at least one page of 4 KiB to the log.
  CHECK(std::filesystem::file_size(folder / "state-wal") < std::uintmax_t{16} * 4096);
}

TEST_CASE("the connections of a large fleet do not count as a flood", "[coordinator][fleet]") {
  constexpr std::uint64_t kMeasured = 170'000;  // per board, by ./dev bench fleet
  CHECK(memory_allowance(100'000, 10'000) > 10'000 * kMeasured);
  CHECK(memory_allowance(0, 10'000) > 10'000 * kMeasured);
}

RoundSpec round_of(const std::string& keys, const JobOverrides& overrides = {}) {
  const std::string text = R"(name = "fleet"
data = { format = "idx", classes = 2 }
model = { input = [4], layers = [{ type = "dense", units = 2 }] }
[round]
)" + keys;
  const auto job = load_job("job.toml", overrides, [&](const std::string&) -> Result<Bytes> {
    return to_bytes(view_bytes(text));
  });
  REQUIRE(job);
  CHECK(parse_job(canonical_text(*job), "saved")->round.heartbeat == job->round.heartbeat);
  return job->round;
}

TEST_CASE("by default, a fleet sends at most 2,000 heartbeats per second", "[coordinator][fleet]") {
  CHECK(round_of("agents = 2000").heartbeat == seconds(1));
  CHECK(round_of("agents = 2001").heartbeat == seconds(2));
  CHECK(round_of("agents = 10000").heartbeat == seconds(5));
  CHECK(round_of("agents = 10000").silence == seconds(50));
  CHECK(round_of("agents = 4", {10'000, {}, {}}).heartbeat == seconds(5));
  CHECK(round_of("agents = 10000", {4, {}, {}}).heartbeat == seconds(1));
  CHECK(round_of("agents = 10000\nsilence_s = 4").heartbeat == seconds(1));
  CHECK(round_of("agents = 10000\nheartbeat_s = 2").silence == seconds(10));
}

}  // namespace signet::joining_test

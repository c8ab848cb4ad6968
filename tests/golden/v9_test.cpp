// The state files and the deployments of version 9. v9_runs_test.py serves its fleet.
#include <chrono>
#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/round/member_marks.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/json.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v9 {

using golden::check_nothing_is_lost;
using golden::value_of;

/// What a run's state file has beside its rounds.
struct SavedRun {
  explicit SavedRun(const std::string& file) {
    const TemporaryFolder folder;  // Opening a store may change it.
    std::filesystem::copy_file(golden_file("v9/serve/runs/" + file), folder / "state");
    const auto store = value_of(Store::open(folder / "state", Durability::Round));
    agents = value_of(store->agents());
    quality = value_of(store->blob(Blob::Quality));
    marks = value_of(store->blob(Blob::Marks));
  }

  std::vector<StoredAgent> agents;
  Bytes quality, marks;
};

using MarksByBoard = std::map<std::string, Member::Marks>;

MarksByBoard marks_of(const std::string& file) {
  const SavedRun run(file);
  Roster roster(std::chrono::seconds(10));
  for (const StoredAgent& agent : run.agents) roster.remember(agent.name, agent.id, agent.samples);
  REQUIRE(restore_marks(run.marks, roster));
  CHECK(pack_marks(roster) == run.marks);
  MarksByBoard marks;
  for (const auto& [name, member] : roster.members()) marks[name] = member.marks;
  return marks;
}

TEST_CASE("the runs of version 9 keep the marks of their boards", "[golden][store]") {
  const Member::Marks of_job{.of_job = true}, released{.released = true};
  const Member::Marks odd{
      .outlying = "its column 'f' is 10394 times as large as on the other boards",
      .outvoted = true,
      .of_job = true};
  CHECK(marks_of("3/level.signet") ==
        MarksByBoard{{"attic", of_job}, {"cellar", of_job}, {"garage", odd}});
  CHECK(marks_of("4/trial.signet") ==
        MarksByBoard{{"attic", {}}, {"cellar", released}, {"garage", {}}});
}

TEST_CASE("a classifier of version 9 keeps its mistakes by class", "[golden][store]") {
  const SavedQuality saved = value_of(unpack_quality(SavedRun("1/states.signet").quality));
  CHECK(saved.last.round == 200);
  CHECK(saved.best.round == 150);
  for (const Coverage& model : {saved.last, saved.best}) {
    std::vector<std::pair<double, double>> found;
    for (const ClassMistakes& one : model.mistakes) found.emplace_back(one.wrong, one.samples);
    CHECK(found == std::vector<std::pair<double, double>>{{0, 13}, {0, 59}, {5, 18}});
  }
  CHECK(saved.quality.weakest.name == "worn");
  CHECK(saved.quality.weakest.recall.value_or(0) == Approx(13.0 / 18));
}

TEST_CASE("the results of version 9 are read whole", "[golden][store]") {
  for (const char* file : {"1/states.signet", "2/level.signet", "3/level.signet", "4/trial.signet",
                           "5/states.signet"}) {
    const Bytes before = SavedRun(file).quality;
    REQUIRE_FALSE(before.empty());
    const Bytes now = pack_quality(value_of(unpack_quality(before)));
    check_nothing_is_lost(parse_json(to_text(now)), parse_json(to_text(before)), file);
  }
}

TEST_CASE("the deployments of version 9 are read whole, with their schedules", "[golden][store]") {
  const std::string before = to_text(golden_bytes("v9/serve/signet.deployments"));
  const DeploymentRecord record = value_of(read_deployments(before));
  REQUIRE(record.schedules.size() == 2);
  const JobSchedule &states = record.schedules.at("states"), &trial = record.schedules.at("trial");
  CHECK(states.overdue_after_s == std::int64_t{8} * 24 * 3600);
  CHECK(states.started == 1'798'971'560);
  CHECK_FALSE(states.is_retired);
  CHECK(trial.is_retired);
  golden::check_deployments_are_whole(before);
}

}  // namespace signet::test::v9

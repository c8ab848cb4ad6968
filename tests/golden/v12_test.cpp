// The saved jobs, results, deployments and scores of version 12. v12_runs_test.py
// continues its runs.
#include <filesystem>
#include <string>

#include "agent/model/saved_scores.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/store/store.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v12 {

using golden::check_nothing_is_lost;
using golden::value_of;

TEST_CASE("the saved jobs of version 12 keep their rotated votes", "[golden][job]") {
  golden::check_saved_job("v12/rotated/saved-job.toml");
  golden::check_saved_job("v12/rotated-built-in/saved-job.toml");
}

TEST_CASE("the results of version 12 are read whole", "[golden][store]") {
  for (const std::string file : {"2/pumps", "4/own", "5/level", "6/level"}) {
    const TemporaryFolder folder;  // Opening a store may change it.
    std::filesystem::copy_file(golden_file("v12/serve/runs/" + file + ".signet"), folder / "state");
    const auto store = value_of(Store::open(folder / "state", Durability::Round));
    const Bytes before = value_of(store->blob(Blob::Quality));
    REQUIRE_FALSE(before.empty());
    const Bytes now = pack_quality(value_of(unpack_quality(before)));
    check_nothing_is_lost(parse_json(to_text(now)), parse_json(to_text(before)), file);
  }
}

TEST_CASE("the deployments of version 12 keep their findings and alarms", "[golden][store]") {
  const std::string before = to_text(golden_bytes("v12/serve/signet.deployments"));
  const DeploymentRecord record = value_of(read_deployments(before));
  CHECK(record.jobs.at("level").boards.at("cellar").last.attendance.hindrance ==
        Hindrance::MissingFile);
  const auto& models = record.boards.at("attic").models;
  const auto pumps = std::ranges::find(models, "pumps", &BoardModel::job);
  REQUIRE(pumps != models.end());
  CHECK(pumps->alarms.value_or(AlarmReport()).unanswered_in_1000 == 60U);
  golden::check_deployments_are_whole(before);
}

TEST_CASE("a board of version 12 finds the scores of its external model", "[golden][model]") {
  const BoardModels files({.file = golden_file("v12/boards/attic/model.safetensors")}, "attic");
  const auto pairs = read_scores(files, "own");
  REQUIRE(pairs.size() == 5);
  const TrainerScore first{"524102fd77b72d97", 100, 0, 0.169002503156662};
  CHECK(pairs[0] == ScorePair{first, {}});
  CHECK(pairs[1] == ScorePair{{"760ccc4e75b1f745", 100, 0, 0.2557406425476074}, first});
}

}  // namespace signet::test::v12

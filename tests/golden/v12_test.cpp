// The messages, saved jobs, results, deployments and scores of version 12. v12_runs_test.py
// continues its runs.
#include "tests/golden/v12.hpp"

#include <filesystem>
#include <string>

#include "agent/model/saved_scores.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/store/store.hpp"
#include "core/wire/codec.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/same_message.hpp"

namespace signet::test::v12 {

using golden::check_nothing_is_lost;
using golden::value_of;

Bytes frames_of(const std::string& name) {
  return golden_bytes("v12/" + name + ".frames");
}

TEST_CASE("every message of version 12 is decoded with its original content", "[golden][wire]") {
  for (const auto& [name, message] : messages()) {
    INFO(name);
    const Bytes file = frames_of(name);
    CHECK(same_message(value_of(decode(unpacked(file))), message));
  }
  for (const auto& [name, message] : model_messages()) {
    INFO(name);
    const Bytes file = frames_of(name);
    const auto frames = unpacked(file);
    REQUIRE(frames.size() == 1);
    CHECK(is_model_frame(frames[0]));
    CHECK((value_of(decode_model_message(frames[0])) == message));
  }
}

// Release 0.11 needs flags that no struct has any more; see schemas/README.md.
TEST_CASE("a hello, a welcome and a vote have the bytes that 0.11 sends itself", "[golden][wire]") {
  for (const std::string name : {"hello", "hello-with-sizes", "welcome", "vote"}) {
    INFO(name);
    const Bytes file = frames_of(name);
    CHECK(packed(encode(value_of(decode(unpacked(file))))) == file);
  }
}

TEST_CASE("a golden vote that differs in one sign is another vote", "[golden][wire]") {
  const Bytes whole = frames_of("vote");
  const Message vote = value_of(decode(unpacked(whole)));
  for (std::size_t byte = 1; byte <= sign_bytes(kDimension); ++byte) {
    Bytes other = whole;
    other[other.size() - byte] ^= std::byte{1};
    CHECK_FALSE(same_message(value_of(decode(unpacked(other))), vote));
  }
}

TEST_CASE("the enrolment of version 12 is decoded with its original content", "[golden][wire]") {
  const auto request = value_of(decode_enrol_request(unpacked(frames_of("enrol-request")).at(0)));
  CHECK(request.version == 1);
  CHECK(request.secret == enrol_request().secret);
  CHECK(request.name == "kitchen");
  CHECK(request.host == "raspberrypi");
  CHECK(request.software == "signet 0.11");
  CHECK(request.key == enrol_request().key);

  const auto answer = value_of(decode_enrol_answer(unpacked(frames_of("enrol-answer")).at(0)));
  CHECK(answer.version == 1);
  CHECK(answer.verdict == EnrolVerdict::BadName);
  CHECK(answer.name == "kitchen");
  CHECK(answer.text == "the name is taken");
}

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

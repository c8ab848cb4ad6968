// The messages and the deployments of version 13. v13_runs_test.py serves its fleet.
#include "tests/golden/v13.hpp"

#include <string>

#include "coordinator/control/saved_deployments.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/same_message.hpp"

namespace signet::test::v13 {

using golden::value_of;

Bytes frames_of(const std::string& name) {
  return golden_bytes("v13/" + name + ".frames");
}

TEST_CASE("every message of version 13 is decoded with its original content", "[golden][wire]") {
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

TEST_CASE("a golden vote that differs in one sign is another vote", "[golden][wire]") {
  const Bytes whole = frames_of("vote");
  const Message vote = value_of(decode(unpacked(whole)));
  for (std::size_t byte = 1; byte <= sign_bytes(kDimension); ++byte) {
    Bytes other = whole;
    other[other.size() - byte] ^= std::byte{1};
    CHECK_FALSE(same_message(value_of(decode(unpacked(other))), vote));
  }
}

TEST_CASE("the enrolment of version 13 is decoded with its original content", "[golden][wire]") {
  const auto request = value_of(decode_enrol_request(unpacked(frames_of("enrol-request")).at(0)));
  CHECK(request.version == 1);
  CHECK(request.secret == enrol_request().secret);
  CHECK(request.name == "kitchen");
  CHECK(request.host == "raspberrypi");
  CHECK(request.software == "signet 0.12");
  CHECK(request.key == enrol_request().key);

  const auto answer = value_of(decode_enrol_answer(unpacked(frames_of("enrol-answer")).at(0)));
  CHECK(answer.version == 1);
  CHECK(answer.verdict == EnrolVerdict::BadName);
  CHECK(answer.name == "kitchen");
  CHECK(answer.text == "the name is taken");
}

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

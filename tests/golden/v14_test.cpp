// The messages and the deployments of version 14. v14_runs_test.py serves its fleet.
#include "tests/golden/v14.hpp"

#include <string>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/deployment/alarm_desk.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/saved_json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/same_message.hpp"

namespace signet::test::v14 {

using golden::value_of;

Bytes frames_of(const std::string& name) {
  return golden_bytes("v14/" + name + ".frames");
}

TEST_CASE("every message of version 14 is decoded with its original content", "[golden][wire]") {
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

TEST_CASE("the enrolment of version 14 is decoded with its original content", "[golden][wire]") {
  const auto request = value_of(decode_enrol_request(unpacked(frames_of("enrol-request")).at(0)));
  CHECK(request.version == 1);
  CHECK(request.secret == enrol_request().secret);
  CHECK(request.name == "kitchen");
  CHECK(request.host == "raspberrypi");
  CHECK(request.software == "signet 0.13");
  CHECK(request.key == enrol_request().key);

  const auto answer = value_of(decode_enrol_answer(unpacked(frames_of("enrol-answer")).at(0)));
  CHECK(answer.version == 1);
  CHECK(answer.verdict == EnrolVerdict::BadName);
  CHECK(answer.name == "kitchen");
  CHECK(answer.text == "the name is taken");
}

TEST_CASE("the deployments of version 14 keep their offers, reports and histories",
          "[golden][store]") {
  const std::string text = to_text(golden_bytes("v14/serve/signet.deployments"));
  const Json now = parse_json(deployments_text(value_of(read_deployments(text))));
  const Json before = golden::without_retired_reports(parse_json(text));
  for (const char* key : {"last_id", "offers", "boards", "jobs", "schedules"})
    golden::check_nothing_is_lost(now.at(key), before.at(key), key);
}

TEST_CASE("the coordinator and a board of version 14 keep their alarms", "[golden][store]") {
  const auto [board, book] =
      value_of(decode_book(golden_bytes("v14/serve/signet.alarms/attic.ca81d8c3.alarms")));
  CHECK(board == "attic");
  const std::vector<AlarmsOfJob> jobs = book.alarms();
  REQUIRE(jobs.size() == 2);
  for (const AlarmsOfJob& job : jobs) {
    const auto own = value_of(decode_saved<BoardAlarms>(
        golden_bytes("v14/boards/attic/live/model." + job.job + ".alarms")));
    for (const auto& alarms : {job.alarms, own.jobs.at(0).alarms}) {
      REQUIRE(alarms.size() == 1);
      CHECK(alarms[0].from.clock_ms == 1'772'947'200'000);  // 2026-03-08 05:20
      CHECK(alarms[0].rows == (job.job == "pumps" ? 20 : 40));
      CHECK(alarms[0].fault == (job.job == "pumps" ? "clog" : ""));
    }
  }
}

}  // namespace signet::test::v14

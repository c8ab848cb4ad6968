#include "core/wire/model_messages.hpp"

#include <cmath>

#include "core/wire/codec.hpp"
#include "tests/support/catch.hpp"

namespace signet::model_messages_test {

Result<ModelMessage> received(const ModelMessage& message) {
  return decode_model_message(encode_model_message(message));
}

TEST_CASE("messages about models arrive whole", "[wire]") {
  const BoardModel model{"room", 7,    OfferOutcome::Declined, "it is worse", RunId{2},
                         "1",    1000, {0.5, 1.5, 2.5},        0.25,          0.75,
                         48};
  const std::vector<ModelMessage> messages{
      ModelOffers{"ada", RunId{3}, 5, {{7, "room", RunId{3}, "2", 99, 1000, 400, true}}},
      ModelOffers{"ada", {}, 0, {}, {"old", "older"}}, ModelRequest{7, 65536, 4096},
      ModelChunk{7, 0, Bytes(kChunkBytes, std::byte{3}), "name = \"a\"\n"},
      ModelReport{AgentStage::Gone, 5, {model, {"other"}}, {8.0, 3.0, 7.0}}};
  for (const ModelMessage& message : messages) {
    const auto decoded = received(message);
    REQUIRE(decoded);
    CHECK((*decoded == message));
  }
  CHECK_FALSE(is_model_frame(encode(Heartbeat{}).front()));
}

TEST_CASE("a message about models cannot name a path, or exceed a limit", "[wire]") {
  const auto offering = [](ModelOffer offer) { return ModelOffers{"ada", {}, 0, {offer}}; };
  CHECK(received(offering({1, "room", {}, "", 0, 10})));
  CHECK_FALSE(received(offering({1, "../room", {}, "", 0, 10})));
  CHECK_FALSE(received(offering({0, "room", {}, "", 0, 10})));
  CHECK_FALSE(received(offering({1, "room", {}, "", 0, 10, 10})));
  CHECK_FALSE(received(offering({1, "room", {}, "", 0, kOfferedBytesMax + 1})));
  CHECK_FALSE(received(ModelOffers{"ada", {}, 0, {}, {"../room"}}));
  CHECK_FALSE(received(
      ModelOffers{"ada", {}, 0, {}, std::vector<std::string>(kOfferedJobsMax + 1, "room")}));
  CHECK_FALSE(received(ModelChunk{1, 0, Bytes(kChunkBytes + 1)}));
  CHECK_FALSE(received(ModelReport{{}, 1, std::vector(kOfferedJobsMax + 1, BoardModel{"room"})}));
  CHECK_FALSE(received(ModelReport{static_cast<AgentStage>(9)}));
}

TEST_CASE("a board's report has printable reasons and finite figures", "[wire]") {
  BoardModel model{"room", 1, OfferOutcome::Failed, "a\nb\x1b" + std::string(500, 'c')};
  model.score.loss = NAN;
  const auto decoded = received(ModelReport{{}, 1, {model}});
  REQUIRE(decoded);
  const BoardModel& got = std::get<ModelReport>(*decoded).models.at(0);
  CHECK(got.reason == "a?b?" + std::string(396, 'c'));
  CHECK_FALSE(got.score.loss);
}

TEST_CASE("a report without alarms differs from none", "[wire]") {
  const AlarmReport two{38, 734}, quiet{0, 0};
  for (const auto& alarms : {std::optional<AlarmReport>(), std::optional(AlarmReport()),
                             std::optional(two), std::optional(quiet)}) {
    const ModelMessage message = ModelReport{{}, 1, {{.job = "pumps", .alarms = alarms}}};
    const auto decoded = received(message);
    REQUIRE(decoded);
    CHECK((*decoded == message));
  }
}

TEST_CASE("a report of alarms stays within its limits", "[wire]") {
  const AlarmReport sent{250, 5000};
  const auto decoded = received(ModelReport{{}, 1, {{.job = "pumps", .alarms = sent}}});
  REQUIRE(decoded);
  CHECK((std::get<ModelReport>(*decoded).models.at(0).alarms == AlarmReport{100, 1000}));
}

}  // namespace signet::model_messages_test

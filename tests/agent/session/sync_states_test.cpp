// Each state of the replica against each message, also those that a coordinator must not send.
#include <array>
#include <functional>
#include <optional>
#include <vector>

#include "tests/agent/session/session_fixture.hpp"

namespace signet::sync_states_test {

using enum SyncState;
using test::SessionFixture;

constexpr std::array kStates{NoReplica, InStep, Behind, FetchesUpdates, Wrong, FetchesSnapshot};

/// Afterwards, a replica is in round 2.
void enter(SessionFixture& f, SyncState state) {
  switch (state) {
    case NoReplica:
      f.step(TimePassed{});
      f.welcome(0, false);
      return f.load();
    case InStep: return f.join_and_vote(2);
    case Behind:  // after the coordinator has left
      enter(f, FetchesUpdates);
      return f.goodbye(GoodbyeReason::Stopped, 3);
    case FetchesUpdates: enter(f, InStep); return f.beat(3);
    case Wrong:  // during a gradient
      f.join_and_vote(1);
      f.update(1);
      return f.refuse(RefusalReason::WrongDigest, 2);
    case FetchesSnapshot: enter(f, InStep); return f.refuse(RefusalReason::WrongDigest, 2);
  }
}

struct Effect {
  SyncState state;
  std::uint64_t round = 2;
  std::size_t requests = 0;
};
constexpr std::optional<Effect> kNone;
constexpr Effect kSteps{InStep, 3}, kBehind{Behind};
constexpr Effect kAsksForUpdates{FetchesUpdates, 2, 1}, kAsksForSnapshot{FetchesSnapshot, 2, 1};
// The next repetition of the open request asks for the snapshot.
constexpr Effect kNeedsSnapshot{FetchesSnapshot};

using Arrival = std::function<void(SessionFixture&)>;
struct Row {
  const char* message;
  Arrival arrive;
  std::array<std::optional<Effect>, kStates.size()> effects = {};  ///< in the order of kStates
};

Arrival plain(const Message& message) {
  return [message](SessionFixture& f) { f.step(Arrived{message}); };
}

Arrival of_another_run(const Arrival& arrive) {
  return [arrive](SessionFixture& f) {
    f.run = RunId{f.run.value + 1};
    arrive(f);
  };
}

void update_of_wrong_size(SessionFixture& f) {
  const SignVector signs = test::random_signs(10 * test::kAgentDimension, 1);
  f.hear(Update{
      f.run, RoundId{2}, test::kAgentRate, f.other.at(2).digest(), 2000, 3, signs.bytes(), {}});
}

std::vector<Row> rows() {
  const Arrival next_update = [](SessionFixture& f) { f.update(2); };
  const Arrival snapshot = [](SessionFixture& f) { f.snapshot(f.other, 3); };
  const Arrival later_beat = [](SessionFixture& f) { f.beat(3); };
  return {{"the next update", next_update, {kNone, kSteps, kNone, kSteps, kNone, kNone}},
          {"an old update", [](SessionFixture& f) { f.update(1); }},
          {"an update after a gap",
           [](SessionFixture& f) { f.update(4); },
           {kNone, kAsksForUpdates, kNone, kNone, kNone, kNone}},
          {"an update of other parameters",
           [](SessionFixture& f) { f.update_of(f.other, 2, 1); },
           {kNone, kAsksForSnapshot, kNone, kNeedsSnapshot, kNone, kNone}},
          {"a snapshot", snapshot, {kNone, kNone, kNone, kSteps, kNone, kSteps}},
          {"a heartbeat of a later round",
           later_beat,
           {kNone, kAsksForUpdates, kNone, kNone, kNone, kNone}},
          {"the refusal of a late vote",
           [](SessionFixture& f) { f.refuse(RefusalReason::LateVote, 3); },
           {kNone, kAsksForUpdates, kNone, kNone, kNone, kNone}},
          {"the refusal of a wrong digest",
           [](SessionFixture& f) { f.refuse(RefusalReason::WrongDigest, 2); },
           {kNone, kAsksForSnapshot, Effect{Wrong}, kNeedsSnapshot, kNone, kNone}},
          {"a welcome",
           [](SessionFixture& f) { f.welcome(2); },
           {Effect{FetchesUpdates, 0, 1}, kNone, kNone, kNone, kNone, kNone}},
          {"the end of the run",
           [](SessionFixture& f) { f.goodbye(GoodbyeReason::Finished, 3); },
           {kNone, kAsksForUpdates, kNone, kNone, kNone, kNone}},
          {"the goodbye of a stopped coordinator",
           [](SessionFixture& f) { f.goodbye(GoodbyeReason::Stopped, 3); },
           {kNone, kNone, kNone, kBehind, kNone, Effect{Wrong}}},

          // These must not arrive:
          {"an update of the wrong size",
           update_of_wrong_size,
           {kNone, kBehind, kNone, kNone, kNone, kNone}},
          {"a damaged snapshot",
           [](SessionFixture& f) { f.snapshot(f.other, 3, 1); },
           {kNone, kNone, kNone, kAsksForUpdates, kNone, kAsksForSnapshot}},
          {"a snapshot of the wrong size",
           plain(SnapshotChunk{test::kAgentRun, RoundId{3}, 1, 0, 7, {}})},
          {"an update of another run", of_another_run(next_update)},
          {"a snapshot of another run", of_another_run(snapshot)},
          {"a heartbeat of another run", of_another_run(later_beat)},
          {"tensors that were not requested", plain(Tensors{})},
          {"a file that was not requested", plain(FileChunk{})},
          {"an agent's hello", plain(Hello{})},
          {"an agent's vote", plain(Vote{})},
          {"an agent's held-out result", plain(Holdout{})},
          {"an agent's request for updates", plain(CatchUpRequest{})},
          {"an agent's request for a file", plain(FileRequest{})}};
}

TEST_CASE("each message has its effect in each state of the replica", "[agent][session]") {
  static_assert(std::variant_size_v<Message> == 13, "each kind of message needs a row");
  for (const Row& row : rows()) {
    for (std::size_t column = 0; column < kStates.size(); ++column) {
      CAPTURE(row.message, column);
      SessionFixture f;
      enter(f, kStates[column]);
      REQUIRE(f.session().sync_state() == kStates[column]);
      row.arrive(f);
      const Effect expected = row.effects[column].value_or(Effect{kStates[column]});
      REQUIRE(f.session().sync_state() == expected.state);
      CHECK(f.count_sent<CatchUpRequest>() == expected.requests);
      if (const auto* request = f.last_sent<CatchUpRequest>())
        CHECK(request->has_replica == (expected.state == FetchesUpdates));
      if (expected.state == NoReplica) continue;
      CHECK(f.round() == expected.round);
      CHECK(f.session().replica()->digest() == f.other.at(expected.round).digest());
    }
  }
}

}  // namespace signet::sync_states_test

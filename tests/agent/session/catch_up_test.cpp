#include "agent/session/catch_up.hpp"

#include <cstring>

#include "core/base/digest.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using test::kAgentRun;
using test::OtherSide;
using test::SessionFixture;

// Three chunks, the last one short.
constexpr std::size_t kBigDimension = 2 * kChunkBytes / sizeof(float) + 5;

std::vector<float> big_parameters(std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> x;
  for (std::size_t i = 0; i < kBigDimension; ++i) x.push_back(rng.uniform());
  return x;
}

SnapshotChunk big_chunk(const std::vector<float>& x, std::uint64_t round, std::uint32_t index) {
  const ByteView bytes = std::as_bytes(std::span(x));
  const std::size_t from = index * kChunkBytes;
  return {kAgentRun,
          RoundId{round},
          digest(std::span<const float>(x)),
          index,
          3,
          bytes.subspan(from, std::min(kChunkBytes, bytes.size() - from))};
}

/// Joined with a model of three chunks, far behind a run at round 100.
SessionFixture big_fixture() {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  DataLoaded loaded;
  loaded.summary = {120, std::vector<double>(6, 1), std::vector<double>(6, 2)};
  loaded.initial_parameters = big_parameters(0);
  fixture.step(loaded);
  fixture.welcome(100);
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  return fixture;
}

}  // namespace

TEST_CASE("an agent that joins during a run requests missed updates before it trains",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join(20);
  CHECK_FALSE(fixture.training.has_value());
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->has_replica);
  CHECK(request->next_round == RoundId{0});
  CHECK(request->digest == fixture.other.at(0).digest());
  CHECK(fixture.session().status_line() == "round 0, catching up to 20");
  // Updates come in batches of eight; the next batch is asked for when one is there.
  std::size_t requests = 0;
  for (std::uint64_t round = 0; round < 20; ++round) {
    fixture.update(round);
    requests += fixture.count_sent<CatchUpRequest>();
    CHECK(fixture.training.has_value() == (round == 19));
    if (round == 7 || round == 15) {
      REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
      CHECK(fixture.last_sent<CatchUpRequest>()->next_round == RoundId{round + 1});
    }
  }
  CHECK(requests == 2);
  CHECK(fixture.in_step());
  fixture.trained();
  CHECK(fixture.votes.back().round == RoundId{20});
  // Caught up: nothing is asked for any more.
  fixture.pass(std::chrono::seconds(4));
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);
}

TEST_CASE("a request whose answer is lost is repeated after longer and longer waits",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join(5);
  std::vector<Instant> asked{fixture.now};
  for (int i = 0; i < 100; ++i) {
    fixture.pass(std::chrono::seconds(1));
    for (std::size_t m = 0; m < fixture.sent.size(); ++m)
      if (std::holds_alternative<CatchUpRequest>(fixture.sent[m]))
        asked.push_back(fixture.sent_at[m]);
    fixture.beat(5);  // the coordinator lives
    CHECK(fixture.count_sent<CatchUpRequest>() == 0);
  }
  double wait = 0.5;
  for (std::size_t i = 1; i < asked.size(); ++i) {
    CHECK(seconds(asked[i] - asked[i - 1]) >= 0.75 * wait - 1e-4);
    CHECK(seconds(asked[i] - asked[i - 1]) <= 1.25 * wait + 1e-4);
    wait = std::min(1.5 * wait, 10.0);
  }
  CHECK(wait == 10);
  CHECK(seconds(fixture.now - asked.back()) <= 12.6);
  for (std::uint64_t round = 0; round < 5; ++round) fixture.update(round);
  CHECK(fixture.training.has_value());
}

TEST_CASE("a snapshot is requested in chunks", "[agent][session]") {
  const auto x = big_parameters(1);
  SessionFixture fixture = big_fixture();
  for (const std::uint32_t index : {0U, 1U}) {
    fixture.hear(big_chunk(x, 100, index));
    const auto* request = fixture.last_sent<CatchUpRequest>();
    REQUIRE(request != nullptr);
    CHECK(request->snapshot_round == RoundId{100});
    CHECK(request->chunk == index + 1);
    // The same chunk once more does no harm.
    fixture.hear(big_chunk(x, 100, index == 0 ? 2 : 1));
    CHECK(fixture.sent.empty());
  }
  fixture.hear(big_chunk(x, 100, 2));
  CHECK(fixture.round() == 100);
  CHECK(fixture.session().replica()->digest() == digest(std::span<const float>(x)));
  CHECK(fixture.training.has_value());
}

TEST_CASE("only a lost chunk is requested again, not the whole snapshot", "[agent][session]") {
  const auto x = big_parameters(1);
  SessionFixture fixture = big_fixture();
  fixture.hear(big_chunk(x, 100, 0));
  fixture.pass(std::chrono::milliseconds(2900));
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);  // on a slow link it is under way
  fixture.beat(100);
  fixture.pass(std::chrono::seconds(3));
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->chunk == 1);
  CHECK(request->snapshot_round == RoundId{100});
  // The coordinator does not have that one any more: it begins another from its first chunk.
  const auto y = big_parameters(2);
  for (const std::uint32_t index : {0U, 1U, 2U}) fixture.hear(big_chunk(y, 140, index));
  CHECK(fixture.round() == 140);
  CHECK(fixture.session().replica()->digest() == digest(std::span<const float>(y)));
}

TEST_CASE("half a snapshot is continued after a reconnection, unless the coordinator has another",
          "[agent][session]") {
  const auto x = big_parameters(1), y = big_parameters(2);
  for (const auto* served : {&x, &y}) {
    SessionFixture fixture = big_fixture();
    SnapshotChunk piece = big_chunk(x, 100, 0);
    piece.data = piece.data.first(5000);
    fixture.hear(piece);
    fixture.step(Connected{});
    fixture.welcome(100);
    fixture.welcome(100);
    const auto* request = fixture.last_sent<CatchUpRequest>();
    REQUIRE(request != nullptr);
    CHECK(
        (request->chunk == 0 && request->skip == 5000 && request->snapshot_digest == piece.digest));
    // An older coordinator sends whole chunks.
    for (const std::uint32_t index : {0U, 1U, 2U}) fixture.hear(big_chunk(*served, 100, index));
    CHECK(fixture.session().replica()->digest() == digest(std::span<const float>(*served)));
  }
}

TEST_CASE("each silence during a download doubles the silence that is allowed",
          "[agent][session]") {
  SessionFixture fixture = big_fixture();
  const Duration silence = fixture.session().job()->round.silence;
  fixture.pass(silence);
  REQUIRE(fixture.reconnects == 1);
  fixture.welcome(100);
  fixture.welcome(100);
  fixture.pass(silence * 3 / 2);
  CHECK(fixture.reconnects == 1);
  fixture.pass(silence);
  CHECK(fixture.reconnects == 2);
}

TEST_CASE("an agent leaves a connection on which no hello is answered", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  for (int answer = 0; answer < 2; ++answer) {
    fixture.refuse(RefusalReason::NotBegun);
    fixture.pass(std::chrono::seconds(1));
  }
  fixture.refuse(RefusalReason::NotBegun);
  fixture.pass(std::chrono::minutes(14));
  CHECK(fixture.reconnects == 0);
  fixture.pass(std::chrono::minutes(3));
  CHECK(fixture.reconnects == 1);
}

TEST_CASE("pieces of a download shrink on a slow link, and grow on a fast one",
          "[agent][session]") {
  const double delay_s = GENERATE(0.0, 0.6, 1.2, 2.2, 4.0);
  CAPTURE(delay_s);
  for (const double rate : {300.0, 5000.0, 1e6}) {
    PieceSize piece;
    Instant now{};
    for (int i = 0; i < 10; ++i) {
      piece.requested(now);
      now += Duration(static_cast<Duration::rep>(1e6 * (delay_s + piece.bytes() / rate)));
      piece.arrived(now);
    }
    CHECK(piece.bytes() == (rate < 1000 ? 1024 : rate < 1e4 ? 8192 : kChunkBytes));
  }
}

TEST_CASE("a snapshot with a wrong digest or shape is discarded and requested again",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join(50);
  fixture.snapshot(fixture.other, 50, /*digest_flip=*/1);
  CHECK(fixture.round() == 0);
  CHECK(fixture.warned("has digest"));
  CHECK_FALSE(fixture.training.has_value());
  fixture.pass(std::chrono::seconds(2));
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  fixture.hear(SnapshotChunk{kAgentRun, RoundId{50}, 1, 0, 2,
                             std::as_bytes(fixture.other.at(50).parameters())});
  CHECK(fixture.warned("a snapshot of 2 chunks"));
  fixture.pass(std::chrono::seconds(4));
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  CHECK(fixture.last_sent<CatchUpRequest>()->chunk == 0);
  fixture.snapshot(fixture.other, 50);
  CHECK(fixture.round() == 50);
  CHECK(fixture.training.has_value());
}

TEST_CASE("snapshot chunks without a request are ignored", "[agent][session]") {
  SessionFixture fixture;
  OtherSide other(2);
  fixture.join_and_vote(3);
  fixture.snapshot(other, 60);
  CHECK(fixture.round() == 3);
  CHECK(fixture.in_step());
  CHECK(fixture.actions.empty());
}

TEST_CASE("an agent ahead of a coordinator that lost rounds goes back by snapshot",
          "[agent][session]") {
  SessionFixture fixture;
  OtherSide again(2);  // other votes this time
  fixture.join_and_vote(10);
  fixture.refuse(RefusalReason::UnknownPeer);
  fixture.welcome(10);  // to the hello
  fixture.run = kAgentRun;
  fixture.refuse(RefusalReason::UnknownPeer);
  fixture.welcome(4);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  fixture.welcome(4);
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK_FALSE(request->has_replica);
  fixture.snapshot(again, 4);
  CHECK(fixture.round() == 4);
  REQUIRE(fixture.training.has_value());
  fixture.trained();
  CHECK(fixture.votes.back().round == RoundId{4});
  CHECK(fixture.votes.back().digest == again.at(4).digest());
  fixture.update_of(again, 4);
  CHECK(fixture.round() == 5);
  CHECK(fixture.session().replica()->digest() == again.at(5).digest());
}

TEST_CASE("an agent of another history takes the snapshot that answers its question",
          "[agent][session]") {
  // It does not know that its replica is of rounds that were taken back: it asks for what follows,
  // and is sent a snapshot that is not newer than its own.
  SessionFixture fixture;
  OtherSide again(2);
  fixture.join_and_vote(10);
  fixture.beat(12);
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  CHECK(fixture.last_sent<CatchUpRequest>()->has_replica);
  fixture.snapshot(again, 8);
  CHECK(fixture.round() == 8);
  CHECK(fixture.session().replica()->digest() == again.at(8).digest());
  // And goes on from there.
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  CHECK(fixture.last_sent<CatchUpRequest>()->next_round == RoundId{8});
  for (std::uint64_t round = 8; round < 12; ++round) fixture.update_of(again, round);
  CHECK(fixture.round() == 12);
  CHECK(fixture.training.has_value());
}

TEST_CASE("an agent with a wrong number of the open round does not repeat requests without end",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(6);
  fixture.beat(9);  // of before the coordinator lost rounds
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  const std::size_t before = fixture.votes.size();
  fixture.snapshot(fixture.other, 6);  // "this is where I am"
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);
  fixture.pass(std::chrono::seconds(4));
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);
  CHECK(fixture.votes.size() == before);
  CHECK(fixture.session().status_line() == "round 6, loss 0.5, waiting for the update");
}

TEST_CASE("pending updates are taken by round and bounded", "[agent][session]") {
  PendingUpdates pending;
  const SignVector signs = test::random_signs(21, 1), ties = test::random_signs(21, 2);
  const auto update_of = [&](std::uint64_t round) {
    return Update{kAgentRun,     RoundId{round}, static_cast<float>(round), round + 7, 0, 1,
                  signs.bytes(), ties.bytes()};
  };
  for (std::uint64_t round = 0; round < 1000; ++round) {
    REQUIRE(pending.keep(update_of((round * 7) % 1000), 21));
    CHECK(pending.size() <= PendingUpdates::kMax);
  }
  // The nearest are those that stay.
  for (std::uint64_t round = 0; round < PendingUpdates::kMax; ++round) {
    const auto taken = pending.take(RoundId{round});
    REQUIRE(taken.has_value());
    CHECK(taken->rate == static_cast<float>(round));
    CHECK(taken->digest == round + 7);
    CHECK(taken->signs == signs);
    CHECK(taken->ties == ties);
    CHECK_FALSE(pending.take(RoundId{round}).has_value());
  }
  CHECK(pending.size() == 0);
  for (const std::uint64_t round : {3U, 4U, 5U}) REQUIRE(pending.keep(update_of(round), 21));
  pending.drop_before(RoundId{5});
  CHECK(pending.size() == 1);
  CHECK(pending.take(RoundId{5}).has_value());
  const auto refused = pending.keep(update_of(6), 64);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().kind == ErrorKind::Mismatch);
  Update bad_ties = update_of(6);
  bad_ties.ties = bad_ties.ties.first(1);
  CHECK_FALSE(pending.keep(bad_ties, 21));
  CHECK(pending.size() == 0);
}

TEST_CASE("a snapshot is put together from its chunks in order", "[agent][session]") {
  const auto x = big_parameters(1), y = big_parameters(2);
  SnapshotAssembly assembly(kBigDimension);
  CHECK_FALSE(*assembly.add(big_chunk(x, 9, 1)));  // the first one is missing
  CHECK(assembly.next_chunk() == 0);
  CHECK(*assembly.add(big_chunk(x, 9, 0)));
  CHECK_FALSE(*assembly.add(big_chunk(x, 9, 2)));
  CHECK_FALSE(*assembly.add(big_chunk(x, 8, 1)));  // of another round
  CHECK_FALSE(*assembly.add(big_chunk(y, 9, 1)));  // of other parameters
  CHECK(*assembly.add(big_chunk(x, 9, 1)));
  CHECK_FALSE(*assembly.add(big_chunk(x, 9, 0)));  // a repeated answer
  CHECK(assembly.next_chunk() == 2);
  CHECK_FALSE(assembly.complete());
  CHECK(*assembly.add(big_chunk(y, 30, 0)));  // begins anew
  CHECK(assembly.round() == RoundId{30});
  CHECK(*assembly.add(big_chunk(y, 30, 1)));
  CHECK(*assembly.add(big_chunk(y, 30, 2)));
  REQUIRE(assembly.complete());
  const auto replica = assembly.finish();
  REQUIRE(replica);
  CHECK(replica->next_round() == RoundId{30});
  CHECK(std::ranges::equal(replica->parameters(), y));
  CHECK_FALSE(assembly.complete());
  CHECK(assembly.next_chunk() == 0);

  SnapshotChunk chunk = big_chunk(x, 9, 0);
  for (const std::uint32_t chunks : {0U, 1U, 2U, 4U, ~0U}) {
    chunk.chunks = chunks;
    const auto refused = assembly.add(chunk);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().kind == ErrorKind::Mismatch);
  }
  chunk = big_chunk(x, 9, 2);
  chunk.data = big_chunk(x, 9, 0).data;
  CHECK_FALSE(assembly.add(chunk));
  chunk.chunk = 77'777;
  CHECK_FALSE(assembly.add(chunk));
}

}  // namespace signet

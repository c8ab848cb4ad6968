// Before a run: a coordinator without a job, open sizes, and the backbone.
#include <chrono>

#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace session_preparation_test {

using namespace test;

TEST_CASE("an agent waits quietly while the coordinator has no run", "[agent][session]") {
  SessionFixture f;
  for (int tenth = 0; tenth < 2000; ++tenth) {
    f.pass(std::chrono::milliseconds(100));
    if (f.count_sent<Hello>() > 0) f.refuse(RefusalReason::NotBegun);
  }
  CHECK(f.session().status_line() == "waiting for a run");
  CHECK_FALSE(f.warned("no answer"));
  SECTION("the connection is lost") {
    f.step(Disconnected{});
    f.pass(std::chrono::seconds(20));
  }
  SECTION("the coordinator hangs") {
    f.pass(std::chrono::minutes(15));
  }
  CHECK(f.warned("no answer from the coordinator"));
  CHECK(f.session().status_line() == "looking for the coordinator");
}

TEST_CASE("an idle agent and its coordinator exchange less than 1 MB a day", "[agent][session]") {
  // IPv6 and TCP with timestamps, twice for the acknowledgement; ZMTP and CURVE.
  constexpr std::size_t kAroundMessage = std::size_t{2} * 72 + 35;
  constexpr std::size_t kAnswersToHello = 2 * kAroundMessage + 500;  // with a few offers
  SessionFixture f;
  f.step(TimePassed{});
  f.refuse(RefusalReason::NotBegun);
  std::size_t bytes = 0;
  for (const Instant end = f.now + std::chrono::hours(24); f.now < end;) {
    // A coordinator expects this, unless the heartbeat announces more.
    REQUIRE(f.session().deadline() - f.now < std::chrono::seconds(30));
    f.now = f.session().deadline();
    f.step(TimePassed{});
    REQUIRE(f.sent.size() == 1);
    bytes += kAroundMessage + encode(f.sent.front()).front().size();
    if (f.count_sent<Hello>() == 0) continue;
    bytes += kAnswersToHello;
    f.refuse(RefusalReason::NotBegun);
  }
  CHECK(bytes < 1'000'000);
}

TEST_CASE("an idle agent says hello to a coordinator that answers its heartbeat",
          "[agent][session]") {
  SessionFixture f;
  f.step(TimePassed{});
  f.refuse(RefusalReason::NotBegun);
  f.pass(std::chrono::seconds(1));
  CHECK(f.count_sent<Heartbeat>() == 1);
  const Instant due = f.session().deadline();
  f.pass(std::chrono::seconds(2));
  f.refuse(RefusalReason::NotBegun);  // the answer to a repeated hello
  CHECK(f.session().deadline() == due);
  f.pass(due - f.now);
  REQUIRE(f.count_sent<Heartbeat>() == 1);
  CHECK(f.last_sent<Heartbeat>()->activity == Activity::Waiting);
  f.refuse(RefusalReason::UnknownPeer);
  CHECK(f.count_sent<Hello>() == 1);
  f.refuse(RefusalReason::UnknownPeer);
  CHECK(f.sent.empty());
  CHECK(f.session().status_line() == "waiting for a run");
  f.refuse(RefusalReason::NotBegun);
  CHECK(f.session().deadline() - f.now > std::chrono::seconds(20));
  f.beat(0, Activity::Loading);  // Only a run answers heartbeats.
  CHECK(f.count_sent<Hello>() == 1);
}

TEST_CASE("an agent answers an open job with its sizes, and then joins the complete one",
          "[agent][session]") {
  SessionFixture f;
  const std::string complete =
      std::exchange(f.job_text, "name = \"open\"\nmodel.layers = [{ type = \"dense\" }]\n");
  f.step(TimePassed{});
  f.welcome(0, false);
  const DataSizes sizes{{6}, {}, 3};
  f.step(SizesMeasured{sizes});
  CHECK(f.last_sent<Hello>()->sizes == sizes);
  CHECK_FALSE(f.last_sent<Hello>()->ready);
  f.beat(0, Activity::Loading);  // the answer was lost
  CHECK(f.last_sent<Hello>()->sizes == sizes);

  f.refuse(RefusalReason::UnknownPeer);
  f.job_text = complete;
  f.welcome(0, false);
  f.load();
  CHECK(f.last_sent<Hello>()->ready);
  CHECK_FALSE(f.last_sent<Hello>()->sizes);
  f.welcome(0);
  CHECK(f.loads == 2);
  CHECK(f.training == RoundId{0});
}

/// A session that has found its backbone of three chunks missing.
struct Download : SessionFixture {
  Bytes file = Bytes(2 * kChunkBytes + 7, std::byte{0x5a});
  std::string digest = digest_of_backbone(file);

  Download() {
    job_text =
        "name = \"photos\"\ndata.format = \"images\"\n[model]\nbackbone = \"net.onnx\"\n"
        "layers = [{ type = \"dense\" }]\nbackbone_digest = \"" +
        digest + "\"\n";
    step(TimePassed{});
    welcome(0, false);
    INFO((exit ? exit->text : ""));
    REQUIRE(loads == 1);
    step(BackboneMissing{});
  }
  void chunk(std::uint32_t number) {
    const ByteView rest = ByteView(file).subspan(number * kChunkBytes);
    hear(FileChunk{digest, number, 3, rest.first(std::min(rest.size(), kChunkBytes))});
  }
};

TEST_CASE("an agent fetches a missing backbone, also if chunks are lost or repeated",
          "[agent][session]") {
  Download f;
  CHECK(f.last_sent<FileRequest>()->digest == f.digest);
  f.chunk(0);
  CHECK(f.last_sent<FileRequest>()->chunk == 1);
  CHECK(f.session().status_line() == "fetching the backbone, 0.0655 of 0.197 MB");
  f.chunk(0);
  CHECK(f.sent.empty());
  const Instant asked = f.now;
  while (f.count_sent<FileRequest>() == 0 && f.now < asked + 2 * PieceSize::kRepeatAfter) {
    f.chunk(0);
    f.pass(std::chrono::seconds(1));
  }
  CHECK(f.now >= asked + PieceSize::kRepeatAfter);
  REQUIRE(f.count_sent<FileRequest>() == 1);
  CHECK(f.last_sent<FileRequest>()->chunk == 1);
  f.chunk(1);
  f.chunk(2);
  const auto& loaded = std::get<LoadData>(f.actions.at(0)).job.data.media.backbone_file;
  REQUIRE(loaded != nullptr);
  CHECK((*loaded == f.file));
}

TEST_CASE("a backbone arrives in pieces over a link that breaks after each", "[agent][session]") {
  Download f;
  for (int piece = 0; piece < 200 && f.loads == 1; ++piece) {
    const FileRequest request = *f.last_sent<FileRequest>();
    const ByteView data = piece_of(f.file, request.chunk, request.skip, request.bytes_max);
    const std::size_t rest = piece_of(f.file, request.chunk, request.skip, 0).size() - data.size();
    f.hear(FileChunk{f.digest, request.chunk, 3, data, request.skip,
                     static_cast<std::uint32_t>(rest)});
    if (f.loads > 1) break;
    f.step(Connected{});
    f.welcome(0, false);
  }
  REQUIRE(f.loads == 2);
  CHECK((*std::get<LoadData>(f.actions.at(0)).job.data.media.backbone_file == f.file));
}

TEST_CASE("an agent refuses a backbone with another digest", "[agent][session]") {
  Download f;
  f.file[100] = std::byte{0};
  for (const std::uint32_t number : {0U, 1U, 2U}) f.chunk(number);
  REQUIRE(f.exit);
  CHECK(f.exit->text == "the backbone downloaded from the coordinator has the wrong checksum");
}

TEST_CASE("an agent gives up a backbone when the job changes", "[agent][session]") {
  Download f;
  f.chunk(0);
  f.job_text = canonical_text(f.job);
  f.refuse(RefusalReason::WrongRun);
  f.welcome(0, false);
  CHECK(f.loads == 2);
  f.pass(std::chrono::seconds(5));
  CHECK(f.count_sent<FileRequest>() == 0);
}

}  // namespace session_preparation_test
}  // namespace signet

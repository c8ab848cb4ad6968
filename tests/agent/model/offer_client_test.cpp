#include "agent/offers/offer_client.hpp"

#include <algorithm>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet::offer_client_test {

using std::chrono::seconds;

constexpr Instant kStart = Instant(seconds(1000));

ModelOffer offer_of(std::uint64_t id, std::uint64_t bytes = 4, std::uint64_t backbone = 0) {
  return {id, "room", RunId{id}, "", 0, bytes, backbone};
}

/// Fetches the next offer in one chunk, and returns its id; 0 if there is none.
std::uint64_t fetch(OfferClient& client, Instant now = kStart) {
  const auto request = client.next_request(now);
  if (!request) return 0;
  client.add_chunk(now, {request->offer, 0, Bytes(4)});
  return client.take_fetched().value_or(OfferClient::Fetched()).offer.id;
}

void decline(OfferClient& client, std::uint64_t id) {
  client.decide({"room", id, OfferOutcome::Declined});
}

TEST_CASE("a board considers each offer once, the older one first", "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5), offer_of(7)});
  CHECK(fetch(client) == 5);
  decline(client, 5);
  CHECK(fetch(client) == 7);
  decline(client, 7);
  CHECK(fetch(client) == 0);
  CHECK(client.due() == kNever);

  OfferClient restarted(client.decisions());
  restarted.set_offers({offer_of(5), offer_of(9)});
  CHECK(fetch(restarted) == 9);
  decline(restarted, 9);
  restarted.set_offers({offer_of(2)});  // of another coordinator
  CHECK(fetch(restarted) == 2);
}

TEST_CASE("a board that waits for the others decides again, without a second download",
          "[agent][offers]") {
  OfferClient client;
  ModelOffer offer = offer_of(5);
  offer.review = OfferReview::Open;
  client.set_offers({offer});
  REQUIRE(fetch(client) == 5);
  client.decide({"room", 5, OfferOutcome::Waiting});
  client.set_offers({offer});
  CHECK(client.due() == kNever);
  CHECK(client.waits_for_others());
  OfferClient restarted(client.decisions());

  offer.review = OfferReview::Passed;
  client.set_offers({offer});
  CHECK_FALSE(client.next_request(kStart));
  CHECK(client.due() <= kStart);
  const auto again = client.take_fetched();
  REQUIRE(again);
  CHECK((again->offer == offer && again->file->size() == 4));
  CHECK_FALSE(client.waits_for_others());
  restarted.set_offers({offer});
  CHECK(fetch(restarted) == 5);
}

TEST_CASE("a damaged file is fetched again after waits that grow to a day", "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5)});
  int downloads = 0;
  for (Instant now = kStart; now < kStart + std::chrono::days(30); now = client.due()) {
    REQUIRE(fetch(client, now) == 5);
    ++downloads;
    client.fail(now, "damaged", true);
  }
  CHECK(downloads == 46);
}

TEST_CASE("a board names the job text of its last offer, and does not get it again",
          "[agent][offers]") {
  OfferClient client;
  for (const std::uint64_t id : {5U, 6U}) {
    client.set_offers({offer_of(id)});
    CHECK((client.next_request(kStart).value().job_digest == job_digest("text")) == (id == 6));
    client.add_chunk(kStart, {id, 0, Bytes(4), id == 5 ? "text" : ""});
    CHECK(client.take_fetched().value().job_text == "text");
    decline(client, id);
  }
}

TEST_CASE("a failed offer is considered again after growing waits, without a download",
          "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5)});
  Instant now = kStart;
  REQUIRE(fetch(client, now) == 5);
  for (const int wait : {0, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048, 3600, 3600}) {
    client.fail(now, "full");
    CHECK(client.due() == now + seconds(wait));
    CHECK(client.fetches(now) == (wait == 0));
    now = client.due();
    CHECK_FALSE(client.next_request(now));
    REQUIRE(client.take_fetched().value().file->size() == 4);
  }
  client.fail(now, "full");
  now = client.due();
  CHECK((client.failures() == std::vector<BoardModel>{{"room", 5, OfferOutcome::Failed, "full"}}));
  client.set_offers({offer_of(5), offer_of(6)});
  CHECK(fetch(client, now - seconds(1)) == 6);
  decline(client, 6);
  CHECK(client.failures().empty());
  CHECK(client.due() == kNever);
}

TEST_CASE("the backbone is only fetched if the board lacks it", "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5, 10, 6)});
  CHECK(fetch(client) == 5);
  client.fetch_more();
  CHECK(client.next_request(kStart).value().offset == 4);
  client.add_chunk(kStart, {5, 4, Bytes(6)});
  const auto fetched = client.take_fetched();
  CHECK((fetched && fetched->file->size() == 10));
}

TEST_CASE("a download pauses once after the header, because the board may hold the rest",
          "[agent][offers]") {
  Bytes header(16);
  header[0] = std::byte{8};
  header[8] = std::byte{'{'};
  OfferClient client;
  client.set_offers({offer_of(5, 30, 6)});
  REQUIRE(client.next_request(kStart));
  client.add_chunk(kStart, {5, 0, to_bytes(ByteView(header).first(12))});
  CHECK_FALSE(client.take_fetched());
  client.add_chunk(kStart, {5, 12, Bytes(4)});
  REQUIRE(client.take_fetched());
  CHECK(client.fetches(kStart));
  client.fetch_more();
  CHECK(client.next_request(kStart).value().offset == 16);
  client.add_chunk(kStart, {5, 16, Bytes(4)});
  CHECK_FALSE(client.take_fetched());
  client.add_chunk(kStart, {5, 20, Bytes(4)});
  CHECK(client.take_fetched());
}

TEST_CASE("a download continues after a reconnection, at once and in smaller pieces",
          "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5, 30)});
  REQUIRE(client.next_request(kStart));
  client.add_chunk(kStart, {5, 0, Bytes(4)});
  CHECK((client.next_request(kStart) == ModelRequest{5, 4, 16384}));
  CHECK_FALSE(client.next_request(kStart));
  client.ask_again();
  CHECK((client.next_request(kStart) == ModelRequest{5, 4, 8192}));
}

TEST_CASE("no piece of a model is requested twice on a slow link", "[agent][offers]") {
  const std::uint64_t bytes_a_second = GENERATE(600U, 1200U, 6250U), bytes = 200'000;
  OfferClient client;
  client.set_offers({offer_of(5, bytes)});
  for (Instant now = kStart; !client.take_fetched();) {
    const ModelRequest request = client.next_request(now).value();
    const std::uint64_t size = std::min<std::uint64_t>(request.bytes_max, bytes - request.offset);
    now += seconds(2 + size / bytes_a_second);
    REQUIRE_FALSE(client.next_request(now));
    client.add_chunk(now, {5, request.offset, Bytes(static_cast<std::size_t>(size))});
  }
}

TEST_CASE("the first piece of a model is small, because its header may suffice",
          "[agent][offers]") {
  OfferClient client;
  for (std::uint64_t id = 1; id < 6; ++id) {
    client.set_offers({offer_of(id)});
    CHECK(client.next_request(kStart).value().bytes_max == PieceSize::kFirst);
    client.add_chunk(kStart, {id, 0, Bytes(4)});
    decline(client, id);
  }
}

TEST_CASE("a file that is cut off, or withdrawn, is not considered", "[agent][offers]") {
  OfferClient client;
  client.set_offers({offer_of(5, 10)});
  CHECK(fetch(client) == 0);
  client.add_chunk(kStart, {5, 4, {}});
  CHECK(client.failures().size() == 1);
  CHECK(fetch(client) == 0);
  client.set_offers({});
  client.add_chunk(kStart, {5, 4, Bytes(6)});
  CHECK_FALSE(client.take_fetched());
  CHECK_FALSE(client.fetches(kStart));
}

TEST_CASE("a file arrives whole although chunks are lost, late or repeated", "[agent][offers]") {
  Rng rng(GENERATE(range<std::uint64_t>(1, 30)));
  Bytes file(100);
  for (std::byte& byte : file) byte = static_cast<std::byte>(rng.below(256));
  OfferClient client;
  client.set_offers({offer_of(5, file.size())});
  std::vector<ModelChunk> sent;
  std::optional<OfferClient::Fetched> fetched;
  for (Instant now = kStart; !fetched && now < kStart + seconds(3000); now += seconds(1)) {
    if (const auto request = client.next_request(now); request && rng.below(3) != 0) {
      const auto rest = ByteView(file).subspan(static_cast<std::size_t>(request->offset));
      sent.push_back({5, request->offset,
                      to_bytes(rest.first(std::min<std::size_t>(rest.size(), 16))),
                      request->offset == 0 ? "job" : ""});
    }
    if (!sent.empty())
      client.add_chunk(now, sent[static_cast<std::size_t>(rng.below(sent.size()))]);
    fetched = client.take_fetched();
  }
  CHECK((fetched && *fetched->file == file && fetched->job_text == "job"));
}

}  // namespace signet::offer_client_test

#include "coordinator/enrolment/registrar.hpp"

#include <numeric>
#include <span>

#include "core/base/random.hpp"
#include "core/identity/join_key.hpp"
#include "tests/coordinator/enrolment/some_fleet.hpp"

namespace signet {
namespace registrar_test {

using namespace test;

constexpr const char* kServerKey = "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7";

/// Remembers what it saved, as far as its disk has room.
class FakeStore final : public FleetStore {
 public:
  Result<FleetRecord> load() override { return FleetRecord{}; }
  Status save(const FleetChange& change) override {
    if (full) return Error{ErrorKind::Full, "disk full"};
    saved.push_back(change);
    return {};
  }
  bool full = false;
  std::vector<FleetChange> saved;
};

struct Bench {
  FakeStore store;
  Instant now{};
  std::int64_t unix_time = 1000;
  char next_secret = 'a';
  std::unique_ptr<Registrar> registrar =
      std::move(*Registrar::open({store, kServerKey, [this] { return secret_of(next_secret++); },
                                  [this] { return unix_time; }},
                                 now));

  std::optional<EnrolAnswer> ask(const std::string& key, EnrolRequest request) {
    request.key = key;
    const auto reply = registrar->answer(now, encode(request));
    if (!reply) return std::nullopt;
    const auto answer = decode_enrol_answer(reply->frame);
    REQUIRE(answer);
    return *answer;
  }
};

TEST_CASE("a token holds the addresses and the server's key", "[coordinator][enrolment]") {
  Bench fixture;
  const auto made = fixture.registrar->make_token("", {"tcp://laptop:7300"});
  REQUIRE(made);
  const auto token = parse_token(made->text);
  REQUIRE(token);
  CHECK(*token == JoinToken{{"tcp://laptop:7300"}, kServerKey, secret_of('a')});
  CHECK(made->number == 1);
  CHECK(fixture.registrar->make_token("", {"tcp://laptop:7300"})->number == 2);
}

TEST_CASE("a board with a token is enrolled with its own key", "[coordinator][enrolment]") {
  Bench bench;
  REQUIRE(bench.registrar->make_token("", {"tcp://laptop:7300"}));
  const std::string token_key = join_key_of(hash_secret(secret_of('a'))).public_key;
  const Enrolment& fleet = bench.registrar->fleet();
  CHECK(fleet.may_enrol(token_key));
  CHECK(fleet.name_of(token_key) == nullptr);
  CHECK_FALSE(fleet.may_enrol(join_key_of(hash_secret(secret_of('b'))).public_key));
  const EnrolRequest request = request_with('a', "ada");
  // The key of the token, and invalid keys, are not enrolled.
  for (const std::string& bad : {std::string(), token_key, std::string("no key")})
    CHECK_FALSE(bench.ask(bad, request));
  CHECK(fleet.names().empty());
  for (int again = 0; again < 2; ++again) {
    const auto answer = bench.ask(key_of("ada"), request);
    REQUIRE(answer);
    CHECK(answer->verdict == EnrolVerdict::Enrolled);
    CHECK(answer->name == "ada");
  }
  REQUIRE(fleet.name_of(key_of("ada")) != nullptr);
  CHECK(fleet.name_of(token_key) == nullptr);
  // Another board with the same token is refused.
  CHECK(bench.ask(key_of("eve"), request)->verdict == EnrolVerdict::BadToken);
}

TEST_CASE("a withdrawn token cannot connect to the port of agents", "[coordinator][enrolment]") {
  Bench bench;
  const auto made = bench.registrar->make_token("", {"tcp://laptop:7300"});
  REQUIRE(made);
  const std::string token_key = join_key_of(hash_secret(secret_of('a'))).public_key;
  REQUIRE(bench.registrar->fleet().may_enrol(token_key));
  REQUIRE(bench.registrar->drop_token(made->number));
  CHECK_FALSE(bench.registrar->fleet().may_enrol(token_key));
}

TEST_CASE("after a restart, open and recently used tokens can request enrolment",
          "[coordinator][enrolment]") {
  FleetRecord record;
  const auto hash_of = [](std::uint64_t number) {
    return hash_secret(std::as_bytes(std::span(&number, 1)));
  };
  constexpr std::uint64_t kTokens = kRecentTokensMax + 2;
  for (std::uint64_t number = 1; number <= kTokens; ++number)
    record.tokens.push_back({hash_of(number), number, "", number == 1 ? "" : key_of("ada")});
  const Enrolment fleet(std::move(record));
  const auto may_enrol = [&](std::uint64_t number) {
    return fleet.may_enrol(join_key_of(hash_of(number)).public_key);
  };
  CHECK(may_enrol(1));
  CHECK_FALSE(may_enrol(2));
  CHECK(may_enrol(3));
  CHECK(may_enrol(kTokens));
}

TEST_CASE("a board is saved before it receives the answer", "[coordinator][enrolment]") {
  Bench fixture;
  REQUIRE(fixture.registrar->make_token("", {"tcp://laptop:7300"}));
  REQUIRE(fixture.store.saved.size() == 1);
  fixture.store.full = true;
  const auto refused = fixture.ask(key_of("ada"), request_with('a', "ada"));
  REQUIRE(refused);
  CHECK(refused->verdict == EnrolVerdict::TryLater);
  CHECK(fixture.registrar->fleet().name_of(key_of("ada")) == nullptr);
  fixture.store.full = false;
  CHECK(fixture.ask(key_of("ada"), request_with('a', "ada"))->verdict == EnrolVerdict::Enrolled);
  CHECK(std::holds_alternative<BoardEnrolled>(fixture.store.saved.back()));
  CHECK(fixture.registrar->fleet().name_of(key_of("ada")) != nullptr);
}

TEST_CASE("an order that cannot be saved changes nothing", "[coordinator][enrolment]") {
  Bench fixture;
  REQUIRE(fixture.registrar->make_token("", {"tcp://laptop:7300"}));
  fixture.ask(key_of("ada"), request_with('a', "ada"));
  fixture.store.full = true;
  CHECK(fixture.registrar->revoke("ada").error().kind == ErrorKind::Full);
  CHECK(fixture.registrar->rename("ada", "bob").error().kind == ErrorKind::Full);
  CHECK(fixture.registrar->make_token("", {"tcp://laptop:7300"}).error().kind == ErrorKind::Full);
  CHECK(*fixture.registrar->fleet().name_of(key_of("ada")) == "ada");
  fixture.store.full = false;
  CHECK(*fixture.registrar->revoke("ada") == key_of("ada"));
  CHECK(fixture.registrar->fleet().name_of(key_of("ada")) == nullptr);
}

TEST_CASE("500 boards with one token are enrolled in five seconds, beside a flood without one",
          "[coordinator][enrolment]") {
  Bench bench;
  REQUIRE(bench.registrar->make_token("", {"tcp://laptop:7300"}, TokenLimits{500}));
  std::vector<int> waiting(500);
  std::iota(waiting.begin(), waiting.end(), 0);
  for (int second = 0; second < 5; ++second) {
    for (int i = 0; i < 200; ++i) bench.ask(key_of("x"), request_with('z'));
    std::erase_if(waiting, [&](int board) {
      return bench.ask(key_of(std::to_string(board)), request_with('a')).has_value();
    });
    bench.now += std::chrono::seconds(1);
  }
  CHECK(waiting.empty());
  CHECK(bench.registrar->fleet().names().size() == 500);
}

TEST_CASE("all boards with an expired token get the reason, and few are logged",
          "[coordinator][enrolment]") {
  Bench bench;
  REQUIRE(bench.registrar->make_token("", {"tcp://laptop:7300"}, TokenLimits{500, 0, 1001}));
  ++bench.unix_time;
  int logged = 0;
  for (int board = 0; board < 100; ++board) {
    EnrolRequest request = request_with('a');
    request.key = key_of(std::to_string(board));
    const auto reply = bench.registrar->answer(bench.now, encode(request));
    REQUIRE(reply);
    CHECK(decode_enrol_answer(reply->frame)->text.find("token 1 has expired") == 0);
    logged += reply->note.empty() ? 0 : 1;
  }
  CHECK(logged == 20);
}

TEST_CASE("requests without a known token are answered five times a second",
          "[coordinator][enrolment]") {
  Bench fixture;
  int answered = 0;
  for (int i = 0; i < 10'000; ++i) {
    fixture.now += std::chrono::milliseconds(1);
    answered += fixture.ask(key_of("x"), request_with('z', "x")) ? 1 : 0;
  }
  CHECK(answered >= 20 + 49);
  CHECK(answered <= 20 + 50);
}

TEST_CASE("bytes that are no request get no answer", "[coordinator][enrolment]") {
  Bench fixture;
  Rng rng(3);
  for (int i = 0; i < 15; ++i) {
    Bytes noise(rng.below(500));
    for (auto& byte : noise) byte = static_cast<std::byte>(rng.below(256));
    CHECK_FALSE(fixture.registrar->answer(fixture.now, noise));
  }
  CHECK_FALSE(fixture.registrar->answer(fixture.now, encode(EnrolAnswer{})));
}

}  // namespace registrar_test
}  // namespace signet

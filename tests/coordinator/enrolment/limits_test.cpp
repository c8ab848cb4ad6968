// Tokens for many boards, and tokens that expire.
#include <span>

#include "coordinator/store/fleet_file.hpp"
#include "coordinator/store/sqlite_handle.hpp"
#include "core/identity/join_key.hpp"
#include "tests/coordinator/enrolment/some_fleet.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::token_limits_test {

using namespace test;

Status make(Enrolment& fleet, const SecretHash& hash, const std::optional<TokenLimits>& limits,
            std::int64_t unix_time = 0) {
  const auto changes = fleet.make_token(hash, "", limits, unix_time);
  if (!changes) return changes.error();
  for (const auto& change : *changes) fleet.apply(change);
  return {};
}

SecretHash hash_of(std::uint64_t number) {
  return hash_secret(std::as_bytes(std::span(&number, 1)));
}

Enrolment fleet_with(const TokenLimits& limits) {
  Enrolment fleet;
  REQUIRE(make(fleet, hash_secret(secret_of('a')), limits));
  return fleet;
}

TEST_CASE("a token for three boards enrols three, with distinct names",
          "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({3});
  CHECK(enrol(fleet, key_of("a"), request_with('a')).name == "host");
  CHECK(enrol(fleet, key_of("b"), request_with('a')).name == "host-2");
  CHECK(fleet.open_tokens().at(0).limits == TokenLimits{3, 2});
  CHECK(enrol(fleet, key_of("c"), request_with('a')).name == "host-3");
  const auto fourth = enrol(fleet, key_of("d"), request_with('a'));
  CHECK(fourth.verdict == EnrolVerdict::BadToken);
  CHECK(fourth.text ==
        "token 1 is used up: 3 boards have joined with it; make a new one with `signet token`");
  CHECK(fleet.names().size() == 3);
  CHECK(fleet.open_tokens().empty());
}

TEST_CASE("a numbered name is free, and at most 64 characters long", "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({10});
  enrol(fleet, key_of("a"), request_with('a'));
  enrol(fleet, key_of("b"), request_with('a', "host-3"));
  CHECK(enrol(fleet, key_of("c"), request_with('a')).name == "host-4");
  EnrolRequest request = request_with('a');
  request.host = std::string(64, 'h');
  CHECK(enrol(fleet, key_of("d"), request).name == request.host);
  CHECK(enrol(fleet, key_of("e"), request).name == std::string(62, 'h') + "-5");
}

TEST_CASE("a chosen name that is taken is refused, and uses no token", "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({10});
  enrol(fleet, key_of("a"), request_with('a', "node"));
  CHECK(enrol(fleet, key_of("b"), request_with('a', "node")).verdict == EnrolVerdict::BadName);
  CHECK(fleet.open_tokens().at(0).limits == TokenLimits{10, 1});
}

TEST_CASE("a token expires at its time", "[coordinator][enrolment]") {
  const std::uint64_t uses = GENERATE(1U, 5U);
  Enrolment fleet = fleet_with({uses, 0, 100});
  const auto late = enrol(fleet, key_of("a"), request_with('a'), 100);
  CHECK(late.verdict == EnrolVerdict::BadToken);
  CHECK(late.text ==
        "token 1 has expired by the coordinator's clock; make a new one with `signet token`");
  // Boards must be able to connect, to get this reason.
  CHECK(fleet.may_enrol(join_key_of(hash_secret(secret_of('a'))).public_key));
  CHECK(enrol(fleet, key_of("a"), request_with('a'), 99).verdict == EnrolVerdict::Enrolled);
}

TEST_CASE("a board that asks again is not enrolled twice, also after the token's end",
          "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({2, 0, 100});
  enrol(fleet, key_of("a"), request_with('a'));
  CHECK_FALSE(fleet.decide(key_of("a"), request_with('a'), 0).change);
  enrol(fleet, key_of("b"), request_with('a'));
  const auto again = fleet.decide(key_of("b"), request_with('a'), 200);
  CHECK(again.answer.verdict == EnrolVerdict::Enrolled);
  CHECK(again.answer.name == "host-2");
  CHECK_FALSE(again.change);
}

TEST_CASE("a withdrawn token keeps its boards, and a revoked key stays out",
          "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({10});
  enrol(fleet, key_of("a"), request_with('a'));
  enrol(fleet, key_of("b"), request_with('a'));
  fleet.apply(*fleet.revoke("host-2"));
  CHECK(enrol(fleet, key_of("b"), request_with('a')).verdict == EnrolVerdict::Revoked);
  fleet.apply(*fleet.drop_token(1));
  CHECK(enrol(fleet, key_of("c"), request_with('a')).verdict == EnrolVerdict::BadToken);
  CHECK(fleet.name_of(key_of("a")) != nullptr);
}

TEST_CASE("other tokens never end a valid token for many boards", "[coordinator][enrolment]") {
  Enrolment fleet = fleet_with({10});
  for (std::uint64_t i = 0; i <= kOpenTokensMax; ++i) REQUIRE(make(fleet, hash_of(i), {}));
  for (std::uint64_t i = 1; i < kOpenTokensMax; ++i)
    REQUIRE(make(fleet, hash_of(1000 + i), TokenLimits{2, 0, 100}));
  const auto refused = make(fleet, hash_of(2000), TokenLimits{2}, 99);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("256 tokens for several boards are still valid") == 0);
  CHECK(make(fleet, hash_of(2000), TokenLimits{2}, 100));
  CHECK(fleet.token_of(hash_of(1001)) == nullptr);
  CHECK(fleet.open_tokens().size() == 2 * kOpenTokensMax);
  CHECK(fleet.open_tokens().front().number == 1);
}

TEST_CASE("invalid limits of a token are refused", "[coordinator][enrolment]") {
  const Enrolment fleet;
  for (const std::uint64_t uses : {0U, 65'536U})
    CHECK(fleet.make_token({}, "", TokenLimits{uses}, 0).error().message ==
          "a token must be for 1 to 65535 boards");
  CHECK(fleet.make_token({}, "ada", TokenLimits{2}, 0).error().message.find("cannot have a name") !=
        std::string::npos);
}

TEST_CASE("a fleet file keeps the limits, in a form that earlier programs refuse to use",
          "[coordinator][enrolment]") {
  const TemporaryFolder folder;
  const std::string path = folder / "signet.fleet";
  FleetToken many{hash_of(1), 1, "", "", TokenLimits{3, 0, 4'000'000'000}};
  const FleetToken endless{hash_of(2), 2, "", "", TokenLimits{2}},
      dropped{hash_of(3), 3, "", "", TokenLimits{2}};
  // Each change in a new session.
  for (const FleetChange& change : std::initializer_list<FleetChange>{
           TokenMade{many}, TokenMade{endless}, TokenMade{dropped}, TokenDropped{dropped.hash},
           BoardEnrolled{key_of("a"), "a", many.hash}, BoardEnrolled{key_of("b"), "b", many.hash}})
    REQUIRE((*open_fleet_file(path))->save(change));
  CHECK_FALSE((*open_fleet_file(path))->save(BoardEnrolled{key_of("c"), "a", many.hash}));
  many.limits = TokenLimits{3, 2, 4'000'000'000};
  CHECK((*open_fleet_file(path))->load()->tokens == std::vector{many, endless});

  auto file = SqliteHandle::open(path);
  REQUIRE(file);
  {
    auto rows = file->query(
        "SELECT (SELECT * FROM pragma_user_version), count(*) FROM tokens WHERE used_by = ''");
    REQUIRE((rows && rows->next()));
    CHECK(rows->integer(0) == 1);
    CHECK(rows->integer(1) == 0);
  }
  REQUIRE(file->execute("DELETE FROM token_limits"));
  CHECK((*open_fleet_file(path))->load().error().message ==
        path + ": a token in it is damaged; restore a copy");
}

}  // namespace signet::token_limits_test

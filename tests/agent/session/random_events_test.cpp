#include <array>

#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using test::OtherSide;
using test::SessionFixture;

/// Anything that may arrive, in any order, of this run, of another one, of rounds that were taken
/// back and of rounds to come; and anything the board may do. Only what ends an agent for good
/// reason is left out.
class Turmoil {
 public:
  Turmoil(SessionFixture& fixture, std::uint64_t seed) : fixture_(fixture), rng_(seed) {}

  void one() {
    // The board goes on with its own work, or nothing would come of all this.
    if (rng_.below(3) == 0) return work();
    switch (rng_.below(18)) {
      case 0:
      case 1: return fixture_.pass(std::chrono::milliseconds(rng_.below(3000)));
      case 2: return fixture_.welcome(round(), rng_.below(4) != 0);
      case 3:
        fixture_.run = RunId{test::kAgentRun.value + rng_.below(8) / 7};
        return fixture_.welcome(round());
      case 4:
      case 5:
      case 6: return fixture_.update(round());
      case 7: return fixture_.update_of(strayed_, round());
      case 8: return fixture_.update_of(fixture_.other, round(), rng_.below(2));
      case 9:
        return fixture_.snapshot(rng_.below(2) == 0 ? fixture_.other : strayed_, round(),
                                 rng_.below(4) / 3);
      case 10:
        return fixture_.beat(round(), static_cast<Activity>(rng_.below(6)), rng_.below(2) == 0);
      case 11: return refuse();
      case 12: return fixture_.goodbye(GoodbyeReason::Stopped, round());
      case 13: return change_job();
      case 14:
        return fixture_.step(AllowanceChanged{{static_cast<Pace>(rng_.below(3)), "a guest"}});
      default: return fixture_.beat(round(), Activity::Idle, rng_.below(2) == 0);
    }
  }

 private:
  // Mostly what is of use to the agent where it stands.
  std::uint64_t round() {
    const auto& replica = fixture_.session().replica();
    return replica && rng_.below(3) != 0 ? replica->next_round().value : rng_.below(12);
  }

  void refuse() {
    static constexpr std::array reasons{RefusalReason::UnknownPeer,  RefusalReason::WrongRun,
                                        RefusalReason::LateVote,     RefusalReason::EarlyVote,
                                        RefusalReason::RepeatedVote, RefusalReason::WrongDigest,
                                        RefusalReason::NotBegun};
    fixture_.refuse(reasons[rng_.below(reasons.size())], round());
  }
  void change_job() {
    if (rng_.below(20) != 0) return;
    fixture_.job.seed = 1 + rng_.below(2);
    fixture_.job_text = canonical_text(fixture_.job);
  }
  void work() {
    if (fixture_.training) return fixture_.trained(rng_.below(4) != 0);
    if (loaded_ < fixture_.loads) {
      loaded_ = fixture_.loads;
      fixture_.load();
    }
  }

  SessionFixture& fixture_;
  Rng rng_;
  OtherSide strayed_{2};
  std::size_t loaded_ = 0;

 public:
  std::size_t loaded() const { return loaded_; }
};

/// A coordinator that answers as it should, at round `open` of the fixture's other side.
class Healing {
 public:
  Healing(SessionFixture& fixture, std::uint64_t open, std::size_t loaded)
      : fixture_(fixture), open_(open), loaded_(loaded) {}

  /// True when the agent has voted for the open round at the right parameters.
  bool heal() {
    fixture_.run = test::kAgentRun;
    fixture_.step(AllowanceChanged{});
    take_sent();
    const std::size_t votes = fixture_.votes.size();
    for (int step = 0; step < 1200; ++step) {
      if (fixture_.training) {
        fixture_.trained();
        take_sent();
      }
      if (loaded_ < fixture_.loads) {
        loaded_ = fixture_.loads;
        fixture_.load();
        take_sent();
      }
      fixture_.pass(std::chrono::milliseconds(100));
      take_sent();
      answer();
      for (std::size_t v = votes; v < fixture_.votes.size(); ++v)
        if (good(fixture_.votes[v])) return true;
    }
    return false;
  }

 private:
  void take_sent() {
    questions_.insert(questions_.end(), fixture_.sent.begin(), fixture_.sent.end());
    fixture_.sent.clear();
  }
  bool good(const Vote& vote) {
    return known_ && vote.abstention != Abstention::Paused && vote.run == fixture_.run &&
           vote.round == RoundId{open_} && vote.digest == fixture_.other.at(open_).digest();
  }
  void answer() {
    const std::vector<Message> questions = std::exchange(questions_, {});
    for (const auto& question : questions) {
      if (const auto* hello = std::get_if<Hello>(&question)) {
        known_ = true;
        ready_ = ready_ || hello->ready;
        fixture_.welcome(open_);
      } else if (!known_) {
        fixture_.refuse(RefusalReason::UnknownPeer, open_);
      } else if (const auto* request = std::get_if<CatchUpRequest>(&question)) {
        lead(*request);
      } else if (std::holds_alternative<Heartbeat>(question)) {
        fixture_.beat(open_, ready_ ? Activity::Idle : Activity::Loading, false);
      } else if (const auto* vote = std::get_if<Vote>(&question)) {
        judge(*vote);
      }
      take_sent();
    }
  }
  void lead(const CatchUpRequest& request) {
    const std::uint64_t at = request.next_round.value;
    if (request.has_replica && request.run == fixture_.run && at < open_ &&
        request.digest == fixture_.other.at(at).digest()) {
      for (std::uint64_t round = at; round < std::min(open_, at + 8); ++round) {
        fixture_.update(round);
        take_sent();
      }
    } else {
      fixture_.snapshot(fixture_.other, open_);
    }
  }
  void judge(const Vote& vote) {
    if (vote.run != fixture_.run) return fixture_.refuse(RefusalReason::WrongRun, open_);
    if (!ready_) return fixture_.refuse(RefusalReason::NotBegun, open_);
    if (vote.round.value < open_) return fixture_.refuse(RefusalReason::LateVote, open_);
    if (vote.round.value > open_) return fixture_.refuse(RefusalReason::EarlyVote, open_);
    if (!good(vote)) fixture_.refuse(RefusalReason::WrongDigest, open_);
  }

  SessionFixture& fixture_;
  std::uint64_t open_;
  std::size_t loaded_;
  std::vector<Message> questions_;
  bool known_ = false, ready_ = false;
};

}  // namespace

TEST_CASE("with random events, the replica stays valid while it is in use, and the agent recovers",
          "[agent][session][slow]") {
  std::size_t voters = 0;
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    INFO("seed " << seed);
    SessionFixture fixture(seed);
    Turmoil turmoil(fixture, mix(seed, 0x7572));
    fixture.step(TimePassed{});
    for (int event = 0; event < 200; ++event) turmoil.one();
    REQUIRE_FALSE(fixture.exit.has_value());
    voters += fixture.votes.empty() ? 0U : 1U;
    // The promises of step() were checked in every step; now a sound coordinator is back.
    CHECK(Healing(fixture, seed % 12, turmoil.loaded()).heal());
    CHECK_FALSE(fixture.exit.has_value());
  }
  CHECK(voters > 1000);  // else the turmoil is too wild to reach what it is about
}

TEST_CASE("the same events give the same actions", "[agent][session]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SessionFixture one(seed), two(seed);
    Turmoil first(one, seed), second(two, seed);
    for (int event = 0; event < 200; ++event) {
      first.one();
      second.one();
      REQUIRE(one.actions.size() == two.actions.size());
      for (std::size_t i = 0; i < one.actions.size(); ++i) {
        REQUIRE(one.actions[i].index() == two.actions[i].index());
        if (const auto* send = std::get_if<Send>(&one.actions[i]))
          CHECK(*send->frames == *std::get<Send>(two.actions[i]).frames);
      }
      REQUIRE(one.session().deadline() == two.session().deadline());
    }
  }
}

}  // namespace signet

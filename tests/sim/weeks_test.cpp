// Many runs of several jobs, with offers, reviews, orders, absences and restarts. SIGNET_SEEDS sets
// the number of random fleets, and SIGNET_FIRST_SEED the first one.
#include <algorithm>
#include <cstdlib>

#include "tests/sim/weeks_fleet.hpp"

namespace signet::weeks {

using End = RunRecord::End;

void random_event(Fleet& fleet, Rng& rng, DeploymentRecord& backup) {
  Board& board = fleet.boards[static_cast<std::size_t>(rng.below(fleet.boards.size()))];
  const std::uint64_t kind = rng.below(35);
  if (kind < 8 && fleet.waiting_starts.size() < 3)
    fleet.waiting_starts.emplace_back(kind == 0 ? "crowd" : kind < 5 ? "pumps" : "rooms");
  if (kind >= 8 && kind < 12) board.switch_off(fleet.now());
  if (kind >= 12 && kind < 20 && !board.is_on()) board.switch_on(fleet.now());
  if (kind == 20) fleet.restart();
  if (kind == 21 || kind == 22) fleet.actions_until_crash = static_cast<int>(rng.below(9));
  if (kind == 23) fleet.sleep(std::chrono::hours(8));
  if (kind == 24) fleet.stop_run();
  if (kind == 25) fleet.forget(board.name);
  if (kind == 26) backup = fleet.deployments().record();
  if (kind == 27) fleet.restore(backup);
  if (kind == 28) fleet.delete_run(fleet.runs.size());
  fleet.disk_is_full = kind == 29;
  if (kind >= 30)
    board.set_pace(fleet.now(), kind < 32 ? Pace::Paused : kind == 32 ? Pace::Slow : Pace::Full);
}

/// What happens to the boards' logs, and what the owner orders.
void random_order(Fleet& fleet, Rng& rng) {
  Board& board = fleet.boards[static_cast<std::size_t>(rng.below(fleet.boards.size()))];
  const std::uint64_t kind = rng.below(24), runs = fleet.runs.size();
  const std::uint64_t run = runs - std::min(runs, rng.below(5));
  if (kind < 4) fleet.referee.logs[board.name] = static_cast<Log>(kind + 1);
  if (kind >= 4 && kind < 7) fleet.referee.logs.clear();
  if (kind == 7 || kind == 8) fleet.referee.next_run_is_poor = true;
  if (kind == 9) board.busy_until = fleet.now() + 3 * kWait;
  if (kind == 10) fleet.referee.moved_models.insert(run);
  if (kind >= 11 && kind < 15)
    fleet.deploy({.number = run,
                  .boards = kind < 13 ? std::vector<std::string>() : std::vector{board.name},
                  .force = kind % 2 == 0});
}

/// With all boards and no faults, each run ends, and each board gets the newest models.
void settle(Fleet& fleet) {
  fleet.actions_until_crash = -1;
  fleet.disk_is_full = false;
  fleet.referee.logs.clear();
  for (Board& board : fleet.boards) board.busy_until = {};
  for (Board& board : fleet.boards) board.set_pace(fleet.now(), Pace::Full);
  for (Board& board : fleet.boards)
    if (!board.is_on()) board.switch_on(fleet.now());
  fleet.pass_until(
      [&fleet] {
        if (const auto& task = fleet.life().task(); task && task->job == "crowd") fleet.stop_run();
        return fleet.waiting_starts.empty() && !fleet.life().task() && !fleet.life().retries();
      },
      10 * kWait);
  for (const auto& [number, run] : fleet.runs)
    if (run.end == End::None) FAIL("run " << number << " is lost");
  fleet.pass(seconds(40));
  for (const Board& board : fleet.boards)
    for (const ModelOffer& offer : fleet.deployments().offers_for(board.name))
      REQUIRE(board.offer_in_use(offer.job) >= offer.id);
  fleet.check_histories();
}

/// With sound data and all boards, the next run is good, or the owner is told what to do.
void check_next_runs(Fleet& fleet) {
  fleet.referee.next_run_is_poor = false;
  for (const std::string job : {"pumps", "rooms"}) {
    fleet.train(job);
    fleet.check_histories();
    const JobHealth health = fleet.health(job);
    INFO(health.text);
    const auto has_remedy = [](const JobProblem& one) { return !one.remedy.empty(); };
    REQUIRE(
        (health.good_run == health.last_run || std::ranges::any_of(health.problems, has_remedy)));
  }
}

TEST_CASE("no event loses a run, rolls a board back, or makes a retraining wait for ever",
          "[weeks]") {
  const char* given = std::getenv("SIGNET_SEEDS");
  const std::uint64_t seeds = given != nullptr ? std::stoull(given) : 60;
  std::map<End, std::uint64_t> ends;
  std::map<std::string, std::uint64_t> fleets_with;
  const char* given_first = std::getenv("SIGNET_FIRST_SEED");
  const std::uint64_t first = given_first != nullptr ? std::stoull(given_first) : 1;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    Fleet fleet;
    DeploymentRecord backup;
    for (int event = 0; event < 80; ++event) {
      CAPTURE(event);
      random_event(fleet, rng, backup);
      random_order(fleet, rng);
      fleet.check_histories();
      fleet.pass(kStep * static_cast<int>(rng.below(rng.below(12) == 0 ? 1200 : 40)));
      fleet.check_histories();
    }
    settle(fleet);
    check_next_runs(fleet);
    for (const auto& [what, count] : fleet.referee.seen) ++fleets_with[what];
    for (const auto& [number, run] : fleet.runs) ++ends[run.end];
  }
  for (const End end : {End::Offered, End::Withheld, End::Failed, End::Stopped})
    CHECK(ends[end] >= seeds / 2);
  for (const char* what : {"in_review", "declined", "withheld", "deployed", "forced", "refused",
                           "remedy for bad_run", "remedy for odd_data", "remedy for absent"}) {
    INFO(what);
    CHECK(fleets_with[what] >= seeds / 20);
  }
}

TEST_CASE("a retraining waits for the job's boards, and then trains with half of them or fails",
          "[weeks]") {
  Fleet fleet;
  CHECK(fleet.train("pumps").open_for < seconds(20));
  fleet.boards[2].switch_off(fleet.now());
  for (int night = 0; night < 2; ++night) {
    const RunRecord& run = fleet.train("pumps");
    CHECK(run.boards == Names{"ada", "bob"});
    CHECK((run.open_for > kWait && run.open_for < kWait + seconds(20)));
  }
  fleet.boards[1].switch_off(fleet.now());
  CHECK(fleet.train("pumps").why ==
        "it needs 2 boards, and had 1 at the end of round.wait_s; missing: 'bob', 'cy'");
  fleet.forget("bob");
  fleet.forget("cy");
  const RunRecord& alone = fleet.train("pumps");
  CHECK((alone.end == End::Offered && alone.open_for < seconds(20)));
}

TEST_CASE("a slowed board votes in the same rounds as at full pace", "[weeks]") {
  Fleet fleet;
  fleet.boards[2].set_pace(fleet.now(), Pace::Slow);
  CHECK(fleet.train("pumps").votes.at("cy") == Fleet().train("pumps").votes.at("cy"));
}

TEST_CASE("runs whose boards all pause take turns", "[weeks]") {
  Fleet fleet;
  for (Board& board : fleet.boards) board.set_pace(fleet.now(), Pace::Paused);
  fleet.waiting_starts = {"pumps", "rooms"};
  fleet.pass(seconds(30));
  REQUIRE(fleet.life().task()->job == "rooms");
  for (const std::size_t i : {0U, 1U, 2U}) fleet.boards[i].set_pace(fleet.now(), Pace::Full);
  fleet.pass(2 * kWait);
  CHECK(fleet.runs.at(1).end == End::Offered);
}

TEST_CASE("a retraining fails if all its boards die in the middle", "[weeks]") {
  Fleet fleet;
  fleet.train("rooms");
  fleet.waiting_starts = {"rooms"};
  fleet.pass(seconds(4));
  REQUIRE(fleet.runs.at(2).boards.size() == 2);
  for (const std::size_t i : {3U, 4U}) fleet.boards[i].switch_off(fleet.now());
  fleet.pass(kWait + seconds(20));
  CHECK(fleet.runs.at(2).end == End::Failed);
}

TEST_CASE("the machine may sleep once no round could close for a minute", "[weeks]") {
  const bool pauses = GENERATE(true, false);
  Fleet fleet;
  const auto set_boards = [&](bool working) {
    for (const std::size_t i : {3U, 4U}) {
      Board& board = fleet.boards[i];
      if (pauses) board.set_pace(fleet.now(), working ? Pace::Full : Pace::Paused);
      if (!pauses) working ? board.switch_on(fleet.now()) : board.switch_off(fleet.now());
    }
  };
  const auto is_awake = [&] { return fleet.life().needs_machine_awake(); };
  fleet.waiting_starts = {"rooms"};
  fleet.pass(seconds(4));
  REQUIRE(fleet.runs.at(1).boards.size() == 2);
  set_boards(false);
  fleet.pass(seconds(55));
  CHECK(is_awake());
  fleet.pass(seconds(25));
  CHECK_FALSE(is_awake());
  REQUIRE(fleet.runs.at(1).end == End::None);
  set_boards(true);
  fleet.pass_until(is_awake, seconds(5));
  fleet.pass_until([&] { return !is_awake(); }, kWait);
  CHECK(fleet.runs.at(1).end == End::Offered);
}

TEST_CASE("a run that lacks boards gives way to another job, and reopens even after a restart",
          "[weeks]") {
  Fleet fleet;
  fleet.boards[2].switch_off(fleet.now());
  fleet.waiting_starts = {"pumps"};
  fleet.pass(5 * kWait);
  CHECK_FALSE(fleet.life().accepts(""));
  CHECK_FALSE(fleet.life().accepts("pumps"));
  CHECK(fleet.train("rooms").end == End::Offered);
  CHECK(fleet.life().task()->number == 1);
  fleet.waiting_starts = {"crowd"};
  fleet.pass(seconds(30));
  CHECK(fleet.life().postponed() == std::vector<std::uint64_t>{1});
  fleet.restart();
  fleet.boards[2].switch_on(fleet.now());
  fleet.pass(2 * kWait);
  CHECK(fleet.runs.at(1).end == End::Offered);
  CHECK(fleet.life().task()->job == "crowd");
}

}  // namespace signet::weeks

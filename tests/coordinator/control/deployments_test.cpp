#include "coordinator/deployment/deployments.hpp"

#include "coordinator/control/job_health.hpp"
#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/run_orders.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/deployment/plan.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/json.hpp"
#include "core/base/text.hpp"
#include "core/predict/evaluation/verdict.hpp"
#include "tests/support/catch.hpp"

namespace signet::deployments_test {

using Names = std::vector<std::string>;

/// Boards and offers of the job "room". Run N has the id N.
class Fleet : public Deployments {
 public:
  Fleet() {
    for (const char* board : {"a", "b", "c"}) hello(board, {"signet 0.3", 100}, true);
  }

  static SavedOffer offer_of(std::uint64_t run) {
    return {{0, "room", RunId{run}, std::to_string(run), run, 10}, "offered"};
  }
  /// An offer that leaves the history as it is.
  void offer(std::uint64_t run, Names boards = {}, bool forced = false, bool automatic = false) {
    SavedOffer saved = offer_of(run);
    saved.offer.forced = forced;
    saved.boards = std::move(boards);
    saved.automatic = automatic;
    add(std::move(saved), 100);
  }
  /// A run that makes no offer.
  void add_run(const RunAttendance& run, bool is_useful) {
    note(run.job, RunEnded{run, is_useful ? Standing::Good : Standing::NotUseful, false,
                           boards_ahead(run.job)});
  }
  Status deploy(const RunAttendance& run, bool force = false, Names boards = {}) {
    const std::uint64_t number = run.run.number;
    return Deployments::deploy({number, std::move(boards), force}, run, offer_of(number), 100);
  }
  const JobHistory& room() const { return history("room"); }
  /// The board answers the newest offer, and uses the model of `run` afterwards.
  void answer(const std::string& board, OfferOutcome outcome, std::uint64_t run) {
    report(board, {{"room", offers_for(board).back().id, outcome, "why", RunId{run},
                    std::to_string(run)}});
  }
  Names runs_for(const std::string& board) const {
    Names runs;
    for (const ModelOffer& one : offers_for(board)) runs.push_back(one.run_name);
    return runs;
  }
  ModelAnswer model_of(const std::string& board) const {
    return answer_models(*this, board).models.at(0);
  }
};

TEST_CASE("a late board is offered the model that the others kept", "[deployments]") {
  Fleet fleet;
  fleet.offer(1);
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 1);
  fleet.offer(2);
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Declined, 1);
  CHECK(fleet.runs_for("new") == Names{"1", "2"});
  fleet.offer(3);
  CHECK(fleet.runs_for("new") == Names{"1", "3"});
  CHECK(fleet.needs(RunId{1}));
  CHECK_FALSE(fleet.needs(RunId{2}));
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 3);
  CHECK(fleet.runs_for("new") == Names{"3"});
  fleet.offer(1, {}, true);
  CHECK(fleet.runs_for("new") == Names{"1"});
}

/// Boards that use the model of run 1, and are offered that of run 2.
class Review : public Fleet {
 public:
  explicit Review(const Names& boards) {
    add_run({"room", {1, 10}}, true);
    offer(1, {}, false, true);
    for (const std::string& board : boards) {
      hello(board, {"signet 0.12", 100}, true);
      answer(board, OfferOutcome::Taken, 1);
    }
    SavedOffer saved = offer_of(2);
    saved.offer.review = OfferReview::Open;
    end_run({"room", {2, 20}}, saved, 100);
  }

  ModelOffer newest() const { return offers_for("a").back(); }
};

TEST_CASE("a run is declined by most of its comparing boards, or by half and two",
          "[deployments]") {
  const auto [declines, takes, is_declined] = GENERATE(table<int, int, bool>(
      {{0, 0, false}, {1, 0, true}, {1, 1, false}, {2, 1, true}, {2, 2, true}, {2, 3, false}}));
  const Names boards{"a", "b", "c", "d", "e"};
  Review fleet(boards);
  REQUIRE(fleet.newest().review == OfferReview::Open);
  int answered = 0;
  for (const std::string& board : boards) {
    const bool has_declined = answered < declines || answered >= declines + takes;
    BoardModel model{"room", fleet.newest().id,
                     has_declined ? OfferOutcome::Declined : OfferOutcome::Taken, "",
                     RunId{has_declined ? 1U : 2U}};
    model.uncompared = answered++ >= declines + takes;
    for (int i = 0; i < 2; ++i) fleet.report(board, {model});
  }
  fleet.note("room", ReviewClosed{});
  CHECK(fleet.newest().review == (is_declined ? OfferReview::Declined : OfferReview::Passed));
  CHECK(fleet.room().good_run().number == (is_declined ? 1 : 2));
  CHECK(fleet.room().reference.run == (is_declined ? 1 : 2));
  CHECK(read_deployments(deployments_text(fleet.record()))->jobs == fleet.record().jobs);
  CHECK(read_deployments(deployments_text(fleet.record()))->offers == fleet.record().offers);
}

TEST_CASE("late boards and --force change a review, but a rollback has none", "[deployments]") {
  Review fleet({"a", "b", "c"});
  fleet.answer("a", OfferOutcome::Declined, 1);
  fleet.note("room", ReviewClosed{});
  REQUIRE(fleet.room().bad_run() != nullptr);
  CHECK(fleet.deploy({"room", {2, 20}}).error().kind == ErrorKind::Denied);
  Standing expected = Standing::Good;
  SECTION("a late board") {
    fleet.answer("b", OfferOutcome::Taken, 2);
  }
  SECTION("--force") {
    REQUIRE(fleet.deploy({"room", {2, 20}}, true));
  }
  SECTION("a rollback") {
    SavedOffer back = Fleet::offer_of(1);
    back.offer.review = OfferReview::Open;
    REQUIRE(fleet.Deployments::deploy({1}, {"room", {1, 10}}, back, 100));
    CHECK(fleet.newest().review == OfferReview::None);
    expected = Standing::Declined;
  }
  CHECK(fleet.room().standing_of(2) == expected);
  CHECK(fleet.room().reference.run == (expected == Standing::Good ? 2 : 1));
  CHECK(fleet.room().bad_run() == nullptr);
}

TEST_CASE("late boards that decline a good run bring the earlier reference back", "[deployments]") {
  Review fleet({"a", "b", "c"});
  CHECK(fleet.room().reference.run == 1);
  fleet.answer("a", OfferOutcome::Taken, 2);
  fleet.note("room", ReviewClosed{});
  CHECK(fleet.room().reference.run == 2);
  for (const char* board : {"b", "c"}) fleet.answer(board, OfferOutcome::Declined, 1);
  CHECK(fleet.room().reference.run == 1);
  CHECK(fleet.newest().review == OfferReview::Declined);
}

TEST_CASE("an offer to named boards holds until the next one for them", "[deployments]") {
  Fleet fleet;
  fleet.offer(2);
  fleet.offer(1, {"a", "b"}, true);
  CHECK(fleet.runs_for("a") == Names{"1"});
  CHECK(fleet.runs_for("c") == Names{"2"});
  fleet.rename("a", "attic");
  fleet.revoke("b");
  CHECK(fleet.runs_for("attic") == Names{"1"});
  fleet.revoke("attic");
  CHECK(fleet.runs_for("c") == Names{"2"});
  fleet.offer(1, {"c"});
  fleet.offer(3);
  CHECK(fleet.runs_for("c") == Names{"3"});
  CHECK(fleet.record().offers.size() == 1);
}

TEST_CASE("a board with odd data gets a run's model only if it has none", "[deployments]") {
  Fleet fleet;
  fleet.offer(1);
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 1);
  fleet.add(
      {.offer = {0, "room", RunId{2}, "2", 2, 10}, .automatic = true, .odd_boards = {"a", "c"}},
      100);
  CHECK(fleet.runs_for("a") == Names{"1"});
  CHECK(fleet.model_of("a").state == ModelState::HeldBack);
  for (const char* board : {"b", "c"}) fleet.answer(board, OfferOutcome::Taken, 2);
  CHECK(fleet.model_of("c").offered == "2");
  fleet.rename("a", "attic");
  const auto saved = read_deployments(deployments_text(fleet.record()));
  REQUIRE(saved);
  CHECK(Deployments(*saved).offers_for("attic").back().run_name == "1");
  fleet.offer(2, {"attic"});
  CHECK(fleet.runs_for("attic") == Names{"2"});
}

TEST_CASE("the repeated end of a run does not offer its model again", "[deployments]") {
  Fleet fleet;
  fleet.end_run({"room", {1, 10}}, Fleet::offer_of(1), 100);
  const std::uint64_t id = fleet.offers_for("a").back().id;
  fleet.end_run({"room", {1, 10}}, Fleet::offer_of(1), 100);
  CHECK(fleet.offers_for("a").back().id == id);
  CHECK(fleet.deploy({"room", {1, 10}}));
  CHECK(fleet.offers_for("a").back().id == id + 1);
  CHECK(fleet.withdraw("1"));
  CHECK(fleet.offers_for("a").empty());
}

TEST_CASE("the answer states what each board did with the newest offer", "[deployments]") {
  Fleet fleet;
  fleet.hello("bare", {"signet 0.12.1", 100, ModelSupport::NoFiles}, true);
  CHECK(fleet.model_of("bare").state == ModelState::NoFiles);
  fleet.offer(1);
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 1);
  fleet.offer(2);
  fleet.answer("a", OfferOutcome::Declined, 1);
  fleet.answer("c", OfferOutcome::Private, 0);
  CHECK(fleet.model_of("a") == ModelAnswer{"room",
                                           ModelState::Declined,
                                           "why",
                                           "2",
                                           "1",
                                           "0000000000000001",
                                           0,
                                           {},
                                           {},
                                           {},
                                           0,
                                           0,
                                           1});
  CHECK(fleet.model_of("b") ==
        ModelAnswer{"room", ModelState::Pending, "", "2", "1", "0000000000000001", 0});
  CHECK(fleet.model_of("c") == ModelAnswer{"room", ModelState::Private, "why", "2"});
  CHECK(fleet.model_of("bare").state == ModelState::NoFiles);

  const ModelsAnswer answer{{answer_models(fleet, "a"), answer_models(fleet, "never seen")}, true};
  const auto read = read_models(models_answer(answer));
  REQUIRE(read);
  CHECK((read->boards == answer.boards && read->more));
}

TEST_CASE("offers and reports are saved whole", "[deployments]") {
  Fleet fleet;
  fleet.offer(~std::uint64_t{0}, {"a"}, true);
  fleet.answer("a", OfferOutcome::Failed, 1);
  const BoardFindings found{.samples = 90,
                            .odd = true,
                            .outvoted = true,
                            .loses_to_trivial = true,
                            .slow_rows = 7,
                            .train_loss = 0.5};
  fleet.add_run({"room",
                 {7, 100, {"state", {{"ok", 0.5, {"a"}}}}, true, 1.5, 2, false, ~std::uint64_t{0}},
                 {{"a", found}, {"b", {{Absence::Paused, "why", Hindrance::Heat}}}},
                 {"a", "b"}},
                true);
  const std::string text = deployments_text(fleet.record());
  const auto read = read_deployments(text);
  REQUIRE(read);
  CHECK((*read == fleet.record()));
  CHECK(read_deployments(text.substr(0, text.size() / 2)).error().kind == ErrorKind::Corrupt);
  CHECK(read_deployments(R"({"version": 5})").error().kind == ErrorKind::Mismatch);
}

TEST_CASE(
    "a board that is ahead of the offers gets none until the next, even if the clock is behind",
    "[deployments]") {
  Fleet fleet;
  fleet.offer(1, {}, true);
  fleet.report("a", {{"room", 900'000, OfferOutcome::Taken, "", RunId{6}, "6"}});
  CHECK(fleet.runs_for("a").empty());
  CHECK(fleet.runs_for("b") == Names{"1"});
  fleet.offer(2);
  CHECK(fleet.runs_for("a") == Names{"2"});
}

TEST_CASE("a job's health names its missing, absent, odd and stale boards", "[deployments]") {
  Fleet fleet;
  Connections connections;
  for (const char* board : {"a", "b", "c"}) connections.note({}, {board, Hello{}, board}, {});
  std::vector<RunResult> runs{{"1", "room", "", RunStatus::Waiting}};
  const auto health = [&] { return job_health({fleet, connections, runs, {}, {}, 18'100}).at(0); };
  CHECK(health().text == "no good run yet; run 1 waits for boards");
  runs[0].state = RunStatus::Done;
  fleet.add_run({"room", {1, 100}, {{"a", {}}, {"b", {}}, {"c", {}}}, {"a", "b", "c"}}, true);
  CHECK(health().text == "last good run 5 h ago (run 1); 3 boards connected");
  CHECK(health().healthy);

  runs.push_back({"2", "room", "", RunStatus::Done, "", {}, 200});
  fleet.add_run({"room", {2, 200}, {{"a", {.odd = true}}, {"newcomer", {}}}, {"a", "newcomer"}},
                false);
  connections.close("c");
  fleet.report("a", {{.job = "room", .data_age_days = kStaleDays - 1}});
  fleet.report("b", {{.job = "room", .data_age_days = kStaleDays}});
  CHECK(health().text ==
        "last good run 5 h ago (run 1); run 2 gave no useful model; missing: 'c'; odd data: 'a'; "
        "no new data for 3 days: 'b'");
  CHECK(health().absent == Names{"b"});
  CHECK_FALSE(health().healthy);
  fleet.rename("c", "shed");
  CHECK(health().missing == Names{"shed"});
  fleet.revoke("shed");
  CHECK(health().boards == 2);
}

/// Three connected boards that use the model of a good run 1.
struct GoodFleet : Fleet {
  GoodFleet() {
    offer(1);
    add_run(run_of({"a", "b", "c"}, 1), true);
    for (const char* board : {"a", "b", "c"}) {
      greet(board, board);
      answer(board, OfferOutcome::Taken, 1);
    }
  }
  static RunAttendance run_of(const Names& boards, std::uint64_t number = 2) {
    RunAttendance run{
        "room",
        {number, 100, {"state", {{"ok", 1.0, {"a", "b", "c"}}, {"clog", 0.9, {"c"}}}}, true, 7.0}};
    for (const std::string& board : boards) run.boards[board] = {.samples = 1000};
    run.joined = {boards.begin(), boards.end()};
    return run;
  }
  /// Ends a run a day after the last one, and returns why it is withheld.
  std::string night(RunAttendance run) {
    pass(std::chrono::hours(24));
    run.run.number = runs.size() + 1;
    run.run.time = calendar;
    add_run(run, true);
    std::string why = room().runs.back().withheld.text();
    runs.push_back({.id = std::to_string(run.run.number), .job = "room", .state = RunStatus::Done});
    return why;
  }
  AlarmDesk desk = {};

  JobHealth health() const {
    return job_health({*this, connections, runs, {}, now, calendar, false, desk}).at(0);
  }
  /// The commands of the remedies; a remedy without one is given itself.
  Names remedies() const {
    Names all;
    for (const JobProblem& one : health().problems)
      if (!one.remedy.empty()) all.push_back(one.command.empty() ? one.remedy : one.command);
    CHECK(health().healthy == all.empty());
    return all;
  }
  void greet(const std::string& peer, const std::string& board) {
    connections.note(now, {peer, Hello{}, board}, {});
  }
  /// The boards stay connected.
  void pass(std::chrono::seconds time) {
    now += time;
    calendar += time.count();
    for (const char* board : {"a", "b", "c"}) greet(board, board);
  }
  std::string problems(bool disk_is_full = false) const {
    const JobHealth health =
        job_health({*this, connections, runs, {}, now, calendar, disk_is_full, desk}).at(0);
    std::string text;
    for (const JobProblem& problem : health.problems)
      if (problem.needs_action) text += (text.empty() ? "" : "; ") + problem.text;
    CHECK(health.healthy == text.empty());
    CHECK(health.text.ends_with(text));
    return text;
  }

  Connections connections;
  std::vector<RunResult> runs{{.id = "1", .job = "room", .state = RunStatus::Done}};
  Instant now{};
  std::int64_t calendar = 100;
};

TEST_CASE("a job's health names the boards that do not get its models", "[deployments]") {
  GoodFleet fleet;
  for (std::uint64_t run = 2; run <= 4; ++run) {
    CHECK(fleet.health().healthy);
    fleet.offer(run);
    for (int report = 0; report < 2; ++report) fleet.answer("a", OfferOutcome::Declined, 1);
  }
  fleet.answer("b", OfferOutcome::Failed, 1);
  fleet.pass(std::chrono::minutes(59));
  CHECK(fleet.remedies() == Names{"sudo journalctl -u signet-agent"});
  CHECK(fleet.health().text.ends_with(
      "the model was not taken: 'b'; several models in a row were declined: 'a'"));
  CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 4);
  fleet.pass(std::chrono::minutes(1));
  CHECK(fleet.problems() == "the model has not arrived: 'c'");
  fleet.greet("a new connection", "c");
  CHECK(fleet.problems().empty());
  fleet.answer("c", OfferOutcome::Declined, 0);
  CHECK(fleet.problems() == "no model: 'c'");
}

TEST_CASE("a far board is not missing before its next attempt is due", "[deployments]") {
  GoodFleet fleet;
  CHECK(fleet.hello("a", {.is_far = true}, true));
  CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
  Hello hello;
  hello.far = true;
  fleet.connections.note(fleet.now, {"a", hello, "a"}, {});
  Duration patience = kFarReturn;
  SECTION("it has lost its connection") {
    patience += Connection::kSilence;
  }
  SECTION("the coordinator has slept") {
    fleet.now += std::chrono::hours(9);
    fleet.connections.wake(fleet.now);
  }
  SECTION("the coordinator has restarted") {
    fleet.connections = {};
    fleet.connections.expect_far("a");
    fleet.connections.wake(fleet.now);
  }
  fleet.connections.close("a");
  fleet.now += patience - std::chrono::seconds(1);
  for (const char* board : {"b", "c"}) fleet.greet(board, board);
  CHECK(fleet.remedies().empty());
  CHECK(fleet.health().text.ends_with("expected to reconnect: 'a'"));
  fleet.connections.close("b");
  CHECK(fleet.health().text.ends_with("missing: 'b'; expected to reconnect: 'a'"));
  fleet.now += std::chrono::seconds(1);
  CHECK(fleet.health().text.ends_with("missing: 'a', 'b'"));
}

/// Its boards are offered a good run each night, and the job is overdue after two days.
struct NightlyFleet : GoodFleet {
  void start() {
    set_schedule("room",
                 {.overdue_after_s = 172'800, .started = calendar, .last_offer = record().last_id});
  }
  /// The `declining` boards keep the model of run 1.
  void good_night(const Names& declining = {}) {
    start();
    REQUIRE(night(run_of({"a", "b", "c"})).empty());
    offer(runs.size(), {}, false, true);
    for (const std::string& board : Names{"a", "b", "c"}) {
      const bool declines = std::ranges::count(declining, board) > 0;
      answer(board, declines ? OfferOutcome::Declined : OfferOutcome::Taken,
             declines ? 1 : runs.size());
    }
  }
  /// The health line after the name of the last good run.
  std::string line() const {
    const std::string text = health().text;
    return text.substr(text.find(')') + 1);
  }
};

TEST_CASE("a job needs attention if most of its boards have declined two offers in a row",
          "[deployments]") {
  NightlyFleet fleet;
  fleet.good_night({"a", "b"});
  CHECK(fleet.line() == "; 3 boards connected");
  SECTION("one of three") {
    fleet.good_night({"a"});
    CHECK(fleet.line() == "; several models in a row were declined: 'a'; 3 boards connected");
    CHECK(fleet.remedies().empty());
  }
  SECTION("two of three") {
    fleet.good_night({"a", "b"});
    CHECK(fleet.problems() == "several models in a row were declined: 'a', 'b'");
    CHECK(fleet.remedies() == Names{"signet models"});
    const std::string remedy = fleet.health().problems.at(0).remedy;
    CHECK(remedy.starts_with("Check the newest rows"));
    CHECK(remedy.find("`signet deploy 3 --force a b`") != std::string::npos);
  }
  fleet.good_night();
  CHECK(fleet.line() == "; 3 boards connected");
}

TEST_CASE("a rollback follows from the models in use", "[deployments]") {
  const std::string overdue = "; no run has begun for 4 days";
  NightlyFleet fleet;
  fleet.good_night();
  fleet.pass(std::chrono::days(3));
  SECTION("all boards decline it, also twice") {
    for (int offer = 0; offer < 2; ++offer) {
      fleet.offer(1);
      for (const char* board : {"a", "b", "c"}) fleet.answer(board, OfferOutcome::Declined, 2);
      CHECK(fleet.line() == overdue);
    }
  }
  SECTION("one board tries it") {
    fleet.offer(1, {"a"}, true);
    fleet.answer("a", OfferOutcome::Taken, 1);
    CHECK(fleet.line() == ", but rolled back to run 1 on 'a'" + overdue);
    fleet.offer(2, {"a"}, true);
    fleet.answer("a", OfferOutcome::Taken, 2);
    CHECK(fleet.line() == overdue);
  }
  SECTION("all boards take it, until a run begins") {
    fleet.offer(1, {}, true);
    for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Taken, 1);
    fleet.answer("c", OfferOutcome::Declined, 2);
    CHECK(fleet.line() == ", but rolled back to run 1 on 'a', 'b'" + overdue);
    fleet.answer("c", OfferOutcome::Taken, 1);
    CHECK(fleet.line() == ", but rolled back to run 1; 3 boards connected");
    fleet.start();
    fleet.pass(std::chrono::days(4));
    CHECK(fleet.line() == ", but rolled back to run 1" + overdue);
    CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
  }
}

TEST_CASE("a rollback lasts while the boards decline the next run", "[deployments]") {
  const Names boards{"a", "b"};
  Review fleet(boards);
  for (const std::string& board : boards) fleet.answer(board, OfferOutcome::Taken, 2);
  REQUIRE(fleet.deploy({"room", {1, 10}}, true));
  for (const std::string& board : boards) fleet.answer(board, OfferOutcome::Taken, 1);
  SavedOffer saved = Fleet::offer_of(3);
  saved.offer.review = OfferReview::Open;
  fleet.end_run({"room", {3, 30}}, saved, 100);
  for (const std::string& board : boards) fleet.answer(board, OfferOutcome::Declined, 1);
  fleet.note("room", ReviewClosed{});
  REQUIRE(fleet.room().good_run().number == 2);
  CHECK(find_rollback(fleet, "room").boards == std::map<std::string, Names>{{"1", boards}});
}

TEST_CASE("after a restart, no board is blamed until it has had the time to return",
          "[deployments]") {
  GoodFleet fleet;
  fleet.connections = {};
  for (const char* board : {"a", "b", "c"}) fleet.connections.expect(fleet.now, board);
  fleet.greet("a", "a");
  CHECK(fleet.health().text.ends_with("(run 1); expected to reconnect: 'b', 'c'"));
  CHECK(fleet.health().missing == Names{"b", "c"});
  CHECK(fleet.remedies().empty());
  fleet.greet("b", "b");
  fleet.now += Connection::kReturnTime;
  CHECK(fleet.remedies() == Names{"signet forget c"});
}

TEST_CASE("a board that the run has lost is missing, although its connection is open",
          "[deployments]") {
  const GoodFleet fleet;
  StatusAnswer status;
  status.silent_boards = {"b"};
  const JobHealth health =
      job_health({fleet, fleet.connections, fleet.runs, status, {}, 100}).at(0);
  CHECK(health.missing == Names{"b"});
  CHECK_FALSE(health.healthy);
}

TEST_CASE("a job's health has what a deployment of its withheld run would give up",
          "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b"});
  run.run.classes.recalls.pop_back();
  CHECK_FALSE(fleet.night(run).empty());
  CHECK(fleet.health().last_run == "2");
  CHECK(fleet.health().losses == "'c' and the class 'clog'");
  CHECK(fleet.night(GoodFleet::run_of({"a", "b", "c"})).empty());
  CHECK(fleet.health().last_run == "3");
  CHECK(fleet.health().losses.empty());
}

TEST_CASE("the wait of a first run needs attention after a minute", "[deployments]") {
  const std::vector<RunResult> runs{
      {.id = "1", .job = "room", .state = RunStatus::Waiting, .time = 500}};
  const auto health = [&](std::int64_t time) {
    return job_health({Fleet(), Connections(), runs, {}, {}, time}).at(0);
  };
  CHECK(health(559).healthy);
  CHECK(health(559).problems.at(0).remedy.empty());
  CHECK_FALSE(health(560).healthy);
  CHECK(health(560).problems.at(0).command == "signet agents");
}

TEST_CASE("no remedy asks for a new run while one trains", "[deployments]") {
  GoodFleet fleet;
  fleet.runs.push_back({.id = "2", .job = "room", .state = RunStatus::Failed, .time = 200});
  fleet.note("room", RunNoted{"room", {2, 200, Standing::Failed}});
  StatusAnswer status;
  status.id = "3";
  status.state = RunStatus::Collecting;
  const auto problem_beside = [&](const std::string& job) {
    status.job = job;
    return job_health({fleet, fleet.connections, fleet.runs, status, {}, 300}).at(0).problems.at(0);
  };
  CHECK(problem_beside("another job").remedy.find("start the job again") != std::string::npos);
  const JobProblem retried = problem_beside("room");
  CHECK(retried.remedy + retried.command == "Wait for the result of run 3, which has begun.");
  CHECK(retried.needs_action);
}

TEST_CASE("the remedy for a dead board gives up no class of another job", "[deployments]") {
  GoodFleet fleet;
  fleet.add_run({"load", {2, 100}, {{"a", {}}, {"c", {}}}, {"a", "c"}}, true);
  fleet.runs.push_back({.id = "2", .job = "load", .state = RunStatus::Done});
  fleet.connections.close("c");
  const auto jobs = job_health({fleet, fleet.connections, fleet.runs, {}, {}, 100});
  const JobProblem &of_load = jobs.at(0).problems.at(0), &of_room = jobs.at(1).problems.at(0);
  CHECK(of_load.remedy.ends_with("If it is gone for good, run"));
  CHECK(of_load.command == "signet forget --job=load c");
  CHECK(of_room.remedy.ends_with("give up the class 'clog' with"));
  CHECK(of_room.command == "signet forget c");
}

TEST_CASE("the remedy of an unmeasured class names the board that was away", "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
  run.run.classes.recalls[1].recall.reset();
  run.run.classes.unmeasured = {"b", "c"};
  CHECK(fleet.night(run).ends_with("was not measured, because 'c' missed the evaluation"));
  CHECK(fleet.remedies() ==
        Names{"Start the job again, and let 'c' train until the run has ended."});
  CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
}

TEST_CASE("a job's health names a full disk and a cloned card", "[deployments]") {
  GoodFleet fleet;
  CHECK(fleet.problems(true) == "the coordinator's disk is full");
  for (const char* peer : {"1", "2", "3", "4", "5"}) fleet.greet(peer, "a");
  CHECK(fleet.problems().empty());
  for (const char* peer : {"clone", "5", "clone", "5"}) fleet.greet(peer, "a");
  CHECK(fleet.problems() == "two boards use one key: 'a'");
  fleet.pass(std::chrono::minutes(5));
  CHECK(fleet.problems().empty());
}

TEST_CASE("only the model in use is compared with the trivial answer", "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
  run.boards["a"].loses_to_trivial = run.boards["b"].loses_to_trivial = true;
  CHECK(fleet.night(run).empty());
  fleet.offer(2);
  fleet.answer("a", OfferOutcome::Declined, 1);
  for (const char* board : {"b", "c"}) fleet.answer(board, OfferOutcome::Taken, 2);
  CHECK(fleet.problems() == "worse than the trivial answer: 'b'");
  for (const char* board : {"b", "c"}) {
    std::vector<BoardModel> models = fleet.record().boards.at(board).models;
    models.at(0).loses_to_trivial = board[0] == 'c';
    fleet.report(board, models);
  }
  CHECK(fleet.problems() == "worse than the trivial answer: 'c'");
}

TEST_CASE("an absence withholds runs for a week, and then half of the boards suffice",
          "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"b", "c"});
  for (int night = 1; night <= 7; ++night) {
    CHECK(fleet.night(run) == "it was trained without 'a'");
    CHECK(fleet.remedies().empty() == (night < 7));  // The board is back each morning.
  }
  SECTION("two of three") {
    CHECK(fleet.night(run).empty());
    CHECK(fleet.health().text.ends_with("off for every run of a week: 'a'; the model lacks 'a'"));
    CHECK(fleet.is_last_of_a_board("room", 1));
    CHECK(fleet.night(run).empty());
    CHECK(fleet.night(GoodFleet::run_of({"a", "c"})) == "it was trained without 'b'");
    CHECK(fleet.health().text.ends_with("the model lacks 'a'; 3 boards connected"));
    CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
    CHECK(fleet.night(GoodFleet::run_of({"a", "b", "c"})).empty());
    CHECK(fleet.health().problems.empty());
    CHECK_FALSE(fleet.is_last_of_a_board("room", 1));
  }
  SECTION("one of three") {
    CHECK(fleet.night(GoodFleet::run_of({"c"})) == "it was trained without 'a', 'b'");
  }
  SECTION("a job without a limit") {
    run = GoodFleet::run_of({"a", "c"});
    run.run.withhold_days.reset();
    CHECK(fleet.night(run) == "it was trained without 'b'");
    CHECK(fleet.remedies().at(0).starts_with("Set round.withhold_days = 7"));
  }
  SECTION("a lost class") {
    run = GoodFleet::run_of({"a", "b"});
    run.run.classes.recalls.pop_back();
    CHECK(fleet.night(run) == "the class 'clog' of 'c' is absent");
  }
}

TEST_CASE("a weekly job is withheld once, although its timer is not exact", "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"b", "c"}), failed = run;
  failed.run.is_useful = false;
  fleet.add_run(failed, false);
  fleet.pass(std::chrono::days(30));
  CHECK(fleet.night(run) == "it was trained without 'a'");
  fleet.pass(std::chrono::hours(6 * 24 - 9));
  CHECK(fleet.night(run).empty());
}

TEST_CASE("a remedy names all that its deployment gives up, or omits it", "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"b", "c"});
  SECTION("a shrunken log") {
    run.boards["b"].attendance = {Absence::ShrunkenLog, "why"};
    fleet.night(run);
    CHECK(fleet.remedies().at(0).ends_with("first train with the other boards."));
  }
  SECTION("a lost class") {
    run.run.classes.recalls.pop_back();
    fleet.night(run);
    CHECK(fleet.remedies() == Names{"signet deploy 2"});
    CHECK(fleet.health().problems.at(0).remedy.ends_with("give up 'a' and the class 'clog' with"));
  }
}

TEST_CASE("a board that was renamed before a deployment is still guarded", "[deployments]") {
  GoodFleet fleet;
  fleet.night(GoodFleet::run_of({"b", "c"}));
  fleet.rename("b", "shed");
  const RunAttendance run = GoodFleet::run_of({"c"});  // Unknown names are left out of a saved run.
  REQUIRE(fleet.deploy(run));
  CHECK(fleet.night(GoodFleet::run_of({"c"})) == "it was trained without 'shed'");
}

TEST_CASE("a job has its boards after any run, and loses nothing before its first offer",
          "[deployments]") {
  Fleet fleet;
  fleet.add_run(GoodFleet::run_of({"a", "b", "c"}, 1), false);
  fleet.add_run(GoodFleet::run_of({"a"}, 2), false);
  CHECK(fleet.room().boards.size() == 3);
  CHECK_FALSE(withholding_of(fleet.room(), {}).holds());
}

TEST_CASE("the remedy for a dead board follows a rename, and gives up its class", "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b"});
  run.run.classes.recalls.pop_back();
  CHECK(fleet.night(run) == "it was trained without 'c', and the class 'clog' is absent");
  fleet.connections.close("c");
  fleet.rename("c", "shed");
  CHECK(fleet.problems() ==
        "run 2 is withheld: it was trained without 'shed', and the class 'clog' is absent; "
        "missing: 'shed'");
  CHECK(fleet.remedies() == Names{"signet forget shed"});
  CHECK(fleet.health().problems.at(1).remedy.ends_with("give up the class 'clog' with"));
  if (GENERATE(true, false)) {
    fleet.forget({"shed"});
  } else {
    fleet.revoke("shed");
  }
  CHECK(fleet.room().former.contains("shed"));
  CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
  CHECK(fleet.remedies().empty());
  CHECK(fleet.night(run).empty());
}

TEST_CASE("the wait for a dead board ends although all others have new cards", "[deployments]") {
  GoodFleet fleet;
  for (const char* board : {"a", "c"}) fleet.revoke(board);
  fleet.connections.close("b");
  SECTION("under their old names, after the limit") {
    for (int night = 0; night < 7; ++night)
      CHECK(fleet.night(GoodFleet::run_of({"a", "c"})) == "it was trained without 'b'");
    CHECK(fleet.night(GoodFleet::run_of({"a", "c"})).empty());
  }
  SECTION("under new names, by the remedy") {
    CHECK(fleet.night(GoodFleet::run_of({"x", "y"})) == "it was trained without 'b'");
    fleet.connections.close("b");
    CHECK(fleet.remedies() == Names{"signet forget b"});
  }
}

TEST_CASE("a class is given up with the last board that is known to have it", "[deployments]") {
  Fleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"}, 1);
  run.run.classes.recalls = {
      {"pair", 1.0, {"a", "b"}}, {"tested", 1.0}, {"common", 1.0, {"a", "b", "c", "d", "e"}}};
  fleet.add_run(run, true);
  CHECK(fleet.own_classes({"a"}, "").empty());
  CHECK(fleet.own_classes({"a", "b", "c", "d", "e"}, "") == Names{"pair"});
  fleet.forget({"a"});
  CHECK(fleet.own_classes({"b"}, "another job").empty());
  CHECK(fleet.own_classes({"b"}, "room") == Names{"pair"});
  for (const char* board : {"b", "c"}) fleet.forget({board});
  CHECK(fleet.room().reference.classes.recalls.size() == 2);
}

TEST_CASE("a connected board gets the remedy for its own reason", "[deployments]") {
  using enum Absence;
  for (const auto& [absence, words] : {std::pair(Paused, "guest.hours"),
                                       {TooSlow, "Set why in the job"},
                                       {NoTrainer, "journalctl"},
                                       {UnfitData, "doctor"},
                                       {ShrunkenLog, "signet deploy 2"}}) {
    GoodFleet fleet;
    RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
    run.boards["b"].attendance = {absence, "why"};
    CHECK(fleet.night(run) == "it was trained without 'b'");
    REQUIRE(fleet.remedies().size() == 1);
    CHECK(fleet.remedies()[0].find(words) != std::string::npos);
    CHECK(fleet.health().absent == Names{"b"});
  }
}

TEST_CASE("the usual size of a log ends only with other [data], or when a shrunken one is deployed",
          "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
  run.boards["b"] = {.attendance = {Absence::ShrunkenLog}, .samples = 18};
  for (int night = 1; night < 10; ++night) CHECK(fleet.night(run).empty() == (night > 7));
  REQUIRE(fleet.deploy(GoodFleet::run_of({"a", "b", "c"}, 1)));
  CHECK(fleet.night(run) == "it was trained without 'b'");
  CHECK(fleet.usual_samples("room", 0).at("b") == 1000);
  CHECK(fleet.usual_samples("room", 1).empty());
  REQUIRE(fleet.deploy(run));
  CHECK((fleet.usual_samples("room", 0) ==
         std::map<std::string, std::uint64_t>{{"a", 1000}, {"b", 18}, {"c", 1000}}));
}

TEST_CASE("a deployed shrunken log is accepted during the review, and not after a decline",
          "[deployments]") {
  GoodFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
  run.boards["b"] = {.attendance = {Absence::ShrunkenLog}, .samples = 18};
  REQUIRE(fleet.night(run) == "it was trained without 'b'");
  SavedOffer saved = Fleet::offer_of(2);
  saved.offer.review = OfferReview::Open;
  REQUIRE(fleet.Deployments::deploy({2}, run, saved, 100));
  REQUIRE(fleet.room().standing_of(2) == Standing::InReview);
  CHECK(fleet.usual_samples("room", 0).at("b") == 18);
  for (const char* board : {"a", "b"}) fleet.answer(board, OfferOutcome::Declined, 1);
  fleet.note("room", ReviewClosed{});
  CHECK(fleet.usual_samples("room", 0).at("b") == 1000);
}

TEST_CASE("a run is withheld if the coordinator does not know the fleet's last model",
          "[deployments]") {
  GoodFleet fleet;
  fleet.report("a", {{"room", 900'000, OfferOutcome::Taken, "", RunId{6}, "6"}});
  fleet.add({{0, "other job", RunId{9}, "9", 9, 10}}, 100);
  CHECK(fleet.night(GoodFleet::run_of({"a", "b", "c"})) ==
        "the coordinator does not know the last model of 'a'");
  fleet.offer(2);
  CHECK(fleet.boards_ahead("room").empty());
}

TEST_CASE("a far higher training loss withholds runs until it falls, and names its board",
          "[deployments]") {
  GoodFleet fleet;
  const auto night = [&fleet](double of_b, const char* kind = "absolute") {
    RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
    run.run.losses = {kind, 1, (0.2 + of_b) / 3};
    run.run.compares_losses = true;
    for (auto& [name, board] : run.boards) board.train_loss = name == "b" ? of_b : 0.1 + of_b / 10;
    return fleet.night(run);
  };
  CHECK(night(0.1).empty());
  for (int day = 0; day < 40; ++day)
    CHECK(night(1.5) ==
          "its training loss is far above that of the last good run, most of all on 'b'");
  CHECK(fleet.health().problems.at(0).remedy.starts_with(
      "Check the sensors and the newest rows of 'b', and repair or remove the spoiled rows."));
  CHECK(fleet.remedies() == Names{"signet deploy 42"});
  SECTION("the rows are repaired") {
    CHECK(night(0.9).empty());
  }
  SECTION("the job has another loss") {
    CHECK(night(1.5, "squared").empty());
  }
}

/// Its runs have offers and reviews.
struct ReviewedFleet : GoodFleet {
  /// Returns the run's standing. The `declining` boards keep their models.
  Standing reviewed(RunAttendance run, const Names& declining = {}) {
    const std::uint64_t number = run.run.number = runs.size() + 1;
    run.run.time = ++calendar;
    runs.push_back({.id = std::to_string(number), .job = "room", .state = RunStatus::Done});
    SavedOffer saved = offer_of(number);
    saved.offer.review = OfferReview::Open;
    end_run(run, saved, calendar);
    for (const std::string& board : Names{"a", "b", "c"}) {
      if (offers_for(board).back().run != RunId{number}) continue;
      const bool declines = std::ranges::count(declining, board) > 0;
      answer(board, declines ? OfferOutcome::Declined : OfferOutcome::Taken,
             declines ? run_number(model_of(board).id) : number);
    }
    note("room", ReviewClosed{});
    return room().standing_of(number);
  }
  const RunAttendance sound = run_of({"a", "b", "c"});
};

TEST_CASE("a declined run is no yardstick", "[deployments]") {
  ReviewedFleet fleet;
  const Reference before = fleet.room().reference;
  RunAttendance run = fleet.sound;
  run.boards["a"].samples = 50'000;
  run.run.classes.recalls.push_back({"typo", 1.0, {"a"}});
  run.run.losses = {"absolute", 9, 9};
  CHECK(fleet.reviewed(run, {"a", "b"}) == Standing::Declined);
  CHECK((fleet.room().reference == before));
  CHECK(fleet.reviewed(fleet.sound) == Standing::Good);
}

TEST_CASE("no remedy undoes a rollback", "[deployments]") {
  ReviewedFleet fleet;
  fleet.reviewed(fleet.sound);
  REQUIRE(fleet.deploy(GoodFleet::run_of({"a", "b", "c"}, 1), true));
  for (const char* board : {"a", "b", "c"}) fleet.answer(board, OfferOutcome::Taken, 1);
  CHECK(fleet.reviewed(fleet.sound, {"a", "b"}) == Standing::Declined);
  CHECK(fleet.health().problems.at(0).remedy.contains("`signet deploy 1 --force` returns"));
  fleet.answer("a", OfferOutcome::Declined, 0);
  CHECK(fleet.remedies().back() == "signet deploy 1 --force a");
}

TEST_CASE("a rollback brings back no forgotten board or class", "[deployments]") {
  ReviewedFleet fleet;
  fleet.forget({"c"});
  RunAttendance run = GoodFleet::run_of({"a", "b"});
  run.run.classes.recalls.pop_back();
  CHECK(fleet.reviewed(run) == Standing::Good);
  REQUIRE(fleet.deploy(GoodFleet::run_of({"a", "b", "c"}, 1), true));
  CHECK(fleet.room().boards.size() == 2);
  CHECK(fleet.reviewed(run) == Standing::Good);
}

TEST_CASE("an odd board keeps its model until an order names it", "[deployments]") {
  ReviewedFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "c"});
  run.odd_boards = {"a"};
  CHECK(fleet.reviewed(run) == Standing::Withheld);
  REQUIRE(fleet.deploy(run, GENERATE(false, true)));
  CHECK(plan_of(fleet, "room", "a").why == BoardPlan::Why::HeldBack);
  SECTION("it misses the next run") {
    run = GoodFleet::run_of({"b", "c"});
    run.run.needs_all = false;
    CHECK(fleet.reviewed(run) == Standing::Good);
    CHECK(fleet.model_of("a").id == "1");
  }
  SECTION("an order names it") {
    REQUIRE(fleet.deploy(run, false, {"a"}));
    CHECK(fleet.runs_for("a").back() == "2");
  }
}

TEST_CASE("the remedy for an odd board does not lead to a declined run", "[deployments]") {
  ReviewedFleet fleet;
  RunAttendance run = fleet.sound;
  run.odd_boards = {"a"};
  CHECK(fleet.reviewed(run, {"b", "c"}) == Standing::Declined);
  CHECK_FALSE(fleet.health().problems.at(1).remedy.contains("signet deploy 2"));
}

TEST_CASE("a withheld run keeps all its losses after later runs", "[deployments]") {
  ReviewedFleet fleet;
  RunAttendance run = GoodFleet::run_of({"a"});
  run.run.classes.recalls = {{"other", 1.0, {"a"}}};
  CHECK(fleet.reviewed(run) == Standing::Withheld);
  CHECK(fleet.reviewed(fleet.sound) == Standing::Good);
  fleet.rename("c", "shed");
  const Deployments saved(*read_deployments(deployments_text(fleet.record())));
  CHECK(standing_in(saved.history("room"), 2, RunStatus::Done).losses ==
        "'b', 'shed' and the class 'ok' and the class 'clog'");
}

TEST_CASE("a board that is lost in a job's first run belongs to the job", "[deployments]") {
  Fleet fleet;
  RunAttendance run = GoodFleet::run_of({"a", "b"}, 1);
  run.boards["b"].attendance = {Absence::Off};
  fleet.add_run(run, true);
  run = GoodFleet::run_of({"a", "b", "visitor"}, 2);
  run.boards["visitor"].attendance = {Absence::Off};
  CHECK(fleet.room().boards.contains("b"));
  fleet.add_run(run, true);
  CHECK_FALSE(fleet.room().boards.contains("visitor"));
}

TEST_CASE("a rename is no revocation", "[deployments]") {
  GoodFleet fleet;
  fleet.rename("a", "attic");
  CHECK(fleet.record().revocations == 0);
  fleet.revoke("attic");
  CHECK(fleet.record().revocations == 1);
}

TEST_CASE("states keep their words, and an unknown word is no error", "[deployments]") {
  const auto word = [](auto state) { return std::string(to_string(state)); };
  CHECK(word(RunStatus::Collecting) == "collecting");
  CHECK(word(RunStatus::Unreadable) == "unreadable");
  CHECK(word(AgentState::Declined) == "declined");
  CHECK(word(Problem::Inaccurate) == "inaccurate");
  CHECK(word(ModelState::NoFiles) == "no_files");
  CHECK(state_named<ModelState>("held_back") == ModelState::HeldBack);
  CHECK(state_named<RunStatus>("of a later release") == RunStatus::Unknown);
}

TEST_CASE("invented names do not fill the coordinator's memory", "[deployments]") {
  Deployments deployments;
  for (std::int64_t i = 0; i < 1100; ++i)
    deployments.hello("b" + std::to_string(i), {"", 100 + i}, false);
  CHECK(deployments.record().boards.size() == Deployments::kKeylessBoardsMax);
  CHECK_FALSE(deployments.record().boards.contains("b75"));
  CHECK(deployments.record().boards.contains("b76"));
}

TEST_CASE("only a refusal because of another run is busy", "[deployments]") {
  CHECK(is_busy_answer(busy_answer("run 2 is in progress")));
  CHECK(read_number(busy_answer("run 2 is in progress")).error().kind == ErrorKind::Denied);
  CHECK_FALSE(is_busy_answer(number_answer(2)));
  CHECK_FALSE(is_busy_answer("not JSON"));
}

TEST_CASE("a model is useful if it is clearly better than the trivial answer", "[deployments]") {
  Quality quality;
  CHECK(is_useful(quality));  // Nothing is known against it.
  quality.samples = 400;      // The standard error is 0.025.
  quality.classes = 2;
  quality.trivial.accuracy = 0.5;
  quality.score.accuracy = 0.55;
  CHECK(is_useful(quality));
  quality.score.accuracy = 0.53;
  CHECK_FALSE(is_useful(quality));
  CHECK_FALSE(is_useful(earlier_quality(quality, 1, {0.57})));
  CHECK(is_useful(earlier_quality(quality, 1, {0.6})));
}

/// The job has periods, and its model finds this share of the rows that 'c' has marked.
struct MarkedFleet : GoodFleet {
  explicit MarkedFleet(double recall = 0.9) {
    night(marked_run({{"clog", recall, {"c"}}}));
    for (const char* board : {"a", "b", "c"}) tell(board, AlarmReport());
  }
  static RunAttendance marked_run(std::vector<ClassRecall> faults,
                                  const Names& boards = {"a", "b", "c"}) {
    RunAttendance run = run_of(boards);
    faults.push_back({"ok", 1.0, boards});
    run.run.classes = {kLabelOfPeriods, std::move(faults)};
    run.run.normal_class = "ok";
    return run;
  }
  void tell(const std::string& board, std::optional<AlarmReport> alarms) {
    std::vector<BoardModel> models = record().boards.at(board).models;
    models.at(0).alarms = std::move(alarms);
    report(board, std::move(models));
  }
};

TEST_CASE("an unanswered alarm needs attention until a mark answers it", "[deployments]") {
  MarkedFleet fleet;
  CHECK(fleet.problems().empty());
  const auto alarm = [](std::uint64_t id, const char* fault) {
    const auto from = static_cast<std::int64_t>(id) * 86'400'000;
    return BoardAlarm{id, id, {from}, {from + 600'000}, 10, 100, "", fault};
  };
  fleet.desk.receive(
      "a", {100, {{"room", 3, {alarm(1, "clog"), alarm(2, "clog"), alarm(3, "`leak`")}}}}, 100);
  fleet.tell("a", AlarmReport{12, 45});
  const std::string alarms =
      "unanswered alarms: '`leak`' on 'a' (1 alarm), 'clog' on 'a' (2 alarms)";
  CHECK(fleet.problems() == alarms);
  CHECK(fleet.remedies() == Names{"signet alarms"});
  CHECK(fleet.health().problems.at(0).boards == Names{"a"});
  CHECK(fleet.night(MarkedFleet::marked_run({{"clog", 0.9, {"c"}}})).empty());
  CHECK((*read_deployments(deployments_text(fleet.record())) == fleet.record()));
  BoardModelsAnswer board = answer_models(fleet, "a");
  add_alarms(fleet.desk.book("a"), 100 + 40 * 86'400, board);
  CHECK((board.models.at(0).alarms.value_or(ModelAlarms()).classes ==
         std::vector<AlarmCount>{{"`leak`", 1, 40, 1}, {"clog", 2, 40, 2}}));
  CHECK((read_models(models_answer({{board}}))->boards.at(0) == board));

  fleet.connections.close("a");
  CHECK(fleet.problems() == "missing: 'a'; " + alarms);
  SECTION("it is answered") {
    fleet.greet("a", "a");
    fleet.desk.put("a", *fleet.desk.with_marks("a", {{.from = {0}, .to = {{300'000'000}}}}, 100));
  }
  SECTION("its board is given up") {
    fleet.forget({"a"});
  }
  CHECK(fleet.health().healthy);
}

TEST_CASE("a board that cannot watch needs attention, also while its agent restarts",
          "[deployments]") {
  MarkedFleet fleet;
  const auto report = [&fleet](const char* board, AlarmWatch state) {
    fleet.desk.report(board, {.models = {{.job = "room", .watch = state}}});
  };
  report("a", AlarmWatch::Starting);
  CHECK(fleet.health().healthy);
  std::set<std::string> texts;
  for (const AlarmWatch state :
       {AlarmWatch::Stopped, AlarmWatch::NoNewRows, AlarmWatch::UnreadableRows, AlarmWatch::NoLog,
        AlarmWatch::CannotSave, AlarmWatch::Failing, AlarmWatch::UnusableModel,
        AlarmWatch::WithoutRows}) {
    report("a", state);
    const JobProblem problem = fleet.health().problems.at(0);
    CHECK((problem.needs_action && problem.boards == Names{"a"}));
    texts.insert({problem.text, problem.remedy});
  }
  CHECK(texts.size() == 16);
  report("a", AlarmWatch::Starting);
  report("b", AlarmWatch::NoNewRows);
  CHECK(fleet.problems() ==
        "alarms may be missed on 'a' (its new rows lack readings that the model needs), 'b' (its "
        "log has stopped growing)");
  report("a", AlarmWatch::Running);
  report("b", AlarmWatch::Running);
  CHECK(fleet.health().healthy);
}

TEST_CASE("a board that does not report its alarms is named, but needs no attention",
          "[deployments]") {
  CHECK(GoodFleet().health().problems.empty());
  MarkedFleet fleet;
  CHECK(fleet.health().problems.empty());
  fleet.tell("a", std::nullopt);
  fleet.report("b", {{"room", fleet.offers_for("b").back().id, OfferOutcome::Private}});
  CHECK(fleet.health().healthy);
  CHECK(fleet.health().text.ends_with("; alarms are not reported by 'a', 'b'; 3 boards connected"));
  CHECK(fleet.model_of("a").alarms_unknown);
  CHECK_FALSE(fleet.model_of("c").alarms_unknown);
}

TEST_CASE("a board whose alarms leave no normal rows gets the remedy to answer them",
          "[deployments]") {
  MarkedFleet fleet;
  RunAttendance run = MarkedFleet::marked_run({{"clog", 0.9, {"c"}}}, {"b", "c"});
  run.boards["a"] = {{Absence::UnfitData, "why", Hindrance::UnansweredAlarms}};
  fleet.night(run);
  CHECK(fleet.problems().ends_with("; unanswered alarms leave no normal rows: 'a'"));
  CHECK(fleet.remedies() == Names{"signet alarms"});
}

TEST_CASE("a run that finds no fault any more is withheld, however generous the period",
          "[deployments]") {
  const auto why = [](double before, std::vector<ClassRecall> now) {
    return MarkedFleet(before).night(MarkedFleet::marked_run(std::move(now)));
  };
  CHECK(why(0.1, {{"clog", 0.0, {"c"}}}) ==
        "the class 'clog' of 'c' fell from a recall of 10 % to 0 %");
  CHECK(why(0.1, {{"blockage", 0.0, {"c"}}}) == "the class 'clog' of 'c' is absent");
  CHECK(why(0.1, {{"clog", 0.02, {"c"}}}).empty());
  CHECK(why(0.1, {{"blockage", 0.1, {"c"}}}).empty());
  CHECK(why(0.0, {{"clog", 0.0, {"c"}}}).empty());
}

TEST_CASE("the remedy of a fault whose recall has fallen names unmarked faults", "[deployments]") {
  MarkedFleet marked;
  marked.night(MarkedFleet::marked_run({{"clog", 0.04, {"c"}}}));
  GoodFleet labelled;
  RunAttendance run = GoodFleet::run_of({"a", "b", "c"});
  run.run.classes.recalls[1].recall = 0.04;
  run.run.normal_class = "ok";
  labelled.night(run);
  for (const JobHealth& health : {marked.health(), labelled.health()})
    CHECK(health.problems.at(0).remedy.starts_with("Unmarked faults on any board"));
  CHECK(marked.remedies() == Names{"signet deploy 3"});
  CHECK((*read_deployments(deployments_text(marked.record())) == marked.record()));
}

}  // namespace signet::deployments_test

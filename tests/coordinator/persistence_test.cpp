#include "coordinator/store/persistence.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <type_traits>

#include "core/base/digest.hpp"
#include "core/wire/codec.hpp"
#include "tests/coordinator/store/store_samples.hpp"
#include "tests/coordinator/store/store_sites.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sign_patterns.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {

namespace {

using test::MemorySite;
using test::SqliteSite;

constexpr std::size_t kSavedDimension = 21;  // softmax regression of 6 features and 3 classes
constexpr RunId kSavedRun{77};
const std::vector<std::string> kSavers{"ada", "bob", "cid"};

Job saving_job() {
  Job job = test::small_job();
  job.round.agents = 3;
  job.stop.rounds = 1000;
  job.tie = TieRule::Hold;
  job.evaluate.every = 0;
  return job;
}

RunPlan plan_of(const Job& job, std::size_t dimension = kSavedDimension) {
  RunPlan plan{job, kSavedRun, {}};
  Rng rng(5);
  for (std::size_t i = 0; i < dimension; ++i) plan.initial_parameters.push_back(rng.uniform());
  return plan;
}

/// A coordinator without a network: its actions go to the store, or nowhere.
class SavingRun {
 public:
  SavingRun(const Job& job, RunState state, Store* store) : job_(job), store_(store) {
    auto created = RoundMachine::create(job, canonical_text(job), std::move(state), Instant{});
    REQUIRE(created);
    machine_ = std::move(*created);
  }

  RoundMachine& machine() { return *machine_; }
  std::vector<float> rates;
  SharedBytes controller;  ///< after the last round

  void join(const std::string& name) {
    Hello hello;
    hello.name = name;
    hello.ready = true;
    hello.data = {10, std::vector<double>(6, 1.5), std::vector<double>(6, 4)};
    step(PeerMessage{name, hello});
  }
  void join_all() {
    for (const auto& name : kSavers) join(name);
  }
  void vote(const std::string& name) {
    const Replica& replica = machine_->replica();
    const std::uint64_t seed = mix(hash_text(name), replica.next_round().value);
    const SignVector signs = test::random_signs(replica.dimension(), seed);
    Vote vote;
    vote.run = kSavedRun;
    vote.round = replica.next_round();
    vote.digest = replica.digest();
    vote.local = vote.cross = 1.0F + static_cast<float>(seed % 1000) / 1000.0F;
    vote.signs = signs.bytes();
    step(PeerMessage{name, vote});
  }
  void run_rounds(std::size_t rounds) {
    for (std::size_t n = 0; n < rounds; ++n) {
      // Now and then one abstains: without it there are no ties.
      const std::uint64_t round = machine_->replica().next_round().value;
      for (const auto& name : kSavers) {
        if (round % 4 == 1 && name == "bob") {
          Vote none;
          none.run = kSavedRun;
          none.round = RoundId{round};
          none.digest = machine_->replica().digest();
          none.abstention = Abstention::NotFinite;
          step(PeerMessage{name, none});
        } else {
          vote(name);
        }
      }
      REQUIRE(machine_->replica().next_round().value == round + 1);
    }
  }
  void step(const CoordinatorEvent& event) {
    now_ += std::chrono::milliseconds(1);
    take_step(event);
    while (machine_->deadline() == Instant::min()) take_step(TimePassed{});
  }

 private:
  void take_step(const CoordinatorEvent& event) {
    CoordinatorActions actions;
    machine_->step(now_, event, actions);
    for (const auto& action : actions) {
      if (const auto* round = std::get_if<SaveRound>(&action)) {
        rates.push_back(round->update->rate);
        controller = round->controller;
      }
      std::visit([this](const auto& a) { perform(a); }, action);
    }
  }

  template <typename Action>
  void perform(const Action& action) {
    if constexpr (std::is_same_v<Action, SaveAgent> || std::is_same_v<Action, RenameSavedAgent> ||
                  std::is_same_v<Action, SaveRound> || std::is_same_v<Action, SaveNormalisation> ||
                  std::is_same_v<Action, SaveSnapshot>)
      if (store_ != nullptr) REQUIRE(save(*store_, action));
  }

  Job job_;
  Instant now_{};
  Store* store_;
  std::unique_ptr<RoundMachine> machine_;
};

/// Rates and digests of a run that was never disturbed, by round.
struct Undisturbed {
  explicit Undisturbed(const Job& job, std::size_t rounds) {
    RunState state;
    state.run = kSavedRun;
    state.parameters = plan_of(job).initial_parameters;
    SavingRun run(job, std::move(state), nullptr);
    run.join_all();
    digests.push_back(run.machine().replica().digest());
    for (std::size_t n = 0; n < rounds; ++n) {
      run.run_rounds(1);
      digests.push_back(run.machine().replica().digest());
    }
    rates = run.rates;
    normalisation = run.machine().normalisation();
  }
  std::vector<std::uint64_t> digests;
  std::vector<float> rates;
  Normalisation normalisation;
};

RunState recovered(Store& store, const Job& job) {
  auto state = recover(store, plan_of(job));
  REQUIRE(state);
  return std::move(*state);
}

/// A store with the run of `from`, one round of it changed.
std::unique_ptr<Store> changed_copy(Store& from, MemorySite& site, std::uint64_t round,
                                    const std::function<void(StoredRound&)>& change) {
  auto copy = site.open();
  REQUIRE(copy);
  const auto header = from.header();
  REQUIRE(header);
  REQUIRE((*copy)->begin_run(**header));
  REQUIRE(from.rounds_from(RoundId{0}, [&](const StoredRound& stored) {
    StoredRound saved = stored;
    if (stored.round.value == round) change(saved);
    return (*copy)->save_round(saved);
  }));
  return std::move(*copy);
}

}  // namespace

TEMPLATE_TEST_CASE("a run that is recovered after any round continues as if it had not stopped",
                   "[coordinator][store]", MemorySite, SqliteSite) {
  Job job = saving_job();
  if (GENERATE(false, true)) job.weights = VoteWeights::Mismatch;
  const std::size_t rounds = 70;
  const Undisturbed expected(job, rounds + 3);
  TestType site;
  {
    auto store = site.open();
    REQUIRE(store);
    RunState state = recovered(**store, job);
    CHECK(state.run == kSavedRun);
    CHECK(state.next_round == RoundId{0});
    CHECK(state.parameters == plan_of(job).initial_parameters);
    CHECK_FALSE(state.normalisation.has_value());
    SavingRun run(job, std::move(state), store->get());
    run.join_all();
    CHECK(run.machine().begun());
  }
  for (std::size_t round = 0; round < rounds; ++round) {
    INFO("recovered at round " << round);
    auto store = site.open();
    REQUIRE(store);
    RunState state = recovered(**store, job);
    REQUIRE(state.next_round == RoundId{round});
    CHECK(digest(std::span<const float>(state.parameters)) == expected.digests[round]);
    REQUIRE(state.normalisation.has_value());
    CHECK(*state.normalisation == expected.normalisation);
    CHECK(state.expected == kSavers);
    REQUIRE(state.agents.size() == 3);
    for (const auto& agent : state.agents) CHECK(agent.samples == 10);
    // The log: as many of the last rounds as are ever asked for and were not pruned, without a gap.
    const std::size_t pruned = round < 40 ? 0 : (round / 20 - 1) * 20;
    CHECK(state.recent.size() == std::min<std::size_t>(round - pruned, kLogRounds));
    for (std::size_t i = 0; i < state.recent.size(); ++i)
      CHECK(state.recent[i]->round.value == round - state.recent.size() + i);

    // A copy goes on for three rounds, unsaved: rates and replicas are those of the other run.
    SavingRun copy(job, state, nullptr);
    copy.join_all();
    copy.run_rounds(3);
    for (std::size_t n = 0; n < 3; ++n) CHECK(copy.rates[n] == expected.rates[round + n]);
    CHECK(copy.machine().replica().digest() == expected.digests[round + 3]);

    SavingRun run(job, std::move(state), store->get());
    run.join_all();
    run.run_rounds(1);
    CHECK(run.machine().replica().digest() == expected.digests[round + 1]);
  }
}

TEMPLATE_TEST_CASE("the state of a large carry follows from the saved votes, bit for bit",
                   "[coordinator][store]", MemorySite, SqliteSite) {
  constexpr std::size_t kLarge = 70'001;
  Job job = saving_job();
  job.feedback = FeedbackKind::Carry;
  job.state.snapshot_every = 10;
  RunState first;
  first.run = kSavedRun;
  first.parameters = plan_of(job, kLarge).initial_parameters;
  SavingRun expected(job, std::move(first), nullptr);
  expected.join_all();
  TestType site;
  for (std::uint64_t round = 0; round < 26; ++round) {
    INFO("recovered at round " << round);
    auto store = site.open();
    auto state = recover(**store, plan_of(job, kLarge));
    REQUIRE(state);
    REQUIRE((state->controller == expected.controller.joined()));
    SavingRun run(job, *std::move(state), store->get());
    run.join_all();
    run.run_rounds(1);
    expected.run_rounds(1);
    REQUIRE(run.machine().replica().digest() == expected.machine().replica().digest());
    const StoredRound saved = test::rounds_of(**store, round).front();
    if (round >= 6 && round % 10 != 9) {
      CHECK(saved.votes.size() == (round % 4 == 1 ? 2 : 3) * sign_bytes(kLarge));
      CHECK(saved.controller.size() < kLarge / 6);
    }
    if (round == 13) run.step(StopRequested{});
  }

  MemorySite other;
  auto store = other.open();
  SavingRun run(job, *recover(**store, plan_of(job, kLarge)), store->get());
  run.join_all();
  run.run_rounds(9);
  MemorySite copy;
  const auto damaged = changed_copy(**store, copy, 7, [](StoredRound& stored) {
    for (std::byte& signs : stored.votes) signs = ~signs;
  });
  const auto refused = recover(*damaged, plan_of(job, kLarge));
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("the saved votes of round 7 do not lead") !=
        std::string::npos);
}

TEST_CASE("a recovered coordinator sends earlier rounds to agents that missed them",
          "[coordinator][store]") {
  Job job = saving_job();
  job.state.snapshot_every = 45;
  const Undisturbed expected(job, 50);
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  {
    SavingRun run(job, recovered(**store, job), store->get());
    run.join_all();
    run.run_rounds(50);
  }
  const RunState state = recovered(**store, job);
  CatchUpServer server(kSavedRun);
  for (const auto& update : state.recent) server.remember(update);
  const Replica now(state.parameters, state.next_round);
  for (std::uint64_t missed = 1; missed < kLogRounds; ++missed) {
    const CatchUpRequest request{
        kSavedRun, true, RoundId{50 - missed}, expected.digests[50 - missed], {}, 0};
    CHECK(server.answer(request, now, 0).size() == std::min<std::size_t>(missed, kCatchUpBatch));
  }
}

TEMPLATE_TEST_CASE("a coordinator that failed before its first round waits for all known agents",
                   "[coordinator][store]", MemorySite, SqliteSite) {
  const Job job = saving_job();
  TestType site;
  auto store = site.open();
  REQUIRE(store);
  SavingRun run(job, recovered(**store, job), store->get());
  run.join("bob");
  CHECK(recovered(**store, job).expected.empty());  // nothing was open yet
  run.join("ada");
  run.join("cid");
  REQUIRE(run.machine().begun());
  run.vote("ada");
  const RunState state = recovered(**store, job);
  CHECK(state.next_round == RoundId{0});
  auto expected = state.expected;
  std::sort(expected.begin(), expected.end());
  CHECK(expected == kSavers);
}

TEST_CASE("time and the best accuracy are recovered", "[coordinator][store]") {
  Job job = saving_job();
  job.evaluate.every = 2;
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  CHECK_FALSE(recovered(**store, job).best.score);
  SavingRun run(job, recovered(**store, job), store->get());
  run.join_all();
  run.run_rounds(4);
  REQUIRE((*store)->save_evaluation({RoundId{2}, {0.5, 1}}));
  REQUIRE((*store)->save_evaluation({RoundId{4}, {0.75, 0.5}}));
  REQUIRE((*store)->save_evaluation({RoundId{6}, {0.75, 0.25}}));
  REQUIRE((*store)->save_evaluation({RoundId{8}, {0.25, 2}}));
  CHECK(recovered(**store, job).best.score == 0.75);
  CHECK(recovered(**store, job).best.since == 2);
  // Those that the coordinator made when it was stopped do not end a run.
  for (const std::uint64_t round : {1U, 3U, 5U, 7U, 9U, 11U})
    REQUIRE((*store)->save_evaluation({RoundId{round}, {0.9, 0.1}}));
  CHECK(recovered(**store, job).best.score == 0.75);
  CHECK(recovered(**store, job).best.since == 2);

  StoredRound last;
  REQUIRE((*store)->rounds_from(RoundId{3}, [&last](const StoredRound& round) {
    last = round;
    return Status();
  }));
  CHECK(last.elapsed_s > 0);
  CHECK(recovered(**store, job).elapsed_s == last.elapsed_s);
}

TEST_CASE("the best test loss is recovered where there is no accuracy", "[coordinator][store]") {
  const Job job = saving_job();
  RunPlan plan = plan_of(job);
  plan.job.evaluate.every = 1;
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  REQUIRE(recover(**store, plan));
  plan.job.model.loss = LossKind::MeanSquaredError;
  // Releases that knew no better saved an accuracy of 0.
  REQUIRE((*store)->save_evaluation({RoundId{1}, {0, 0.5}}));
  REQUIRE((*store)->save_evaluation({RoundId{2}, {0, 0.25}}));
  REQUIRE((*store)->save_evaluation({RoundId{3}, {0, 0.75}}));
  REQUIRE((*store)->save_job(canonical_text(plan.job)));
  const auto state = recover(**store, plan);
  REQUIRE(state);
  CHECK(state->best.score == -0.25);
  CHECK(state->best.since == 1);
}

TEST_CASE("no agent is expected under a former name", "[coordinator][store]") {
  const Job job = saving_job();
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  SavingRun run(job, recovered(**store, job), store->get());
  run.join_all();
  run.run_rounds(1);
  run.step(AgentRenamed{"ada", "zoe"});
  const RunState state = recovered(**store, job);
  CHECK(state.expected == std::vector<std::string>{"bob", "cid"});
  REQUIRE(state.agents.size() == 3);
  CHECK(state.agents[0].name == "zoe");
}

TEST_CASE("a changed job is refused with the keys that changed", "[coordinator][store]") {
  Job job = saving_job();
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  recovered(**store, job);
  Job changed = job;
  changed.seed = 99;
  changed.training.batch = 32;
  const auto refused = recover(**store, plan_of(changed));
  REQUIRE_FALSE(refused);
  CHECK(refused.error().kind == ErrorKind::Mismatch);
  CHECK(refused.error().message.find("seed, training.batch") != std::string::npos);
  CHECK(refused.error().message.find("--fresh") != std::string::npos);

  // A stop condition may change, and is what the run has from then on.
  job.stop.rounds = 2000;
  recovered(**store, job);
  const auto header = (*store)->header();
  REQUIRE(header);
  REQUIRE(header->has_value());
  CHECK((*header)->job_text == canonical_text(job));
}

TEST_CASE("a run of another dimension is refused", "[coordinator][store]") {
  const Job job = saving_job();
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  recovered(**store, job);
  RunPlan plan = plan_of(job);
  plan.initial_parameters.resize(22);
  const auto refused = recover(**store, plan);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().kind == ErrorKind::Mismatch);
  CHECK(refused.error().message.find("has 21 parameters") != std::string::npos);
}

TEST_CASE("a round that does not lead to its digest is an error that names it",
          "[coordinator][store]") {
  const Job job = saving_job();
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  SavingRun run(job, recovered(**store, job), store->get());
  run.join_all();
  run.run_rounds(10);  // no snapshot yet: all are replayed

  // What is wrong with a round itself names it; what it leads to shows at the next one.
  struct Damage {
    const char* named;
    std::function<void(StoredRound&)> make;
  };
  const std::vector<Damage> damages{
      {"round 5", [](StoredRound& r) { r.digest ^= 1; }},
      {"round 6", [](StoredRound& r) { r.rate *= 2; }},
      {"round 6", [](StoredRound& r) { r.signs[0] ^= std::byte{1}; }},
      {"round 5", [](StoredRound& r) { r.signs.push_back(std::byte{0}); }},
      {"round 5", [](StoredRound& r) { r.signs.clear(); }},
      {"round 5", [](StoredRound& r) { r.ties = Bytes(1); }},
      {"round 6", [](StoredRound& r) { r.ties.clear(); }},
  };
  for (std::size_t i = 0; i < damages.size(); ++i) {
    INFO("damage " << i);
    MemorySite damaged_site;
    const auto damaged = changed_copy(**store, damaged_site, 5, damages[i].make);
    const auto state = recover(*damaged, plan_of(job));
    REQUIRE_FALSE(state);
    CHECK(state.error().kind == ErrorKind::Corrupt);
    CHECK(state.error().message.find(damages[i].named) != std::string::npos);
  }
  MemorySite whole_site;
  const auto whole = changed_copy(**store, whole_site, 5, [](StoredRound&) {});
  CHECK(recovered(*whole, job).next_round == RoundId{10});
}

TEST_CASE("a round that the disk changed is found by its digest", "[coordinator][store]") {
  const Job job = saving_job();
  SqliteSite site;
  {
    auto store = site.open();
    REQUIRE(store);
    SavingRun run(job, recovered(**store, job), store->get());
    run.join_all();
    run.run_rounds(30);  // the newest snapshot is of round 20
  }
  {
    auto file = SqliteHandle::open(site.path());
    REQUIRE(file);
    REQUIRE(file->execute("UPDATE rounds SET rate = rate * 2 WHERE round = 25"));
  }
  auto store = site.open();
  REQUIRE(store);
  const auto state = recover(**store, plan_of(job));
  REQUIRE_FALSE(state);
  CHECK(state.error().kind == ErrorKind::Corrupt);
  CHECK(state.error().message.find("round 25") != std::string::npos);
}

TEMPLATE_TEST_CASE("a damaged snapshot is replaced by the one before and the rounds since",
                   "[coordinator][store]", MemorySite, SqliteSite) {
  const Job job = saving_job();
  const Undisturbed expected(job, 53);
  TestType site;
  {
    auto store = site.open();
    REQUIRE(store);
    SavingRun run(job, recovered(**store, job), store->get());
    run.join_all();
    run.run_rounds(50);
  }
  site.damage_newest_snapshot();
  auto store = site.open();
  REQUIRE(store);
  RunState state = recovered(**store, job);
  CHECK(state.next_round == RoundId{50});
  SavingRun run(job, std::move(state), nullptr);
  run.join_all();
  run.run_rounds(3);
  CHECK(run.machine().replica().digest() == expected.digests[53]);
  CHECK(run.rates[2] == expected.rates[52]);
}

TEMPLATE_TEST_CASE("a given model is the run's own from its first moment on",
                   "[coordinator][store]", MemorySite, SqliteSite) {
  const Job job = saving_job();
  std::size_t asked = 0;
  RunPlan plan = plan_of(job);
  const std::vector<float> given(kSavedDimension, 0.25F);
  plan.given_parameters = [&]() -> Result<std::vector<float>> {
    if (++asked > 1) return Error{ErrorKind::Missing, "the file is gone"};
    return given;
  };
  TestType site;
  std::uint64_t digest_after = 0;
  {
    auto store = site.open();
    REQUIRE(store);
    auto state = recover(**store, plan);
    REQUIRE(state);
    CHECK(state->parameters == given);
  }
  {
    auto store = site.open();
    REQUIRE(store);
    auto state = recover(**store, plan);
    REQUIRE(state);
    CHECK(state->parameters == given);
    SavingRun run(job, std::move(*state), store->get());
    run.join_all();
    run.run_rounds(7);
    digest_after = run.machine().replica().digest();
  }
  auto store = site.open();
  REQUIRE(store);
  const auto state = recover(**store, plan);
  REQUIRE(state);
  CHECK(state->next_round == RoundId{7});
  CHECK(digest(std::span<const float>(state->parameters)) == digest_after);
  CHECK(asked == 1);
}

TEST_CASE("a run does not begin without the model that it was to begin with",
          "[coordinator][store]") {
  MemorySite site;
  auto store = site.open();
  REQUIRE(store);
  RunPlan plan = plan_of(saving_job());
  plan.given_parameters = []() -> Result<std::vector<float>> {
    return Error{ErrorKind::Mismatch, "model.start: no such file"};
  };
  const auto refused = recover(**store, plan);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message == "model.start: no such file");
  const auto header = (*store)->header();
  REQUIRE(header);
  CHECK_FALSE(header->has_value());
  // A coordinator that died after it began the run, and before it saved x_0, reads the file again.
  REQUIRE((*store)->begin_run({kSavedRun, canonical_text(plan.job), kSavedDimension, {}}));
  CHECK_FALSE(recover(**store, plan));
  plan.given_parameters = []() -> Result<std::vector<float>> {
    return std::vector<float>(kSavedDimension, 2.0F);
  };
  const auto begun = recover(**store, plan);
  REQUIRE(begun);
  CHECK(begun->parameters == std::vector<float>(kSavedDimension, 2.0F));
}

TEST_CASE("a run without normalisation is remembered as begun", "[coordinator][store]") {
  const auto none = unpack_normalisation(pack_normalisation({}));
  REQUIRE(none);
  CHECK(none->mean.empty());
  CHECK_FALSE(pack_normalisation({}).empty());
  const Normalisation some{{1.5F, -2}, {0.25F, 3}};
  const auto same = unpack_normalisation(pack_normalisation(some));
  REQUIRE(same);
  CHECK(*same == some);
  const Normalisation whole{{1.5F}, {0.25F}, {101325}, {130}, {"heat", "noise"}, {"off", "on"}};
  const auto all = unpack_normalisation(pack_normalisation(whole));
  REQUIRE(all);
  CHECK(*all == whole);
  for (const std::size_t size : {0U, 2U, 8U, 16U, 24U}) {
    const auto refused = unpack_normalisation(Bytes(size));
    REQUIRE_FALSE(refused);
    CHECK(refused.error().kind == ErrorKind::Corrupt);
  }
}

}  // namespace signet

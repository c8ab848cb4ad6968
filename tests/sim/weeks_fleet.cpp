#include "tests/sim/weeks_fleet.hpp"

#include <algorithm>

#include "coordinator/round/admission/agents_job.hpp"
#include "coordinator/store/persistence.hpp"

namespace signet::weeks {

namespace {

Job job_named(const std::string& name) {
  const std::map<std::string, std::string> own{
      {"pumps", "round.agents = 3\nround.retrain_share = 'all'\nround.withhold_days = 0.25\n"},
      {"rooms", "round.agents = 2\nmodel.input = [1]\n"},
      {"crowd", "round.agents = 9\n"}};
  auto job = parse_job("name = '" + name + "'\n" + own.at(name) + R"(round.wait_s = 60
round.deadline_max_s = 5
data = { format = "csv", label = "state", classes = 2, distribution = "equal" }
model.layers = [{ type = "dense", units = 2 }]
evaluate.every = 0
stop.rounds = 20)",
                       "job");
  if (!job) FAIL(job.error().message);
  return *job;
}

}  // namespace

Fleet::Fleet() {
  for (const char* name : {"ada", "bob", "cy"}) boards.emplace_back(name, Names{"pumps", "crowd"});
  for (const char* name : {"di", "eve"}) boards.emplace_back(name, Names{"rooms", "crowd"});
  for (Board& board : boards) {
    board.decide = [this, &board](const ModelOffer& offer, const BoardModel& in_use) {
      BoardModel next = referee.decision(board.name, offer, in_use);
      referee.check_step(board.name, in_use, next);
      return next;
    };
    board.switch_on(now_);
  }
  restart();
  pass(seconds(2));
}

void Fleet::pass(Duration time) {
  for (const Instant end = now_ + time; now_ < end;) turn();
}

void Fleet::pass_until(const std::function<bool()>& done, Duration limit) {
  for (const Instant end = now_ + limit; now_ < end && !done();) turn();
  REQUIRE(done());
}

const RunRecord& Fleet::train(const std::string& job) {
  const std::uint64_t number = runs.size() + 1;
  waiting_starts.push_back(job);
  pass_until([&] { return runs.contains(number) && runs.at(number).end != RunRecord::End::None; },
             3 * kWait);
  pass(seconds(2));
  return runs.at(number);
}

void Fleet::sleep(Duration time) {
  now_ += time;
  stalled_for_ = {};
  drop_connections();
}

void Fleet::restart() {
  process_ = std::make_unique<Process>(saved_, now_);
  actions_until_crash = -1;
  drop_connections();
  for (const std::string& board : deployments().boards_heard_last())
    process_->connections.expect(now_, board);
  for (const std::uint64_t number : unfinished_) life().restore({number, runs.at(number).job.name});
  life().tick(now_);
  advance();
}

void Fleet::stop_run() {
  if (!life().task() || life().has_order() || actions_until_crash >= 0) return;
  RunRecord& stopped = runs.at(life().task()->number);
  if (stopped.end == RunRecord::End::None) stopped.end = RunRecord::End::Stopped;
  life().stop();
  advance();
}

void Fleet::forget(const std::string& board) {
  referee.forget(board, process_->deployments);
  saved_ = deployments().record();
  dispatch(BoardReleased{board});
}

void Fleet::restore(DeploymentRecord backup) {
  backup.jobs = saved_.jobs;
  saved_ = std::move(backup);
  restart();
}

void Fleet::delete_run(std::uint64_t number) {
  if (const auto& task = life().task(); task && task->number == number) return;
  referee.delete_run(number, process_->deployments);
  save_deployments();
}

void Fleet::deploy(const DeployRun& order) {
  if (const auto& task = life().task(); task && task->number == order.number) return;
  for (const std::string& board : order.boards)
    if (!deployments().record().boards.contains(board)) return;
  referee.deploy(order, process_->deployments, time());
  save_deployments();
}

void Fleet::save_deployments() {
  saved_ = deployments().record();
  process_->offers.announce();
  send_offers();
}

// --- the loop -------------------------------------------------------------------------------

void Fleet::turn() {
  now_ += kStep;
  for (Board& board : boards) {
    if (!board.is_on()) continue;
    if (board.peer.empty()) board.connect(now_, std::to_string(++connections_));
    board.turn(now_);
  }
  if (const auto work = std::exchange(process_->work, {})) work();
  advance();
  for (Board& board : boards)
    for (const Frames& frames : std::exchange(board.outbox, {}))
      if (!board.peer.empty()) receive(board, frames);
  if (process_->offers.close_reviews(now_, time())) saved_ = deployments().record();
  send_offers();
  if (process_->trains && now_ >= process_->machine->deadline()) step_run(TimePassed{});
  life().tick(now_);
  advance();
  if (const auto summary = std::exchange(process_->summary, std::nullopt))
    life().ended(!summary->stopped, "");
  advance();
  const auto accepted =
      std::ranges::find_if(waiting_starts, [this](const auto& job) { return life().accepts(job); });
  if (accepted != waiting_starts.end()) {
    process_->ordered_job = *accepted;
    waiting_starts.erase(accepted);
    life().start(0);
    advance();
  }
  check_waits();
}

void Fleet::receive(const Board& from, const Frames& frames) {
  if (!is_model_frame(frames.front()))
    return dispatch(PeerMessage{from.peer, decoded(frames), from.name});
  process_->offers.receive(now_, from.peer, from.name, *decode_model_message(frames.front()));
  send_offers();
}

void Fleet::dispatch(const CoordinatorEvent& event) {
  const bool is_for_run = life().receive(now_, event);
  const auto* message = std::get_if<PeerMessage>(&event);
  if (const auto* hello = message != nullptr ? std::get_if<Hello>(&message->message) : nullptr)
    process_->offers.greet(message->peer, message->name, *hello, time());
  send_offers();
  if (is_for_run) step_run(event);
  advance();
}

/// As after a power cut, nothing tells the coordinator that a board is gone.
void Fleet::send(const PeerId& peer, const Frames& frames) {
  for (Board& board : boards)
    if (!peer.empty() && board.peer == peer) board.inbox.push_back(frames);
}

void Fleet::send_offers() {
  for (const OfferAction& action : process_->offers.take_actions()) {
    if (const auto* list = std::get_if<SendOffers>(&action))
      send(list->peer, {encode_model_message(list->offers)});
    if (const auto* chunk = std::get_if<SendChunk>(&action))
      send(chunk->peer, {encode_model_message(ModelChunk{chunk->offer->offer.id, chunk->offset,
                                                         Bytes(chunk->bytes)})});
  }
}

void Fleet::drop_connections() {
  for (Board& board : boards) board.disconnect();
}

void Fleet::advance() {
  while (const auto action = life().next()) {
    const bool counts =
        !std::holds_alternative<SendTo>(*action) && !std::holds_alternative<Note>(*action);
    if (counts && actions_until_crash >= 0 && actions_until_crash-- == 0) return restart();
    perform(*action);
  }
}

void Fleet::perform(const LifecycleAction& action) {
  if (const auto* to = std::get_if<SendTo>(&action)) send(to->peer, to->frames);
  if (const auto* order = std::get_if<OpenRun>(&action)) {
    if (order->number != 0 && runs.at(order->number).end == RunRecord::End::Stopped)
      FAIL("a stopped run is reopened");
    stalled_for_ = {};
    process_->work = [this, order = *order] { open(order); };
  }
  if (std::holds_alternative<BeginSizing>(action)) drop_connections();
  if (const auto* complete = std::get_if<CompleteRun>(&action))
    process_->work = [this, job = complete->job] {
      run().job = job;
      open_machine();
      life().completed(*process_->machine);
    };
  if (const auto* begin = std::get_if<BeginTraining>(&action)) {
    drop_connections();
    process_->machine->await_boards(begin->wait, now_);
    process_->trains = true;
    step_run(TimePassed{});
  }
  if (const auto* tell = std::get_if<TellRun>(&action))
    std::visit([this](const auto& event) { step_run(event); }, tell->event);
  if (const auto* failure = std::get_if<SaveFailure>(&action)) fail_run(failure->error.message);
  if (std::holds_alternative<ReleaseRun>(action)) {
    process_->trains = false;
    process_->machine.reset();
    process_->store.reset();
  }
  if (std::holds_alternative<OfferModel>(action)) offer();
  if (const auto* save = std::get_if<SaveUnfinished>(&action)) unfinished_ = save->numbers;
}

void Fleet::open(const OpenRun& action) {
  process_->number = action.number != 0 ? action.number : runs.size() + 1;
  if (action.number == 0)
    runs.emplace(process_->number, RunRecord{job_named(process_->ordered_job)});
  if (action.ordered) {
    if (life().retries())  // The order replaces the run that could not be saved.
      for (auto& [number, other] : runs)
        if (other.why == "full" && other.end == RunRecord::End::None &&
            std::ranges::count(action.others, number) == 0)
          other.end = RunRecord::End::Stopped;
    unfinished_ = action.others;
    unfinished_.insert(unfinished_.begin(), process_->number);
  }
  if (run().end == RunRecord::End::Failed) run().end = RunRecord::End::None;  // after a crash
  if (!has_open_sizes(run().job)) open_machine();
  life().opened(process_->number, run().job, {}, process_->machine.get());
}

void Fleet::open_machine() {
  const Job& job = run().job;
  process_->store = *MemoryStore::open(run().disk, Durability::Round);
  auto state = recover(
      *process_->store,
      {job, RunId{process_->number}, std::vector<float>(Network::create(job.model)->dimension())});
  if (!state) FAIL(state.error().message);
  process_->machine = *RoundMachine::create(job, text_for_agents(job), *std::move(state), now_);
}

void Fleet::step_run(const CoordinatorEvent& event) {
  CoordinatorActions actions;
  process_->machine->step(now_, event, actions);
  Store& store = *process_->store;
  const auto save_if_possible = [&store](const auto& action) {
    if constexpr (requires { save(store, action); })
      SIGNET_CHECK(save(store, action), "the disk has room");
  };
  for (const CoordinatorAction& action : actions) {
    std::visit(save_if_possible, action);
    if (const auto* to = std::get_if<SendTo>(&action)) send(to->peer, to->frames);
    if (const auto* publish = std::get_if<Publish>(&action))
      for (const PeerId& peer : publish->peers) send(peer, publish->frames);
    if (const auto* agent = std::get_if<SaveAgent>(&action)) run().boards.insert(agent->name);
    if (std::holds_alternative<SaveNormalisation>(action)) check_beginning();
    if (const auto* closed = std::get_if<Report>(&action)) {
      stalled_for_ = {};
      for (const Voter* voter : process_->machine->roster().voters())
        run().votes[voter->name].insert(closed->report.round.value);
    }
    if (const auto* finish = std::get_if<FinishRun>(&action)) {
      process_->summary = finish->summary;
      if (finish->summary.declined) fail_run(finish->summary.why);
      if (process_->machine->replica().next_round().value == run().job.stop.rounds)
        check_attendance();
    }
  }
}

void Fleet::offer() {
  if (run().end == RunRecord::End::Failed) return life().offered("");
  if (disk_is_full) return life().offered(run().why = "full");
  const RoundSpec& round = run().job.round;
  const Standing standing =
      referee.end_run({run().job.name,
                       {process_->number, time(), {}, round.offer_needs_all, round.withhold_days},
                       run().attendance,
                       run().boards},
                      process_->deployments);
  run().end = standing == Standing::Withheld ? RunRecord::End::Withheld : RunRecord::End::Offered;
  save_deployments();
  life().offered("");
}

// --- checks ---------------------------------------------------------------------------------

void Fleet::check_beginning() {
  const Roster& roster = process_->machine->roster();
  const auto& own = deployments().history(run().job.name).boards;
  const bool takes_half = !own.empty() && run().job.name == "pumps";
  if (roster.ready_count() < (takes_half ? (own.size() + 1) / 2 : run().job.round.agents))
    FAIL("run " << process_->number << " begins with too few boards");
  if (run().open_for >= kWait - 2 * kStep) return;
  for (const auto& [board, known] : own)
    if (!roster.members().contains(board) || !roster.members().at(board).live())
      FAIL("run " << process_->number << " has not waited for " << board);
}

/// Of 20 rounds, a board may miss nine.
void Fleet::check_attendance() {
  for (const std::string& board : run().boards) {
    const Attendance found = attendance_of(*process_->machine, board);
    run().attendance[board] = {found};
    if (const std::size_t votes = run().votes[board].size(); found.took_part() != (votes > 10))
      FAIL(board << " is misjudged with " << votes << " votes");
  }
}

void Fleet::fail_run(const std::string& why) {
  run().end = RunRecord::End::Failed;
  run().why = why;
  referee.fail_run(run().job.name, process_->number, time(), process_->deployments);
  saved_ = deployments().record();
  const JobHistory& history = deployments().history(run().job.name);
  if (why.starts_with("no board can take part")) return;
  if (!history.has_trained()) FAIL("a first run fails: " << why);
  if (run().open_for < kWait - 2 * kStep)
    FAIL("run " << process_->number << " fails early: " << why);
  for (const Board& board : boards) {
    const bool is_own = history.boards.contains(board.name);
    const bool is_named = why.find("'" + board.name + "'") != std::string::npos;
    if (is_named ? !is_own : is_own && board.off_since < now_ - seconds(15))
      FAIL(board.name << " is misjudged: " << why);
  }
}

void Fleet::check_waits() {
  const auto& task = life().task();
  if (!task || task->number == 0) return;
  runs.at(task->number).open_for += kStep;
  const bool is_paused = process_->trains && process_->machine->roster().pausing_count() > 0;
  const bool blocks_a_start = !life().has_order() && std::ranges::count(waiting_starts, task->job) <
                                                         std::ssize(waiting_starts);
  // A pause ends by itself, and a first run has no limit. They count only while another run waits.
  const bool is_first = !deployments().history(task->job).has_trained();
  if (life().postponed().empty() && (is_paused ? !blocks_a_start : is_first)) return;
  stalled_for_ += kStep;
  // A run may wait once before it begins, and once for its first round.
  if (stalled_for_ < 3 * kWait) return;
  if (is_paused) FAIL("the paused run " << task->number << " blocks another job");
  FAIL("run " << task->number << (is_first ? " blocks a postponed one" : " waits without end"));
}

}  // namespace signet::weeks

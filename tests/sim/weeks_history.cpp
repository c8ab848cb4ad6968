#include "tests/sim/weeks_history.hpp"

#include <algorithm>
#include <sstream>

#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/deployment/plan.hpp"
#include "tests/support/catch.hpp"

namespace signet::weeks {

namespace {

constexpr std::uint64_t kSamples = 600;

std::int64_t time_of(Instant now) {
  return now.time_since_epoch() / std::chrono::seconds(1);
}

Names present_in(const RunAttendance& run) {
  Names present;
  for (const auto& [name, board] : run.boards)
    if (board.attendance.took_part()) present.insert(name);
  return present;
}

/// Those at the end of a remedy, and within it.
std::vector<std::string> commands_in(const JobProblem& problem) {
  std::vector<std::string> commands{problem.command};
  std::istringstream parts(problem.remedy);
  for (std::string part; std::getline(parts, part, '`') && std::getline(parts, part, '`');)
    commands.push_back(part);
  return commands;
}

/// The arguments of `signet deploy`, or the boards of `signet forget` and its job.
std::pair<DeployRun, std::string> parsed(const std::string& command) {
  std::istringstream words(command);
  std::string word, job;
  DeployRun order;
  words >> word >> word;
  if (word == "deploy") words >> order.number;
  while (words >> word) {
    if (word == "--force")
      order.force = true;
    else if (word.starts_with("--job="))
      job = word.substr(word.find('=') + 1);
    else
      order.boards.push_back(word);
  }
  return {order, job};
}

}  // namespace

// --- events ---------------------------------------------------------------------------------

SavedOffer Referee::offer_of(const RunAttendance& run) {
  const std::uint64_t number = run.run.number;
  SavedOffer offer{{0, run.job, RunId{number}, std::to_string(number), number, 10}};
  offer.offer.review = OfferReview::Open;
  return offer;
}

/// In "pumps", only cy has the class "clog". "rooms" has no classes, and its losses are compared.
void Referee::add_logs(RunAttendance& run, const Deployments& deployments) {
  auto usual = deployments.usual_samples(run.job, 0);
  std::map<std::string, std::vector<std::string>> classes;
  double loss = 0.1;
  for (auto& [name, board] : run.boards) {
    const Log log = logs[name];
    board.samples = log == Log::Flooded ? 16 * kSamples : kSamples;
    board.train_loss = log == Log::Spoiled ? 2 : 0.1;
    if (log == Log::Odd) run.odd_boards.insert(name);
    board.odd = board.outvoted = log == Log::Odd;
    if (board.attendance.took_part() && is_shrunken(board.samples, 0, usual[name]))
      board.attendance = {Absence::ShrunkenLog};
    if (!board.attendance.took_part()) continue;
    classes["ok"].push_back(name);
    if (name == "cy") classes["clog"].push_back(name);
    if (log == Log::WithStrayClass) classes["stray"].push_back(name);
    if (log == Log::Spoiled) loss = 1;
    if (log != Log::Sound && log != Log::Odd) poor_.insert(run.run.number);
  }
  if (std::exchange(next_run_is_poor, false)) poor_.insert(run.run.number);
  run.run.losses = {"absolute", 1, loss};
  run.run.compares_losses = run.job == "rooms";
  if (run.job == "pumps")
    for (const auto& [name, boards] : classes)
      run.run.classes.recalls.push_back({name, 1.0, boards});
}

Standing Referee::end_run(RunAttendance run, Deployments& deployments) {
  const std::uint64_t number = run.run.number, last_id = deployments.record().last_id;
  if (!runs_.contains(number)) {  // After a crash, a run ends again with the same files.
    add_logs(run, deployments);
    runs_[number] = run;
  }
  runs_[number].run.time = run.run.time;
  run = runs_[number];
  failed_.erase(number);
  deleted_.erase(number);
  const Standing before = deployments.history(run.job).standing_of(number);
  // A restored backup may lack the offer of a run that ends again.
  const bool is_repeated =
      was_offered(before) &&
      std::ranges::count(deployments.record().offers, number, &SavedOffer::number) > 0;
  if (!is_repeated) deployments.note(run.job, ReviewClosed{});
  Accepted* reference = reference_of(run.job, deployments);
  deployments.end_run(run, offer_of(run), run.run.time);
  const JobHistory& history = deployments.history(run.job);
  const JudgedRun& judged = *history.find(number);
  if (is_repeated) {
    REQUIRE((judged.standing == before && deployments.record().last_id == last_id));
    return before;
  }

  Job& job = jobs_[run.job];
  for (const std::string& board : run.joined) {
    run.odd_boards.contains(board) ? void(job.odd.insert(board)) : void(job.odd.erase(board));
    job.forgotten.erase(board);
    const bool has_helped = is_good(judged.standing) && run.boards[board].attendance.took_part();
    if (reference == nullptr || has_helped) job.boards.insert(board);
  }
  const Names present = present_in(run);
  if (reference != nullptr && run.run.needs_all) {
    const bool lacks = !std::ranges::includes(present, reference->in_model);
    if (lacks && reference->withheld_since == 0) reference->withheld_since = run.run.time;
    const auto own_present = std::ranges::count_if(
        history.boards, [&present](const auto& one) { return present.contains(one.first); });
    // An offer may have added boards to the job since it was judged.
    if (lacks && run.run.time - reference->withheld_since < std::int64_t{5} * 3600)
      REQUIRE_FALSE(judged.withheld.absent.empty());
    else if (!lacks || judged.standing == Standing::Withheld)
      REQUIRE(judged.withheld.absent.empty() ==
              (!lacks || 2 * own_present >= std::ssize(history.boards)));
  }
  if (is_good(judged.standing)) note_offer(run, nullptr, deployments);
  return judged.standing;
}

void Referee::fail_run(const std::string& job, std::uint64_t number, std::int64_t time,
                       Deployments& deployments) {
  reference_of(job, deployments);
  failed_[number] = job;
  deleted_.erase(number);
  deployments.note(job, RunNoted{job, {number, time, Standing::Failed}});
}

void Referee::note_offer(const RunAttendance& run, const DeployRun* order,
                         const Deployments& deployments) {
  Job& job = jobs_[run.job];
  const bool is_for_all = order == nullptr || order->boards.empty();
  offers_[deployments.record().last_id] = {order != nullptr, is_for_all ? job.odd : Names()};
  if (!is_for_all) return;
  Names in_model = present_in(run);
  const auto& boards = deployments.history(run.job).boards;
  std::erase_if(in_model, [&boards](const std::string& one) { return !boards.contains(one); });
  job.accepted.push_back({run.run.number, std::move(in_model)});
  reference_of(run.job, deployments);
}

void Referee::deploy(const DeployRun& order, Deployments& deployments, std::int64_t time) {
  if (!runs_.contains(order.number) || deleted_.contains(order.number)) return;
  const RunAttendance& run = runs_.at(order.number);
  reference_of(run.job, deployments);
  const DeploymentRecord before = deployments.record();
  if (deployments.deploy(order, run, offer_of(run), time)) {
    ++seen[order.force ? "forced" : "deployed"];
    return note_offer(run, &order, deployments);
  }
  ++seen["refused"];
  REQUIRE((!order.force && deployments.record() == before));
}

void Referee::forget(const std::string& board, Deployments& deployments) {
  deployments.forget({board});
  for (auto& [name, job] : jobs_) {
    if (deployments.history(name).former.contains(board)) job.forgotten.insert(board);
    job.boards.erase(board);
    for (Accepted& one : job.accepted) one.in_model.erase(board);
  }
}

void Referee::delete_run(std::uint64_t number, Deployments& deployments) {
  deleted_.insert(number);
  deployments.withdraw(std::to_string(number));
  for (const auto& [name, job] : deployments.record().jobs) {
    reference_of(name, deployments);
    deployments.note(name, RunDeleted{number});
  }
}

BoardModel Referee::decision(const std::string& board, const ModelOffer& offer,
                             BoardModel in_use) const {
  const bool compares = in_use.run != RunId{} && !offer.forced;
  const bool follows_others = in_use.run == RunId{} && !offer.forced;
  in_use.job = offer.job;
  in_use.offer = offer.id;
  in_use.uncompared = !compares;
  in_use.outcome = OfferOutcome::Taken;
  if (follows_others && offer.review == OfferReview::Open) in_use.outcome = OfferOutcome::Waiting;
  if ((follows_others && offer.review == OfferReview::Declined) ||
      (compares && board != "cy" && poor_.contains(offer.run.value) && in_use.run != offer.run))
    in_use.outcome = OfferOutcome::Declined;
  if (in_use.outcome != OfferOutcome::Taken) return in_use;
  in_use.run = offer.run;
  in_use.run_name = offer.run_name;
  return in_use;
}

// --- invariants -----------------------------------------------------------------------------

/// An odd board keeps its model unless an order names it, and no board goes back without an order.
void Referee::check_step(const std::string& board, const BoardModel& in_use,
                         const BoardModel& next) const {
  if (in_use.run == RunId{} || next.run == in_use.run) return;
  const Offer& offer = offers_.at(next.offer);
  if (offer.spared.contains(board))
    FAIL("the odd board " << board << " takes run " << next.run_name);
  const bool goes_back = runs_.at(next.run.value).run.time < runs_.at(in_use.run.value).run.time;
  if (goes_back && !offer.is_ordered) FAIL(board << " goes back to run " << next.run_name);
}

/// The last offer to all that is good; null if there is none. It also notes how the last review
/// stands, so each event that may end that review calls it first.
Referee::Accepted* Referee::reference_of(const std::string& job, const Deployments& deployments) {
  std::vector<Accepted>& accepted = jobs_[job].accepted;
  if (!accepted.empty())
    if (const JudgedRun* last = deployments.history(job).find(accepted.back().run);
        last != nullptr && was_offered(last->standing))
      accepted.back().standing = last->standing;
  // The next offer has closed the review of an earlier one.
  for (Accepted& one : accepted)
    if (const Standing now = deployments.history(job).standing_of(one.run);
        one.standing == Standing::InReview && was_offered(now) && one.run != accepted.back().run)
      one.standing = now;
  const auto good =
      std::ranges::find(accepted.rbegin(), accepted.rend(), Standing::Good, &Accepted::standing);
  return good == accepted.rend() ? nullptr : &*good;
}

/// A run that is declined, withheld or useless leaves no trace in the yardsticks.
void Referee::check_yardsticks(const std::string& job, const Deployments& deployments) {
  const Accepted* expected = reference_of(job, deployments);
  const Reference& reference = deployments.history(job).reference;
  REQUIRE(reference.run == (expected != nullptr ? expected->run : 0));
  if (expected == nullptr) return;
  const RunAttendance& run = runs_.at(expected->run);
  Names in_model;
  for (const auto& [name, part] : reference.boards) {
    if (!part.in_model) continue;
    in_model.insert(name);
    REQUIRE(part.usual_samples == run.boards.at(name).samples);
  }
  REQUIRE(in_model == expected->in_model);
  REQUIRE((reference.losses == run.run.losses));
  const auto has = [](const KnownClasses& classes, const std::string& name) {
    return std::ranges::count(classes.recalls, name, &ClassRecall::name) > 0;
  };
  for (const ClassRecall& one : reference.classes.recalls) REQUIRE(has(run.run.classes, one.name));
  REQUIRE(has(reference.classes, "clog") == (job == "pumps" && in_model.contains("cy")));
}

std::vector<RunResult> Referee::listed(const Deployments& deployments) const {
  std::vector<RunResult> runs;
  const auto add = [&](std::uint64_t number, const std::string& job, RunStatus state) {
    if (deleted_.contains(number)) return;
    runs.push_back({.id = std::to_string(number),
                    .job = job,
                    .state = state,
                    .judged = standing_in(deployments.history(job), number, state),
                    .model = moved_models.contains(number) ? "" : "model"});
  };
  for (const auto& [number, run] : runs_)
    if (!failed_.contains(number)) add(number, run.job, RunStatus::Done);
  for (const auto& [number, job] : failed_) add(number, job, RunStatus::Failed);
  return runs;
}

JobHealth Referee::health(const std::string& job, const Deployments& deployments,
                          const Connections& connections, Instant now) const {
  const auto runs = listed(deployments);
  for (JobHealth& one : job_health({deployments, connections, runs, {}, now, time_of(now)}))
    if (one.name == job) return std::move(one);
  return {job};
}

/// The list of runs, the health line and the offers agree.
void Referee::check_views(const JobHealth& health, const Deployments& deployments) const {
  for (const RunResult& run : listed(deployments)) {
    if (run.job != health.name) continue;
    const StandingAnswer& judged = run.judged;
    INFO("run " << run.id << " is " << to_string(judged.standing) << "; " << health.text);
    REQUIRE(judged.standing != Standing::None);
    if (run.id == health.good_run) REQUIRE(judged.good);
    if (run.id == health.last_run && judged.good && !deleted_.contains(run_number(health.good_run)))
      REQUIRE(health.good_run == run.id);
    const auto says = [&](const char* words) {
      return health.text.contains("run " + run.id + words);
    };
    if (says(" was declined")) REQUIRE(judged.is_declined);
    if (says(" is withheld")) REQUIRE(judged.standing == Standing::Withheld);
    if (run.id == health.last_run && judged.is_declined && run.id == health.deployed_run)
      REQUIRE(says(" was declined"));
    REQUIRE(judged.withheld.empty() == (judged.standing != Standing::Withheld));
    StatusAnswer saved;
    saved.state = RunStatus::Done;
    saved.model_outcome = ModelOutcome::Useful;
    saved.model = run.model;
    REQUIRE(own_standing(saved).good);
  }
}

/// A healthy job with a good run has a model on each of its boards, or one is on its way.
void Referee::check_models(const JobHealth& health, const Deployments& deployments,
                           const Connections& connections) {
  const JobHistory& history = deployments.history(health.name);
  const Job& job = jobs_[health.name];
  for (const std::string& board : job.forgotten) REQUIRE_FALSE(history.boards.contains(board));
  for (const std::string& board : job.boards) {
    INFO(board << "; " << health.text);
    REQUIRE(history.boards.contains(board));
    const Connection* connection = connections.find(board);
    if (!health.healthy || health.good_run.empty() ||
        std::ranges::count(health.missing, board) > 0 || connection->report_digest == 0)
      continue;
    const auto models = answer_models(deployments, board).models;
    const auto model = std::ranges::find(models, health.name, &ModelAnswer::job);
    REQUIRE(model != models.end());
    REQUIRE((!model->run.empty() || model->state == ModelState::Pending));
  }
}

void Referee::let_boards_answer(Deployments& deployments) const {
  for (const bool is_reviewed : {false, true}) {
    for (const auto& [board, record] : deployments.record().boards)
      for (const ModelOffer& offer : deployments.offers_for(board)) {
        std::vector<BoardModel> models = record.models;
        auto model = std::ranges::find(models, offer.job, &BoardModel::job);
        if (model == models.end()) model = models.emplace(model);
        if (!deployments.applies(*deployments.find(offer.id), board) ||
            (model->offer >= offer.id && model->outcome != OfferOutcome::Waiting))
          continue;
        *model = decision(board, offer, *model);
        deployments.report(board, std::move(models));
      }
    for (const auto& [name, job] : deployments.record().jobs)
      if (!is_reviewed) deployments.note(name, ReviewClosed{});
  }
}

/// A printed order is accepted, and ends its problem. It leads to no run that was declined or
/// rolled back from, unless it says so.
void Referee::check_remedy(const std::string& job, const JobProblem& problem,
                           const std::string& command, const HealthFacts& facts) {
  INFO(problem.text << ": " << problem.remedy << " " << command);
  const auto [order, only_job] = parsed(command);
  Deployments copy = facts.deployments;
  if (order.number == 0) {
    for (const std::string& board : order.boards) REQUIRE(copy.forget({board, only_job}));
  } else {
    const std::string said = problem.text + problem.remedy, run = std::to_string(order.number);
    const Standing standing = copy.history(job).standing_of(order.number);
    if (standing == Standing::Declined)
      REQUIRE(
          (said.contains("run " + run + " was declined") || said.contains("declined run " + run)));
    const Accepted* chosen = reference_of(job, facts.deployments);
    if (standing == Standing::Good && order.number > chosen->run)
      REQUIRE(said.contains("rolled back from run " + run));
    REQUIRE_FALSE(deleted_.contains(order.number));
    const RunAttendance& deployed = runs_.at(order.number);
    REQUIRE(copy.deploy(order, deployed, offer_of(deployed), facts.time));
    let_boards_answer(copy);
  }
  ++seen[std::string("remedy for ") + to_string(problem.kind)];
  for (const JobProblem& after : health(job, copy, facts.connections, facts.now).problems) {
    if (after.kind != problem.kind) continue;
    INFO("afterwards: " << after.text);
    // The boards may decline a run that the owner has deployed without --force.
    if (after.kind == Problem::BadRun) REQUIRE(after.text != problem.text);
    for (const std::string& board : order.boards.empty() ? problem.boards : order.boards)
      REQUIRE((after.kind == Problem::OddData ? plan_of(copy, job, board).held == nullptr
                                              : std::ranges::count(after.boards, board) == 0));
  }
}

void Referee::check(const Deployments& deployments, const Connections& connections, Instant now) {
  const auto saved = read_deployments(deployments_text(deployments.record()));
  REQUIRE(saved);
  REQUIRE((saved->jobs == deployments.record().jobs));
  const Deployments reread(*saved);
  for (const auto& [board, record] : deployments.record().boards)
    REQUIRE((reread.offers_for(board) == deployments.offers_for(board)));
  const auto runs = listed(deployments);
  const StatusAnswer status;
  const HealthFacts facts{deployments, connections, runs, status, now, time_of(now)};
  for (const JobHealth& job : job_health(facts)) {
    INFO("job " << job.name);
    REQUIRE(health(job.name, reread, connections, now).text == job.text);
    check_yardsticks(job.name, deployments);
    check_views(job, deployments);
    check_models(job, deployments, connections);
    for (const JobProblem& problem : job.problems)
      for (const std::string& command : commands_in(problem))
        if (command.starts_with("signet deploy") || command.starts_with("signet forget"))
          check_remedy(job.name, problem, command, facts);
  }
  for (const RunResult& run : runs) ++seen[to_string(run.judged.standing)];
}

}  // namespace signet::weeks

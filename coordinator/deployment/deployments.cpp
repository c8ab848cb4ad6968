#include "coordinator/deployment/deployments.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/from_text.hpp"

namespace signet {
namespace deployments_detail {

// Keeps a board from making the ids overflow.
constexpr std::uint64_t kReportedIdMax = std::uint64_t{1} << 52U;

std::vector<BoardModel> without_live_errors(std::vector<BoardModel> models) {
  for (BoardModel& model : models) {
    model.live_error = model.live_trivial_error = std::nullopt;
    model.live_forecasts = 0;
  }
  return models;
}

/// `board` still has its last report.
void count_declines(const std::vector<BoardModel>& models, BoardRecord& board) {
  std::map<std::string, std::uint64_t> declines;
  for (const BoardModel& model : models) {
    const auto last = std::ranges::find(board.models, model.job, &BoardModel::job);
    const bool is_new =
        last == board.models.end() || last->offer != model.offer || last->outcome != model.outcome;
    const std::uint64_t count =
        board.declines[model.job] + (is_new && model.outcome == OfferOutcome::Declined ? 1 : 0);
    if (count > 0 && model.outcome != OfferOutcome::Taken) declines[model.job] = count;
  }
  board.declines = std::move(declines);
}

/// A report from the saved deployments lacks `uncompared`, so the other conditions count too.
bool is_result_of_comparison(const BoardModel& model) {
  const bool has_decided =
      model.outcome == OfferOutcome::Taken || model.outcome == OfferOutcome::Declined;
  return has_decided && !model.uncompared && model.check != OfferCheck::NotCompared &&
         !model.unfit && model.run != RunId{};
}

}  // namespace deployments_detail

std::uint64_t run_number(const std::string& name) {
  return from_text<std::uint64_t>(name).value_or(0);
}

bool SavedOffer::is_held_back(const std::string& board, const BoardModel* model) const {
  const bool has_other_model = model != nullptr && model->run != RunId{} && model->run != offer.run;
  return has_other_model && std::ranges::count(odd_boards, board) > 0;
}

bool SavedOffer::is_for(const std::string& board) const {
  return boards.empty() || std::ranges::count(boards, board) > 0;
}

Deployments::Deployments(DeploymentRecord record) : record_(std::move(record)) {
  for (const auto& [name, board] : record_.boards) count(board, true);
}

void Deployments::note(const std::string& job, const HistoryEvent& event) {
  const auto known = record_.jobs.try_emplace(job, JobHistory{.last_offer = record_.last_id}).first;
  SIGNET_CHECK(signet::apply(known->second, event), "the event cannot be refused");
  // Each board of a large fleet decides, and that changes no standing while the review is open.
  const auto* decided = std::get_if<BoardDecided>(&event);
  if (decided != nullptr && known->second.standing_of(decided->number) == Standing::InReview)
    return;
  ++revision_;
  follow_reviews(job);
}

/// Boards that cannot compare a model learn the result of its review from its offer.
void Deployments::follow_reviews(const std::string& job) {
  for (SavedOffer& one : record_.offers) {
    if (one.offer.job != job || one.offer.review == OfferReview::None) continue;
    const Standing standing = history(job).standing_of(one.number());
    if (standing == Standing::Declined)
      one.offer.review = OfferReview::Declined;
    else if (standing == Standing::Good ||
             (standing != Standing::InReview && one.offer.review == OfferReview::Open))
      one.offer.review = OfferReview::Passed;
  }
}

void Deployments::end_run(const RunAttendance& run, SavedOffer offer, std::int64_t now) {
  const auto is_same_file = [&offer](const SavedOffer& other) {
    return other.offer.run == offer.offer.run && other.offer.digest == offer.offer.digest;
  };
  const JobHistory& job = history(run.job);
  if (was_offered(job.standing_of(run.run.number)) &&
      std::ranges::any_of(record_.offers, is_same_file))
    return;
  note(run.job, ReviewClosed{});
  // Spoiled data may raise the first loss of a run, and the boards' margins with it.
  if (auto& first = offer.offer.first_loss) {
    first = run.run.losses.first.value_or(*first);
    first = std::min(*first, history(run.job).reference.losses.first.value_or(*first));
  }
  note(run.job, RunEnded{run, Standing::Good, has_rival(offer.offer), boards_ahead(run.job)});
  offer.automatic = true;
  if (is_good(history(run.job).standing_of(run.run.number))) offer_to_all(std::move(offer), now);
}

Status Deployments::deploy(const DeployRun& order, const RunAttendance& run, SavedOffer offer,
                           std::int64_t now) {
  if (auto allowed = check_order(history(run.job), order); !allowed) return allowed;
  if (order.boards.empty()) note(run.job, ReviewClosed{});
  // The result of an earlier review of this run no longer counts.
  for (SavedOffer& one : record_.offers)
    if (order.boards.empty() && one.offer.run == offer.offer.run)
      one.offer.review = OfferReview::None;
  note(run.job, RunDeployed{order, run, has_rival(offer.offer)});
  if (order.is_forced()) end_lost_holds(run.job, order.boards);
  offer.boards = order.boards;
  offer.offer.forced = order.is_forced();
  offer.offer.new_normal = order.new_normal;
  order.boards.empty() ? offer_to_all(std::move(offer), now) : add(std::move(offer), now);
  return {};
}

void Deployments::offer_to_all(SavedOffer offer, std::int64_t now) {
  const JobHistory& job = history(offer.offer.job);
  const bool has_review = job.standing_of(offer.number()) == Standing::InReview;
  offer.odd_boards = {job.odd_boards.begin(), job.odd_boards.end()};
  add(std::move(offer), now);
  if (has_review) record_.offers.back().offer.review = OfferReview::Open;
}

void Deployments::add(SavedOffer offer, std::int64_t now) {
  // A run has one file, which changes if the run is trained further.
  std::erase_if(record_.offers, [&offer](const SavedOffer& other) {
    return other.offer.run == offer.offer.run && other.offer.digest != offer.offer.digest;
  });
  // The time keeps ids increasing after the record was lost, or restored from a backup.
  record_.last_id = std::max(record_.last_id + 1,
                             static_cast<std::uint64_t>(std::max<std::int64_t>(now, 0)) * 1000);
  offer.offer.id = record_.last_id;
  offer.offer.review = OfferReview::None;
  if (record_.jobs.contains(offer.offer.job)) note(offer.offer.job, OfferMade{record_.last_id});
  record_.offers.push_back(std::move(offer));
  drop_superseded();
}

/// True if the boards may compare the model, and one of them uses another one.
bool Deployments::has_rival(const ModelOffer& offer) const {
  const auto is_rival = [&offer](const BoardModel& model) {
    return model.job == offer.job && model.run != RunId{};
  };
  return offer.review == OfferReview::Open &&
         std::ranges::any_of(record_.boards, [&is_rival](const auto& board) {
           return std::ranges::any_of(board.second.models, is_rival);
         });
}

/// The board still has its last report.
void Deployments::count_decisions(const std::string& board, const std::vector<BoardModel>& models) {
  const std::vector<BoardModel>& before = record_.boards.at(board).models;
  for (const SavedOffer& saved : record_.offers) {
    const auto decides = [&saved](const BoardModel& model) {
      return model.offer == saved.offer.id && deployments_detail::is_result_of_comparison(model);
    };
    const auto decision = std::ranges::find_if(models, decides);
    if (saved.offer.review != OfferReview::None && decision != models.end() &&
        std::ranges::none_of(before, decides))
      note(saved.offer.job,
           BoardDecided{saved.number(), board, decision->outcome == OfferOutcome::Taken});
  }
}

/// The board still has its last report.
void Deployments::note_lost_holds(const std::string& board, const std::vector<BoardModel>& models) {
  for (const BoardModel& before : record_.boards.at(board).models) {
    if (before.check != OfferCheck::WorseNight || has_lost_hold(before.job, board)) continue;
    const auto now = std::ranges::find(models, before.job, &BoardModel::job);
    if (now != models.end() && now->run == before.run) continue;
    const bool has_compared =
        now != models.end() && deployments_detail::is_result_of_comparison(*now);
    const bool is_overruled = std::ranges::any_of(record_.offers, [&](const SavedOffer& one) {
      return one.offer.job == before.job && one.offer.forced && one.offer.id > before.offer &&
             one.is_for(board);
    });
    if (!has_compared && !is_overruled) record_.lost_holds[before.job].push_back(board);
  }
}

/// An empty list means all boards.
void Deployments::end_lost_holds(const std::string& job, const std::vector<std::string>& boards) {
  const auto found = record_.lost_holds.find(job);
  if (found == record_.lost_holds.end()) return;
  for (const std::string& board : boards) std::erase(found->second, board);
  if (boards.empty() || found->second.empty()) record_.lost_holds.erase(found);
}

bool Deployments::has_lost_hold(const std::string& job, const std::string& board) const {
  const auto found = record_.lost_holds.find(job);
  return found != record_.lost_holds.end() && std::ranges::count(found->second, board) > 0;
}

/// An offer stays while it is the newest of its job for some board, or the newest of a model that
/// is in use.
void Deployments::drop_superseded() {
  struct Later {
    bool for_all = false;
    std::set<std::string> boards;
    std::set<std::uint64_t> runs_for_all;
  };
  std::map<std::string, Later> jobs;
  std::vector<SavedOffer> kept;
  std::ranges::reverse(record_.offers);
  for (SavedOffer& one : record_.offers) {
    if (!jobs.contains(one.offer.job) && jobs.size() == kOfferedJobsMax) continue;
    Later& later = jobs[one.offer.job];
    const RunId run = one.offer.run;
    const bool is_newest =
        !later.for_all &&
        (one.boards.empty() || std::ranges::any_of(one.boards, [&](const std::string& board) {
           return !later.boards.contains(board);
         }));
    const bool is_used =
        one.boards.empty() && later.runs_for_all.insert(run.value).second && users(run) > 0;
    later.for_all = later.for_all || one.boards.empty();
    later.boards.insert(one.boards.begin(), one.boards.end());
    if (is_newest || is_used) kept.push_back(std::move(one));
  }
  std::ranges::reverse(kept);
  record_.offers = std::move(kept);
}

bool Deployments::withdraw(const std::string& run_name) {
  return std::erase_if(record_.offers,
                       [&](const SavedOffer& one) { return one.offer.run_name == run_name; }) > 0;
}

std::vector<std::string> Deployments::own_classes(const std::vector<std::string>& boards,
                                                  const std::string& job) const {
  std::set<std::string> names;  // Several jobs may have the same class.
  for (const auto& [name, known] : record_.jobs)
    if (job.empty() || job == name)
      for (std::string& one : known.own_classes(boards)) names.insert(std::move(one));
  return {names.begin(), names.end()};
}

std::map<std::string, std::uint64_t> Deployments::usual_samples(const std::string& job,
                                                                std::uint64_t settings) const {
  std::map<std::string, std::uint64_t> samples;
  if (const Reference& reference = history(job).expected_reference();
      reference.settings == settings)
    for (const auto& [name, part] : reference.boards) samples[name] = part.usual_samples;
  return samples;
}

bool Deployments::forget(const ForgetBoard& order) {
  bool was_known = false;
  for (const auto& [name, known] : record_.jobs) {
    if (!order.job.empty() && order.job != name) continue;
    was_known = was_known || known.boards.contains(order.name) ||
                (!order.job.empty() && known.former.contains(order.name));
    note(name, order);
  }
  return was_known;
}

const JobHistory& Deployments::history(const std::string& job) const {
  static const JobHistory kEmpty;
  const auto found = record_.jobs.find(job);
  return found == record_.jobs.end() ? kEmpty : found->second;
}

const BoardModel* Deployments::model_of(const std::string& job, const std::string& board) const {
  const auto known = record_.boards.find(board);
  if (known == record_.boards.end()) return nullptr;
  const auto model = std::ranges::find(known->second.models, job, &BoardModel::job);
  return model == known->second.models.end() ? nullptr : &*model;
}

JobSchedule Deployments::schedule(const std::string& job) const {
  const auto found = record_.schedules.find(job);
  return found == record_.schedules.end() ? JobSchedule() : found->second;
}

void Deployments::set_schedule(const std::string& job, const JobSchedule& schedule) {
  if (schedule.overdue_after_s > 0 || schedule.is_retired)
    record_.schedules[job] = schedule;
  else
    record_.schedules.erase(job);
}

bool Deployments::has_heard_of(const std::string& job) const {
  return record_.jobs.contains(job) ||
         std::ranges::any_of(record_.boards, [&job](const auto& board) {
           return std::ranges::count(board.second.models, job, &BoardModel::job) > 0;
         });
}

std::vector<std::string> Deployments::boards_ahead(const std::string& job) const {
  std::vector<std::string> names;
  const JobHistory& known = history(job);
  const auto is_ahead = [&](const BoardModel& model) {
    return model.job == job && model.offer > known.last_offer;
  };
  for (const auto& [name, board] : record_.boards)
    if (known.boards.contains(name) && std::ranges::any_of(board.models, is_ahead))
      names.push_back(name);
  return names;
}

bool Deployments::applies(const SavedOffer& offer, const std::string& board) const {
  const BoardModel* model = model_of(offer.offer.job, board);
  const bool is_past = model != nullptr && model->offer > offer.offer.id &&
                       (model->run != RunId{} || model->outcome == OfferOutcome::Private);
  return offer.is_for(board) && !offer.is_held_back(board, model) && !is_past;
}

const SavedOffer* Deployments::find(std::uint64_t id) const {
  const auto found =
      std::ranges::find(record_.offers, id, [](const SavedOffer& one) { return one.offer.id; });
  return found == record_.offers.end() ? nullptr : &*found;
}

std::vector<ModelOffer> Deployments::offers_for(const std::string& board) const {
  const auto weight = [this](const SavedOffer& one) {
    return one.offer.review == OfferReview::Declined ? 0 : users(one.offer.run);
  };
  std::map<std::string, const SavedOffer*> by_job;
  for (const SavedOffer& one : record_.offers)
    if (applies(one, board)) by_job[one.offer.job] = &one;
  std::vector<ModelOffer> offers;
  for (const auto& [job, newest] : by_job) {
    const SavedOffer* usual = newest;
    for (const SavedOffer& one : record_.offers)
      if (one.offer.job == job && applies(one, board) && weight(one) > weight(*usual)) usual = &one;
    if (usual != newest && !newest->offer.forced) offers.push_back(usual->offer);
    offers.push_back(newest->offer);
  }
  std::ranges::sort(offers, {}, &ModelOffer::id);
  return offers;
}

bool Deployments::needs(RunId run) const {
  return users(run) > 0 || std::ranges::any_of(record_.offers, [run](const SavedOffer& one) {
           return one.offer.run == run;
         });
}

bool Deployments::is_last_of_a_board(const std::string& job, std::uint64_t number) const {
  return std::ranges::any_of(history(job).reference.boards,
                             [number](const auto& board) { return board.second.helped == number; });
}

std::vector<std::string> Deployments::boards_heard_last() const {
  constexpr std::int64_t kWithinS = 7200;
  std::int64_t last = 0;
  for (const auto& [name, board] : record_.boards) last = std::max(last, board.heard);
  std::vector<std::string> names;
  for (const auto& [name, board] : record_.boards)
    if (board.heard >= last - kWithinS) names.push_back(name);
  return names;
}

std::size_t Deployments::users(RunId run) const {
  const auto found = users_.find(run.value);
  return found == users_.end() ? 0 : found->second;
}

void Deployments::count(const BoardRecord& board, bool added) {
  for (const BoardModel& model : board.models) {
    if (model.run == RunId{}) continue;
    std::size_t& boards = users_[model.run.value];
    boards = added ? boards + 1 : boards - 1;
    if (boards == 0) users_.erase(model.run.value);
  }
}

bool Deployments::hello(const std::string& board, const BoardRecord& news, bool has_key) {
  auto& boards = record_.boards;
  const bool is_new = !boards.contains(board);
  if (is_new && !has_key && boards.size() >= kKeylessBoardsMax)
    drop_board(std::string(std::ranges::min_element(boards, {}, [](const auto& entry) {
                             return entry.second.heard;
                           })->first));
  if (news.support != ModelSupport::Offers) report(board, {});
  BoardRecord& known = boards[board];
  const bool changed = is_new || known.software != news.software || known.support != news.support ||
                       known.is_far != news.is_far;
  known.is_far = news.is_far;
  known.software = news.software;
  known.support = news.support;
  known.heard = news.heard;
  return changed;
}

bool Deployments::report(const std::string& board, std::vector<BoardModel> models,
                         const BoardBudget& budget) {
  using deployments_detail::without_live_errors;
  const auto found = record_.boards.find(board);
  if (found == record_.boards.end()) return false;
  BoardRecord& known = found->second;
  const bool changed =
      without_live_errors(models) != without_live_errors(known.models) || budget != known.budget;
  known.budget = budget;
  // The next offer must count as later, even if the clock is behind.
  for (const BoardModel& model : models)
    if (model.offer < deployments_detail::kReportedIdMax)
      record_.last_id = std::max(record_.last_id, model.offer);
  deployments_detail::count_declines(models, known);
  count_decisions(board, models);
  note_lost_holds(board, models);
  count(known, false);
  known.models = std::move(models);
  count(known, true);
  return changed;
}

void Deployments::heard(const std::string& board, std::int64_t now) {
  if (const auto found = record_.boards.find(board); found != record_.boards.end())
    found->second.heard = now;
}

void Deployments::rename(const std::string& from, const std::string& to) {
  drop_board(to);
  if (auto entry = record_.boards.extract(from)) record_.boards[to] = std::move(entry.mapped());
  for (SavedOffer& one : record_.offers)
    for (auto* boards : {&one.boards, &one.odd_boards}) std::ranges::replace(*boards, from, to);
  for (auto& [job, boards] : record_.lost_holds) std::ranges::replace(boards, from, to);
  for (const auto& [name, known] : record_.jobs) note(name, NameChanged{from, to});
}

void Deployments::revoke(const std::string& board) {
  ++record_.revocations;
  forget({board});
  drop_board(board);
}

void Deployments::drop_board(const std::string& board) {
  report(board, {});
  record_.boards.erase(board);
  // An empty list would mean all boards.
  std::erase_if(record_.offers,
                [&](const SavedOffer& one) { return one.boards == std::vector{board}; });
  for (SavedOffer& one : record_.offers) std::erase(one.boards, board);
}

}  // namespace signet

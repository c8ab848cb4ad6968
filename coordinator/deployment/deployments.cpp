#include "coordinator/deployment/deployments.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/base/margins.hpp"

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

void note_findings(const BoardFindings& now, std::int64_t time, JobBoard& board) {
  board.last = now;
  if (now.attendance.took_part()) {
    board.absent_since = 0;
  } else if (board.absent_since == 0) {
    board.absent_since = time;
  }
}

/// A run's own files do not follow a later rename, but the record does.
BoardFindings board_in(const RunAttendance& run, const std::string& name, const JobRecord& job) {
  if (const auto found = run.boards.find(name); found != run.boards.end()) return found->second;
  const JobBoard& board = job.boards.at(name);
  if (run.run.number == job.last.number) return {board.last.attendance};
  return {{board.helped == run.run.number ? Absence::None : Absence::Off}};
}

bool is_only_of(const ClassRecall& known, const std::vector<std::string>& boards) {
  return known.lists_all_boards() && std::ranges::all_of(known.boards, [&](const auto& board) {
           return std::ranges::count(boards, board) > 0;
         });
}

/// `model` is the one that the board uses for the offer's job.
bool is_held_back(const SavedOffer& offer, const std::string& board, const BoardModel& model) {
  const bool has_other_model = model.run != RunId{} && model.run != offer.offer.run;
  return has_other_model && std::ranges::count(offer.odd_boards, board) > 0;
}

}  // namespace deployments_detail

std::vector<std::string> JobRecord::lacking_boards() const {
  std::vector<std::string> names;
  for (const auto& [name, board] : boards)
    if (board.in_model && !board.last.attendance.took_part()) names.push_back(name);
  return names;
}

bool JobRecord::has_worse_loss() const {
  const TrainingLosses& now = last.losses;
  const bool is_comparable =
      last.compares_losses && last.settings == settings && now.kind == losses.kind;
  return is_comparable && now.last && losses.last &&
         is_far_higher_loss(*now.last, *losses.last, losses.first);
}

bool SavedOffer::is_for(const std::string& board) const {
  return boards.empty() || std::ranges::count(boards, board) > 0;
}

Deployments::Deployments(DeploymentRecord record) : record_(std::move(record)) {
  for (const auto& [name, board] : record_.boards) count(board, true);
}

bool Deployments::add(SavedOffer offer, std::int64_t now) {
  const ModelOffer& added = offer.offer;
  const auto is_same_file = [&](const SavedOffer& other) {
    return other.offer.run == added.run && other.offer.digest == added.digest;
  };
  if (offer.automatic && std::ranges::any_of(record_.offers, is_same_file)) return false;
  // A run has one file, which changes if the run is trained further.
  std::erase_if(record_.offers, [&](const SavedOffer& other) {
    return other.offer.run == added.run && !is_same_file(other);
  });
  // The time keeps ids increasing after the record was lost, or restored from a backup.
  record_.last_id = std::max(record_.last_id + 1,
                             static_cast<std::uint64_t>(std::max<std::int64_t>(now, 0)) * 1000);
  offer.offer.id = record_.last_id;
  const JobRecord* of_job = job(added.job);
  const bool is_new = offer.automatic || of_job == nullptr ||
                      from_text<std::uint64_t>(added.run_name) > of_job->good_run;
  if (!is_new || !offer.boards.empty() || added.forced || !has_rival(added))
    offer.offer.review = OfferReview::None;
  for (SavedOffer& one : record_.offers)
    if (offer.boards.empty() && one.offer.job == added.job && one.offer.review == OfferReview::Open)
      judge(one);
  if (const auto known = record_.jobs.find(added.job); known != record_.jobs.end()) {
    known->second.last_offer = record_.last_id;
    if (offer.boards.empty()) std::erase(known->second.declined_runs, added.run_name);
  }
  record_.offers.push_back(std::move(offer));
  drop_superseded();
  return true;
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

void Deployments::add_run(const RunAttendance& run, bool good) {
  if (!good && run.joined.empty() && job(run.job) == nullptr) return;
  JobRecord& known =
      record_.jobs.try_emplace(run.job, JobRecord{.last_offer = record_.last_id}).first->second;
  std::set<std::string> added;
  for (const std::string& name : run.joined)
    if ((good || known.good_run == 0 || known.former.contains(name)) &&
        known.boards.try_emplace(name).second)
      added.insert(name);
  // A run that is deployed later says nothing new about the boards.
  const bool is_last = !good || run.run.number > known.last.number;
  for (auto& [name, board] : known.boards) {
    const BoardFindings now = good || run.boards.contains(name)
                                  ? deployments_detail::board_in(run, name, known)
                                  : BoardFindings{{Absence::Off}};
    if (is_last || added.contains(name))
      deployments_detail::note_findings(now, run.run.time, board);
    known.former.erase(name);
    if (!good) continue;
    board.loses_with_good_model = now.loses_to_trivial;
    board.in_model = now.attendance.took_part();
    if (board.in_model) board.helped = run.run.number;
    if ((board.in_model && now.samples > 0) || known.settings != run.run.settings)
      board.usual_samples = now.samples;
  }
  if (is_last) known.last = run.run;
  // The clock may have been set back since.
  if (run.run.is_useful && !known.lacking_boards().empty() &&
      (known.withheld_since == 0 || known.withheld_since > run.run.time))
    known.withheld_since = run.run.time;
  if (known.has_worse_loss() && (known.worse_since == 0 || known.worse_since > run.run.time))
    known.worse_since = run.run.time;
  if (!good) return;
  known.withheld_since = known.worse_since = 0;
  known.losses = run.run.losses;
  if (known.good_run != run.run.number && !known.is_last_offer_declined()) {
    known.earlier_run = known.good_run;
    known.earlier_time = known.good_time;
  }
  known.good_run = run.run.number;
  known.good_time = run.run.time;
  known.classes = (run.run.number == known.last.number ? known.last : run.run).classes;
  known.settings = run.run.settings;
}

void Deployments::deploy(const RunAttendance& run) {
  JobRecord& known = record_.jobs.at(run.job);
  known.withheld_since = 0;
  for (auto& [name, board] : known.boards) {
    const BoardFindings then = deployments_detail::board_in(run, name, known);
    board.in_model = then.attendance.took_part();
    if (then.attendance.absence != Absence::ShrunkenLog) continue;
    board.usual_samples = then.samples;
    if (board.last.attendance.absence != Absence::ShrunkenLog) continue;
    board.last.attendance = {};
    board.absent_since = 0;
  }
}

std::vector<std::string> Deployments::own_classes(const std::vector<std::string>& boards,
                                                  const std::string& job) const {
  std::set<std::string> names;  // Several jobs may have the same class.
  for (const auto& [name, known] : record_.jobs)
    for (const ClassRecall& one : known.classes.recalls)
      if ((job.empty() || job == name) && deployments_detail::is_only_of(one, boards))
        names.insert(one.name);
  return {names.begin(), names.end()};
}

std::map<std::string, std::uint64_t> Deployments::usual_samples(const std::string& job,
                                                                std::uint64_t settings) const {
  std::map<std::string, std::uint64_t> samples;
  if (const JobRecord* known = this->job(job); known != nullptr && known->settings == settings)
    for (const auto& [name, board] : known->boards) samples[name] = board.usual_samples;
  return samples;
}

bool Deployments::forget(const std::string& board, const std::string& job) {
  std::size_t removed = 0;
  for (auto& [name, known] : record_.jobs) {
    if (!job.empty() && job != name) continue;
    // A board that leaves one job has other work. One that leaves all may return with a new card.
    if (job.empty() && known.boards.contains(board)) known.former.insert(board);
    removed += known.boards.erase(board) + (job.empty() ? 0 : known.former.erase(board));
    std::erase_if(known.classes.recalls, [&board](const ClassRecall& one) {
      return deployments_detail::is_only_of(one, {board});
    });
    for (ClassRecall& one : known.classes.recalls)
      if (one.lists_all_boards()) std::erase(one.boards, board);
  }
  return removed > 0;
}

const JobRecord* Deployments::job(const std::string& name) const {
  const auto found = record_.jobs.find(name);
  return found == record_.jobs.end() ? nullptr : &found->second;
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

std::string Deployments::deployed_run(const std::string& job) const {
  std::string name;
  for (const SavedOffer& one : record_.offers)
    if (one.offer.job == job && one.boards.empty()) name = one.offer.run_name;
  return name;
}

bool Deployments::is_rollback(const SavedOffer& offer) const {
  const JobRecord* known = job(offer.offer.job);
  if (offer.automatic || known == nullptr) return false;
  std::string_view name = offer.offer.run_name;
  const auto number = take_from_text<std::uint64_t>(name);
  return number && *number < known->good_run;
}

const SavedOffer* Deployments::rollback_of(const std::string& job, const std::string& board) const {
  const auto newest = newest_for(board);
  const auto offer = newest.find(job);
  const auto known = record_.boards.find(board);
  if (offer == newest.end() || known == record_.boards.end() || !is_rollback(*offer->second))
    return nullptr;
  const bool uses_it =
      std::ranges::count(known->second.models, offer->second->offer.run, &BoardModel::run) > 0;
  return uses_it ? offer->second : nullptr;
}

bool Deployments::has_heard_of(const std::string& job) const {
  return record_.jobs.contains(job) ||
         std::ranges::any_of(record_.boards, [&job](const auto& board) {
           return std::ranges::count(board.second.models, job, &BoardModel::job) > 0;
         });
}

std::vector<std::string> Deployments::boards_ahead(const std::string& job) const {
  std::vector<std::string> names;
  const JobRecord* known = this->job(job);
  if (known == nullptr) return names;
  const auto is_ahead = [&](const BoardModel& model) {
    return model.job == job && model.offer > known->last_offer;
  };
  for (const auto& [name, board] : record_.boards)
    if (known->boards.contains(name) && std::ranges::any_of(board.models, is_ahead))
      names.push_back(name);
  return names;
}

bool Deployments::applies(const SavedOffer& offer, const std::string& board) const {
  const auto stays = [&](const BoardModel& model) {
    if (model.job != offer.offer.job) return false;
    if (deployments_detail::is_held_back(offer, board, model)) return true;
    return model.offer > offer.offer.id &&
           (model.run != RunId{} || model.outcome == OfferOutcome::Private);
  };
  const auto known = record_.boards.find(board);
  return offer.is_for(board) &&
         (known == record_.boards.end() || std::ranges::none_of(known->second.models, stays));
}

const SavedOffer* Deployments::held_back(const std::string& job, const std::string& board) const {
  const SavedOffer* newest = nullptr;
  for (const SavedOffer& one : record_.offers)
    if (one.offer.job == job && one.is_for(board)) newest = &one;
  const auto known = record_.boards.find(board);
  if (newest == nullptr || known == record_.boards.end()) return nullptr;
  for (const BoardModel& model : known->second.models)
    if (model.job == job && deployments_detail::is_held_back(*newest, board, model)) return newest;
  return nullptr;
}

const SavedOffer* Deployments::find(std::uint64_t id) const {
  const auto found =
      std::ranges::find(record_.offers, id, [](const SavedOffer& one) { return one.offer.id; });
  return found == record_.offers.end() ? nullptr : &*found;
}

std::map<std::string, const SavedOffer*> Deployments::newest_for(const std::string& board) const {
  std::map<std::string, const SavedOffer*> newest;
  for (const SavedOffer& one : record_.offers)
    if (applies(one, board)) newest[one.offer.job] = &one;
  return newest;
}

std::vector<ModelOffer> Deployments::offers_for(const std::string& board) const {
  const auto weight = [this](const SavedOffer& one) {
    return one.offer.review == OfferReview::Declined ? 0 : users(one.offer.run);
  };
  std::vector<ModelOffer> offers;
  for (const auto& [job, newest] : newest_for(board)) {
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
  const JobRecord* known = this->job(job);
  return known != nullptr && std::ranges::any_of(known->boards, [number](const auto& board) {
           return board.second.helped == number;
         });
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
    for (auto* boards : {&one.boards, &one.odd_boards, &one.declined_by})
      std::ranges::replace(*boards, from, to);
  for (auto& [name, known] : record_.jobs) {
    known.boards.erase(to);
    if (known.former.erase(from) > 0) known.former.insert(to);
    if (auto entry = known.boards.extract(from)) known.boards[to] = entry.mapped();
    std::ranges::replace(known.last.classes.unmeasured, from, to);
    for (KnownClasses* classes : {&known.classes, &known.last.classes})
      for (ClassRecall& one : classes->recalls) std::ranges::replace(one.boards, from, to);
  }
}

void Deployments::revoke(const std::string& board) {
  ++record_.revocations;
  forget(board, "");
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

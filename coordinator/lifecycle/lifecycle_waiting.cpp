// How long a run waits for boards.
#include <algorithm>
#include <utility>

#include "coordinator/lifecycle/lifecycle.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

// The network of a laptop needs some time after waking.
constexpr Duration kWaitAfterSleep = std::chrono::minutes(1);
// A board may need hours to read its pictures, but a nightly run must end before the next one.
constexpr Duration kReadingMax = std::chrono::hours(12);
// An idle laptop may sleep as soon as it is allowed to. A brief pause or a short loss of the
// network must not cause that.
constexpr Duration kStalledAwake = std::chrono::minutes(1);

/// True if the board cannot help to close the open round. Other pauses end by themselves.
bool is_stuck(const Member& member) {
  return member.live() && member.answered() && !member.voted() &&
         (!member.paused() || member.statistics.last_hindrance() == Hindrance::Trainer);
}

}  // namespace

BoardWait Lifecycle::board_wait() const {
  BoardWait wait{invited_, {}, {}, serving_};
  for (const auto& [name, job] : deployments_.record().jobs)
    for (const auto& [board, known] : job.boards)
      (name == task_->job ? wait.own : wait.foreign).insert(board);
  wait.former = deployments_.history(task_->job).former;
  return wait;
}

/// Null unless the run can be waiting for boards.
const AwaitedBoards* Lifecycle::awaited() const {
  if (sizing_) return &sizing_->awaited();
  return phase_ == Phase::Training && !machine_->rounds_over() ? &machine_->awaited_boards()
                                                               : nullptr;
}

bool Lifecycle::has_begun() const {
  return machine_ != nullptr && machine_->begun();
}

bool Lifecycle::has_member(const std::string& board) const {
  if (!has_begun()) return false;
  const auto& members = machine_->roster().members();
  return members.contains(board) && members.at(board).known();
}

/// True once a run of the job has finished. One without a planned end outlasts any absence once it
/// has begun.
bool Lifecycle::is_limited() const {
  return deployments_.history(task_->job).has_trained() &&
         !(has_begun() && job_->rate.horizon == Horizon::Open);
}

bool Lifecycle::is_present(const std::string& board) const {
  if (sizing_) return sizing_->boards().contains(board) && !awaited()->blocked().contains(board);
  const auto& members = machine_->roster().members();
  const auto member = members.find(board);
  return member != members.end() && member->second.live() &&
         !awaited()->blocked().contains(board) && !is_stuck(member->second);
}

std::size_t Lifecycle::present() const {
  const std::size_t live = sizing_ ? sizing_->boards().size() : machine_->roster().live_count();
  if (!has_begun()) return live - std::min(live, awaited()->blocked().size());
  const Roster& roster = machine_->roster();
  if (roster.missing_count() > 0 || roster.answered_count() == 0) return live;
  return live - static_cast<std::size_t>(std::ranges::count_if(
                    roster.participants(), [](const Member* member) { return is_stuck(*member); }));
}

std::size_t Lifecycle::needed() const {
  return has_begun() ? job_->round.quorum : awaited()->needed();
}

bool Lifecycle::lacks_boards() const {
  return awaited() != nullptr &&
         (present() < needed() || !awaited()->absent().empty() ||
          std::ranges::any_of(awaited()->blocked(),
                              [this](const auto& one) { return awaited()->has(one.first); }));
}

std::optional<Duration> Lifecycle::wait_left() const {
  if (!serving_ || !lacks_boards() || (!is_limited() && present() < needed())) return std::nullopt;
  return std::max(wait_ - waited_, Duration::zero());
}

/// True if no round can close until a board comes or ends its pause.
bool Lifecycle::is_stalled() const {
  if (awaited() == nullptr) return false;
  if (present() < needed()) return true;
  return has_begun() && machine_->roster().pausing_count() > 0 &&
         machine_->roster().missing_count() == 0 && machine_->roster().voted_count() < needed();
}

bool Lifecycle::needs_machine_awake() const {
  if (!task_) return false;
  if (has_far_boards_ && phase_ != Phase::Opening && stalled_ < kFarReturn) return true;
  if (stalled_ >= kStalledAwake && is_stalled()) return false;
  if (has_begun() || (serving_ && is_limited())) return true;
  return phase_ != Phase::Opening && (awaited() == nullptr || present() >= needed());
}

/// The phases of a retraining share round.wait_s, but the boards always get time to reconnect.
void Lifecycle::begin_wait() {
  const RoundSpec& round = job_->round;
  const bool goes_on = is_limited() && task_->waited > Duration::zero();
  wait_ = goes_on ? std::max(round.wait - task_->waited, round.silence) : round.wait;
  waited_ = stalled_ = {};
  wait_over_ = false;
  round_.reset();
}

/// Any board may belong to a job that has finished no run.
void Lifecycle::look_for_far_boards() {
  const bool has_trained = deployments_.history(task_->job).has_trained();
  std::vector<std::string> far;
  for (const auto& [name, board] : deployments_.record().boards)
    if (board.is_far && (!has_trained || invited_.contains(name))) far.push_back(name);
  has_far_boards_ = !far.empty();
  if (far.empty() || !serving_ || job_->round.wait >= kFarReturn) return;
  const std::string needed = std::to_string(static_cast<int>(seconds(kFarReturn)));
  add(Note{NoteLevel::Warning,
           "round.wait_s is too short for " + names_text(far) +
               ": a board outside the coordinator's network may need " + needed +
               " s to connect, and then misses the run; remove the key, or raise it to " + needed});
}

void Lifecycle::wake(Instant now, Duration slept) {
  connections_.wake(now);
  if (!job_) return;
  extend_wait();
  if (has_far_boards_) stalled_ = {};
  if (phase_ == Phase::Training) add(TellRun{Slept{slept}});
}

void Lifecycle::extend_wait() {
  const Duration needed = has_far_boards_ ? kFarReturn : kWaitAfterSleep;
  wait_ = std::max(wait_, waited_ + std::min(needed, job_->round.wait));
}

void Lifecycle::pass_time(Duration time) {
  if (time > kTickMax) return extend_wait();
  if (phase_ == Phase::Opening) waited_ += time;
  // Boards of other jobs are present for a moment whenever they try this one again.
  if (is_stalled()) stalled_ += time;
  if (is_interrupted() || awaited() == nullptr) return;
  if (has_begun() && round_ != machine_->replica().next_round()) {
    round_ = machine_->replica().next_round();
    waited_ = stalled_ = {};
    wait_ = std::max(job_->round.wait, job_->round.rejoin);
  }
  if (!lacks_boards() && is_stalled() && stalled_ >= wait_ && !unfinished_.empty())
    return interrupt(Interruption::GivesWay);
  if (!serving_ || (has_begun() && !lacks_boards())) return;
  waited_ += time;
  task_->waited += time;
  if (waited_ >= wait_) end_wait();
}

void Lifecycle::end_wait() {
  const bool too_few = present() < needed();
  if (too_few && is_limited()) return give_up(lack_text());
  if (too_few && !unfinished_.empty()) return interrupt(Interruption::GivesWay);
  if (has_begun()) return;
  if (!std::exchange(wait_over_, true))
    return sizing_ ? step_sizing(WaitOver{}, "") : add(TellRun{WaitOver{}});
  if (is_limited() && waited_ >= wait_ + std::max(kReadingMax, 2 * job_->round.deadline_max))
    give_up("too few boards have finished reading their data; `signet agents` lists the boards");
}

std::string Lifecycle::lack_text() const {
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const std::string& board : board_wait().own) {
    if (is_present(board)) continue;
    const Attendance found =
        sizing_ ? attendance_of(*awaited(), board) : attendance_of(*machine_, board);
    const Absence absence = found.absence;
    const bool is_told = absence == Absence::NoTrainer || absence == Absence::UnfitData;
    by_reason[is_told ? std::string(absence_text(absence)) + " (" + found.detail + ")" : "missing"]
        .push_back(board);
  }
  std::string text = "it needs " + counted(needed(), "board") + ", and had " +
                     std::to_string(present()) + " at the end of round.wait_s";
  for (const auto& [reason, boards] : by_reason) text += "; " + reason + ": " + names_text(boards);
  return by_reason.empty() ? text + "; add a board, or lower round.agents" : text;
}

void Lifecycle::give_up(std::string why) {
  if (sizing_) return fail({ErrorKind::Unavailable, std::move(why)});
  add(TellRun{RunAbandoned{std::move(why)}});
}

}  // namespace signet

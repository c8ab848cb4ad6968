#include "coordinator/daemon/daemon.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/protocol.hpp"
#include "coordinator/daemon/memory_allowance.hpp"
#include "coordinator/store/persistence.hpp"
#include "core/model/accuracy.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

// Interval for checking the memory: libzmq does not wake the loop before a message is complete.
constexpr Duration kGuardEvery = std::chrono::milliseconds(100);
constexpr Duration kLongestWait = kGuardEvery;
constexpr int kFramesPerTurn = 256;

ExportQueue exports_of(const Job& job, const CoordinatorDaemon::Parts& parts) {
  const auto best = parts.model_file.best();
  return {best ? best->score() : ModelScore(), job.rate.horizon == Horizon::Open,
          parts.budget.per_day(), steady_now()};
}

}  // namespace

CoordinatorDaemon::CoordinatorDaemon(const Job& job, Parts parts)
    : job_(job),
      parts_(std::move(parts)),
      exports_(exports_of(job_, parts_)),
      started_(steady_now()),
      worker_(parts_.waker) {}

ExitCode CoordinatorDaemon::run() {
  const auto before = parts_.store.ending();
  if (!before) return saved(before.error()), *failed_;
  if (*before && exists((*before)->model)) model_path_ = (*before)->model;
  if (*before && (*before)->how == StoredEnding::How::Done) ended_before_ = (*before)->next_round;
  if (!saved(parts_.store.save_ending({StoredEnding::How::Open, "", {}, model_path_})))
    return *failed_;
  if (!saved(restore_quality())) return *failed_;
  service_.ready();
  first_round_ = last_round_ = steady_now();
  if (const auto memory = resident_memory()) memory_before_ = memory->now;
  step(TimePassed{});
  while (!summary_ && !failed_) {
    const Instant due = parts_.machine.deadline();
    const Duration wait = due == Instant::min()
                              ? Duration::zero()
                              : std::clamp<Duration>(std::min(due, service_.due()) - steady_now(),
                                                     Duration::zero(), kLongestWait);
    if (due != Instant::min() && std::exchange(untidy_, false)) tidy();
    parts_.transport.wait(parts_.waker, wait);
    parts_.waker.drain();
    look_at_signals();
    worker_.complete();
    receive();
    if (!summary_ && !failed_ && steady_now() >= parts_.machine.deadline()) step(TimePassed{});
    // Publishing and completing a round has priority.
    if (parts_.machine.deadline() != Instant::min()) {
      answer_question();
      enrol_boards();
    }
    if (!summary_ && !failed_) guard_memory();
    if (!summary_ && !failed_) spare_disk();
    if (!summary_ && !failed_) write_offered_model();
    if (!summary_ && !failed_ && rounds_ == 0)
      parts_.progress.show_waiting(steady_now(), parts_.machine.status_line());
    show_page();
    report_status();
  }
  parts_.progress.clear();
  if (failed_ == ExitCode::State) write_waiting_model();
  if (failed_) return *failed_;
  return summary_->diverged ? ExitCode::TrainingFailed : ExitCode::Done;
}

void CoordinatorDaemon::look_at_signals() {
  if (parts_.signals.received() != 0 && !std::exchange(stop_requested_, true))
    step(StopRequested{});
  if (!parts_.signals.take_reload()) return;
  service_.reloading(steady_now());
  reload_();
  service_.ready();
}

void CoordinatorDaemon::report_status() {
  const Instant now = steady_now();
  service_.alive(now);
  if (service_.listens(now)) service_.say(now, parts_.machine.status_line());
}

void CoordinatorDaemon::tidy() {
  // Saved rounds are not affected; a full disk is reported when the next round is saved.
  if (auto done = parts_.store.tidy(); !done)
    log_warning("the state file was not tidied: {}", done.error().message);
}

void CoordinatorDaemon::receive() {
  Received received;
  for (int n = 0; n < kFramesPerTurn && !summary_ && !failed_; ++n) {
    if (!parts_.transport.receive(received)) return;
    std::string name;
    if (parts_.registrar != nullptr) {
      // The transport only accepts messages with a known key.
      const std::string* found = parts_.registrar->fleet().name_of(received.key);
      if (found == nullptr) continue;
      name = *found;
    }
    std::vector<ByteView> frames;
    for (const auto& frame : received.frames) frames.push_back(frame->bytes());
    auto message = decode(frames);
    if (message) {
      step(PeerMessage{received.peer, std::move(*message), std::move(name)});
    } else {
      step(PeerGarbage{received.peer, message.error().message});
    }
  }
}

void CoordinatorDaemon::guard_memory() {
  if (memory_before_ == 0 || steady_now() < next_guard_) return;
  next_guard_ = steady_now() + kGuardEvery;
  const auto& machine = parts_.machine;
  const std::uint64_t allowance =
      memory_allowance(machine.replica().dimension(), machine.roster().ready_count(),
                       parts_.evaluator ? parts_.evaluator->working_bytes() : 0);
  const auto memory = resident_memory();
  if (!memory || memory->now <= memory_before_ + allowance) return;
  parts_.progress.clear();
  log_warning(
      "{} MB of memory, more than this run can need: a peer may be sending an endless message; "
      "dropping all connections, agents come back by themselves",
      memory->now / 1'000'000);
  return_freed_memory();
  if (auto opened = parts_.transport.reopen(); !opened) {
    log_error("{}", opened.error().message);
    failed_ = ExitCode::Network;
  }
  return_freed_memory();
  keep_freed_memory();
  // Memory that remains was needed after all, and must not count as an attack again.
  if (const auto left = resident_memory())
    memory_before_ = std::max(memory_before_, left->now - std::min(left->now, allowance / 2));
}

void CoordinatorDaemon::step(const CoordinatorEvent& event) {
  CoordinatorActions actions;
  step_begun_ = steady_now();
  parts_.machine.step(step_begun_, event, actions);
  for (auto& action : actions)
    if (!perform(action)) return;
  evaluate_start();
  for (PeerId& peer : std::exchange(gone_, {})) step(PeerGone{std::move(peer)});
}

bool CoordinatorDaemon::saved(const Status& status) {
  if (status) return true;
  // The failed round was not published, so that a restart can continue from the last saved one.
  parts_.progress.clear();
  log_error("cannot save the run: {}", status.error().message);
  failed_ = ExitCode::State;
  return false;
}

bool CoordinatorDaemon::perform(CoordinatorAction& action) {
  if (auto* to = std::get_if<SendTo>(&action)) {
    const Sent sent = parts_.transport.deliver(to->peer, to->frames);
    if (sent != Sent::Queued) log_debug("a peer has disconnected or does not read");
    if (sent == Sent::NoPeer) gone_.push_back(std::move(to->peer));
  } else if (auto* publish = std::get_if<Publish>(&action)) {
    for (PeerId& peer : parts_.transport.publish(publish->frames, publish->peers))
      gone_.push_back(std::move(peer));
  } else if (auto* agent = std::get_if<SaveAgent>(&action)) {
    return saved(save(parts_.store, *agent));
  } else if (auto* renamed = std::get_if<RenameSavedAgent>(&action)) {
    return saved(save(parts_.store, *renamed));
  } else if (auto* normalisation = std::get_if<SaveNormalisation>(&action)) {
    first_round_ = last_round_ = steady_now();
    return saved(save(parts_.store, *normalisation));
  } else if (auto* distribution = std::get_if<SaveDistribution>(&action)) {
    return saved(save(parts_.store, *distribution));
  } else if (auto* round = std::get_if<SaveRound>(&action)) {
    return saved(save(parts_.store, *round));
  } else if (auto* snapshot = std::get_if<SaveSnapshot>(&action)) {
    if (!saved(save(parts_.store, *snapshot))) return false;
    on_snapshot(*snapshot);
  } else if (auto* judged = std::get_if<Evaluate>(&action)) {
    evaluate(judged->snapshot);
  } else if (auto* by_boards = std::get_if<BoardsJudged>(&action)) {
    on_judgement(*by_boards);
    return !failed_;
  } else if (auto* holdout = std::get_if<SaveHoldout>(&action)) {
    return saved(save(parts_.store, *holdout));
  } else if (auto* tensors = std::get_if<SaveTensors>(&action)) {
    return saved(save(parts_.store, *tensors));
  } else if (auto* report = std::get_if<Report>(&action)) {
    on_report(report->report);
  } else if (auto* note = std::get_if<Note>(&action)) {
    if (note->level == NoteLevel::Debug) {
      log_debug("{}", note->text);
    } else {
      parts_.progress.clear();
      log_at(note->level == NoteLevel::Info ? LogLevel::Info : LogLevel::Warning, "{}", note->text);
    }
  } else if (auto* finish = std::get_if<FinishRun>(&action)) {
    summary_ = finish->summary;
  }
  return true;
}

void CoordinatorDaemon::on_report(const RoundReport& report) {
  ++rounds_;
  quality_.add_round(report.round, report.train_loss);
  if (report.round == RoundId{0}) save_quality();
  if (parts_.page != nullptr) parts_.page->add(report);
  untidy_ = true;
  last_round_ = steady_now();
  closing_ += last_round_ - step_begun_;
  live_sum_ += report.live;
  parts_.progress.show(last_round_,
                       {report, accuracy_, job_.round.agents, parts_.transport.traffic(), loss_,
                        has_accuracy(job_.model.loss)});
}

std::optional<double> CoordinatorDaemon::closing_seconds() const {
  if (rounds_ == 0) return std::nullopt;
  return seconds(closing_) / static_cast<double>(rounds_);
}

std::optional<double> CoordinatorDaemon::mean_agents() const {
  if (live_sum_ == 0) return std::nullopt;
  return static_cast<double>(live_sum_) / static_cast<double>(rounds_);
}

// Unread messages would end each wait immediately.
void CoordinatorDaemon::drop_messages() {
  Received unread;
  for (int n = 0; n < kFramesPerTurn && parts_.transport.receive(unread); ++n) continue;
  if (parts_.registrar == nullptr) return;
  for (int n = 0; n < kFramesPerTurn && parts_.transport.receive_enrolment(unread); ++n) continue;
}

}  // namespace signet

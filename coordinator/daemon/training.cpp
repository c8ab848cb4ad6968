#include "coordinator/daemon/training.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/daemon/log_note.hpp"
#include "coordinator/daemon/memory_allowance.hpp"
#include "coordinator/store/persistence.hpp"
#include "core/model/spec.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"
#include "core/rules/table.hpp"

namespace signet {

Training::Training(const Job& job, Parts parts, RunResults::Saved saved)
    : job_(job),
      parts_(std::move(parts)),
      results_(parts_.machine,
               {parts_.evaluator.has_value(), parts_.model_file.path(), parts_.budget.per_day(),
                parts_.model_file.best(), parts_.earlier_classes},
               std::move(saved), steady_now()),
      worker_(parts_.waker) {}

void Training::begin(const Traffic& sizing) {
  sizing_traffic_ = sizing;
  expect_model_of(parts_.machine.replica().dimension());
  if (saved(restore_board_results())) advance_results();
  first_round_ = last_round_ = steady_now();
  step(TimePassed{});
}

void Training::turn() {
  worker_.complete();
  if (!failed_) save_agents();
  if (steady_now() >= due()) step(TimePassed{});
  if (is_active() && results_changed_ && due() != Instant::min() && steady_now() >= next_results_)
    save_board_results();
  if (is_active()) spare_disk();
  advance_results();
  if (!is_active()) return parts_.progress.clear();
  if (rounds_ == 0) parts_.progress.show_waiting(steady_now(), status_line());
}

ExitCode Training::exit_code() const {
  if (failed_) return ExitCode::State;
  if (results_.ending().how == StoredEnding::How::Failed) return ExitCode::TrainingFailed;
  return results_.write_error() ? ExitCode::Other : ExitCode::Done;
}

std::string Training::problem() const {
  if (!problem_.empty() || !results_.write_error()) return problem_;
  return "the model was not written: " + results_.write_error()->message;
}

void Training::tidy() {
  if (!is_active() || due() == Instant::min() || !std::exchange(untidy_, false)) return;
  // Saved rounds are not affected; a full disk is reported when the next round is saved.
  if (auto done = parts_.store.tidy(); !done)
    log_warning("cannot clean up the state file: {}", done.error().message);
}

std::uint64_t Training::memory_allowance(std::size_t enrolled) {
  const RoundMachine& machine = parts_.machine;
  agents_most_ =
      std::max({agents_most_, machine.roster().ready_count(), job_.round.agents, enrolled});
  const std::size_t dimension = machine.replica().dimension();
  const std::uint64_t evaluation = parts_.evaluator ? parts_.evaluator->working_bytes() : 0;
  const std::uint64_t of_rule = vote_rule_type(job_).bytes_per_parameter * dimension;
  return signet::memory_allowance(dimension, agents_most_, evaluation + of_rule);
}

void Training::step(const CoordinatorEvent& event) {
  if (!is_active()) return;
  CoordinatorActions actions;
  step_begun_ = steady_now();
  parts_.machine.step(step_begun_, event, actions);
  for (auto& action : actions) {
    if (!perform(action)) return;
    results_.follow(step_begun_, action);
  }
  advance_results();
  for (PeerId& peer : std::exchange(gone_, {})) {
    parts_.connections.close(peer);
    step(PeerGone{std::move(peer)});
  }
}

bool Training::saved(const Status& status) {
  if (status) return true;
  // The failed round was not published, so that a restart can continue from the last saved one.
  parts_.progress.clear();
  log_error("cannot save the run: {}", status.error().message);
  failed_ = true;
  problem_ = status.error().message;
  results_.abandon();
  return false;
}

bool Training::save_agents() {
  if (unsaved_agents_.empty()) return true;
  untidy_ = true;
  return saved(parts_.store.save_agents(std::exchange(unsaved_agents_, {})));
}

bool Training::perform(CoordinatorAction& action) {
  // Agents that join in one turn of the loop are saved together, before anything else is.
  const bool may_wait = std::holds_alternative<SaveAgent>(action) ||
                        std::holds_alternative<SendTo>(action) ||
                        std::holds_alternative<Note>(action);
  if (!may_wait && !save_agents()) return false;
  if (auto* to = std::get_if<SendTo>(&action)) {
    const Sent sent = parts_.transport.deliver(to->peer, to->frames);
    if (sent != Sent::Queued)
      log_debug(
          "a message was not sent, because the recipient has disconnected or is not reading its "
          "messages");
    if (sent == Sent::NoPeer) gone_.push_back(std::move(to->peer));
  } else if (auto* publish = std::get_if<Publish>(&action)) {
    for (PeerId& peer : parts_.transport.publish(publish->frames, publish->peers))
      gone_.push_back(std::move(peer));
  } else if (auto* agent = std::get_if<SaveAgent>(&action)) {
    unsaved_agents_.push_back({agent->name, agent->id, agent->samples});
  } else if (auto* renamed = std::get_if<RenameSavedAgent>(&action)) {
    return saved(save(parts_.store, *renamed));
  } else if (auto* normalisation = std::get_if<SaveNormalisation>(&action)) {
    first_round_ = last_round_ = steady_now();
    differences_ = find_differences(parts_.machine.roster(), job_.data.target_columns);
    return saved(save(parts_.store, *normalisation));
  } else if (auto* round = std::get_if<SaveRound>(&action)) {
    // The saved results name the voting rule.
    if (round->update->terms.carry && !std::exchange(carries_, true)) {
      results_changed_ = true;
      next_results_ = Instant::min();
    }
    return saved(save(parts_.store, *round));
  } else if (auto* snapshot = std::get_if<SaveSnapshot>(&action)) {
    return saved(save(parts_.store, *snapshot));
  } else if (std::holds_alternative<BoardsJudged>(action)) {
    results_changed_ = true;
    forget_board_scores();
  } else if (auto* holdout = std::get_if<SaveHoldout>(&action)) {
    return saved(save(parts_.store, *holdout));
  } else if (auto* counts = std::get_if<SaveVoteCounts>(&action)) {
    return saved(save(parts_.store, *counts));
  } else if (auto* marks = std::get_if<SaveMarks>(&action)) {
    return saved(save(parts_.store, *marks));
  } else if (auto* tensors = std::get_if<SaveTensors>(&action)) {
    return saved(save(parts_.store, *tensors));
  } else if (auto* report = std::get_if<Report>(&action)) {
    on_report(report->report);
  } else if (auto* note = std::get_if<Note>(&action)) {
    if (note->level != NoteLevel::Debug) parts_.progress.clear();
    log_note(*note);
  } else if (auto* finish = std::get_if<FinishRun>(&action)) {
    summary_ = finish->summary;
  }
  return true;
}

void Training::on_report(const RoundReport& report) {
  ++rounds_;
  if (report.round == RoundId{0}) results_changed_ = true;
  if (parts_.page != nullptr) parts_.page->add(report);
  untidy_ = true;
  last_round_ = steady_now();
  closing_ += last_round_ - step_begun_;
  live_sum_ += report.live;
  parts_.progress.show(last_round_,
                       {report, results_.score(), job_.round.agents, parts_.transport.traffic(),
                        has_accuracy(job_.model.loss), is_of_faults(job_.data)});
}

std::optional<double> Training::closing_seconds() const {
  if (rounds_ == 0) return std::nullopt;
  return seconds(closing_) / static_cast<double>(rounds_);
}

std::optional<double> Training::mean_agents() const {
  if (live_sum_ == 0) return std::nullopt;
  return static_cast<double>(live_sum_) / static_cast<double>(rounds_);
}

}  // namespace signet

#include "core/platform/process/supervised_program.hpp"

#include <chrono>
#include <csignal>
#include <utility>

#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace supervised_program_detail {

using namespace std::chrono_literals;

constexpr Duration kErrorsWait = 100ms;
constexpr Duration kBeforeKill = 3s;  // between SIGTERM and SIGKILL

std::string in_seconds(Duration wait) {
  return std::to_string(std::chrono::ceil<std::chrono::seconds>(wait).count()) + " s";
}

}  // namespace supervised_program_detail

SupervisedProgram::SupervisedProgram(ShellCommand command, std::function<void()> changed,
                                     RestartPolicy policy)
    : command_(std::move(command)),
      changed_(std::move(changed)),
      policy_(policy),
      thread_([this] { run(); }) {}

SupervisedProgram::~SupervisedProgram() {
  stopping_ = true;
  thread_.join();
}

void SupervisedProgram::run() {
  while (!stopping_) {
    succeeded_ = false;
    const Instant begun = steady_now();
    const Ending ending = run_once();
    if (stopping_) return;
    const auto pause = policy_.ended(succeeded_, steady_now() - begun);
    const std::string how = ending.process ? ending.process->text : "an error";
    if (!pause)
      return set_problem({"failed " + std::to_string(RestartPolicy::kStartsMax) +
                              " times in a row, with " + how + ending.reason,
                          ending.process, true});
    log_warning("'{}' ended with {}; it starts again in {}", command_.text, how,
                supervised_program_detail::in_seconds(*pause));
    set_problem({"ended with " + how + ending.reason, ending.process});
    wait(*pause);
  }
}

SupervisedProgram::Ending SupervisedProgram::run_once() {
  using namespace supervised_program_detail;
  auto process = ShellProcess::start(command_);
  if (!process) return {std::nullopt, ": " + process.error().message};
  Instant kill_at = kNever;
  while (!process->ended()) {
    if (stopping_ && kill_at == kNever) {
      process->signal(SIGTERM);
      kill_at = steady_now() + kBeforeKill;
    } else if (steady_now() >= kill_at) {
      process->signal(SIGKILL);
    }
    process->pass_errors(kErrorsWait);
  }
  const ProcessEnding ending = process->ending();
  const std::string& last = process->last_error();
  // The shell names the signal that ended a command, and only its text shows that.
  return {ending, ending.text.contains(last) ? "" : ": " + last};
}

void SupervisedProgram::wait(Duration time) const {
  const Instant end = steady_now() + time;
  while (!stopping_ && steady_now() < end)
    std::this_thread::sleep_for(supervised_program_detail::kErrorsWait);
}

void SupervisedProgram::note_success() {
  if (succeeded_.exchange(true)) return;
  const std::lock_guard lock(mutex_);
  if (problem_ && !problem_->gave_up) problem_.reset();
}

std::optional<SupervisedProgram::Problem> SupervisedProgram::problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

void SupervisedProgram::set_problem(Problem problem) {
  {
    const std::lock_guard lock(mutex_);
    problem_ = std::move(problem);
  }
  changed_();
}

}  // namespace signet

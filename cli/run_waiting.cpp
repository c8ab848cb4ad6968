#include "cli/run_waiting.hpp"

#include <algorithm>
#include <csignal>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <unistd.h>

#include "cli/board_models.hpp"
#include "cli/job_summary.hpp"
#include "cli/runs_tables.hpp"
#include "cli/wrapping.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/alarm_words.hpp"
#include "coordinator/control/protocol.hpp"
#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/terminal.hpp"

namespace signet {
namespace run_waiting_detail {

constexpr Duration kLookFirst = std::chrono::milliseconds(20),
                   kLookLongest = std::chrono::seconds(1);
constexpr Duration kRestartMax = std::chrono::minutes(1), kBoardsWaitMax = std::chrono::minutes(1);

/// Sleeps a little longer each time, so that a short run is noticed soon.
class Pause {
 public:
  void operator()() {
    std::this_thread::sleep_for(length_);
    length_ = std::min(length_ + length_ / 8, kLookLongest);
  }

 private:
  Duration length_ = kLookFirst;
};

/// While it exists, Ctrl-C says that the run goes on, and then ends the program as usual.
class InterruptNote {
 public:
  InterruptNote() : before_(std::signal(SIGINT, say_and_end)) {
    if (before_ == SIG_IGN) std::signal(SIGINT, SIG_IGN);  // as in the background of a script
  }
  ~InterruptNote() { std::signal(SIGINT, before_); }
  InterruptNote(const InterruptNote&) = delete;
  InterruptNote& operator=(const InterruptNote&) = delete;

 private:
  static void say_and_end(int number) {
    constexpr std::string_view kText =
        "\nthe run continues; `signet status` shows it, and `signet stop` stops it\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, kText.data(), kText.size());
    std::signal(number, SIG_DFL);
    std::raise(number);
  }

  void (*before_)(int);
};

std::string progress_text(const StatusAnswer& status) {
  const std::string run = "run " + status.id + ": ";
  if (status.round == 0) return run + (status.waiting.empty() ? "starting" : status.waiting);
  return run + fmt::format("round {} of {}", status.round, status.rounds) +
         (status.train_loss ? ", loss " + human_loss(*status.train_loss) : "") + ", " +
         counted(status.agents_ready, "board");
}

/// Shows the progress on a terminal. Logs why a run makes none: after a few seconds, and then when
/// the reason changes.
class WaitReport {
 public:
  explicit WaitReport(bool shows_progress)
      : progress_(shows_progress ? Progress::Line : Progress::None) {}
  ~WaitReport() { progress_.clear(); }
  WaitReport(const WaitReport&) = delete;
  WaitReport& operator=(const WaitReport&) = delete;

  void look_at(const StatusAnswer& status) {
    const Instant now = steady_now();
    progress_.show_waiting(now, progress_text(status));
    if (std::exchange(round_, status.round) != status.round) due_ = now + kFirstAfter;
    if (now < due_ || status.waiting.empty() || status.waiting == logged_) return;
    logged_ = status.waiting;
    due_ = now + kAgainAfter;
    progress_.clear();
    const std::string text = "run " + status.id + ": " + logged_;
    const std::size_t width = stderr_is_terminal() ? terminal_columns() : text.size();
    for (const std::string& line : wrapped(text, width)) log_info("{}", line);
  }

 private:
  static constexpr Duration kFirstAfter = std::chrono::seconds(5),
                            kAgainAfter = std::chrono::minutes(1);

  ProgressDisplay progress_;
  Instant due_ = steady_now() + kFirstAfter;
  std::uint64_t round_ = 0;
  std::string logged_;
};

struct EndedRun {
  RunResult result;
  std::string problem;  ///< see StatusAnswer
};

/// Nothing while the run goes on. Fails with Missing if it is not listed.
Result<std::optional<EndedRun>> look_at(const CoordinatorLink& coordinator, const std::string& id,
                                        WaitReport& report) {
  const auto status = coordinator.ask(status_question(), read_status);
  if (!status) return status.error();
  const bool is_shown = status->id == id;
  if (is_shown && (status->state == RunStatus::Starting || is_open(status->state))) {
    report.look_at(*status);
    return std::optional<EndedRun>();
  }
  auto runs = coordinator.ask(runs_question(id), read_runs);
  if (!runs) return runs.error();
  if (runs->empty()) return Error{ErrorKind::Missing, "run " + id + " was deleted"};
  // It has given way to another job, or has been reopened since the first question.
  if (runs->front().state == RunStatus::Starting || is_open(runs->front().state))
    return std::optional<EndedRun>();
  return std::optional(EndedRun{std::move(runs->front()), is_shown ? status->problem : ""});
}

Result<EndedRun> await_end(const Asked& asked, const std::string& id) {
  const InterruptNote note;
  Pause pause;
  WaitReport report(!asked.json && stdout_is_terminal());
  auto coordinator = connect_to(asked);
  for (Instant answered = steady_now();; pause()) {
    auto ended = coordinator ? look_at(*coordinator, id, report) : coordinator.error();
    if (ended && *ended) return **std::move(ended);
    if (ended) {
      answered = steady_now();
      continue;
    }
    if (coordinator && ended.error().kind != ErrorKind::Unavailable) return ended.error();
    if (steady_now() - answered > kRestartMax)
      return Error{
          ErrorKind::Unavailable,
          "the coordinator has not answered for a minute; when it restarts, it will resume run " +
              id};
    coordinator = connect_to(asked);
  }
}

bool is_awaited(const BoardModelsAnswer& board, const std::string& id) {
  return board.connected && std::ranges::any_of(board.models, [&id](const ModelAnswer& model) {
           return model.offered == id && model.state == ModelState::Pending;
         });
}

/// The boards' models, once they have answered the offer of this run, if it has one. None if the
/// coordinator does not answer any more, which does not change the run's result.
std::vector<BoardModelsAnswer> await_boards(const Asked& asked, const std::string& id) {
  const auto coordinator = connect_to(asked);
  const Instant until = steady_now() + kBoardsWaitMax;
  for (Pause pause; coordinator; pause()) {
    auto boards = ask_for_models(*coordinator);
    if (!boards) break;
    if (steady_now() >= until ||
        std::ranges::none_of(*boards, [&id](const auto& board) { return is_awaited(board, id); }))
      return *std::move(boards);
  }
  return {};
}

/// The boards decide on a model, and fetch it, after the end of its run.
void refresh(const Asked& asked, RunResult& run) {
  const auto coordinator = connect_to(asked);
  if (!coordinator) return;
  if (const auto status = coordinator->ask(status_question(), read_status);
      status && status->id == run.id) {
    run.traffic = status->traffic;
    run.judged = status->judged;
  } else if (const auto runs = coordinator->ask(runs_question(run.id), read_runs);
             runs && !runs->empty()) {
    run.traffic = runs->front().traffic;
    run.judged = runs->front().judged;
  }
}

std::string result_json(const RunResult& run, bool is_good) {
  const auto number = [](const std::optional<std::uint64_t>& bytes) {
    return bytes ? std::to_string(*bytes) : "null";
  };
  return fmt::format(R"({{"id": "{}", "state": "{}", "standing": "{}", "good": {}, )"
                     R"("bytes_up_per_agent": {}, "bytes_down_per_agent": {}}})"
                     "\n",
                     run.id, to_string(run.state), to_string(run.judged.standing), is_good,
                     number(run.traffic.up), number(run.traffic.down));
}

std::string false_alarms_of(const RunResult& run) {
  return false_alarms_text(run.false_alarms, run.adapted.known(), run.is_of_faults);
}

/// The figure in the first line of the result.
enum class Lead { LastWeek, FalseAlarms, Other };

/// Held-out rows come from quiet blocks, so their false alarms would hide a flood of alarms.
Lead lead_of(const RunResult& run, std::span<const BoardModelsAnswer> boards) {
  if (!run.judged.good || !run.is_of_faults) return Lead::Other;
  if (!last_week_text(boards, run.job).empty()) return Lead::LastWeek;
  return run.false_alarms.in_1000 ? Lead::FalseAlarms : Lead::Other;
}

/// What a classifier finds.
std::string finding_lines(const RunResult& run, std::span<const BoardModelsAnswer> boards) {
  const auto line = [](const char* start, const std::string& finding) {
    return finding.empty() ? "" : start + finding + "\n";
  };
  const Lead lead = lead_of(run, boards);
  return line("", lead == Lead::LastWeek ? "" : last_week_text(boards, run.job)) +
         line("its false alarms are ", lead == Lead::FalseAlarms ? "" : false_alarms_of(run)) +
         line("its weakest class is ",
              weakest_text(run.weakest, stdout_audience(), run.is_of_faults)) +
         line(run.new_classes.size() == 1 ? "it has the new class " : "it has the new classes ",
              new_classes_text(run.new_classes)) +
         line("rows near alarms are left out: ", left_out_text(boards, run.job));
}

/// The run's findings, warnings and slow boards, and its job's health if the coordinator still
/// answers.
std::string closing_lines(const Asked& asked, const RunResult& run,
                          std::span<const BoardModelsAnswer> boards) {
  std::string text = finding_lines(run, boards);
  if (run.traffic.known()) text += "its traffic was " + traffic_text(run.traffic) + "\n";
  for (const std::string& line : run.warnings) text += "warning: " + line + "\n";
  for (const std::string& line : run.slow_boards) text += line + "\n";
  const auto coordinator = connect_to(asked);
  const auto status =
      coordinator ? coordinator->ask(status_question(), read_status) : coordinator.error();
  const std::vector<JobHealth> jobs = status ? status->jobs : std::vector<JobHealth>();
  const auto job = std::ranges::find(jobs, run.job, &JobHealth::name);
  if (job == jobs.end())
    return run.judged.withheld.empty() ? text : text + run.judged.withheld + "\n";
  text += health_line(*job) + "\n";
  for (const std::string& line : remedy_lines(*job)) text += line + "\n";
  return text;
}

ExitCode code_of(const EndedRun& run) {
  if (!run.problem.empty()) return ExitCode::State;
  if (run.result.state == RunStatus::Failed) return ExitCode::TrainingFailed;
  if (run.result.state != RunStatus::Done) return ExitCode::RunStopped;
  const StandingAnswer& judged = run.result.judged;
  return judged.good || judged.standing == Standing::NothingToLearn ? ExitCode::Done
                                                                    : ExitCode::RunUseless;
}

std::string ending_text(const EndedRun& ended, std::span<const BoardModelsAnswer> boards) {
  const RunResult& run = ended.result;
  if (!ended.problem.empty()) return "cannot continue: " + ended.problem;
  if (run.state == RunStatus::Failed) return "has failed: " + run.ended;
  if (run.state != RunStatus::Done) return "was stopped";
  if (run.model.empty()) return "is done, but has no model: " + run.ended;
  const char* subject = run.is_of_network ? " (network alone)" : "";
  const std::string result = run.score.known() ? ": " + result_in_use_text(run) + subject : "";
  if (run.judged.standing == Standing::Withheld) return "is done, but its model is withheld";
  if (run.judged.is_declined) return "is done, but the boards have declined its model";
  const Lead lead = lead_of(run, boards);
  if (lead == Lead::LastWeek) return "is done: " + last_week_text(boards, run.job);
  if (lead == Lead::FalseAlarms) return "is done: false alarms in " + false_alarms_of(run);
  if (run.judged.good) return "is done" + result;
  if (run.is_of_faults) return "is done, but its model has not learned the faults";
  const std::string useless =
      "is done, but its model is not clearly better than the trivial answer";
  return useless + result + (leads_with_adapted(run) ? ", against " : " against ") +
         score_figure(run.trivial, run.targets);
}

std::string fitted(const std::string& lines, const TextLayout& layout) {
  return layout.is_full() ? lines : wrapped_lines(lines, layout.width);
}

}  // namespace run_waiting_detail

ExitCode wait_for_run(const Asked& asked, std::uint64_t number) {
  using namespace run_waiting_detail;
  Asked briefly = asked;
  briefly.timeout = std::min<Duration>(asked.timeout, kAnswerTimeout);
  const std::string id = std::to_string(number);
  auto ended = await_end(briefly, id);
  if (!ended) return answer_failed(ended.error());
  // A board's decision brings its report of alarms, so the health is asked for afterwards.
  const std::vector<BoardModelsAnswer> boards = await_boards(briefly, id);
  refresh(briefly, ended->result);
  const ExitCode code = code_of(*ended);
  const bool is_good = code == ExitCode::Done && ended->result.judged.good;
  const std::string ending = ending_text(*ended, boards);
  const std::string offer = is_good || ended->result.judged.is_declined
                                ? offer_summary(boards, id)
                                : "no earlier model on the boards is replaced\n";
  const ExitCode shown =
      show_answer(asked.json ? result_json(ended->result, is_good)
                             : fitted(fmt::format("run {} {}\n{}{}", id, ending, offer,
                                                  closing_lines(briefly, ended->result, boards)),
                                      asked.layout()));
  return code == ExitCode::Done ? shown : code;
}

}  // namespace signet

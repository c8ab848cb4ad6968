#include "coordinator/control/remedies.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "coordinator/control/words.hpp"
#include "coordinator/deployment/plan.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/base/shell_word.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace remedies_detail {

struct Words {
  std::string cause, remedy = {}, command = {};
};

constexpr const char* kDoctor = "sudo signet-agent doctor";

/// The names for a command line. None needs quotes, but one may begin like an option.
std::string arguments(const std::vector<std::string>& boards) {
  const bool has_dash =
      std::ranges::any_of(boards, [](const auto& name) { return name.starts_with('-'); });
  std::string text = has_dash ? " --" : "";
  for (const std::string& board : boards) text += " " + board;
  return text;
}

std::string in_brackets(const std::string& detail) {
  return " (" + detail + ")";
}

/// Begins a remedy. Such a text is too long for a cause, because it may have its own advice.
std::string the_reason(const std::string& text) {
  return "The reason: " + text + ". ";
}

/// A sentence on what else the order does; "" if there is nothing to say.
std::string caveat(const Remedy& remedy) {
  const std::string run = "run " + std::to_string(remedy.order.number);
  if (remedy.is_declined) return " Note that the boards have declined " + run + ".";
  return remedy.ends_rollback ? " Note that you have rolled back from " + run + "." : "";
}

/// `advice`, and then the order after the words that `lead` to it, if there is one.
Words with_order(std::string cause, const std::string& advice, const std::string& lead,
                 const std::optional<Remedy>& remedy) {
  if (!remedy) return {std::move(cause), advice};
  return {std::move(cause), advice + caveat(*remedy) + " " + lead, command_of(remedy->order)};
}

/// A sentence with the order in its middle, for a remedy that ends with another command.
std::string inner_order(const char* before, const std::optional<Remedy>& remedy,
                        const std::string& after) {
  if (!remedy) return "";
  return std::string(" ") + before + "`" + command_of(remedy->order) + "` " + after +
         caveat(*remedy);
}

std::string lower_agents(std::size_t boards) {
  return "round.agents = " + std::to_string(boards) + " in the job";
}

/// Ends a remedy whose command has these losses.
std::string run_giving_up(const std::string& losses) {
  return losses.empty() ? "run" : "give up " + losses + " with";
}

/// Gives up the boards in all jobs, unless another job would lose a class by that. Its own remedy
/// then names this loss.
std::string forget(const std::vector<std::string>& boards, const std::string& job,
                   const Deployments& deployments) {
  const bool harms_other_jobs =
      deployments.own_classes(boards, "") != deployments.own_classes(boards, job);
  return "signet forget" + (harms_other_jobs ? " --job=" + job : "") + arguments(boards);
}

/// The command that changes a setting. It has the name of a single board, or else BOARD.
std::string set_command(const std::vector<std::string>& boards, const std::string& setting) {
  const bool is_named = boards.size() == 1 && !boards.front().starts_with('-');
  return "signet set " + (is_named ? boards.front() : "BOARD") + " " + setting;
}

Words of_unreachable(const std::vector<std::string>& boards) {
  const std::string names = names_text(boards, kBoardsNamed);
  return {"missing: " + names, "Check the power and network of " + names + "."};
}

Words of_missing(const Affected& affected, const std::string& name,
                 const Deployments& deployments) {
  const JobHistory& job = deployments.history(name);
  const std::size_t rest = job.boards.size() - affected.boards.size();
  Words check = of_unreachable(affected.boards);
  // New boards may have trained the last run without any of the job's own.
  if (rest == 0 && !(job.last.is_useful && job.lacking_boards() == affected.boards)) return check;
  return {check.cause,
          check.remedy + (affected.boards.size() == 1 ? " If it is" : " If they are") +
              " gone for good" +
              (rest > 0 && rest < job.last.boards_min ? ", set " + lower_agents(rest) + ", and "
                                                      : ", ") +
              run_giving_up(losses_text({}, deployments.own_classes(affected.boards, name))),
          forget(affected.boards, name, deployments)};
}

/// A deployment accepts all losses of a run, so it is no remedy while another board is lacking.
Words of_shrunken(std::string cause, const Affected& affected, const JobHistory& job) {
  const std::string restore =
      "Put the older rows back on " + names_text(affected.boards, kBoardsNamed) + ".";
  if (!job.last.is_useful || !std::ranges::includes(affected.boards, job.lacking_boards()))
    return {std::move(cause),
            restore + " If they are gone for good, first train with the other boards."};
  return with_order(
      std::move(cause), restore,
      "If they are gone for good, " + run_giving_up(losses_text({}, lost_class_names(job))),
      try_order(job, {job.last.number}));
}

Words of_paused(const Affected& affected, const JobHistory& job) {
  std::map<bool, std::vector<std::string>> by_heat;
  for (const std::string& board : affected.boards)
    by_heat[job.boards.at(board).last.attendance.hindrance == Hindrance::Heat].push_back(board);
  Words words;
  for (const auto& [is_hot, boards] : by_heat) {
    const std::string names = names_text(boards, kBoardsNamed);
    words.cause += (words.cause.empty() ? "paused: " : ", ") + names +
                   in_brackets(job.boards.at(boards.front()).last.attendance.detail);
    if (!words.remedy.empty()) words.remedy += " ";
    words.remedy +=
        is_hot ? "Improve the cooling of " + names + ", or run `" +
                     set_command(boards, "training.threads 1") + "`."
               : "Let " + names +
                     " train during the run: move the job's timer, or change guest.hours or "
                     "another guest key in agent.toml.";
  }
  if (job.last.needs_all)
    words.remedy += " The job's round.withhold_days limits how long models are withheld.";
  return words;
}

Words of_odd_data(const Affected& affected, const std::string& job,
                  const Deployments& deployments) {
  std::vector<std::string> held = affected.boards;
  std::erase_if(held,
                [&](const auto& one) { return plan_of(deployments, job, one).held == nullptr; });
  const std::string names = names_text(affected.boards, kBoardsNamed);
  const std::string from = held == affected.boards ? "" : " from " + names_text(held, kBoardsNamed);
  return {"odd data: " + names + (held.empty() ? "" : " (new models are held back" + from + ")"),
          "Check the sensors and units of " + names + "." +
              inner_order("If they are right, ",
                          order_for(deployments, job, Wanted::Sound, {.boards = held}),
                          "offers the last good model anyway.") +
              " This shows what differs",
          "signet runs " + std::to_string(deployments.history(job).last.number)};
}

/// The order that overrules these boards.
std::optional<Remedy> overruling(const Affected& affected, const std::string& job,
                                 const Deployments& deployments) {
  return order_for(deployments, job, Wanted::Offered, {.boards = affected.boards, .force = true});
}

bool is_declined_now(const JobHistory& job) {
  return job.bad_run() != nullptr && job.bad_run()->standing == Standing::Declined;
}

Words of_declined(const Affected& affected, const std::string& job,
                  const Deployments& deployments) {
  const std::string text =
      "several models in a row were declined: " + names_text(affected.boards, kBoardsNamed);
  if (is_declined_now(deployments.history(job))) return {text};  // The run has the remedy.
  return {text,
          "Check the newest rows and labels in all logs, because the boards may be right." +
              inner_order("If the data are correct, ", overruling(affected, job, deployments),
                          "puts the model into use anyway.") +
              " This shows the boards' reasons",
          "signet models"};
}

std::string repair_rows(const std::vector<std::string>& boards) {
  return "Check the sensors and the newest rows of " +
         (boards.empty() ? "all boards" : names_text(boards, kBoardsNamed)) +
         ", and repair or remove the spoiled rows.";
}

Words of_worse_night(const Affected& affected, const std::string& job,
                     const Deployments& deployments) {
  const std::string cause =
      "a much worse night than the last good one: " + names_text(affected.boards, kBoardsNamed);
  if (is_declined_now(deployments.history(job))) return {cause};  // The run has the remedy.
  return with_order(cause,
                    repair_rows(affected.boards) + " Until then, the old model stays in use.",
                    "If the data are correct, run", overruling(affected, job, deployments));
}

Words of_lost_hold(const Affected& affected, const std::string& job,
                   const Deployments& deployments) {
  return with_order(
      "the model from before a much worse night is lost: " +
          names_text(affected.boards, kBoardsNamed),
      repair_rows(affected.boards) + " Then start the job again.", "Once the data are correct, run",
      order_for(deployments, job, Wanted::Sound, {.boards = affected.boards, .force = true}));
}

/// The order that makes the present rows of these boards their normal ones.
std::optional<Remedy> accepting(const Affected& affected, const std::string& job,
                                const Deployments& deployments) {
  return order_for(deployments, job, Wanted::Sound,
                   {.boards = affected.boards, .new_normal = true});
}

Words of_lasting_anomaly(const Affected& affected, const std::string& job,
                         const Deployments& deployments) {
  const std::string names = names_text(affected.boards, kBoardsNamed);
  return with_order("a lasting anomaly: " + names, "Inspect what " + names + " measures.",
                    "If its state is normal now, run", accepting(affected, job, deployments));
}

Words of_no_model(const Affected& affected, const std::string& job,
                  const Deployments& deployments) {
  const std::string cause = "no model: " + names_text(affected.boards, kBoardsNamed);
  const auto remedy =
      order_for(deployments, job, Wanted::Sound, {.boards = affected.boards, .force = true});
  if (!remedy) return {cause, "Start the job again, because its last good run was deleted."};
  if (!caveat(*remedy).empty())
    return with_order(cause, "No other model is left.", "Use it with", remedy);
  return {cause, "Put the last good model into use with", command_of(remedy->order)};
}

Words of_silences(const Affected& affected) {
  Words words{"alarms are not reported by " + names_text(affected.boards, kBoardsNamed)};
  std::vector<std::string> causes;
  for (const auto& [silence, boards] : affected.silences) {
    const std::string names = names_text(boards, kBoardsNamed);
    causes.push_back(names + in_brackets(silence.reason));
    words.remedy += (words.remedy.empty() ? "For " : " For ") + names + ", " + silence.remedy + ".";
  }
  if (!causes.empty()) words.cause = "alarms may be missed on " + list_text(causes, causes.size());
  return words;
}

Words of_boards(Problem kind, const Affected& affected, const std::string& name,
                const Deployments& deployments) {
  const JobHistory& job = deployments.history(name);
  const std::string names = names_text(affected.boards, kBoardsNamed), on = "On " + names + ", ";
  const std::string why = the_reason(affected.detail);
  switch (kind) {
    case Problem::Absent: return of_missing(affected, name, deployments);
    case Problem::Reconnecting: return {"expected to reconnect: " + names};
    case Problem::Failed:
      return {"the model was not taken: " + names,
              why + "The agent tries again by itself. " + on + "the details are in",
              "sudo journalctl -u signet-agent"};
    case Problem::NoTrainer:
      return {
          "no trainer: " + names,
          why +
              "If the trainer only needs longer to start, raise round.wait_s in the job. Otherwise "
              "repair it; on " +
              names + ", its error is in",
          "sudo journalctl -u signet-trainer -u signet-agent"};
    case Problem::UnfitData:
      if (affected.is_of_trainers)
        return {"unfit data: " + names,
                why + on +
                    "let the trainer drop or fill in the rows with NaN or infinity. If there are "
                    "none, the model has diverged: scale its inputs. Then start the job again."};
      return {"unfit data: " + names,
              why + "If the log has another name for a column, run `" +
                  set_command(affected.boards, "data.rename.ITS_NAME NAME_IN_THE_JOB") +
                  "`. The keys data.encoding and data.paths." + name +
                  " give it another encoding or log. Otherwise, on " + names +
                  ", correct what this finds",
              kDoctor};
    case Problem::OnlyAlarms:
      return {"unanswered alarms leave no normal rows: " + names,
              "Confirm or dismiss the alarms, then start the job again. If none is listed, the "
              "model flags single rows, so mark some healthy days as normal with `signet label`. "
              "The alarms are listed by",
              "signet alarms"};
    case Problem::ShrunkenLog:
      return of_shrunken("a shrunken log: " + names + in_brackets(affected.detail), affected, job);
    case Problem::TooSlow:
      return {"too slow: " + names,
              "Set " + affected.detail + " in the job, so that runs wait for " + names + "."};
    case Problem::Paused: return of_paused(affected, job);
    case Problem::SpentBudget:
      return {"the privacy budget is spent: " + names,
              on + "raise privacy.epsilon_max in agent.toml and restart the agent, if the people "
                   "behind the data agree. Otherwise the boards keep their models, and you can end "
                   "the job with",
              "signet retire" + arguments({name})};
    case Problem::MissesRuns:
      return {"off for every run of a week: " + names,
              "Keep " + names + " on during the runs, or move the job's timer."};
    case Problem::NotInLastRun: return {"not in the last run: " + names};
    case Problem::NotInModel: return {"the model lacks " + names};
    case Problem::OddData: return of_odd_data(affected, name, deployments);
    case Problem::WorseNight: return of_worse_night(affected, name, deployments);
    case Problem::LostHold: return of_lost_hold(affected, name, deployments);
    case Problem::DeadColumn:
      return with_order("a sensor is empty or frozen: " + affected.detail,
                        "Check the sensor. Until it works, there are no answers that depend on it.",
                        "If it was removed, or its value is right, run",
                        accepting(affected, name, deployments));
    case Problem::WrongModel:
      return with_order("the model is wrong on the newest rows: " + names,
                        "Check the sensors and the newest rows of " + names +
                            ". If the machine has changed, the next runs may learn that.",
                        "To accept the larger error, run", accepting(affected, name, deployments));
    case Problem::Drift:
      return {"a drift may hide faults: " + affected.detail,
              "Check the machine and the sensor. If the readings of " +
                  quoted_text(affected.boards.front()) +
                  " are healthy, the next run takes their new level after this mark",
              affected.command};
    case Problem::SlowRows:
      return {"slower rows are left out: " + names,
              "Add data.interval to the job, with the value of its data.row_interval."};
    case Problem::UnreadableTimes:
      return {"the times of the rows cannot be read: " + names,
              "Gaps in the log are not noticed there. Describe the form of the times with "
              "data.time_from in the job, or let the logger write them like 2026-03-04 14:05."};
    case Problem::NoNewData:
      return {"no new data for " + affected.detail + ": " + names,
              on + "restart the program that writes the log."};
    case Problem::UnansweredAlarms:
      return {"unanswered alarms: " + affected.detail,
              "Confirm or dismiss the alarms; the next run learns the answers. They are listed "
              "with their commands by",
              "signet alarms"};
    case Problem::LostMarks:
      return {"marks may be lost: " + names,
              "Their file was damaged. A board sends back the marks that it has, but those that "
              "were waiting are lost. Make them again, and then delete " +
                  affected.detail + ". The other marks are listed by",
              "signet label " + name_word(affected.boards.front())};
    case Problem::AlarmsUnknown: return of_silences(affected);
    case Problem::LastingAnomaly: return of_lasting_anomaly(affected, name, deployments);
    case Problem::SharedKey:
      return {"two boards use one key: " + names, "Let the copy join again, with a token from",
              "signet token"};
    case Problem::NoModel: return of_no_model(affected, name, deployments);
    case Problem::NotArrived:
      return {"the model has not arrived: " + names, on + "run",
              "sudo systemctl restart signet-agent"};
    case Problem::Declined: return of_declined(affected, name, deployments);
    case Problem::Inaccurate:
      return {"worse than the trivial answer: " + names,
              "Correct wrong values or labels in the log of " +
                  names_text(affected.urgent, kBoardsNamed) +
                  ", if there are any. Then start the job again."};
    case Problem::Unknown:
    case Problem::BadRun:
    case Problem::WaitsForBoards:
    case Problem::AlikeClasses:
    case Problem::Overdue:
    case Problem::CannotNotify:
    case Problem::FailedUpgrade:
    case Problem::CannotSave: break;
  }
  return {to_string(kind)};
}

bool was_absent(const JobHistory& job, const std::string& board) {
  const auto found = job.boards.find(board);
  return found != job.boards.end() && !found->second.last.attendance.took_part();
}

bool lacked_a_board(const JobHistory& job) {
  return std::ranges::any_of(job.boards,
                             [&job](const auto& one) { return was_absent(job, one.first); });
}

/// True if the class may return with a board that the run lacked.
bool may_return(const ClassRecall& lost, const JobHistory& job) {
  if (!lost.lists_all_boards()) return lacked_a_board(job);
  return std::ranges::any_of(lost.boards,
                             [&job](const std::string& board) { return was_absent(job, board); });
}

/// True if the last run has the rows of the class, so that only its recall has fallen.
bool is_measured(const std::string& name, const JobHistory& job) {
  const auto found = std::ranges::find(job.last.classes.recalls, name, &ClassRecall::name);
  return found != job.last.classes.recalls.end() && found->recall;
}

std::string remedy_for_missed_fault(const JobHistory& job) {
  const std::string cause =
      "Unmarked faults on any board have this effect, because they are learned as normal. So ";
  return cause +
         (takes_labels_from_periods(job.last.classes.label)
              ? "does a period with wrong times, or without an end. Check and mark them "
                "with `signet label`, and start the job again."
              : "do wrong labels. Correct the labels in all logs, and start the job again.");
}

Words of_withheld(const std::string& run, const Withholding& why, const JobHistory& job,
                  bool boards_have_remedy) {
  constexpr double kUsualDays = 7;
  if (!why.holds()) return {run + " was withheld"};
  const std::string cause = run + " is withheld: " + why.text();
  const auto accept = [&](const std::string& advice, const std::string& condition) {
    const std::string losses = losses_text(job.lacking_boards(), lost_class_names(job));
    return with_order(cause, advice, condition + " " + run_giving_up(losses),
                      try_order(job, {job.last.number}));
  };
  std::set<std::string> unmeasured;
  for (const LostClass& one : why.lost) {
    if (may_return(one.earlier, job)) continue;
    if (lacks_test_data(one.earlier, job))
      return accept("Start the job again with --data, which names the folder of the test data.",
                    "To use this model without a test,");
    const std::vector<std::string> boards = unmeasured_boards(one.earlier, job);
    if (job.last.is_of_faults() && is_measured(one.earlier.name, job))
      return accept(remedy_for_missed_fault(job), "To use this model anyway,");
    if (boards.empty() && takes_labels_from_periods(job.last.classes.label))
      return accept(
          "A corrected label has this effect. If you have corrected none, check the periods with "
          "`signet label BOARD` for the class's board.",
          "If you have,");
    if (boards.empty()) return accept("Put the rows of the class back on its board.", "Otherwise,");
    unmeasured.insert(boards.begin(), boards.end());
  }
  if (!unmeasured.empty())
    return {cause, "Start the job again, and let " +
                       names_text({unmeasured.begin(), unmeasured.end()}, kBoardsNamed) +
                       " train until the run has ended."};
  if (!why.ahead.empty())
    return accept("This follows a restored backup, or damage to signet.deployments.",
                  "Check that no board or class is lacking, then");
  if (why.loss_has_risen)
    return {cause, "Check the boards' data and the job's learning rate, then start the job again."};
  if (why.loss_is_worse && why.absent.empty())
    return accept(repair_rows(why.worse) + " Then start the job again.",
                  "If the data are correct,");
  const auto& days = job.last.withhold_days;
  if (boards_have_remedy || !is_withheld_for(job, days.value_or(kUsualDays))) return {cause};
  if (!days && why.lost.empty())
    return {
        cause,
        "Set round.withhold_days = 7 in the job, so that half of the boards suffice after a week."};
  return accept("Keep more boards on during the runs.", "To use this model anyway,");
}

Words of_failed_without_faults(const RunResult& run, const JobHistory& job, std::string cause) {
  cause += " (there is no fault to learn)";
  const std::string why = the_reason(run.ended);
  if (job.deployed == 0)
    return {cause, why +
                       "Check with `signet label BOARD` that the board has taken the mark, and "
                       "start the job again."};
  return {
      cause,
      why +
          "Check the marks with `signet label BOARD` for the boards that have had faults. "
          "Restore or correct them, and start the job again. If no fault is left, the boards keep "
          "their models, and you can end the job with",
      "signet retire" + arguments({run.job})};
}

Words of_failed(const RunResult& run, const JobHistory& job, bool boards_have_remedy) {
  const std::string cause = "run " + run.id + " has failed";
  if (boards_have_remedy) return {cause};
  const bool had_boards = std::to_string(job.last.number) == run.id;
  if (had_boards && !job.boards.empty() && job.boards.size() < job.last.boards_min)
    return {cause, "Add a board, or set " + lower_agents(job.boards.size()) + "."};
  if (had_boards && lacked_a_board(job))
    return {cause, "The boards are back. Continue the run with", "signet resume " + run.id};
  if (run.failed_without_faults) return of_failed_without_faults(run, job, cause);
  const bool had_no_data = run.round == 0 && run.agents == 0;
  const std::string other_log = had_no_data
                                    ? "If the job needs another log on a board, run `" +
                                          set_command({}, "data.paths." + run.job + " PATH") + "`. "
                                    : "";
  return {cause,
          "Remove the cause, then start the job again. " + other_log + "The cause is shown by",
          "signet runs"};
}

Words of_review(const JudgedRun& run, const JobHistory& job,
                const std::map<Problem, Affected>& boards) {
  const auto spoiled = boards.find(Problem::WorseNight);
  const std::string advice =
      spoiled != boards.end()
          ? repair_rows(spoiled->second.boards) + " Then start the job again."
          : "Check the newest rows and labels in all logs, then start the job again.";
  const std::uint64_t good = job.reference.run;
  const auto back = run.taken_by > 0 && job.standing_of(good) == Standing::Good
                        ? try_order(job, {.number = good, .force = true})
                        : std::nullopt;
  auto anyway = try_order(job, {run.number});
  anyway->is_declined = false;  // The cause says so.
  return {"run " + std::to_string(run.number) + " was declined by " +
              names_text(run.declined_by, kBoardsNamed),
          advice +
              inner_order("", back,
                          "returns all boards to the model that was offered to them before.") +
              inner_order("If the data are correct, ", anyway, "puts the model into use anyway.") +
              " This shows the boards' reasons",
          "signet models"};
}

Words of_run(const JudgedRun& judged, const RunResult& run, const Deployments& deployments,
             bool boards_have_remedy) {
  const JobHistory& job = deployments.history(run.job);
  const std::string name = "run " + run.id;
  const bool is_last = job.last.number == judged.number;
  if (judged.standing == Standing::Failed) return of_failed(run, job, boards_have_remedy);
  if (judged.standing == Standing::NotUseful)
    return {name + " gave no useful model",
            is_last && job.last.is_of_faults()
                ? "The model misses the marked faults. " + remedy_for_missed_fault(job) +
                      " If all of that is right, train for more rounds."
                : "Give the boards more data, or change the job as the run's warning says. Then "
                  "start it again."};
  if (!is_last) return {name + " is withheld", "Start the job again."};
  return of_withheld(name, withholding_of(job, deployments.boards_ahead(run.job)), job,
                     boards_have_remedy);
}

}  // namespace remedies_detail

std::string command_of(const DeployRun& order) {
  return "signet deploy " + std::to_string(order.number) + (order.force ? " --force" : "") +
         (order.new_normal ? " --new-normal" : "") + remedies_detail::arguments(order.boards);
}

JobProblem problem_of_boards(Problem kind, const Affected& affected, const std::string& name,
                             const Deployments& deployments) {
  auto [cause, remedy, command] = remedies_detail::of_boards(kind, affected, name, deployments);
  if (affected.urgent.empty()) return {kind, std::move(cause), affected.boards, false};
  return {kind, std::move(cause), affected.boards, true, std::move(remedy), std::move(command)};
}

JobProblem problem_of_lost(const std::vector<std::string>& boards) {
  remedies_detail::Words words = remedies_detail::of_unreachable(boards);
  return {Problem::Absent, std::move(words.cause), boards, true, std::move(words.remedy)};
}

JobProblem problem_of_run(const JudgedRun& judged, const RunResult& run,
                          const Deployments& deployments,
                          const std::map<Problem, Affected>& boards) {
  using namespace remedies_detail;
  const JobHistory& job = deployments.history(run.job);
  const bool boards_have_remedy = std::ranges::any_of(boards, [](const auto& one) {
    return one.first >= Problem::Absent && one.first <= Problem::MissesRuns &&
           !one.second.urgent.empty();
  });
  const bool awaits_boards = boards.contains(Problem::Reconnecting);
  auto [cause, remedy, command] =
      judged.standing == Standing::Declined
          ? of_review(judged, job, boards)
          : of_run(judged, run, deployments, boards_have_remedy || awaits_boards);
  if (awaits_boards && !boards_have_remedy && remedy.empty())
    remedy = "Start the job again when its boards have reconnected.";
  const bool needs_action = boards_have_remedy || !remedy.empty();
  if (needs_action && job.deployed == 0) {
    const std::string retire =
        "If the job was a mistake, run `signet retire" + arguments({run.job}) + "`.";
    remedy = remedy.empty() ? retire : retire + " Otherwise: " + remedy;
  }
  return {.kind = Problem::BadRun,
          .text = std::move(cause),
          .needs_action = needs_action,
          .remedy = std::move(remedy),
          .command = std::move(command)};
}

JobProblem problem_of_wait(const RunResult& run, std::int64_t waited_s, bool awaits_returns) {
  constexpr std::int64_t kUsualWaitS = 60;
  JobProblem problem{.kind = Problem::WaitsForBoards,
                     .text = "run " + run.id + " waits for boards",
                     .needs_action = waited_s >= kUsualWaitS && !awaits_returns};
  if (!problem.needs_action) return problem;
  problem.remedy =
      "Connect the boards that round.agents asks for, or stop the run and start it with --agents "
      "N. This shows those that are there";
  problem.command = "signet agents";
  return problem;
}

void replace_advice_to_train(std::string advice, std::vector<JobProblem>& problems) {
  for (JobProblem& problem : problems) {
    const bool needs_run = problem.kind == Problem::BadRun || problem.kind == Problem::Inaccurate;
    if (!needs_run || problem.remedy.empty()) continue;
    problem.remedy = std::exchange(advice, "");
    problem.command.clear();
  }
}

JobProblem problem_of_notify(const std::string& reason) {
  return {.kind = Problem::CannotNotify,
          .text = "a notification was not delivered (" + reason + ")",
          .remedy =
              "Check the key `notify` and the network. The coordinator keeps trying, and "
              "does so at once with",
          .command = "signet notify"};
}

JobProblem problem_of_timer(std::int64_t silence_s) {
  return {
      .kind = Problem::Overdue,
      .text = "no run has begun for " + time_text(static_cast<double>(silence_s)),
      .remedy =
          "Check the timer or the cron line that starts the job. A packaged timer has the name of "
          "the job's file, and its errors are in `sudo journalctl -u 'signet-retrain@*'`. This "
          "lists these timers",
      .command = kListTimers};
}

}  // namespace signet

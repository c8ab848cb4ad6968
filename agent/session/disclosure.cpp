#include "agent/session/disclosure.hpp"

#include <array>
#include <limits>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/rules/table.hpp"

namespace signet {

namespace {

// More would not fit into a header beside their moments.
constexpr std::size_t kMagnitudesMax = 235'000;

/// Coordinators check the number of entries.
std::vector<double> unknown_moments(std::size_t entries) {
  std::vector<double> moments(entries, std::numeric_limits<double>::quiet_NaN());
  return moments;
}

constexpr const char* kSeeLog = "; see the board's log";

/// What a board may send for a cause. Rows with the same phrase have the same hindrance.
struct CauseRow {
  Cause cause;
  /// Empty: the phrase for the kind of the error. '#' is the next of TrainerProblem::numbers.
  std::string_view phrase;
  Hindrance hindrance = Hindrance::Other;
  bool independent_of_samples = false;
};
constexpr auto kCauseRows = std::to_array<CauseRow>({
    {Cause::None, ""},
    {Cause::NoDataPath, "data.path is not set", Hindrance::Other, true},
    {Cause::LabelsAreFreeText, "nearly every sample has a different label"},
    {Cause::WordsAreFreeText, "a column has a different word in nearly every sample"},
    {Cause::NoClassOfRun, "no sample has a class of the run"},
    {Cause::UnknownClass, "a label is none of the job's classes"},
    {Cause::UnnamedClass, "a label is none of the job's classes"},
    {Cause::NotANumber, "a value is not a number"},
    {Cause::NotFinite, "a value is not finite"},
    {Cause::ColumnNotInHeader, "a column that the job needs is not in the header", Hindrance::Other,
     true},
    {Cause::EmptyTable, "the header is missing"},
    {Cause::NoHeader, "the header is missing"},
    {Cause::InvalidText, "a name or label has another encoding than data.encoding"},
    {Cause::Truncated, "a file is truncated"},
    {Cause::Damaged, "a file is damaged"},
    {Cause::NoSamples, "there are no samples"},
    {Cause::WrongInputShape, "the samples do not fit model.input"},
    {Cause::OtherInterval, "the rows are further apart than data.row_interval"},
    {Cause::NoNormalRows,
     "the model in use flags nearly all rows (see `signet deploy --new-normal`)"},
    {Cause::UnansweredAlarms,
     "its alarms are unanswered, so no normal rows are left; `signet alarms` lists them",
     Hindrance::UnansweredAlarms},
    {Cause::NoNormalClass, "too few samples have the label of data.normal_class"},
    {Cause::UnreadablePeriods, "the table of periods has an error"},
    {Cause::PeriodsWithoutTimes, "the log has no times, so periods cannot label it"},
    {Cause::PeriodsOnOtherClock, "the table of periods and the log use different clocks"},
    {Cause::LossNotFinite, "loss or gradient is not finite"},
    {Cause::BatchUnreadable, "the data cannot be read"},
    {Cause::RunBudgetSpent, "the privacy budget of this run is spent"},
    {Cause::BoardBudgetSpent, "the privacy budget of this board is spent"},
    {Cause::LedgerDamaged, "the privacy ledger is damaged"},
    {Cause::LedgerUnreadable, "the privacy ledger cannot be read"},
    {Cause::LedgerNotSaved, "the privacy ledger cannot be saved"},
    {Cause::NoTrainerSocket, "trainer.socket is not set, or cannot be opened", Hindrance::Trainer},
    {Cause::NoTrainer, "no trainer is connected", Hindrance::Trainer},
    {Cause::TrainerRefused, "a trainer was refused", Hindrance::Trainer},
    {Cause::TrainerHasOtherModel,
     "a trainer was refused: the trainer's model has # parameters, but the job expects #",
     Hindrance::Trainer},
    {Cause::TrainerHasNoSamples, "a trainer was refused: the trainer has no samples",
     Hindrance::Trainer},
    {Cause::TrainerLossNotFinite, "loss or gradient of the trainer is not finite",
     Hindrance::TrainerData},
    {Cause::NoGradient, "the trainer has no gradient", Hindrance::Trainer},
    {Cause::WrongGradientSize,
     "the trainer sent # bytes of gradient, but # parameters need # bytes", Hindrance::Trainer},
    {Cause::ConnectionClosed, "the trainer closed the connection", Hindrance::Trainer},
    {Cause::NoAnswer,
     "the trainer did not answer in time; if it needs longer, raise round.deadline_max_s",
     Hindrance::Trainer},
    {Cause::TrainerExited, "the trainer ended with exit code #", Hindrance::Trainer},
    {Cause::TrainerKilled, "the trainer ended with signal #", Hindrance::Trainer},
    {Cause::TrainerExitedTooOften, "the trainer failed # times in a row, with exit code #",
     Hindrance::Trainer},
    {Cause::TrainerKilledTooOften, "the trainer failed # times in a row, with signal #",
     Hindrance::Trainer},
    {Cause::TooManyColumns, "the data have more columns or words than a message holds"},
    {Cause::OtherColumns, ""},
    {Cause::WrongHeaderLength, ""},
    {Cause::Diverged, ""},
});

constexpr bool has_row_for_each_cause() {
  for (std::size_t i = 0; i < kCauseRows.size(); ++i)
    if (kCauseRows[i].cause != static_cast<Cause>(i)) return false;
  return kCauseRows.size() == static_cast<std::size_t>(Cause::Count);
}
static_assert(has_row_for_each_cause(), "each Cause needs a row, in the order of the enumeration");

const CauseRow& row_of(Cause cause) {
  return kCauseRows.at(static_cast<std::size_t>(cause));
}

Reason reason_of(const Error& error) {
  if (const CauseRow& row = row_of(error.cause); !row.phrase.empty())
    return {row.hindrance, std::string(row.phrase)};
  switch (error.kind) {
    case ErrorKind::Malformed: return {Hindrance::Other, "a data file is malformed"};
    case ErrorKind::Mismatch: return {Hindrance::Other, "the data do not fit the job"};
    case ErrorKind::Missing: return {Hindrance::MissingFile, "a data file is missing"};
    case ErrorKind::Denied: return {Hindrance::Other, "the agent may not read its data"};
    case ErrorKind::Full: return {Hindrance::Other, "there is no room for the data"};
    case ErrorKind::Corrupt:
    case ErrorKind::Unavailable: break;
  }
  return {Hindrance::Other, "the data cannot be read"};
}

/// Such as "line 7, column 2: ". The name of the file stays on the board.
std::string public_place(const FilePlace& place) {
  if (place.line == 0) return "";
  return "line " + std::to_string(place.line) +
         (place.column > 0 ? ", column " + std::to_string(place.column) : "") + ": ";
}

}  // namespace

Disclosure::Disclosure(const Welcome& welcome)
    : begun_(welcome.begun),
      moments_(!welcome.begun && !welcome.omit_moments),
      scales_targets_(!welcome.normalisation.target_mean.empty()) {}

Status Disclosure::fill(const Job& job, const DataSummary& exact, Hello& hello) const {
  if (job.privacy.enabled()) {
    hello.ready = true;
    return {};
  }
  if (!begun_ && is_free_text(exact.classes.size(), exact.samples))
    return make_error(ErrorKind::Mismatch,
                      "nearly every sample has a different label (" +
                          std::to_string(exact.classes.size()) + " labels, " +
                          std::to_string(exact.samples) +
                          " samples), and data.classes = \"gather\" would send all these labels to "
                          "the coordinator",
                      "correct data.label in the job, or list the classes in data.classes",
                      Cause::LabelsAreFreeText);
  hello.ready = true;
  hello.late = begun_;
  // Fields are copied one by one, so that a new one stays on the board until it is added here.
  DataSummary& sent = hello.data;
  sent.samples = exact.samples;
  sent.columns = exact.columns;
  sent.lines_left_out = exact.lines_left_out;
  sent.slow_rows = exact.slow_rows;
  sent.has_unreadable_times = exact.has_unreadable_times;
  sent.left_out_percent = exact.left_out_percent;
  if (!begun_) sent.often_empty = exact.often_empty;
  sent.row_interval_ms = exact.row_interval_ms;
  if (job.evaluate.holdout && exact.held_out)
    sent.held_out = *exact.held_out < kGroupMin ? 0 : *exact.held_out;
  sent.only_recall = job.evaluate.holdout && exact.only_recall;
  if (!begun_) sent.classes = exact.classes;
  // Targets are only normalised if features are.
  if (moments_ && !exact.mean.empty()) {
    DataSummary coarse = rounded(exact);
    sent.mean = std::move(coarse.mean);
    sent.variance = std::move(coarse.variance);
    sent.directions = std::move(coarse.directions);
    if (exact.samples >= kGroupMin && sent.mean.size() <= kMagnitudesMax / 2)
      sent.empty_tenths = std::move(coarse.empty_tenths);
    if (coarse.magnitude.size() <= kMagnitudesMax) sent.magnitude = std::move(coarse.magnitude);
    sent.target_mean = std::move(coarse.target_mean);
    sent.target_variance = std::move(coarse.target_variance);
    sent.target_magnitude = std::move(coarse.target_magnitude);
    return {};
  }
  sent.mean = sent.variance = unknown_moments(exact.mean.size());
  if (scales_targets_ || !exact.mean.empty())
    sent.target_mean = sent.target_variance = unknown_moments(exact.target_mean.size());
  return {};
}

bool uses_estimates(const Job& job) {
  return job.rate.controller == ControllerKind::Guarded ||
         job.rate.controller == ControllerKind::Paper || vote_rule_type(job).takes_steps;
}

void fill_private_vote(const Contribution& contribution, Vote& vote) {
  vote.epsilon = static_cast<float>(contribution.epsilon.value_or(0));
  if (!contribution.finite) {
    const Cause cause = contribution.cause;
    const bool spent = cause == Cause::RunBudgetSpent || cause == Cause::BoardBudgetSpent;
    // The ledger may be repaired while the round is open.
    return fill_abstention(spent ? Abstention::BudgetSpent : Abstention::Paused,
                           public_trainer_problem({cause, contribution.reason}), vote);
  }
  vote.local = static_cast<float>(contribution.local);
  vote.overflows = contribution.overflows;
  vote.pattern = contribution.pattern;
  vote.signs = contribution.signs.signs.bytes();
}

void fill_abstention(Abstention abstention, Reason reason, Vote& vote) {
  vote.abstention = abstention;
  vote.hindrance = reason.hindrance;
  vote.reason = std::move(reason.text);
}

Reason public_data_error(const Error& error) {
  Reason reason = reason_of(error);
  reason.text = public_place(error.place) + reason.text +
                (error.column.empty() ? kSeeLog : ": " + quoted_text(error.column));
  return reason;
}

Reason public_trainer_problem(const TrainerProblem& problem) {
  const CauseRow& row = row_of(problem.cause);
  std::string text;
  std::size_t next = 0;
  for (const char c : row.phrase)
    text += c == '#' ? std::to_string(problem.numbers.at(next++)) : std::string(1, c);
  if (text.empty()) return {Hindrance::Trainer, std::string("the trainer failed") + kSeeLog};
  const bool log_has_more = problem.text.size() > text.size();
  return {row.hindrance, log_has_more ? text + kSeeLog : text};
}

bool is_independent_of_samples(const Error& error) {
  if (error.cause != Cause::None) return row_of(error.cause).independent_of_samples;
  return error.kind == ErrorKind::Missing || error.kind == ErrorKind::Denied;
}

}  // namespace signet

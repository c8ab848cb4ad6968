#include "agent/session/disclosure.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <span>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"

namespace signet {

namespace {

// More would not fit into a header beside their moments.
constexpr std::size_t kMagnitudesMax = 235'000;

/// Counts three quarters of the samples, which are drawn again whenever the data change. Unlike
/// rounded counts, these remain a random sample for the coordinator's test of equal distributions.
std::vector<std::uint32_t> sampled_class_counts(const DataSummary& exact) {
  std::vector<std::uint32_t> counts(exact.class_samples.size());
  if (exact.samples < kGroupMin) return counts;
  Rng rng(mix(exact.labels_digest, digest(std::as_bytes(std::span(exact.mean)))));
  for (std::size_t c = 0; c < counts.size(); ++c)
    for (std::uint32_t i = 0; i < exact.class_samples[c]; ++i)
      if (rng.below(4) != 0) ++counts[c];
  return counts;
}

/// The length of the counts would tell the highest label. One count stays, because none at all
/// means that the data have no labels.
void trim_counts(std::vector<std::uint32_t>& counts) {
  while (counts.size() > 1 && counts.back() == 0) counts.pop_back();
}

/// Coordinators check the number of entries.
std::vector<double> unknown_moments(std::size_t entries) {
  std::vector<double> moments(entries, std::numeric_limits<double>::quiet_NaN());
  return moments;
}

constexpr const char* kSeeLog = "; see the board's log";

struct Phrase {
  std::string_view found, sent;
};
/// The first row whose words are in the message of a reader gives the cause.
constexpr auto kDataCauses = std::to_array<Phrase>({
    {"data.path: is not set", "data.path is not set"},
    {"trainer.socket:", "trainer.socket is not set, or cannot be opened"},
    {"a label of its own", "nearly every sample has a label of its own"},
    {"a word of its own", "nearly every sample has a word of its own in a column"},
    {"no sample has a class of the run", "no sample has a class of the run"},
    {"is not a number from", "a label is none of the job's classes"},
    {"is not a number", "a value is not a number"},
    {"is not finite", "a value is not finite"},
    {"is missing", "a value is missing"},
    {"none of the job's classes", "a label is none of the job's classes"},
    {"number the classes from 0", "a label is none of the job's classes"},
    {"not in the header", "a column of the job is not in the header"},
    {"a header line", "the header is missing"},
    {"truncated", "a file is truncated"},
    {"damaged", "a file is damaged"},
    {"no samples", "there are no samples"},
    {"model.input", "the samples do not fit model.input"},
    {"of that shape", "the samples do not fit model.input"},
});

std::string_view cause_of(const Error& error) {
  for (const Phrase& cause : kDataCauses)
    if (error.message.find(cause.found) != std::string::npos) return cause.sent;
  switch (error.kind) {
    case ErrorKind::Malformed: return "a data file is malformed";
    case ErrorKind::Mismatch: return "the data do not fit the job";
    case ErrorKind::Missing: return "a data file is missing";
    case ErrorKind::Denied: return "the agent may not read its data";
    case ErrorKind::Full: return "there is no room for the data";
    case ErrorKind::Corrupt:
    case ErrorKind::Unavailable: break;
  }
  return "the data cannot be read";
}

/// The beginning of `text` if it equals `pattern`, in which '#' stands for a whole number.
std::optional<std::string_view> match_start(std::string_view pattern, std::string_view text) {
  std::size_t at = 0;
  for (const char wanted : pattern) {
    const std::size_t from = at;
    if (wanted == '#')
      at = std::min(text.find_first_not_of("0123456789", at), text.size());
    else if (at < text.size() && text[at] == wanted)
      ++at;
    if (at == from) return std::nullopt;
  }
  return text.substr(0, at);
}

/// "line 7, column 2: " for "FILE:7: column 2 ...". Ignores all from the first quotation on.
std::string place_in(std::string_view message) {
  message = message.substr(0, message.find_first_of("'\""));
  for (; !message.empty(); message.remove_prefix(1)) {
    const auto line = match_start(":#: ", message);
    if (!line) continue;
    const auto column = match_start("column #", message.substr(line->size()));
    return "line " + std::string(line->substr(1, line->size() - 3)) +
           (column ? ", " + std::string(*column) : "") + ": ";
  }
  return "";
}

/// Beginnings of problems. The agent writes them; a trainer's own words can only follow.
constexpr auto kTrainerProblems = std::to_array<std::string_view>({
    "loss or gradient is not finite",
    "loss or gradient of the trainer is not finite",
    "the data cannot be read",
    "the privacy budget of this run is spent",
    "the privacy budget of this board is spent",
    "the privacy ledger is damaged",
    "the privacy ledger cannot be read",
    "the privacy ledger cannot be saved",
    "no trainer is connected",
    "a trainer was refused: the trainer's model has # parameters, the job's #",
    "a trainer was refused: the trainer has no samples",
    "a trainer was refused",
    "the trainer has no gradient",
    "the trainer closed the connection",
    "the trainer did not answer in time",
    "the trainer sent # bytes of gradient; # parameters are #",
    "the trainer ended with exit code #",
    "the trainer ended with signal #",
    "the trainer failed # times in a row, with exit code #",
    "the trainer failed # times in a row, with signal #",
});

}  // namespace

Disclosure::Disclosure(const Welcome& welcome)
    : begun_(welcome.begun),
      moments_(!welcome.begun && !welcome.omit_moments),
      class_samples_(!welcome.begun && !welcome.omit_class_samples),
      scales_targets_(!welcome.normalisation.target_mean.empty()) {}

Status Disclosure::fill(const Job& job, const DataSummary& exact, Hello& hello) const {
  if (job.privacy.enabled()) {
    hello.ready = true;
    return {};
  }
  if (!begun_ && is_free_text(exact.classes.size(), exact.samples))
    return Error{ErrorKind::Mismatch,
                 "nearly every sample has a label of its own (" +
                     std::to_string(exact.classes.size()) + " labels, " +
                     std::to_string(exact.samples) +
                     " samples), and \"gather\" would send them all; correct data.label in the "
                     "job, or list the classes in data.classes"};
  hello.ready = true;
  hello.late = begun_;
  // Fields are copied one by one, so that a new one stays on the board until it is added here.
  DataSummary& sent = hello.data;
  sent.samples = exact.samples;
  sent.columns = exact.columns;
  sent.lines_left_out = exact.lines_left_out;
  if (job.evaluate.holdout && exact.held_out)
    sent.held_out = *exact.held_out < kGroupMin ? 0 : *exact.held_out;
  if (!begun_) sent.classes = exact.classes;
  if (class_samples_) sent.class_samples = sampled_class_counts(exact);
  trim_counts(sent.class_samples);
  // Targets are only normalised if features are.
  if (moments_ && !exact.mean.empty()) {
    DataSummary coarse = rounded(exact);
    sent.mean = std::move(coarse.mean);
    sent.variance = std::move(coarse.variance);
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
         job.rate.controller == ControllerKind::Paper || vote_plan(job).local_steps > 1;
}

void fill_private_vote(const Contribution& contribution, Vote& vote) {
  vote.epsilon = static_cast<float>(contribution.epsilon.value_or(0));
  if (!contribution.finite) {
    // The ledger may be repaired while the round is open.
    vote.abstention = contribution.budget_spent ? Abstention::BudgetSpent : Abstention::Paused;
    vote.reason = public_trainer_problem(contribution.reason);
    return;
  }
  vote.local = static_cast<float>(contribution.local);
  vote.overflows = contribution.overflows;
  vote.pattern = contribution.pattern;
  vote.signs = contribution.signs.signs.bytes();
}

std::string public_data_error(const Error& error) {
  return place_in(error.message) + std::string(cause_of(error)) + kSeeLog;
}

std::string public_trainer_problem(std::string_view problem) {
  for (const std::string_view pattern : kTrainerProblems)
    if (const auto known = match_start(pattern, problem))
      return std::string(*known) + (known->size() < problem.size() ? kSeeLog : "");
  return std::string("the trainer failed") + kSeeLog;
}

}  // namespace signet

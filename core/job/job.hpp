// A job says what a fleet trains: the data, the model, the voting rule and the end. A run is one
// training of a job, and saves it as a canonical text. A key "follows" if the job file omits it: a
// new run then gets today's default, and a saved run keeps the value that it began with.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/data/settings/spec.hpp"
#include "core/data/summary.hpp"
#include "core/model/spec.hpp"
#include "core/optim/rate_spec.hpp"
#include "core/signs/zero_rule.hpp"
#include "core/vote/tie_rule.hpp"

namespace signet {

enum class Normalise {
  None,
  All,
  Feature,
  Board,   ///< like the default of the others, but by each board's own figures
  Whiten,  ///< like that default, and then core/data/whitening.hpp
  Level,   ///< each board subtracts its own level; see core/data/levels.hpp
};
enum class Distribution {
  Equal,  ///< all agents have samples of the same population
  Auto,   ///< the run finds out: see core/job/vote_method.hpp
};
enum class Durability { Round, Snapshot };
enum class VoteWeights {
  Equal,     ///< all votes count equally
  Mismatch,  ///< learned from mismatches: see core/vote/voter_trust.hpp
};

enum class FeedbackKind {
  None,     ///< a majority forgets how clearly it was won
  Carry,    ///< agents carry over what their signs leave out: core/rules/carry.cpp
  Rotated,  ///< the same with local steps and rotated signs: core/rules/rotated.cpp
};
/// The values of vote.feedback, in the order of FeedbackKind.
inline constexpr std::array kFeedbackWords{"none", "carry", "rotated"};

/// How an agent computes its vote.
struct TrainingSpec {
  std::size_t batch = 64;         ///< samples per agent and round
  std::size_t micro_batches = 4;  ///< parts of the batch, to estimate the error of signs; >= 2
  double momentum = 0.9;          ///< Signum's beta in [0, 1)
  ZeroRule zero = ZeroRule::Random;
  std::optional<std::size_t> local_steps;  ///< see vote_method()
  std::optional<double> local_rate;        ///< of local layers; the default is kLocalRate
  bool balance_classes = false;            ///< see balancing_offsets()
  std::optional<double> weight_decay;      ///< see core/rules/weight_decay.hpp
  bool adapt = false;                      ///< see agent/trainer/adaptation.hpp

  bool operator==(const TrainingSpec&) const = default;
};

inline constexpr double kLocalRate = 0.02;

/// Limit of features with their own mean and variance (Normalise::Feature), because each agent
/// sends them in one message.
inline constexpr std::size_t kOwnStatisticsMax = 250'000;

/// Limit of agents in a run; equal to kMembersMax of coordinator/roster.
inline constexpr std::size_t kAgentsMax = 65'535;

/// At the end of a run, the coordinator waits so long for the goodbyes of agents, and up to
/// RoundSpec::deadline_max for those that are busy.
inline constexpr Duration kGoodbyeWaitMin = std::chrono::seconds(10);

struct RoundSpec {
  std::size_t agents = 4;  ///< agents that must have joined before the first round
  std::size_t quorum = 1;  ///< minimum number of votes to close a round at its deadline
  Duration deadline_min = std::chrono::seconds(2);  ///< limits of the adaptive deadline
  Duration deadline_max = std::chrono::seconds(120);
  Duration heartbeat = std::chrono::seconds(1);
  Duration silence = std::chrono::seconds(10);  ///< without a message for so long, an agent is lost
  Duration rejoin = std::chrono::seconds(30);   ///< wait for known agents after a restart
  Duration wait = std::chrono::minutes(5);      ///< for absent boards, under `serve`
  std::optional<double> retrain_share =
      {};                        ///< of the job's boards, which suffices for a retraining
  bool offer_needs_all = false;  ///< a retraining without one of the job's boards is withheld
  std::optional<double> withhold_days = {};  ///< for so long at most

  bool operator==(const RoundSpec&) const = default;
};

struct StopSpec {
  std::uint64_t rounds = 1000;
  std::optional<double> target_accuracy;  ///< test accuracy in [0, 1]
  std::optional<std::uint64_t> patience;  ///< evaluations without an improvement
  std::optional<Duration> wall_time;      ///< of training time, over all restarts
  bool early = false;                     ///< see EarlyEnd

  bool operator==(const StopSpec&) const = default;
};

struct StateSpec {
  std::uint64_t snapshot_every = 100;  ///< rounds
  Durability durability = Durability::Round;

  bool operator==(const StateSpec&) const = default;
};

struct EvaluateSpec {
  std::uint64_t every = 50;            ///< rounds; 0: only at the end
  std::optional<double> holdout = {};  ///< share of each board's samples that is not trained on

  bool operator==(const EvaluateSpec&) const = default;
};

struct AlarmSpec {
  /// The share of normal samples that an anomaly model may flag; none: its user's default.
  std::optional<double> false_alarms = {};
  /// A row is a fault if all faults together are so probable; none: if a fault is the likeliest.
  std::optional<double> probability = {};

  bool operator==(const AlarmSpec&) const = default;
};

/// The values that a column can be expected to have.
struct ColumnRange {
  std::string column;  ///< "": all inputs
  double low = 0, high = 1;

  bool operator==(const ColumnRange&) const = default;
};

/// Differential privacy for each sample of a board (docs/privacy.md).
struct PrivacySpec {
  std::optional<double> epsilon = {};      ///< of the whole run; none: the job is not private
  std::optional<double> delta = {};        ///< see privacy_plan() for both defaults
  std::optional<double> sample_rate = {};  ///< probability of a sample to be in a batch
  std::vector<ColumnRange> ranges = {};    ///< sorted by column

  bool enabled() const { return epsilon.has_value(); }
  bool operator==(const PrivacySpec&) const = default;
};

/// The training job as defined in the job file, equal for all agents.
struct Job {
  std::string name;
  std::uint64_t seed = 1;
  DataSpec data;
  Normalise normalise = Normalise::All;
  /// The job file omits `normalise`. It then depends on the format of the data; a saved run keeps
  /// its initial value.
  bool normalise_follows = false;
  Distribution distribution = Distribution::Equal;
  ModelSpec model;
  /// A safetensors file with the initial layers, relative to the folder of the job file; "": random
  /// initial parameters.
  std::string start;
  TrainingSpec training;
  TieRule tie = TieRule::Random;
  VoteWeights weights = VoteWeights::Equal;
  std::optional<FeedbackKind> feedback;
  /// The job is whitened, and its file omits `training.momentum` or `rate.smoothness`; see
  /// with_short_run_defaults(). The smoothness of an external model follows too; see
  /// VoteMethod::probes(). A saved run keeps its own.
  bool momentum_follows = false, smoothness_follows = false;
  RateSpec rate;
  RoundSpec round;
  StopSpec stop;
  StateSpec state;
  EvaluateSpec evaluate;
  PrivacySpec privacy = {};
  AlarmSpec alarms = {};
  bool continues = false;        ///< a retraining starts from the last good model
  bool orthogonal = false;       ///< vote.outcome; see core/vote/orthogonal.hpp
  bool outcome_follows = false;  ///< see with_outcome_for()
  /// The model is external, and the file omits `training.micro_batches`. A saved run keeps its own.
  bool parts_follow = false;
  /// A stored job whose voting rule no longer exists; see core/job/retired_keys.hpp. Its other keys
  /// still describe its data and model.
  bool has_retired_rule = false;
  std::vector<std::string> ignored_keys = {};  ///< retired ones, whose values had no effect
};

/// `job` for continuing the run of `saved`. Omitted keys whose default depends on the version or on
/// the number of rounds keep the values of the run.
Job continued(Job job, const Job& saved);

/// The time that a board may take to evaluate a model on `held_out` samples: round.deadline_max_s.
/// A trainer gets that for each batch, but for 100 at most, because a board may claim any number.
Duration evaluation_deadline(const Job& job, std::uint64_t held_out);

/// `job` with the values that follow from its other keys; see parse_job().
Job derived(Job job);

/// Number of inputs with their own mean and deviation if data.normalise is feature: those of one
/// row if samples are windows.
std::size_t columns_count(const Job& job);
/// Number of means that normalise the inputs: 0, 1, or columns_count().
std::size_t normalised_count(const Job& job);

/// True if each board has its own normalisation, so that a model is only complete on a board.
inline bool normalises_on_boards(const Job& job) {
  return job.normalise == Normalise::Board || job.normalise == Normalise::Level;
}

/// True if the inputs have one unit, as pixels do.
bool has_common_scale(const Job& job);

/// False if boards get the last model of a run, not its best one: with an open horizon, an earlier
/// model may be of other data, and local layers fit only the last one.
bool may_offer_earlier_model(const Job& job);

/// True if all keys are equal. Ignores the line numbers of layers, which only errors use.
bool operator==(const Job& a, const Job& b);

/// Command line options that override keys of the job file.
struct JobOverrides {
  std::optional<std::int64_t> agents, seed, rounds;  ///< round.agents, seed, stop.rounds

  bool operator==(const JobOverrides&) const = default;
};

/// Parses a job file; `file` is only used in errors. Fails with Malformed (invalid syntax, unknown
/// key, wrong type, out of range) or Mismatch (only contradictions between keys). The message has a
/// line "file:line: key: error" for each error.
///
/// Derived values: the local steps and their rate; normalise, if it is omitted; rate.value is 1 for
/// inverse_sqrt; data.input is model.input; model.outputs is data.classes, the number of
/// data.targets, or, for a reconstruction, the size of the input.
Result<Job> parse_job(std::string_view text, const std::string& file);
/// The same for a job that was saved with a run or a model. It may have a retired rule.
Result<Job> parse_stored_job(std::string_view text, const std::string& file);

/// Checks each override with the limits of its key. Fails with Malformed and a line "--agents:
/// error" for each error.
Status check_overrides(const JobOverrides& overrides);

/// Reads and parses a job file. Fails like read_file(), parse_job() and with_overrides().
Result<Job> load_job(const std::string& file, const JobOverrides& overrides,
                     const ReadFile& read_file);
/// The same for the job file of an earlier run. It may have a retired rule.
Result<Job> load_stored_job(const std::string& file, const JobOverrides& overrides,
                            const ReadFile& read_file);

/// Fails with Mismatch when there is no test data, no board holds out samples, and a stop condition
/// of the job needs one of both; and when there is test data for a model with local layers.
Status check_test_data(const Job& job, bool has_test_data);

/// Applies overrides to `job`. Fails like check_overrides(), and with Mismatch if an override
/// contradicts a key of the job.
Result<Job> with_overrides(const Job& job, const JobOverrides& overrides);

/// The complete job as lines "key = value" in a fixed order. The coordinator saves it,
/// and compares it after a restart. parse_job() gives an equal job.
std::string canonical_text(const Job& job);
/// The same with only the keys that agents receive for a run, and with an offered model.
std::string canonical_text_for_run(const Job& job);
std::string canonical_text_for_offer(const Job& job);

/// Names of the keys whose values differ, to detect that the job of a saved run was edited. Without
/// keys that may change between restarts (stop.*, evaluate.*, state.*, and the times of round.*).
std::vector<std::string> changed_keys(const Job& saved, const Job& now);

/// A commented job file with all keys, their units, limits and defaults.
std::string sample_job();

/// The keys of the job file and of its layers as Markdown tables for docs/configuration.md.
std::string job_key_markdown();
std::string layer_markdown();

}  // namespace signet

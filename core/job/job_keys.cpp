#include "core/job/job_keys.hpp"

#include <string>
#include <utility>

#include "core/config/rules.hpp"
#include "core/job/data_keys.hpp"
#include "core/job/external_model.hpp"
#include "core/job/layers.hpp"
#include "core/job/privacy_keys.hpp"
#include "core/optim/sign_statistics.hpp"

namespace signet {

namespace job_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;
using Keys = config::KeyTable<Job>;

void add_top(Keys& keys) {
  keys.text({"name", "Name of the run and of its state file.", "\"fashion-mlp\""},
            config::name_rule(), [](auto& job) -> auto& { return job.name; })
      .required = true;
  keys.integer(
      {"seed",
       "Random seed for the initial parameters, the order of samples, and breaking tied votes."},
      {}, [](auto& job) -> auto& { return job.seed; });
}

KeyInfo input_info() {
  KeyInfo info{"model.input",
               "Shape of one sample: [features], [channels, length] or [channels, height, width].",
               "[1, 28, 28]"};
  info.type = "list of integers";
  info.allowed = "1 to 3 sizes, each 1 to 65536 values";
  info.unit = "values";
  info.default_text = "taken from the boards' samples";
  return info;
}

void read_input(Job& job, const Value& value, const Place& place) {
  constexpr std::uint64_t values_max = std::uint64_t{1} << 24;  // 64 MiB per sample
  const auto sizes = config::read_integers(value, {1, 65536, "values"}, place);
  if (!sizes) return;
  if (sizes->empty() || sizes->size() > 3)
    return place.refuse("has " + std::to_string(sizes->size()) +
                        " sizes; allowed: 1 ([features]), 2 ([channels, length]) or 3 ([channels, "
                        "height, width])");
  std::uint64_t values = 1;
  for (const auto size : *sizes) values *= static_cast<std::uint64_t>(size);
  if (values > values_max)
    return place.refuse("is " + std::to_string(values) + " values in all; allowed: 1 to " +
                        std::to_string(values_max) + " values");
  job.model.input.assign(sizes->begin(), sizes->end());
  // Two sizes are the channels and width of a sample with height 1.
  if (sizes->size() == 2) job.model.input.insert(job.model.input.begin() + 1, 1);
}

std::string input_text(const Job& job) {
  return job.model.input.empty() ? "" : config::toml_sizes(job.model.input);
}

Key<Job> layers_key() {
  KeyInfo info{"model.layers",
               "The layers of the network, from input to output. See docs/configuration.md for the "
               "layer types.",
               "[{ type = \"dense\", units = 10 }]"};
  info.type = "list of layers";
  info.allowed = "1 to 1000 layers";
  info.required = true;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            job.model.layers = read_layers(value, place);
          },
          [](const Job& job) { return layers_text(job.model.layers); },
          [](const Job& job) { return layers_text_long(job.model.layers); }};
}

void add_model(Keys& keys) {
  keys.custom({input_info(), read_input, input_text});
  const auto loss = [](LossKind kind) {
    return std::pair(std::string(loss_kind_name(kind)), kind);
  };
  keys.word<LossKind>(
      {"model.loss",
       "Loss function. \"softmax_cross_entropy\" is for classification. \"mean_squared_error\" "
       "predicts the mean of the targets, and \"mean_absolute_error\" predicts their median. "
       "\"reconstruction\" is the squared error between the input and the model's reconstruction "
       "of it."},
      {loss(LossKind::SoftmaxCrossEntropy), loss(LossKind::MeanSquaredError),
       loss(LossKind::MeanAbsoluteError), loss(LossKind::Reconstruction)},
      [](auto& job) -> auto& { return job.model.loss; });
  keys.custom(layers_key());
  add_external_keys(keys);
  keys.text(
      {.path = "model.start",
       .description =
           "Model file (.safetensors) that the run starts from, relative to the job file. Each "
           "layer of the job is loaded from a layer of the same shape in this file, preferably one "
           "with the same name (docs/model.md). Layers without a match are initialised at random.",
       .example = "\"last-month.safetensors\"",
       .omit_default = true,
       .to_agents = config::ToAgents::WithModels},
      config::path_rule(), [](auto& job) -> auto& { return job.start; });
  keys.word<bool>(
          {.path = "model.retrain",
           .description = "With \"continue\", `signet start` trains the job's last good model "
                          "further, for a tenth of the rounds (docs/runs.md).",
           .example = "\"continue\"",
           .default_text = "\"fresh\"",
           .omit_default = true,
           .to_agents = config::ToAgents::Never},
          {{"fresh", false}, {"continue", true}}, [](auto& job) -> auto& { return job.continues; })
      .may_change = true;
  add_data_keys(keys, "model");
}

KeyInfo research(KeyInfo info) {
  info.research = true;
  return info;
}

void add_local(Keys& keys) {
  keys.integer(
      research({.path = "training.local_steps",
                .description =
                    "Local steps per round, for vote.feedback = \"rotated\": each agent takes that "
                    "many steps on separate batches, and votes on the resulting change.",
                .example = "10",
                .default_text = "10 with vote.feedback = \"rotated\", otherwise 1"}),
      {1, 10000, "steps"}, [](auto& job) -> auto& { return job.training.local_steps; });
  keys.number(research({.path = "training.local_rate",
                        .description = "Learning rate of the layers with trainable = \"local\".",
                        .example = "0.02",
                        .default_text = "0.02"}),
              {0, 1000, "", true}, [](auto& job) -> auto& { return job.training.local_rate; });
}

/// None is not written, because data.distribution = "equal" says the same.
Key<Job> feedback_key() {
  static const std::vector<std::string> words(kFeedbackWords.begin(), kFeedbackWords.end());
  KeyInfo info{
      "vote.feedback",
      "\"rotated\" is the voting rule for slow links: boards take local steps between votes, so a "
      "quarter of stop.rounds is usually enough (docs/init.md). With \"carry\", each agent "
      "adds the rounding error of its vote to later rounds from the start. With \"none\", it never "
      "does.",
      "\"rotated\""};
  info.default_text = "follows from data.distribution";
  info.type = "word";
  info.allowed = config::join(words);
  return {research(info),
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, words, place))
              job.feedback = static_cast<FeedbackKind>(*word);
          },
          [](const Job& job) {
            const auto word = static_cast<std::size_t>(job.feedback.value_or(FeedbackKind::None));
            return word > 0 ? config::toml_text(words[word]) : std::string();
          }};
}

void add_training(Keys& keys) {
  keys.integer({"training.batch", "Batch size: samples per agent and vote."}, {1, 65536, "samples"},
               [](auto& job) -> auto& { return job.training.batch; });
  keys.integer(
      research({.path = "training.micro_batches",
                .description = "Number of micro-batches per batch, used to estimate how often a "
                               "sign is wrong. For an external model, the default is 2.",
                .example = "4",
                .unset_in_sample = true}),
      {2, kMicroBatchesMax, "parts"},
      [](auto& job) -> auto& { return job.training.micro_batches; });
  keys.word<bool>(
      {.path = "training.balance_classes",
       .description = "Favour rare classes: the model then detects them more often, but gives more "
                      "false alarms.",
       .example = "\"yes\"",
       .default_text = "\"no\"",
       .omit_default = true},
      {{"no", false}, {"yes", true}},
      [](auto& job) -> auto& { return job.training.balance_classes; });
  keys.word<bool>(
      {.path = "training.adapt",
       .description = "Each board trains a copy of the shared model on its own samples, and keeps "
                      "that copy as its model (docs/init.md).",
       .example = "\"yes\"",
       .default_text = "\"no\"",
       .omit_default = true,
       .to_agents = config::ToAgents::WithModels},
      {{"no", false}, {"yes", true}}, [](auto& job) -> auto& { return job.training.adapt; });
  keys.number(
      research({"training.momentum",
                "Weight of earlier gradients in a vote; not used by rotated votes. A whitened "
                "run of under 200 rounds has a lower default (docs/voting.md)."}),
      {0, 1, "", false, true}, [](auto& job) -> auto& { return job.training.momentum; });
  keys.word<ZeroRule>(research({"training.zero", "How to vote when a gradient is exactly 0."}),
                      {{"random", ZeroRule::Random}, {"abstain", ZeroRule::Abstain}},
                      [](auto& job) -> auto& { return job.training.zero; });
  keys.number(
      {.path = "training.weight_decay",
       .description = "Weight decay (L2): each agent adds the parameters, multiplied by this "
                      "factor, to its gradient.",
       .example = "0.0001",
       .default_text = "3 / (number of samples on all boards), at most 0.001. This default is "
                       "doubled if the model has a layer of type \"ramps\". It is at least 0.0001 "
                       "if rate.horizon is \"open\". The default is 0 if "
                       "model.start is set, or if data.distribution is not \"auto\" and "
                       "vote.feedback is not \"rotated\""},
      {0, 1, ""}, [](auto& job) -> auto& { return job.training.weight_decay; });
  add_local(keys);
  keys.word<TieRule>(
      research({"vote.tie",
                "Result of a tied vote. \"random\": use a random sign; \"hold\": leave the "
                "parameter unchanged; \"previous\": use the previous sign."}),
      {{"random", TieRule::Random}, {"hold", TieRule::Hold}, {"previous", TieRule::Previous}},
      [](auto& job) -> auto& { return job.tie; });
  keys.word<VoteWeights>(
      research({"vote.weights",
                "How votes are weighted. \"equal\": all agents have the same weight. \"mismatch\": "
                "each agent is weighted by its reliability, estimated from how often it disagrees "
                "with the others; if an agent is mostly wrong, its votes are inverted."}),
      {{"equal", VoteWeights::Equal}, {"mismatch", VoteWeights::Mismatch}},
      [](auto& job) -> auto& { return job.weights; });
  keys.custom(feedback_key());
  keys.word<bool>(
      research(
          {.path = "vote.outcome",
           .description =
               "With \"orthogonal\", the coordinator orthogonalises the votes on each weight "
               "matrix "
               "before it takes their signs (docs/voting.md). \"plain\" turns that off.",
           .example = "\"plain\"",
           .default_text =
               "\"orthogonal\" for rotated votes and most external models, otherwise \"plain\"",
           .omit_default = true,
           .to_agents = config::ToAgents::Never}),
      {{"plain", false}, {"orthogonal", true}}, [](auto& job) -> auto& { return job.orthogonal; });
}

Key<Job> smoothness_key() {
  static const config::NumberRange range{0, 1e18, "", true};
  KeyInfo info{"rate.smoothness",
               "Smoothness constant L in the learning rate equation (docs/voting.md), used if "
               "rate.controller is \"guarded\" or \"paper\". Give a number, \"dimension\" (L is "
               "the number of parameters) or \"secant\" (the agents measure L). A whitened run of "
               "under 200 rounds has a lower default, and an external model has \"secant\"."};
  info.type = "number or word";
  info.allowed = config::allowed_text(range) + ", or dimension or secant";
  return {research(info),
          [](Job& job, const Value& value, const Place& place) {
            if (std::holds_alternative<std::string>(value.data)) {
              const std::vector<std::string> words = {"dimension", "secant"};
              if (const auto word = config::read_word(value, words, place, "a number"))
                job.rate.smoothness = *word == 0 ? Smoothness(ByDimension{}) : BySecant{};
            } else if (const auto number = config::read_number(value, range, place)) {
              job.rate.smoothness = *number;
            }
          },
          [](const Job& job) {
            if (const auto* number = std::get_if<double>(&job.rate.smoothness))
              return config::toml_number(*number);
            const bool secant = std::holds_alternative<BySecant>(job.rate.smoothness);
            return config::toml_text(secant ? "secant" : "dimension");
          }};
}

void add_rate(Keys& keys) {
  keys.word<ControllerKind>(
      research({"rate.controller",
                "How the learning rate is chosen. \"guarded\": computed by the equation in "
                "docs/voting.md, with a safeguard; \"paper\": computed by that equation alone; "
                "\"fixed\": always rate.value; \"inverse_sqrt\": rate.value / sqrt(stop.rounds), "
                "as in Theorem 1 of the paper (docs/results.md); \"cosine\": cosine decay from "
                "rate.value to 0."}),
      {{"guarded", ControllerKind::Guarded},
       {"paper", ControllerKind::Paper},
       {"fixed", ControllerKind::Fixed},
       {"inverse_sqrt", ControllerKind::InverseSqrt},
       {"cosine", ControllerKind::Cosine}},
      [](auto& job) -> auto& { return job.rate.controller; });
  keys.number(research({.path = "rate.value",
                        .description =
                            "Learning rate. Required if rate.controller is \"fixed\" or \"cosine\" "
                            "(where it is the initial rate). With \"inverse_sqrt\", the rate is "
                            "rate.value / sqrt(stop.rounds), and rate.value defaults to 1.",
                        .example = "0.0003",
                        .omit_default = true}),
              {1e-12, 1000, ""}, [](auto& job) -> auto& { return job.rate.value; });
  keys.custom(smoothness_key());
  keys.word<Statistic>(
      research({"rate.statistic",
                "How agents estimate the sum S_k in the learning rate equation (docs/voting.md). "
                "\"local\": the paper's estimator, which tends to overestimate; \"cross\": an "
                "unbiased estimator."}),
      {{"local", Statistic::Local}, {"cross", Statistic::Cross}},
      [](auto& job) -> auto& { return job.rate.statistic; });
  keys.word<Horizon>(
      research({"rate.horizon",
                "Learning rate decay for rate.controller = \"guarded\". With \"rounds\", the rate "
                "decays to 0 at stop.rounds. With \"open\", it decays as 1 / sqrt(round), for runs "
                "that end on another condition."}),
      {{"rounds", Horizon::Rounds}, {"open", Horizon::Open}},
      [](auto& job) -> auto& { return job.rate.horizon; });
}

Key<Job> retrain_share_key() {
  static const config::NumberRange range{0, 1, "", true};
  KeyInfo info{"round.retrain_share",
               "Share of the job's boards that suffices for a retraining, if these are fewer than "
               "round.agents. Not used with --agents. With \"all\", half of them suffice to train, "
               "but only a model of all boards is offered (docs/runs.md).",
               "\"all\""};
  info.type = "number or word";
  info.allowed = config::allowed_text(range) + ", or all";
  info.to_agents = config::ToAgents::Never;
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            const std::vector<std::string> words = {"all"};
            if (!std::holds_alternative<std::string>(value.data)) {
              job.round.retrain_share = config::read_number(value, range, place);
            } else if (config::read_word(value, words, place, "a number")) {
              job.round.retrain_share = 0.5;
              job.round.offer_needs_all = true;
            }
          },
          [](const Job& job) {
            return job.round.offer_needs_all ? config::toml_text("all")
                                             : config::field_text(job.round.retrain_share);
          }};
}

void add_round(Keys& keys) {
  keys.integer({"round.agents", "Number of agents that must join before the first round."},
               {1, kAgentsMax, "agents"}, [](auto& job) -> auto& { return job.round.agents; });
  keys.integer({"round.quorum",
                "Minimum number of votes that a round needs in order to close at its deadline."},
               {1, kAgentsMax, "votes"}, [](auto& job) -> auto& { return job.round.quorum; });
  const auto wait = [&keys](KeyInfo info, const config::NumberRange& range, auto field) {
    keys.number(std::move(info), range, field).may_change = true;
  };
  wait({.path = "round.deadline_min_s",
        .description = "Lower limit of the adaptive deadline of a round. With local steps, the "
                       "default is multiplied by their number, up to round.deadline_max_s.",
        .example = "2",
        .unset_in_sample = true},
       {0.01, 86400, "s"}, [](auto& job) -> auto& { return job.round.deadline_min; });
  wait({"round.deadline_max_s", "Upper limit of the adaptive deadline of a round."},
       {0.01, 86400, "s"}, [](auto& job) -> auto& { return job.round.deadline_max; });
  wait({"round.heartbeat_s", "Interval between heartbeats, with up to 25 % jitter."},
       {0.01, 3600, "s"}, [](auto& job) -> auto& { return job.round.heartbeat; });
  wait({"round.silence_s", "An agent counts as lost if it sends no message for this long."},
       {0.02, 86400, "s"}, [](auto& job) -> auto& { return job.round.silence; });
  wait({"round.rejoin_s",
        "How long a restarted coordinator waits for the run's agents to reconnect."},
       {0, 86400, "s"}, [](auto& job) -> auto& { return job.round.rejoin; });
  wait({.path = "round.wait_s",
        .description =
            "How long a run of `signet-coordinator serve` waits for absent boards and trainers. A "
            "retraining then fails if too few boards are present. With round.retrain_share = "
            "\"all\", its rounds together wait as long again (docs/runs.md).",
        .example = "600",
        .default_text = "300",
        .omit_default = true,
        .to_agents = config::ToAgents::Never},
       {1, 1e9, "s"}, [](auto& job) -> auto& { return job.round.wait; });
  keys.custom(retrain_share_key()).may_change = true;
  wait({.path = "round.withhold_days",
        .description = "With round.retrain_share = \"all\": once runs have been withheld for so "
                       "many days, a run of half of the job's boards is offered too. Without it, "
                       "there is no limit.",
        .example = "7",
        .to_agents = config::ToAgents::Never},
       {0, 100000, "days"}, [](auto& job) -> auto& { return job.round.withhold_days; });
}

void add_stop(Keys& keys) {
  keys.integer({"stop.rounds", "Stop after this number of rounds."}, {1, 1000000000000, "rounds"},
               [](auto& job) -> auto& { return job.stop.rounds; })
      .may_change = true;
  keys.word<bool>(
          {.path = "stop.early",
           .description = "Lower the rate and end the run when the result of evaluate.holdout has "
                          "stopped improving. Not used with --rounds.",
           .example = "\"yes\"",
           .default_text = "\"no\"",
           .omit_default = true,
           .to_agents = config::ToAgents::Never},
          {{"no", false}, {"yes", true}}, [](auto& job) -> auto& { return job.stop.early; })
      .may_change = true;
  keys.number({"stop.target_accuracy", "Stop when the test accuracy reaches this.", "0.9"},
              {0, 1, "", true}, [](auto& job) -> auto& { return job.stop.target_accuracy; })
      .may_change = true;
  keys.integer(
          {"stop.patience",
           "Stop after this number of evaluations without improvement in test accuracy (or in test "
           "loss, if there are no classes).",
           "10"},
          {1, 1000000, "evaluations"}, [](auto& job) -> auto& { return job.stop.patience; })
      .may_change = true;
  keys.number({"stop.wall_time_s",
               "Stop after this much training time, summed across restarts. Time spent waiting for "
               "enough active agents does not count.",
               "3600"},
              {0.001, 1e9, "s"}, [](auto& job) -> auto& { return job.stop.wall_time; })
      .may_change = true;
}

void add_state(Keys& keys) {
  keys.integer({"state.snapshot_every", "Rounds between two saved snapshots of all parameters."},
               {1, 1000000000, "rounds"},
               [](auto& job) -> auto& { return job.state.snapshot_every; })
      .may_change = true;
  keys.word<Durability>(
          {"state.durability",
           "What survives a power cut. \"round\": every completed round; \"snapshot\": only the "
           "last snapshot, but training is faster."},
          {{"round", Durability::Round}, {"snapshot", Durability::Snapshot}},
          [](auto& job) -> auto& { return job.state.durability; })
      .may_change = true;
  keys.integer({"evaluate.every",
                "Rounds between two evaluations on the test data; 0: only at the end."},
               {0, 1000000000, "rounds"}, [](auto& job) -> auto& { return job.evaluate.every; })
      .may_change = true;
  // Must not change during a run, because samples that were used for training cannot evaluate the
  // model.
  keys.number(
      {.path = "evaluate.holdout",
       .description =
           "Fraction of each board's samples that is held out from training to evaluate the model. "
           "The same samples are always held out. Set this key if the coordinator has no test "
           "data.",
       .example = "0.1",
       .to_agents = config::ToAgents::WithModels},
      {0, 0.5, "", true}, [](auto& job) -> auto& { return job.evaluate.holdout; });
}

void add_alarms(Keys& keys) {
  keys.number({.path = "alarms.false_alarms",
               .description =
                   "In an anomaly job, the fraction of normal samples that may count as anomalies. "
                   "It is saved in the model. Without it, the agents report alarms with 0.005, and "
                   "`predict` uses 0.01.",
               .example = "0.001",
               .to_agents = config::ToAgents::WithModels},
              {0, 0.5, "", true}, [](auto& job) -> auto& { return job.alarms.false_alarms; });
  keys.number(
      {.path = "alarms.probability",
       .description = "In a job for faults, a row counts as a fault if the model gives all faults "
                      "together at least this probability. It is saved in the model. Without it, a "
                      "row gets its most probable class.",
       .example = "0.9",
       .to_agents = config::ToAgents::WithModels},
      {0.01, 0.9999, ""}, [](auto& job) -> auto& { return job.alarms.probability; });
}

Keys make_keys() {
  Keys keys(
      "A Signet training job, with every key, its range and its default. The coordinator reads it "
      "and sends it to all agents.",
      "`signet-coordinator sample-job` shows every key",
      {{"", ""},
       {"data", "Format and columns of the data on all boards."},
       {"model", "The network and its loss."},
       {"privacy", "Differential privacy for each sample (docs/privacy.md)."},
       {"round", "Number of agents, quorum and timeouts."},
       {"stop", "Stop conditions; the first one that is met ends the run."},
       {"state", "What the coordinator saves."},
       {"evaluate", "When and on which data the model is evaluated."},
       {"alarms", "When a board reports an alarm (docs/anomalies.md)."},
       {"training", "How an agent computes its vote."},
       {"vote", "How the coordinator counts the votes."},
       {"rate", "The learning rate."}});
  add_top(keys);
  add_data_keys(keys, "data");
  add_model(keys);
  add_training(keys);
  add_privacy_keys(keys);
  add_rate(keys);
  add_round(keys);
  add_stop(keys);
  add_state(keys);
  add_alarms(keys);
  return keys;
}

}  // namespace job_keys_detail

const config::KeyTable<Job>& job_keys() {
  static const config::KeyTable<Job> keys = job_keys_detail::make_keys();
  return keys;
}

}  // namespace signet

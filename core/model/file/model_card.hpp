#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/anomaly/baseline.hpp"
#include "core/data/notes.hpp"
#include "core/data/past_errors.hpp"
#include "core/data/settings/spec.hpp"
#include "core/data/summary.hpp"
#include "core/model/external_tensors.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/model/spec.hpp"

namespace signet {

/// The share of normal samples with a larger reconstruction error than `error`.
struct ErrorQuantile {
  double share_above = 1;  ///< in (0, 1]
  double error = 0;

  bool operator==(const ErrorQuantile&) const = default;
};

/// Smallest and largest value of each feature in known data, in their original units. One entry is
/// used for all features; none: unknown.
struct InputRange {
  std::vector<float> low, high;
  bool is_partial = false;  ///< the normalisation shows that the training had other data, too

  bool operator==(const InputRange&) const = default;
};

/// An entry of a list that has either one value for all inputs, or one for each.
inline float entry_of(const std::vector<float>& values, std::size_t input) {
  return values.size() == 1 ? values[0] : values[input];
}

/// The ends of the range of an input without values. A model file holds only finite numbers.
inline constexpr float kNoLimit = 3e38F;
inline bool has_range(const InputRange& seen, std::size_t input) {
  return !seen.low.empty() && entry_of(seen.low, input) != -kNoLimit;
}

/// The training was (epsilon, delta)-private for each sample.
struct ModelPrivacy {
  double epsilon = 0, delta = 0;

  bool operator==(const ModelPrivacy&) const = default;
};

/// Everything besides the parameters that is needed to use a trained model.
struct ModelCard {
  ModelSpec model;
  DataSpec data;
  /// In the order of the inputs, or of the columns of a window; empty if they have no names.
  std::vector<std::string> feature_names;
  std::vector<std::string> class_names;  ///< in the order of the outputs; empty: no names
  Normalisation normalisation;           ///< of the inputs
  Normalisation target_normalisation;    ///< target = output * deviation + mean; empty: output
  /// Replacements of missing inputs in their original units: one for all, or one for each. Empty:
  /// the mean of the normalisation, or 0 without one.
  std::vector<float> missing;
  InputRange seen;  ///< of the inputs
  RowTraits rows = {};
  bool ignores_gaps = false;  ///< the file is from before its kind of model had dead columns
  std::vector<std::string> often_empty = {};  ///< see Normalisation
  Eras eras = {};                             ///< of the board's log, in a model with its levels
  /// For a reconstruction, in descending order of the shares; empty: unknown.
  std::vector<ErrorQuantile> normal_errors;
  /// Only in a board's own model with running inputs. Its scores replace the errors.
  Baseline baseline = {};
  double holdout = 0;                            ///< of a regression: evaluate.holdout of its job
  std::optional<double> false_alarms = {};       ///< alarms.false_alarms of its job
  std::optional<double> fault_probability = {};  ///< alarms.probability of its job
  /// In a board's own regression: the errors that intervals start from, and for a forecast of
  /// changes the time of the newest true value in its data.
  PastErrors held_out_errors = {};
  std::optional<std::int64_t> trained_until_ms = {};
  /// The times of the oldest and the newest answer in the training data, if they are known.
  std::optional<std::pair<std::int64_t, std::int64_t>> trained_period = {};
  /// For each target: it often rests at 0, and is never predicted below. May be
  /// empty.
  std::vector<bool> rests_at_zero = {};

  std::string job;          ///< name of the training job
  std::string run = {};     ///< 16 hexadecimal digits; empty: not stated
  std::uint64_t round = 0;  ///< rounds of training
  std::string digest;       ///< of the parameters, 16 hexadecimal digits
  /// The layers that each board trains for itself have their initial values: the model cannot be
  /// used, but another training can begin with it.
  bool shared_layers_only = false;
  /// Each board has its own normalisation, and the card has none. shared_layers_only is set, too,
  /// which earlier versions refuse as well.
  bool scales_on_boards = false;
  /// With scales_on_boards: only the levels are a board's own, and the card has the shared scale.
  bool levels_on_boards = false;
  SharedTensors tensors = {};  ///< names and buffers for the file of an external model; may be null
  std::optional<ModelPrivacy> privacy = {};
  /// If a board has adapted the model to its own samples, the digest before that; else empty.
  std::string adapted_from = {};

  bool has_running_inputs() const { return data.series.derive == Derive::Running; }
  bool forecasts_changes() const { return data.series.derive == Derive::Changes; }
  /// True for a model of faults or of anomalies.
  bool has_normal_verdict() const {
    return is_of_faults(data) || model.loss == LossKind::Reconstruction;
  }
  /// True if its columns can be dead; see usual_gaps.hpp. Without a verdict "normal", that needs
  /// the usual gaps of a log.
  bool watches_gaps() const;
  /// The number of errors in an ErrorRow.
  std::size_t errors_count() const;
  std::size_t inputs_count() const;
  /// Number of inputs of one row if samples are windows, else of all inputs.
  std::size_t columns_count() const;
  /// `missing`, or its default if it is empty.
  std::vector<float> missing_values() const;
  /// For each number in data.missing, the value that stands for "missing" in each input. It is NaN
  /// for inputs that are derived from times. The inputs of data.derive have no codes.
  std::vector<std::vector<float>> missing_codes() const;
};

/// The card as metadata: names and numbers as plain text, all else as JSON. docs/formats.md lists
/// the keys.
Metadata to_metadata(const ModelCard& card);

/// A text as JSON writes it, in quotes.
std::string json_text(const std::string& text);

/// True if the file describes the layers of the model; files of signet 0.1.0 do not.
bool describes_model(const Metadata& metadata);

/// Parses the metadata of a card. Ignores unknown keys. If the metadata do not describe the model,
/// `known` is used (from its job), with the normalisation and origin of the metadata. Fails with
/// Malformed, naming the key and the error, or with Mismatch if lists have another length than the
/// inputs or outputs.
Result<ModelCard> card_from_metadata(const Metadata& metadata, const ModelCard* known);

}  // namespace signet

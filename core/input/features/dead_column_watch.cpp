#include "core/input/features/dead_column_watch.hpp"

#include "core/base/text.hpp"
#include "core/data/past_errors.hpp"
#include "core/input/trained_inputs.hpp"

namespace signet {

bool DeadColumnWatch::is_excused(const std::string& feature) const {
  const TrainedInputs& trained = *reading_.options.trained;
  return !trained.watches_gaps ||
         silence_limits(trained.rows.usual, group_key(""), feature).gap == kEndlessGap;
}

void DeadColumnWatch::check(InputRow& row, std::span<const float> values, bool is_new) {
  const TrainedInputs& trained = *reading_.options.trained;
  if (!trained.watches_gaps) return;
  auto group = groups_.find(row.group);
  if (group == groups_.end())
    group = groups_.emplace(row.group, std::vector<State>(columns_.size())).first;
  dead_.clear();
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    // An unknown word is missing too, and other models are meant to treat it as an average one.
    if (columns_[i].feature != columns_[i].name && !has_normal_verdict(reading_.spec)) continue;
    State& state = group->second[i];
    const ColumnSilence& silence = state.silence;
    state.silence.add(values[i]);
    const auto is_dead = [&] {
      return silence.gap >= state.limits.gap || silence.repeat >= state.limits.repeat;
    };
    // A service may get a model with other limits at any row.
    if (silence.gap == kDeadAfterRowsMin || silence.repeat == kFrozenAfterRowsMin || is_dead())
      state.limits = silence_limits(trained.rows.usual, group_key(row.group), columns_[i].feature);
    if (!is_dead() && reading_.options.is_followed) state.is_told = false;
    if (!is_dead() || !is_new || row.is_blank) continue;
    dead_.push_back({columns_[i].name, silence.gap < state.limits.gap});
    if (!std::exchange(state.is_told, true) && !reading_.source.is_history) warn(row, state);
  }
  row.dead_columns = dead_;
}

void DeadColumnWatch::warn(const InputRow& row, const State& state) {
  const DataSpec& spec = reading_.spec;
  const bool is_frozen = dead_.back().is_frozen;
  const std::string normal = spec.normal_class.empty() ? "normal" : spec.normal_class;
  reading_.warn(
      "column " + quoted_text(dead_.back().name) +
      (row.group.empty() ? "" : " of " + quoted_text(row.group)) +
      (is_frozen ? " has had the same value for " : " has had no value for ") +
      counted(is_frozen ? state.limits.repeat : state.limits.gap, "row") + " or more, so no row " +
      (has_normal_verdict(spec) ? "is called " + normal : "gets an answer that depends on it") +
      (is_frozen ? " until it changes; check the sensor"
                 : " until it has one again; check the sensor and the column name"));
}

}  // namespace signet

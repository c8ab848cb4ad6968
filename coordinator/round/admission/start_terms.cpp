#include "coordinator/round/admission/start_terms.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

#include "core/data/names.hpp"

namespace signet {

namespace {

constexpr float kDeviationsMax = 10;

struct Scale {
  float mean = 0, deviation = 1;
};

Scale scale_at(const std::vector<float>& mean, const std::vector<float>& deviation, std::size_t i) {
  if (mean.empty()) return {};
  return mean.size() == 1 ? Scale{mean[0], deviation[0]} : Scale{mean[i], deviation[i]};
}

/// Returns for each column whether the file has it. Without names, they are taken to be the same.
std::vector<bool> keep_column_order(const std::vector<std::string>& of_file, Normalisation& run) {
  if (of_file.size() != run.columns.size()) return {};
  std::vector<std::string> spelled = of_file;
  spell_as(run.columns, spelled);
  const Normalisation before = run;
  std::vector<bool> known;
  for (const std::size_t from : order_like(spelled, before.columns)) {
    const std::size_t to = known.size();
    run.columns[to] = before.columns[from];
    known.push_back(run.columns[to] == spelled[to]);
    if (run.mean.size() != run.columns.size()) continue;
    run.mean[to] = before.mean[from];
    run.deviation[to] = before.deviation[from];
  }
  return known;
}

/// Replaces the scales of `kept` entries by those of the file; all if `kept` is empty.
void keep_scales(const std::vector<bool>& kept, const std::vector<float>& file_mean,
                 const std::vector<float>& file_deviation, std::vector<float>& mean,
                 std::vector<float>& deviation) {
  if (std::ranges::count(kept, false) == 0) {
    mean = file_mean;
    deviation = file_deviation;
    return;
  }
  if (std::ranges::count(kept, true) == 0) return;
  std::vector<float> means, deviations;
  for (std::size_t i = 0; i < kept.size(); ++i) {
    const Scale scale =
        kept[i] ? scale_at(file_mean, file_deviation, i) : scale_at(mean, deviation, i);
    means.push_back(scale.mean);
    deviations.push_back(scale.deviation);
  }
  mean = std::move(means);
  deviation = std::move(deviations);
}

/// The first input whose values are far outside those that the kept scale was made for.
std::optional<std::size_t> far_input(const Normalisation& of_data, const Normalisation& kept) {
  if (of_data.mean.size() != kept.mean.size()) return std::nullopt;
  for (std::size_t i = 0; i < kept.mean.size(); ++i)
    if (std::abs(of_data.mean[i] - kept.mean[i]) > kDeviationsMax * kept.deviation[i]) return i;
  return std::nullopt;
}

bool has_moved(Scale kept, Scale now) {
  return std::hypot(now.mean - kept.mean, now.deviation) > kDeviationsMax * kept.deviation ||
         kept.deviation > kDeviationsMax * now.deviation;
}

void keep_inputs(const StartTerms& start, Normalisation& run, std::vector<Note>& notes) {
  const Normalisation& file = start.of_file;
  const std::vector<bool> known = keep_column_order(file.columns, run);
  if (std::ranges::count(known, false) > 0)
    notes.push_back({NoteLevel::Warning, "the starting model was trained on the columns " +
                                             names_text(file.columns) + ", but this run has " +
                                             names_text(run.columns) +
                                             ". Rename your columns to match the starting model; "
                                             "otherwise its first layer must be retrained"});
  if (!start.keeps_scales) return;
  const Normalisation of_data = run;
  keep_scales(known, file.mean, file.deviation, run.mean, run.deviation);
  if (const auto far = far_input(of_data, run); far && !start.has_levels) {
    const bool named = run.columns.size() == run.mean.size();
    notes.push_back({NoteLevel::Warning,
                     "the values" + (named ? " of " + names_text({run.columns[*far]}) : "") +
                         " are far from the starting model's training data, but this run keeps "
                         "that model's normalisation. Convert the values to the units that the "
                         "model was trained with, or remove model.start from the job"});
  }
}

void keep_classes(const std::vector<std::string>& of_file, std::size_t outputs,
                  std::vector<std::string>& classes) {
  const std::unordered_set<std::string> present(classes.begin(), classes.end()),
      known(of_file.begin(), of_file.end());
  if (std::ranges::none_of(classes, [&](const auto& name) { return known.contains(name); })) return;
  std::vector<std::string> placed = of_file;
  for (const std::string& name : classes) {
    if (known.contains(name)) continue;
    if (placed.size() < outputs) {
      placed.push_back(name);
    } else {
      // There is one, because the run has no more classes than outputs.
      *std::ranges::find_if(placed, [&](const auto& old) { return !present.contains(old); }) = name;
    }
  }
  classes = std::move(placed);
}

}  // namespace

std::vector<std::size_t> order_like(const std::vector<std::string>& earlier,
                                    const std::vector<std::string>& names) {
  std::unordered_map<std::string_view, std::size_t> free_places;
  for (std::size_t i = 0; i < earlier.size(); ++i) free_places.emplace(earlier[i], i);
  const std::size_t none = names.size();
  std::vector<std::size_t> order(names.size(), none), others;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (const auto place = free_places.extract(names[i])) {
      order[place.mapped()] = i;
    } else {
      others.push_back(i);
    }
  }
  auto next = others.begin();
  for (std::size_t& index : order)
    if (index == none) index = *next++;
  return order;
}

std::string moved_scale(const StartTerms& start, Normalisation of_data) {
  const Normalisation& file = start.of_file;
  keep_column_order(file.columns, of_data);
  if (start.has_levels && file.mean.size() == of_data.mean.size()) of_data.mean = file.mean;
  if (start.keeps_scales && file.mean.size() == of_data.mean.size())
    for (std::size_t i = 0; i < file.mean.size(); ++i)
      if (has_moved(scale_at(file.mean, file.deviation, i),
                    scale_at(of_data.mean, of_data.deviation, i)))
        return "the scale of " +
               (of_data.columns.size() == file.mean.size() ? names_text({of_data.columns[i]})
                                                           : "the inputs") +
               " has moved";
  for (std::size_t i = 0; i < start.keeps_target.size(); ++i)
    if (has_moved(scale_at(file.target_mean, file.target_deviation, i),
                  scale_at(of_data.target_mean, of_data.target_deviation, i)))
      return "the scale of a target has moved";
  return "";
}

std::vector<Note> keep_start_terms(const StartTerms& start, std::size_t outputs,
                                   Normalisation& run) {
  std::vector<Note> notes;
  const Normalisation& file = start.of_file;
  if (start.keeps_order) keep_inputs(start, run, notes);
  if (!start.keeps_target.empty())
    keep_scales(start.keeps_target, file.target_mean, file.target_deviation, run.target_mean,
                run.target_deviation);
  if (run.classes.size() <= outputs) keep_classes(file.classes, outputs, run.classes);
  return notes;
}

}  // namespace signet

#include "cli/init/fault_job.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "agent/data/data_file.hpp"
#include "core/base/median.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/levels.hpp"
#include "core/data/names.hpp"
#include "core/input/load.hpp"
#include "core/predict/evaluation/quality.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {
namespace fault_job_detail {

constexpr double kDeviationsApart = 2;

ClassSamples of_fleet(std::span<const ClassSamples> boards) {
  ClassSamples all;
  for (const ClassSamples& board : boards)
    for (const auto& [name, samples] : board) all[name] += samples;
  return all;
}

const ClassSamples::value_type& most_frequent(const ClassSamples& classes) {
  return *std::ranges::max_element(classes, {}, &ClassSamples::value_type::second);
}

std::vector<std::string> boards_with(const std::string& name, std::span<const std::string> paths,
                                     std::span<const ClassSamples> classes) {
  std::vector<std::string> boards;
  for (std::size_t i = 0; i < paths.size(); ++i)
    if (classes[i].contains(name)) boards.push_back(paths[i]);
  return boards;
}

/// The class that every board has, and that has most of the fleet's samples.
std::optional<std::string> common_class(std::span<const ClassSamples> boards) {
  const ClassSamples all = of_fleet(boards);
  if (all.empty()) return std::nullopt;
  std::size_t total = 0;
  for (const auto& [name, samples] : all) total += samples;
  const auto& most = most_frequent(all);
  const auto has_it = [&](const ClassSamples& board) { return board.contains(most.first); };
  if (2 * most.second <= total || !std::ranges::all_of(boards, has_it)) return std::nullopt;
  return most.first;
}

/// One input's figures in the common class, for each board.
struct BoardFigures {
  std::vector<double> levels, deviations;
  bool has_many_values = false;

  /// How many of the usual board's deviations lie between the lowest and the highest level.
  double distance() const {
    if (!has_many_values) return 0;
    const auto [lowest, highest] = std::ranges::minmax(levels);
    const double deviation = median_of(deviations);
    return deviation > 0 ? (highest - lowest) / deviation : 0;
  }
};

void add_board(const Dataset& data, const DataSpec& spec,
               std::map<std::string, BoardFigures>& columns) {
  const auto label = label_named(spec.normal_class, data.notes().classes);
  std::vector<std::size_t> samples;
  for (std::size_t i = 0; i < data.size(); ++i)
    if (data.labels()[i] == label) samples.push_back(i);
  const DataSummary moments = data.pick(samples).summarise(data.columns_count());
  const std::vector<InputLevel> levels = levels_of(data, spec);
  for (std::size_t c = 0; c < data.notes().columns.size(); ++c) {
    const std::optional<float> level = levels[c].level;
    if (!level) continue;
    BoardFigures& column = columns[data.notes().columns[c]];
    column.levels.push_back(double{*level});
    column.deviations.push_back(std::sqrt(moments.variance[c]));
    column.has_many_values = column.has_many_values || levels[c].has_more_values;
  }
}

/// The input in which the boards' levels of spec.normal_class are furthest apart; "" if they are
/// near each other in all.
Result<std::string> unlike_column(std::span<const std::string> paths, const DataSpec& spec,
                                  const DataFiles& files) {
  std::map<std::string, BoardFigures> columns;
  for (const std::string& path : paths) {
    const auto data = load_dataset(spec, path, Part::Train, files, scratch_storage());
    if (!data) return data.error();
    add_board(*data, spec, columns);
  }
  const auto furthest = std::ranges::max_element(
      columns, {}, [](const auto& column) { return column.second.distance(); });
  const bool differs = furthest != columns.end() && furthest->second.distance() > kDeviationsApart;
  return differs ? furthest->first : std::string();
}

}  // namespace fault_job_detail

ClassSamples count_classes(const Dataset& data) {
  std::map<std::int32_t, std::size_t> of_labels;
  for (const std::int32_t label : data.labels()) ++of_labels[label];
  ClassSamples classes;
  for (const auto& [label, samples] : of_labels)
    classes[name_or_number(data.notes().classes, static_cast<std::size_t>(label))] = samples;
  return classes;
}

bool has_rare_class(std::span<const ClassSamples> boards) {
  const ClassSamples all = fault_job_detail::of_fleet(boards);
  if (all.size() < 2) return true;
  const auto [fewest, most] =
      std::ranges::minmax_element(all, {}, &ClassSamples::value_type::second);
  return is_rare(fewest->second, most->second);
}

std::vector<DraftKey> fault_keys(const std::string& normal_class) {
  return {{"normal_class", config::toml_text(normal_class), "all other classes are faults"},
          {"normalise", R"("level")",
           "delete this line for faults at an absolute limit, such as frost"}};
}

Result<std::string> most_frequent_class(std::span<const std::string> paths, const DataSpec& spec,
                                        const DataFiles& files) {
  std::vector<ClassSamples> boards;
  for (const std::string& path : paths) {
    const auto data = load_dataset(spec, path, Part::Train, files, scratch_storage());
    if (!data) return data.error();
    boards.push_back(count_classes(*data));
  }
  const ClassSamples all = fault_job_detail::of_fleet(boards);
  return fault_job_detail::most_frequent(all).first;
}

Result<std::string> doubt_of_levels(std::span<const std::string> paths,
                                    std::span<const ClassSamples> classes, const Job& job,
                                    const DataFiles& files) {
  using namespace fault_job_detail;
  const auto common = common_class(classes);
  if (!common) return std::string();
  const ClassSamples all = of_fleet(classes);
  const auto rare = std::ranges::find_if(all, [&](const auto& one) {
    return 2 * boards_with(one.first, paths, classes).size() < paths.size();
  });
  if (rare == all.end()) return std::string();
  DataSpec spec = job.data;
  spec.normal_class = *common;
  auto column = unlike_column(paths, spec, files);
  if (!column || column->empty()) return column;
  return fmt::format(
      "the class {} occurs only in {}, and the boards' {} rows have different levels in {}. The "
      "other boards will probably miss that class. If it is a machine's fault, add --faults",
      quoted_text(rare->first), names_text(boards_with(rare->first, paths, classes), 3),
      quoted_text(*common), quoted_text(*column));
}

}  // namespace signet

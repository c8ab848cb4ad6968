#include "core/job/open_sizes.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"
#include "core/job/job_checks.hpp"
#include "core/model/network.hpp"

namespace signet {

namespace open_sizes_detail {

// The limits of model.input.
constexpr std::size_t kExtentMax = 65536, kValuesMax = std::size_t{1} << 24;

/// The last dense layer if its units are omitted, else null.
template <typename Model>
auto* open_layer(Model& model) {
  const auto last = std::find_if(model.layers.rbegin(), model.layers.rend(),
                                 [](const auto& layer) { return layer.kind == LayerKind::Dense; });
  return last != model.layers.rend() && last->units == 0 ? &*last : nullptr;
}

bool counts_classes(const Job& job) {
  return open_layer(job.model) != nullptr && job.data.classes == kClassesMax &&
         job.data.class_names.empty();
}

bool gathers_words(const DataSpec& data) {
  return std::ranges::any_of(data.table.categories,
                             [](const auto& column) { return column.words.empty(); });
}

Error misfit(const std::string& what) {
  return {ErrorKind::Mismatch, what};
}

/// Fills the empty lists of words, and returns the number of the new inputs.
Result<std::size_t> add_words(std::span<const DataSizes> boards, DataSpec& data) {
  TableSpec added;
  for (auto& column : data.table.categories) {
    if (!column.words.empty()) continue;
    for (const DataSizes& board : boards)
      if (const auto found = board.words.find(column.column); found != board.words.end())
        column.words.insert(column.words.end(), found->second.begin(), found->second.end());
    std::ranges::sort(column.words);
    column.words.erase(std::unique(column.words.begin(), column.words.end()), column.words.end());
    const std::string start = "data.categories: the column " + quoted_text(column.column) + " has ";
    if (column.words.empty())
      return misfit(start + "no values on any board; move the column to data.ignore");
    if (column.words.size() > kCategoryWordsMax)
      return misfit(
          start + std::to_string(column.words.size()) +
          " different values across all boards, but the limit is " +
          std::to_string(kCategoryWordsMax) +
          "; list the values to use in data.categories, or move the column to data.ignore");
    added.categories.push_back(column);
  }
  return input_names(data, category_feature_names(added)).size();
}

bool is_valid_input(const std::vector<std::size_t>& input) {
  const auto fits = [](std::size_t extent) { return extent >= 1 && extent <= kExtentMax; };
  return (input.size() == 1 || input.size() == 3) && std::ranges::all_of(input, fits) &&
         element_count(input).value_or(kValuesMax + 1) <= kValuesMax;
}

Status set_input(std::span<const DataSizes> boards, Job& job) {
  const auto words = add_words(boards, job.data);
  if (!words) return words.error();
  if (!job.model.input.empty()) return {};
  std::vector<std::size_t> shape = most_usual(boards).shape;
  if (shape.empty())
    return misfit(
        "model.input: the input shape cannot be inferred from the data; set model.input in the "
        "job");
  shape[0] += *words;
  job.model.input = input_for(shape, job.model);
  if (is_valid_input(job.model.input)) return {};
  return misfit(
      "model.input: the samples have the shape " + shape_text(shape) +
      ", which is not a valid model input; set model.input in the job, or use fewer features");
}

Status set_classes(std::span<const DataSizes> boards, const DataSizes& test, Job& job) {
  if (!counts_classes(job)) return {};
  std::vector<std::string> names = test.classes;
  std::size_t labels = test.labels;
  for (const DataSizes& board : boards) {
    names.insert(names.end(), board.classes.begin(), board.classes.end());
    labels = std::max<std::size_t>(labels, board.labels);
  }
  sort_classes(names);
  job.data.classes = job.data.gathers_classes ? names.size() : labels;
  if (has_only_normal_class(job, names))
    return make_error(ErrorKind::Mismatch, "no fault is marked, so there is nothing to learn",
                      "mark one with `signet label BOARD FROM TO CLASS`");
  if (job.data.classes < 2)
    return misfit(
        "data.classes: the boards have " +
        (names.empty() ? "fewer than two classes" : "only " + names_text(names) + " as a class") +
        ", but a classifier needs at least two; check the labels, or list the classes in the job");
  if (job.data.classes > kClassesMax)
    return misfit("data.classes: the boards have " + std::to_string(job.data.classes) +
                  " classes, and the limit is " + std::to_string(kClassesMax) +
                  "; check the labels");
  open_layer(job.model)->units = job.data.classes;
  return {};
}

}  // namespace open_sizes_detail

bool has_only_normal_class(const Job& job, std::span<const std::string> classes) {
  return takes_labels_from_periods(job.data) && classes.size() == 1 &&
         classes[0] == job.data.normal_class;
}

std::vector<std::size_t> input_for(std::vector<std::size_t> shape, const ModelSpec& model) {
  const auto first = std::ranges::find_if(model.layers, [](const LayerSpec& layer) {
    return has_parameters(layer.kind) || layer.kernel > 0 || layer.kind == LayerKind::Flatten;
  });
  const LayerKind kind = first == model.layers.end() ? LayerKind::Dense : first->kind;
  if (kind == LayerKind::Dense) return {element_count(shape).value_or(0)};
  if (shape.size() == 1 && is_one_dimensional(kind)) return {1, 1, shape[0]};
  if (shape.size() == 2) shape.insert(shape.begin() + (is_one_dimensional(kind) ? 1 : 0), 1);
  return shape;
}

bool has_open_sizes(const Job& job) {
  return job.model.input.empty() || open_sizes_detail::open_layer(job.model) != nullptr ||
         open_sizes_detail::gathers_words(job.data);
}

const DataSizes& most_usual(std::span<const DataSizes> boards) {
  std::map<std::vector<std::size_t>, std::size_t> counts;
  for (const DataSizes& board : boards) ++counts[board.shape];
  return *std::ranges::max_element(boards, {},
                                   [&](const DataSizes& board) { return counts[board.shape]; });
}

void derive_last_units(Job& job) {
  LayerSpec* layer = open_sizes_detail::open_layer(job.model);
  if (layer == nullptr || open_sizes_detail::counts_classes(job)) return;
  switch (job.model.loss) {
    case LossKind::SoftmaxCrossEntropy: layer->units = job.data.classes; break;
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError:
      layer->units = job.data.series.steps_count() * job.data.target_columns.size();
      break;
    case LossKind::Reconstruction:
      if (!job.model.input.empty()) layer->units = element_count(job.model.input).value_or(0);
      break;
  }
}

Result<Job> with_sizes(const Job& job, std::span<const DataSizes> boards, const DataSizes& test) {
  Job sized = job;
  if (auto set = open_sizes_detail::set_input(boards, sized); !set) return set.error();
  if (auto set = open_sizes_detail::set_classes(boards, test, sized); !set) return set.error();
  derive_last_units(sized);
  config::Problems problems("after inferring sizes from the boards' data");
  check_job(sized, {}, problems);
  if (!problems.none()) return problems.to_error();
  sized = derived(std::move(sized));
  if (const auto network = Network::create(sized.model); !network)
    return open_sizes_detail::misfit("the samples have the shape " + shape_text(sized.model.input) +
                                     ": " + network.error().message);
  return sized;
}

Status check_sizes(const DataSizes& sizes) {
  const auto is_text = [](const std::string& text) {
    return !text.empty() && text.size() <= kCategoryWordBytesMax;
  };
  const auto are_words = [&](const auto& column) {
    return column.second.size() <= kCategoryWordsMax && std::ranges::all_of(column.second, is_text);
  };
  if (sizes.shape.size() <= 8 && sizes.classes.size() <= kClassesMax &&
      sizes.labels <= kClassesMax && std::ranges::all_of(sizes.words, are_words))
    return {};
  return Error{
      ErrorKind::Malformed,
      std::ranges::all_of(sizes.words, are_words)
          ? "the board's data have too many classes, or its samples have too many dimensions"
          : "a category column on the board has too many different values, or a value that is "
            "empty or too long"};
}

Job with_sizes_of(Job job, const Job& saved) {
  if (!has_open_sizes(job)) return job;
  if (job.model.input.empty()) job.model.input = saved.model.input;
  for (auto& column : job.data.table.categories)
    for (const auto& known : saved.data.table.categories)
      if (column.words.empty() && column.column == known.column) column.words = known.words;
  if (open_sizes_detail::counts_classes(job) && saved.data.classes > 0)
    open_sizes_detail::open_layer(job.model)->units = job.data.classes = saved.data.classes;
  derive_last_units(job);
  return derived(std::move(job));
}

}  // namespace signet

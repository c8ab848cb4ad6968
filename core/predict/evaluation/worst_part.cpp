#include "core/predict/evaluation/worst_part.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"
#include "core/predict/evaluation/past_forecasts.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {
namespace {

std::map<std::string, Sources> parts_of(const Sources& all) {
  const bool by_folder = std::ranges::any_of(all.files, [&](const Source& file) {
    return folder_part(file.path) != folder_part(all.files[0].path);
  });
  std::map<std::string, Sources> parts;
  for (const Source& file : all.files)
    parts[by_folder ? folder_part(file.path) : file.path].files.push_back(file);
  return parts;
}

/// A loss that is no number is the worst.
bool is_worse(const ModelScore& a, const ModelScore& b) {
  if (a.accuracy) return a.accuracy < b.accuracy;
  return !(a.mean_error ? a.mean_error <= b.mean_error : a.loss <= b.loss);
}

}  // namespace

std::optional<WorstPart> find_worst_part(Predictor& predictor, const std::string& path,
                                         const DataFiles& files, bool blends) {
  DataSpec spec = input_settings(predictor.card());
  spec.unreadable_max = 1;  // The limit applies to all files together.
  const auto all = find_sources(spec, {path}, Part::Any, files.list);
  if (!all || all->files.size() < 2 || format_named(spec.format).file_is_sample)
    return std::nullopt;
  const auto trained = trained_inputs(predictor.card());
  std::optional<WorstPart> worst;
  std::size_t parts = 0;
  for (const auto& [name, sources] : parts_of(*all)) {
    Reading reading{spec, files, {.trained = trained ? &*trained : nullptr}};
    const auto data = load_dataset(reading, sources, Part::Any, {});
    if (!data) continue;
    const auto past = blends ? past_answers(predictor, *data, sources, files) : PastAnswers();
    const auto result = past ? evaluate(predictor, *data, past->forecasts) : past.error();
    if (!result) continue;
    ++parts;
    WorstPart part{name, data->size(), result->quality.score};
    if (!worst || is_worse(part.score, worst->score)) worst = std::move(part);
  }
  return parts < 2 ? std::nullopt : worst;
}

}  // namespace signet

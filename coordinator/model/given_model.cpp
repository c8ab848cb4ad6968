#include "coordinator/model/given_model.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "core/config/text.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/file/model_card.hpp"
#include "core/model/file/starting_point.hpp"

namespace signet {
namespace given_model_detail {

/// Lists names as printable text: "a, b and 3 more".
std::string listed(const std::vector<std::string>& names) {
  constexpr std::size_t kShown = 12;
  std::vector<std::string> shown;
  for (const std::string& name : names)
    if (shown.size() < kShown) shown.push_back(config::printable(name));
  const std::string text = config::join(shown);
  return names.size() <= kShown ? text
                                : text + " and " + std::to_string(names.size() - kShown) + " more";
}

std::vector<std::string> describe_start(const StartingPoint& start, const std::string& file) {
  std::vector<std::string> taken;
  for (const auto& [layer, source] : start.taken)
    taken.push_back(layer == source ? layer : layer + " (there " + source + ")");
  std::vector<std::string> lines{"starting from " + file + ": took the layers " + listed(taken)};
  if (!start.random.empty())
    lines.push_back("starting at random: the layers " + listed(start.random) +
                    ", because no other layer of the file has their shape");
  if (!start.not_needed.empty())
    lines.push_back("not used of " + file + ": " + listed(start.not_needed));
  return lines;
}

/// Warnings if the inputs may differ: the weights of the first layer depend on the order of the
/// columns.
std::vector<std::string> doubts(ByteView file, std::span<const std::string> columns) {
  const auto metadata = metadata_from_safetensors(file);
  if (!metadata || !describes_model(*metadata) || columns.empty()) return {};
  const auto card = card_from_metadata(*metadata, nullptr);
  if (!card || card->feature_names.empty() || std::ranges::equal(card->feature_names, columns))
    return {};
  return {"the starting model was trained on the columns " + listed(card->feature_names) +
          ", but this run has the columns " + listed({columns.begin(), columns.end()}) +
          ": put them into the same order, or the first layer has to learn anew"};
}

}  // namespace given_model_detail

Result<GivenModel> load_given_model(const Job& job, const std::string& job_file,
                                    const Network& network, std::span<const std::string> columns,
                                    const ReadFile& read_file) {
  namespace detail = given_model_detail;
  const std::string path = std::filesystem::path(job_file).parent_path() / job.start;
  const auto about_start = [&](const Error& error) {
    const bool named = error.message.find(path) != std::string::npos;
    return Error{ErrorKind::Mismatch, "model.start: " + (named ? "" : path + ": ") + error.message};
  };
  const auto file = read_file(path);
  if (!file) return about_start(file.error());
  if (const std::size_t count = external_parameters(job.model); count > 0) {
    auto model = read_external_file(*file, count);
    if (!model) return about_start(model.error());
    return GivenModel{std::move(model->parameters),
                      {"the run begins with " + path},
                      {},
                      std::make_shared<const ExternalTensors>(std::move(model->tensors))};
  }
  auto start = begin_with(*file, network.blocks(), network.initial_parameters(job.seed));
  if (!start) return about_start(start.error());
  auto about = detail::describe_start(*start, path);
  return GivenModel{std::move(start->parameters), std::move(about), detail::doubts(*file, columns)};
}

}  // namespace signet

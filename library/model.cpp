#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include <signet/model.hpp>

#include "core/data/dataset.hpp"
#include "core/model/file/trained_model.hpp"
#include "library/model_state.hpp"

namespace signet {
namespace library_model_detail {

Bytes read_bytes(const std::string& path) {
  std::error_code failed;
  const auto size = std::filesystem::file_size(path, failed);
  if (failed) throw SignetError(path + ": cannot be read: " + failed.message());
  Bytes bytes(static_cast<std::size_t>(size));
  std::ifstream file(path, std::ios::binary);
  file.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(size));
  if (!file) throw SignetError(path + ": cannot be read; check its mode");
  return bytes;
}

TrainedModel load(const std::string& path) {
  const Bytes file = read_bytes(path);
  const auto metadata = metadata_from_safetensors(file);
  if (metadata && !describes_model(*metadata))
    throw SignetError(path +
                      ": does not describe its layers (signet 0.1.0 did not save them); convert it "
                      "with `signet export MODEL --job FILE --to NEW.safetensors`");
  auto model = read_model_file(file);
  if (!model) throw SignetError(path + ": " + model.error().message);
  if (external_parameters(model->card.model) > 0)
    throw SignetError(path +
                      ": an external program trained this model, and only that program can run it");
  return *std::move(model);
}

}  // namespace library_model_detail

inline namespace v1 {

Model::Model(const std::string& path)
    : state_(new State{Predictor(library_model_detail::load(path))}) {}
Model::Model(Model&&) noexcept = default;
Model& Model::operator=(Model&&) noexcept = default;
Model::~Model() = default;

std::size_t Model::inputs_count() const {
  return state_->predictor.card().inputs_count();
}

std::size_t Model::outputs_count() const {
  return state_->reconstructs() ? 1 : state_->predictor.outputs_count();
}

const std::vector<std::string>& Model::input_names() const {
  return state_->predictor.card().feature_names;
}

const std::vector<std::string>& Model::class_names() const {
  return state_->predictor.card().class_names;
}

std::vector<float> Model::predict(std::span<const float> inputs) {
  const std::size_t width = inputs_count();
  if (inputs.size() % width != 0)
    throw SignetError("samples of this model have " + std::to_string(width) + " values, and " +
                      std::to_string(inputs.size()) + " is not a multiple of that");
  std::vector<float> outputs;
  outputs.reserve(inputs.size() / width * outputs_count());
  while (!inputs.empty()) {
    const std::size_t count = std::min(inputs.size() / width, state_->predictor.samples_at_once());
    const auto part = inputs.first(count * width);
    std::vector<float> values(part.begin(), part.end());
    for (const std::vector<float>& code : state_->missing_codes)
      for (std::size_t i = 0; i < values.size(); ++i)
        if (values[i] == code[i % width]) values[i] = NAN;
    take_logarithms(state_->logarithms, width, values);
    const Dataset data({width}, std::move(values), {}, {});
    const Predictions& found = state_->predictor.predict(data, 0, count);
    if (state_->reconstructs()) {
      for (const double error : found.errors) outputs.push_back(static_cast<float>(error));
    } else {
      outputs.insert(outputs.end(), found.outputs.begin(), found.outputs.end());
    }
    inputs = inputs.subspan(part.size());
  }
  return outputs;
}

}  // namespace v1
}  // namespace signet

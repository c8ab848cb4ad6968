#include "core/model/file/trained_model.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/model/file/safetensors.hpp"

namespace signet {

namespace {

ByteView backbone_bytes_of(const ModelCard& card) {
  const MediaSpec& media = card.data.media;
  if (!media.has_backbone()) return {};
  SIGNET_CHECK(media.backbone_file != nullptr, "the card of a model has its backbone's file");
  return *media.backbone_file;
}

ModelParts parts_with(const Metadata& metadata, const ModelCard& card,
                      const std::vector<ParameterBlock>& blocks,
                      std::span<const float> parameters) {
  SIGNET_CHECK(
      parameters.size() == (blocks.empty() ? 0 : blocks.back().offset + blocks.back().size),
      "a model has all parameters");
  if (!card.data.media.has_backbone())
    return safetensors_parts(blocks, parameters, metadata, card.tensors);
  const ByteView backbone = backbone_bytes_of(card);
  return {safetensors_header(blocks, metadata, backbone.size()),
          {view_bytes(parameters), backbone}};
}

Result<TrainedModel> with_parameters(ModelCard card, ByteView file) {
  auto network = Network::create(card.model);
  if (!network) return network.error();
  if (external_parameters(card.model) > 0) {
    auto external = read_external_file(file, network->dimension());
    if (!external) return external.error();
    return TrainedModel{std::move(card), std::move(*network), std::move(external->parameters)};
  }
  MediaSpec& media = card.data.media;
  ByteView backbone;
  auto parameters = parameters_from_safetensors(file, network->blocks(),
                                                media.has_backbone() ? &backbone : nullptr);
  if (!parameters) return parameters.error();
  if (media.has_backbone()) {
    if (digest_of_backbone(backbone) != media.backbone_digest)
      return Error{
          ErrorKind::Malformed,
          "the file is damaged (the backbone does not match its checksum); copy the file again"};
    media.backbone_file = std::make_shared<const Bytes>(to_bytes(backbone));
  }
  const auto odd = std::find_if_not(parameters->begin(), parameters->end(),
                                    [](float value) { return std::isfinite(value); });
  if (odd != parameters->end())
    return Error{ErrorKind::Malformed,
                 "parameter " + std::to_string(odd - parameters->begin()) +
                     " is not finite: the training failed or the file is damaged"};
  return TrainedModel{std::move(card), std::move(*network), std::move(*parameters)};
}

}  // namespace

Bytes to_model_file(const ModelCard& card, const std::vector<ParameterBlock>& blocks,
                    std::span<const float> parameters) {
  return parts_with(to_metadata(card), card, blocks, parameters).joined();
}

Bytes to_model_file(const ModelView& model, const Metadata& metadata) {
  return model_parts(model, metadata).joined();
}

ModelParts model_parts(const ModelView& model, const Metadata& metadata) {
  return parts_with(metadata, model.card, model.network.blocks(), model.parameters);
}

Result<TrainedModel> read_model_file(ByteView file, const ModelCard* known) {
  const auto metadata = metadata_from_safetensors(file);
  if (!metadata) return metadata.error();
  auto card = card_from_metadata(*metadata, known);
  if (!card) return card.error();
  if (card->levels_on_boards)
    return Error{ErrorKind::Mismatch,
                 "the file lacks the normal level of a machine, because each board computes its "
                 "own (data.normalise = \"level\"); use the model that the board stores, or give "
                 "a log of the healthy machine with --normal FILE"};
  if (card->scales_on_boards)
    return Error{ErrorKind::Mismatch,
                 "the file has no normalisation values, because each board computes its own "
                 "(data.normalise = \"board\"); use the model that the board stores (see the "
                 "board's log for the path)"};
  if (card->shared_layers_only)
    return Error{
        ErrorKind::Mismatch,
        "the file only has the layers that all boards share; each board stores its complete "
        "model in /var/lib/signet-agent/model.safetensors"};
  return with_parameters(*std::move(card), file);
}

Result<TrainedModel> read_shared_model(ByteView file) {
  const auto metadata = metadata_from_safetensors(file);
  auto card = metadata ? card_from_metadata(*metadata, nullptr) : metadata.error();
  if (!card) return card.error();
  return with_parameters(*std::move(card), file);
}

}  // namespace signet

#pragma once

#include <span>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/file/model_card.hpp"
#include "core/model/network.hpp"

namespace signet {

/// The contents of a model file.
struct TrainedModel {
  ModelCard card;
  Network network;
  std::vector<float> parameters;  ///< network.dimension() finite values
};

/// A model whose parts belong to the caller, so that its parameters need no copy.
struct ModelView {
  ModelView(const ModelCard& its_card, const Network& its_network, std::span<const float> values)
      : card(its_card), network(its_network), parameters(values) {}
  ModelView(const TrainedModel& model)  // NOLINT: implicit
      : ModelView(model.card, model.network, model.parameters) {}

  const ModelCard& card;
  const Network& network;
  std::span<const float> parameters;
};

/// Writes a model file: safetensors with the card as metadata, and its backbone. `blocks` must be
/// those of the card's network.
Bytes to_model_file(const ModelCard& card, const std::vector<ParameterBlock>& blocks,
                    std::span<const float> parameters);
/// The same with `metadata` in place of those of its card, from which they must come.
Bytes to_model_file(const ModelView& model, const Metadata& metadata);
/// The same bytes in parts, which the model must outlive.
ModelParts model_parts(const ModelView& model, const Metadata& metadata);

/// Reads a model file; for `known` see card_from_metadata(). Fails with Malformed, Mismatch or
/// Missing like metadata_from_safetensors(), card_from_metadata(), Network::create() and
/// parameters_from_safetensors(), or if a parameter is not finite.
Result<TrainedModel> read_model_file(ByteView file, const ModelCard* known = nullptr);
/// The same, also for a coordinator's file that lacks the local layers or the normalisation of a
/// board.
Result<TrainedModel> read_shared_model(ByteView file);

}  // namespace signet

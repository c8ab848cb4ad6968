#pragma once

#include <cstddef>

#include "cli/init/job_draft.hpp"

// The networks of `signet init`, without their last dense layer.

namespace signet {

LayerLines dense_network();
/// For a forecast of several steps.
LayerLines curve_network();
/// The same behind ramps, unless there are very many `inputs`.
LayerLines classifier_network(std::size_t inputs);
/// A classifier with at most these inputs is cheap, so it gets more ramps and rounds, and dropout.
inline constexpr std::size_t kFewInputs = 32;
/// Ramps multiply the weights of the first dense layer, so a classifier with more inputs has none.
inline constexpr std::size_t kRampedMax = 256;
/// An autoencoder whose narrowest layer has fewer units than `inputs`, if there are two or more.
LayerLines autoencoder(std::size_t inputs);
/// Convolutions over the `length` frames of a sound. It ends with
/// the maximum over all time, so that the position of an event does not matter.
LayerLines series_network(std::size_t length);
/// For pictures of kPictureSide x kPictureSide pixels.
LayerLines picture_network();
inline constexpr std::size_t kPictureSide = 64;
/// For the features of a backbone.
LayerLines backbone_head();

}  // namespace signet

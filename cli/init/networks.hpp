#pragma once

#include <cstddef>

#include "cli/init/job_draft.hpp"

// The networks of `signet init`, without their last dense layer.

namespace signet {

LayerLines dense_network();
/// An autoencoder whose narrowest layer has fewer units than `inputs`, if there are two or more.
LayerLines autoencoder(std::size_t inputs);
/// Convolutions over `length` rows or frames, which must be at least kConvolvedMin. It ends with
/// the maximum over all time, so that the position of an event does not matter.
LayerLines series_network(std::size_t length);
inline constexpr std::size_t kConvolvedMin = 16;
/// For pictures of kPictureSide x kPictureSide pixels.
LayerLines picture_network();
inline constexpr std::size_t kPictureSide = 64;
/// For the features of a backbone.
LayerLines backbone_head();

}  // namespace signet

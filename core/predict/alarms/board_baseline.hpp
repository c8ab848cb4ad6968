#pragma once

#include "core/model/file/trained_model.hpp"

namespace signet {

class Dataset;

/// The model for the board with these normal samples, if it has running inputs: with its baseline,
/// its means in place of missing values, and its scores as the normal errors. Other models do not
/// change. Of large data sets, 20,000 evenly spaced samples are used.
TrainedModel with_baseline(TrainedModel model, const Dataset& data);

}  // namespace signet

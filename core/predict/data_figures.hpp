#pragma once

#include <span>
#include <vector>

#include "core/model/file/trained_model.hpp"

namespace signet {

class Dataset;

/// Adds figures of data that resemble the training data: the range of each input, the mean that
/// replaces missing values, and the errors of a reconstruction. Of large data sets, 20,000 evenly
/// spaced samples are used. The features of `data` must be those of the model.
void add_data_figures(ModelCard& card, std::span<const float> parameters, const Dataset& data);

/// The network of a card that comes from a run, and is therefore valid.
Network network_of(const ModelCard& card);

/// The trained model with everything that its file contains. `card` describes the job, the run's
/// normalisation and its origin. `data` resemble the training data; none if there are no such data.
TrainedModel finished_model(ModelCard card, std::vector<float> parameters, const Dataset* data);

/// Whether figures of the training data may be added to the model. Those of a private model would
/// break its guarantee. A reconstruction needs them for its threshold, and loses `card.privacy`.
bool admit_training_figures(ModelCard& card);

}  // namespace signet

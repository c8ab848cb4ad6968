#pragma once

#include <string>
#include <vector>

#include "core/model/file/trained_model.hpp"
#include "tests/core/model/model_samples.hpp"

namespace signet::test {

/// Two features, a and b; the class is 1 where a is above its mean of 10.
inline TrainedModel threshold_model() {
  ModelCard card;
  card.model = model({2}, {dense(2)}, 2);
  card.data.format = "csv";
  card.data.classes = 2;
  card.data.label_column = "class";
  card.data.input = {2};
  card.feature_names = {"a", "b"};
  card.class_names = {"low", "high"};
  card.normalisation = {{10, 0}, {2, 1}};
  card.seen = {{0, -5}, {20, 5}};
  Network network = make(card.model);
  return {std::move(card), std::move(network), {-1, 0, 1, 0, 0, 0}};
}

/// Gives back its first input and calls the second always 0: unusual is a b that is not its mean.
inline TrainedModel detector_model() {
  TrainedModel found = threshold_model();
  found.card.model = model({2}, {dense(2)}, 0, LossKind::Reconstruction);
  found.card.data.classes = 0;
  found.card.data.label_column.clear();
  found.card.class_names.clear();
  found.network = make(found.card.model);
  found.parameters = {1, 0, 0, 0, 0, 0};
  return found;
}

/// The target y is 100 + 10 (a - 10).
inline TrainedModel regression_model() {
  TrainedModel found = threshold_model();
  found.card.model = model({2}, {dense(1)}, 1, LossKind::MeanSquaredError);
  found.card.data.classes = 0;
  found.card.data.label_column.clear();
  found.card.data.target_columns = {"y"};
  found.card.class_names.clear();
  found.card.target_normalisation = {{100}, {10}};
  found.network = make(found.card.model);
  found.parameters = {2, 0, 0};
  return found;
}

inline Bytes file_of(const TrainedModel& model) {
  return to_model_file(model.card, model.network.blocks(), model.parameters);
}

}  // namespace signet::test

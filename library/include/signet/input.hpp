#pragma once

#include <string>
#include <vector>

#include <signet/model.hpp>

namespace signet {

inline namespace v1 {

/// Reads the samples of a file, a folder or a pattern as `signet predict` does, with the settings
/// in the model's file. The result is the argument of Model::predict(). For a model without
/// windows, each row is a sample; an empty one has only missing values (NaN). An `encoding` such as
/// "windows-1252" overrides the model's data.encoding.
///
/// Throws SignetError if the data do not suit the model, or if a row cannot be read.
std::vector<float> read_samples(const Model& model, const std::string& path,
                                const std::string& encoding = "");

}  // namespace v1

}  // namespace signet

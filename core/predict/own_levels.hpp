// Completes the coordinator's model of a job with levels for one machine.
#pragma once

#include <functional>
#include <string>

#include "core/base/data_files.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

class Dataset;

/// The settings that read the inputs of a model from a log, whatever labels it has.
DataSpec unlabelled_settings(const ModelCard& card);

/// Gives a card with levels_on_boards the levels of `data`. Fails like
/// check_normal_samples(), and with Mismatch if the data have other columns.
Status add_own_levels(const Dataset& data, ModelCard& card);

/// The same with all rows at `path`, whose ranges it adds too. Also fails like load_dataset().
Status learn_levels(const std::string& path, const DataFiles& files,
                    const std::function<void(const std::string&)>& warn, ModelCard& card);

}  // namespace signet

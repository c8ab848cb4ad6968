#pragma once

#include <string>

#include "coordinator/deployment/deployments.hpp"
#include "coordinator/runs/saved_runs.hpp"

namespace signet {

/// StatusAnswer::offered_model, or the run's other model if that file is gone. Fails with Missing.
Result<std::string> offered_model_file(const StatusAnswer& status);

/// The classes of that model.
KnownClasses classes_of(const SavedRun& run);

/// An offer to all boards without an id, and its model.
struct OfferAndFile {
  SavedOffer offer;
  Bytes file;
};

/// An offer of the run's best model.
///
/// The caller writes the file to `copy`, where later runs and further rounds do not change it. If
/// the run's model files are gone, the model comes from there. Fails with Missing if the run has no
/// model, or like read_file().
Result<OfferAndFile> offer_of(const SavedRun& run, const std::string& copy = "");

/// Reads the deployments in the folder of `serve`; none if it has no such file. Fails like
/// read_file() and read_deployments(), naming the file.
Result<DeploymentRecord> load_deployments(const std::string& folder);

}  // namespace signet

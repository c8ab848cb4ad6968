#pragma once

#include <string>
#include <vector>

#include "coordinator/round/admission/start_terms.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/job/job.hpp"
#include "core/model/external_tensors.hpp"
#include "core/model/network.hpp"

namespace signet {

/// The model with which a run begins.
struct GivenModel {
  std::vector<float> parameters;  ///< x_0 of the job's model
  std::vector<std::string> about,
      reservations;            ///< log lines: the layers that were used, and warnings
  SharedTensors tensors = {};  ///< of an external model
  StartTerms terms = {};
};

/// The path of the file in `job.start`.
std::string start_path(const Job& job, const std::string& job_file);

/// Reads the file in `job.start`, which must not be empty; `job_file` is the path of the job file.
/// Fails like `read_file` and begin_with(), and with Mismatch: "model.start: FILE: ...".
Result<GivenModel> load_given_model(const Job& job, const std::string& job_file,
                                    const Network& network, const ReadFile& read_file);

}  // namespace signet

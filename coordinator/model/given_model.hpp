#pragma once

#include <span>
#include <string>
#include <vector>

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
};

/// Reads the file in `job.start`, which must not be empty; `job_file` is the path of the job file.
/// `columns` are the features of the run if they are known, else empty. Fails like `read_file` and
/// begin_with(), and with Mismatch: "model.start: FILE: ...".
Result<GivenModel> load_given_model(const Job& job, const std::string& job_file,
                                    const Network& network, std::span<const std::string> columns,
                                    const ReadFile& read_file);

}  // namespace signet

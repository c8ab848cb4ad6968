#pragma once

#include <string>

#include "core/config/document.hpp"
#include "core/config/key_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Converts `type = "external"` and `parameters` in [model] of a job file to the equivalent list
/// with one layer, and adds the other keys that such a model needs. Other documents stay as they
/// are.
///
/// Without model.parameters, the number is that of the file model.start, which is relative to the
/// job's `file`. `read_file` may be empty. Fails if there is no valid number.
Status expand_external_model(config::Table& document, const std::string& file,
                             const ReadFile& read_file);

/// Adds model.type and model.parameters, for the documentation and for errors: in a valid job,
/// expand_external_model() has removed them.
void add_external_keys(config::KeyTable<Job>& keys);

}  // namespace signet

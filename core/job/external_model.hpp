#pragma once

#include "core/config/document.hpp"
#include "core/config/key_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Converts `type = "external"` and `parameters` in [model] of a job file to the equivalent list
/// with one layer, and adds the other keys that such a model needs. Other documents stay as they
/// are.
void expand_external_model(config::Table& document);

/// Adds model.type and model.parameters, for the documentation and for errors: in a valid job,
/// expand_external_model() has removed them.
void add_external_keys(config::KeyTable<Job>& keys);

}  // namespace signet

#pragma once

#include "core/config/key_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Adds the table [privacy]. Its keys are only written if they are set, so that earlier versions
/// can read all other jobs.
void add_privacy_keys(config::KeyTable<Job>& keys);

/// Gives a private job its defaults, and the sizes that other jobs gather from the boards.
void derive_privacy(Job& job);

}  // namespace signet

#pragma once

#include "agent/config/config.hpp"
#include "core/config/key_table.hpp"

namespace signet {

/// All keys of an agent's configuration file.
const config::KeyTable<AgentConfig>& agent_keys();

/// Adds the tables [guest] and [model], and the keys of [data] for data that keep arriving and for
/// memory.
void add_memory_key(config::KeyTable<AgentConfig>& keys);
void add_guest_keys(config::KeyTable<AgentConfig>& keys);
void add_model_keys(config::KeyTable<AgentConfig>& keys);
void add_keep_keys(config::KeyTable<AgentConfig>& keys);
void add_budget_keys(config::KeyTable<AgentConfig>& keys);
void add_job_paths_keys(config::KeyTable<AgentConfig>& keys);
void add_rename_key(config::KeyTable<AgentConfig>& keys);

/// Fails with Mismatch if a setting would break the guarantee of privacy.epsilon_max.
Status check_budget(const AgentConfig& config);

}  // namespace signet

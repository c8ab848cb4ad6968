// Each command of `signet` is a file of this folder, with its options and its action. The help,
// the manual page and the shell completion all follow from those options.
#pragma once

#include <array>
#include <memory>

#include "cli/commands/options.hpp"

namespace signet {

void add_init_command(CommandLine& line);
void add_simulate_command(CommandLine& line);
void add_status_command(CommandLine& line);
void add_agents_command(CommandLine& line);
void add_page_command(CommandLine& line);
void add_rounds_command(CommandLine& line);
void add_token_command(CommandLine& line);
void add_revoke_command(CommandLine& line);
void add_rename_command(CommandLine& line);
void add_predict_command(CommandLine& line);
void add_evaluate_command(CommandLine& line);
void add_export_command(CommandLine& line);
void add_start_command(CommandLine& line);
void add_stop_command(CommandLine& line);
void add_resume_command(CommandLine& line);
void add_runs_command(CommandLine& line);
void add_models_command(CommandLine& line);
void add_alarms_command(CommandLine& line);
void add_label_command(CommandLine& line);
void add_notify_command(CommandLine& line);
void add_deploy_command(CommandLine& line);
void add_forget_command(CommandLine& line);
void add_retire_command(CommandLine& line);
void add_upgrade_command(CommandLine& line);
void add_set_command(CommandLine& line);

/// In the order of the help.
inline constexpr std::array kCommands{
    add_init_command,   add_simulate_command, add_status_command,   add_agents_command,
    add_page_command,   add_rounds_command,   add_token_command,    add_revoke_command,
    add_rename_command, add_predict_command,  add_evaluate_command, add_export_command,
    add_start_command,  add_stop_command,     add_resume_command,   add_runs_command,
    add_models_command, add_alarms_command,   add_label_command,    add_notify_command,
    add_deploy_command, add_forget_command,   add_retire_command,   add_upgrade_command,
    add_set_command};

}  // namespace signet

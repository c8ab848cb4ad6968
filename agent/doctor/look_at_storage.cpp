#include "agent/doctor/look_at_storage.hpp"

#include "agent/privacy/board_privacy.hpp"
#include "core/platform/files/mounts.hpp"
#include "core/platform/log.hpp"

namespace signet {

Findings look_at_storage(const AgentConfig& config, const std::string& state_folder,
                         bool key_is_new) {
  Findings findings;
  const std::string& key = config.key_file;
  if (!key.empty() && (key_is_new ? writes_stay_in_ram(key) : exists_only_in_ram(key)))
    findings.push_back(
        {"storage", Finding::Level::Warning,
         "the key " + key + " is in RAM, so this board has to join again after each reboot",
         "store the key on a disk; if the root file system is a RAM overlay, disable the overlay "
         "while you run `signet-agent join`"});
  const PrivacyRules& rules = config.privacy;
  const std::string ledger = ledger_path(rules, rules.epsilon_max ? state_folder : "");
  if (!ledger.empty() && writes_stay_in_ram(ledger))
    findings.push_back(
        {"storage", Finding::Level::Warning,
         "the privacy ledger " + ledger +
             " is written to RAM, so the record of the spent budget is lost at each reboot",
         "set privacy.ledger to a file on a writable disk"});
  return findings;
}

void warn_about_storage(const AgentConfig& config, const std::string& state_folder,
                        bool key_is_new) {
  for (const Finding& finding : look_at_storage(config, state_folder, key_is_new))
    log_warning("{}; {}", finding.text, finding.advice);
}

}  // namespace signet

#include "agent/config/config_keys.hpp"
#include "core/base/error.hpp"

namespace signet {

void add_budget_keys(config::KeyTable<AgentConfig>& keys) {
  keys.number(
      {"privacy.epsilon_max",
       "Privacy budget of this board over all runs. If it is set, the board refuses jobs without "
       "privacy.epsilon, and stops training when the budget is spent.",
       "8"},
      {0.05, 1000, ""}, [](auto& c) -> auto& { return c.privacy.epsilon_max; });
  keys.number(
      {"privacy.delta",
       "The delta of differential privacy: the accepted probability that the privacy guarantee set "
       "by privacy.epsilon_max fails."},
      {1e-12, 0.01, ""}, [](auto& c) -> auto& { return c.privacy.delta; });
  keys.text({"privacy.ledger",
             "File that records the spent privacy budget. If empty, the service uses a file named "
             "privacy.ledger in its state folder.",
             "\"/var/lib/signet-agent/privacy.ledger\""},
            config::path_rule(), [](auto& c) -> auto& { return c.privacy.ledger; });
}

Status check_budget(const AgentConfig& config) {
  if (!config.privacy.epsilon_max) return {};
  if (!config.shard.empty())
    return make_error(
        ErrorKind::Mismatch,
        "data.shard: conflicts with privacy.epsilon_max, because the privacy guarantee does not "
        "hold when one new row can move later rows to other shards",
        "remove data.shard and give each board its own files");
  if (config.keep.samples > 0)
    return make_error(
        ErrorKind::Mismatch,
        "data.keep: a limit on the number of samples conflicts with privacy.epsilon_max, because "
        "the privacy guarantee does not hold when a new sample can displace an old one",
        "set data.keep to an age instead, such as \"90 days\"");
  return {};
}

}  // namespace signet

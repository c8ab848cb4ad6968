#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "core/base/bytes.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/privacy/ledger.hpp"

namespace signet {

/// The durable copy of a ledger.
struct LedgerFile {
  std::string path;  ///< for messages
  /// Fails with Missing if there is no ledger yet.
  std::function<Result<Bytes>()> read;
  /// Returns when the content would survive a power cut.
  std::function<Status(ByteView)> write;
};

/// The limit of a board over all runs.
struct PrivacyLimit {
  double epsilon = 0, delta = 0;
};

/// Decides whether a board may compute another private gradient. The saved ledger always has at
/// least as many votes as were allowed. To limit writes, it is charged in advance, in blocks that
/// grow to a hundredth of the run. A restart loses the rest of a block.
class PrivacyBudget {
 public:
  /// Without a file, a board assumes that it has voted once in each earlier round of a run.
  PrivacyBudget() = default;
  PrivacyBudget(LedgerFile file, std::optional<PrivacyLimit> limit)
      : file_(std::move(file)), limit_(limit) {}

  /// Pays for one gradient. Fails with Full if a budget is spent, and with Unavailable if the
  /// ledger cannot be read or saved, in which case a later call may succeed.
  Status charge(RunId run, RoundId round, const PrivacyPlan& plan);
  /// The number of gradients that were paid for in the run of the last charge().
  std::uint64_t used() const;
  /// The number of gradients that the board's limit still allows, up to plan.votes. Fails like
  /// charge().
  Result<std::uint64_t> affordable(const PrivacyPlan& plan);

 private:
  Status load();
  Status reserve(RoundId round, const PrivacyPlan& plan);

  std::optional<LedgerFile> file_;
  std::optional<PrivacyLimit> limit_;
  std::optional<Ledger> ledger_;  // none until it is read
  PrivacyLoss loss_;              // of the ledger
  RunId run_;
  Mechanism mechanism_;
  std::uint64_t reserved_ = 0;  // votes in the ledger that are not used yet
  std::uint64_t block_ = 1;
};

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/privacy/accountant.hpp"

namespace signet {

/// The private votes that a board may have sent, over all runs. docs/formats.md has its format.
class Ledger {
 public:
  static constexpr std::size_t kRunsMax = 4096;

  /// Reads text(). Fails with Corrupt, also for an empty text.
  static Result<Ledger> parse(std::string_view text);
  std::string text() const;

  /// Fails with Full if it has kRunsMax other runs.
  Status add(RunId run, Mechanism mechanism, std::uint64_t votes);
  std::uint64_t votes(RunId run, Mechanism mechanism) const;
  std::size_t runs() const { return entries_.size(); }
  /// The loss of all votes. Takes about a millisecond for each different mechanism.
  PrivacyLoss loss() const;

 private:
  struct Entry {
    RunId run;
    Mechanism mechanism;
    std::uint64_t votes = 0;
  };
  std::vector<Entry> entries_;
};

}  // namespace signet

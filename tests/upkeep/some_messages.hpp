#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/wire/upkeep_messages.hpp"

namespace signet::test {

/// One of each kind, with all fields, by the names of their files in tests/golden/upkeep.
inline std::vector<std::pair<std::string, UpkeepMessage>> some_upkeep_messages() {
  const UpgradeReport report{"0.14.4000",
                             "arm64",
                             "0123456789ABCDEF0123456789ABCDEF01234567",
                             UpgradeObstacle::PrivacyLimit,
                             1'800'000'000'001,
                             UpgradeStage::Failed,
                             0xfedc'ba98'7654'3210,
                             70'000,
                             "contact",
                             true};
  return {{"report", UpkeepReport{report, {{"training.batch", "16", SettingOutcome::Overruled}}}},
          {"offer", UpgradeOffer{1'800'000'000'001,
                                 UpgradePermit::Install,
                                 "0.15.4100",
                                 {{{11, 1500}, {12, 900}, {0xfedc'ba98'7654'3210, 1'200'000}}}}},
          {"no-offer", UpgradeOffer()},
          {"request", UpgradeRequest{0xfedc'ba98'7654'3210, 65'536, 8192}},
          {"piece", UpgradePiece{12, 897, {std::byte{1}, std::byte{0}, std::byte{255}}}},
          {"settings", SettingChanges{{{"data.rename.ppm", "co2"}, {"training.threads"}}}}};
}

}  // namespace signet::test

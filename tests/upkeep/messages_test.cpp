#include <string>

#include "core/platform/files/files.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"
#include "tests/upkeep/some_messages.hpp"

namespace signet::test {
namespace {

bool survives(const UpkeepMessage& message) {
  const auto decoded = decode_upkeep_message(encode_upkeep_message(message));
  return decoded && *decoded == message;
}

}  // namespace

TEST_CASE("the messages of upkeep have the bytes that every board of 0.14 knows", "[upkeep]") {
  for (const auto& [name, message] : some_upkeep_messages()) {
    INFO(name);
    const std::string path = std::string(kSourceFolder) + "/tests/golden/upkeep/" + name + ".bin";
    const auto golden = read_file(path);
    REQUIRE(golden);
    CHECK(is_upkeep_frame(*golden));
    const auto decoded = decode_upkeep_message(*golden);
    CHECK((decoded && *decoded == message));
    CHECK((encode_upkeep_message(message) == *golden));
  }
}

TEST_CASE("an offer, a piece or a setting beyond its limit is refused", "[upkeep]") {
  const UpgradeOffer largest{
      1, UpgradePermit::Fetch, "1", {{{1, 1 << 20}, {2, 4 << 20}, {3, 64 << 20}}}};
  CHECK(survives(largest));
  for (std::size_t file = 0; file < largest.files.size(); ++file)
    for (const std::uint64_t bytes : {std::uint64_t{0}, largest.files.at(file).bytes + 1}) {
      UpgradeOffer offer = largest;
      offer.files.at(file).bytes = bytes;
      CHECK(!decode_upkeep_message(encode_upkeep_message(offer)));
    }
  for (const char* version : {"", "1 2", "1\n", "$(reboot)", "../1"}) {
    UpgradeOffer offer = largest;
    offer.version = version;
    CHECK(!decode_upkeep_message(encode_upkeep_message(offer)));
  }
  CHECK(survives(UpgradePiece{1, 0, Bytes(65'536)}));
  CHECK(!decode_upkeep_message(encode_upkeep_message(UpgradePiece{1, 0, Bytes(65'537)})));
  CHECK(survives(SettingChanges{{{"k", std::string(300, 'v')}}}));
  CHECK(!survives(SettingChanges{{{"k", std::string(301, 'v')}}}));
  CHECK(!survives(SettingChanges{{{"k", "two\nlines"}}}));
  CHECK(!survives(SettingChanges{std::vector<Setting>(200, {"k", "v"})}));
}

TEST_CASE("versions are ordered as apt orders them", "[upkeep]") {
  const std::vector<std::string> rising{"0.9.999",   "0.14.9",  "0.14.10~1", "0.14.10",
                                        "0.14.10+a", "0.14.11", "0.100.0",   "1.0.0"};
  for (std::size_t i = 0; i < rising.size(); ++i)
    for (std::size_t k = 0; k < rising.size(); ++k) {
      INFO(rising[i] << " and " << rising[k]);
      CHECK(is_later_version(rising[i], rising[k]) == (i > k));
    }
  CHECK(release_of("0.14.3977") == "0.14");
}

}  // namespace signet::test

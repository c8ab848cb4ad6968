#include <array>
#include <string>

#include "agent/upkeep/saved_settings.hpp"
#include "agent/upkeep/upgrade_client.hpp"
#include "coordinator/control/upkeep_protocol.hpp"
#include "core/base/check.hpp"
#include "core/config/board_settings.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"
#include "tests/upkeep/some_messages.hpp"

namespace signet::test {
namespace {

UpgradeOffer usual_offer() {
  return {7, UpgradePermit::Fetch, "0.15.1", {{{12, 900}, {13, 900}, {14, 900}}}};
}

UpgradePackages usual_packages() {
  return {{"arm64", {"0.15.1", "AB", usual_offer().files}}};
}

void give_to_board(const UpkeepMessage& message) {
  UpgradeClient client({"0.14.1", "arm64", "AB"}, {usual_offer(), {897}}, {});
  if (const auto* offer = std::get_if<UpgradeOffer>(&message)) client.take(*offer);
  if (const auto* piece = std::get_if<UpgradePiece>(&message)) client.take(Instant(), *piece);
  if (const auto* changes = std::get_if<SettingChanges>(&message))
    for (const Setting& one : changed_settings({}, changes->settings))
      static_cast<void>(config::parse_board_setting(one.key, one.value));
  client.look(Instant(), {}, true);
  for (const UpgradeClient::Action& action : client.take_actions()) {
    if (const auto* append = std::get_if<UpgradeClient::Append>(&action))
      SIGNET_CHECK(append->piece.offset + append->piece.data.size() <= 900,
                   "no file grows beyond its offer");
    if (const auto* save = std::get_if<UpgradeClient::Save>(&action))
      SIGNET_CHECK(are_within_limits(save->saved.offer.files),
                   "a saved offer is within the limits");
  }
  static_cast<void>(client.next_request(Instant()));
}

void give_to_coordinator(const UpkeepMessage& message, SavedUpkeep saved) {
  const std::array boards{std::string("ada")};
  Rollout rollout(std::move(saved.rollout), Instant());
  SettingDesk desk(std::move(saved.settings));
  rollout.connect("ada");
  rollout.order(Instant(), usual_packages(), boards, 1);
  if (const auto* report = std::get_if<UpkeepReport>(&message)) {
    rollout.take_report(Instant(), "ada", report->upgrade);
    desk.take_report(Instant(), "ada", report->settings);
  }
  static_cast<void>(rollout.take_offers(Instant()));
  if (const auto* request = std::get_if<UpgradeRequest>(&message))
    rollout.take_request(Instant(), "ada", *request);
  static_cast<void>(answer_upgrades(rollout, boards));
  static_cast<void>(problem_of_rollout(rollout));
  SIGNET_CHECK(read_upkeep_text(upkeep_text({rollout.record(), desk.boards()})),
               "what a board has reported can be saved and read");
}

}  // namespace

// The messages and files about upgrades and settings, and the operator's requests and answers.
void fuzz_upkeep(ByteView input) {
  if (const auto message = decode_upkeep_message(input)) {
    const auto again = decode_upkeep_message(encode_upkeep_message(*message));
    SIGNET_CHECK(again && *again == *message, "a decoded message is encoded without a loss");
    give_to_board(*message);
    give_to_coordinator(*message, {});
  }
  const std::string text = to_text(input);
  if (const auto saved = read_upkeep_text(text)) give_to_coordinator(UpgradeRequest(), *saved);
  static_cast<void>(read_upkeep_request(text));
  static_cast<void>(read_upgrades(text));
  static_cast<void>(read_settings_answer(text));
  static_cast<void>(signing_key_in(text));
  SIGNET_CHECK(!is_later_version(text, text), "no version is later than itself");
}

std::vector<Bytes> upkeep_seeds() {
  const RolloutRecord record{
      usual_packages(), {{"ada", {UpgradeReport{"0.14.1", "arm64", "AB"}, 7}}}, 7};
  std::vector<Bytes> seeds{bytes_of(upkeep_text({record, {{"ada", {{{"training.batch", "16"}}}}}})),
                           bytes_of(upkeep_request_text(UpgradeOrder{usual_packages(), {"ada"}})),
                           bytes_of(upkeep_request_text(PackagePart{12, 0, "abc"})),
                           bytes_of(upkeep_request_text(SetOrder{"ada", "training.batch", "16"}))};
  for (const auto& [name, message] : some_upkeep_messages())
    seeds.push_back(encode_upkeep_message(message));
  return seeds;
}

}  // namespace signet::test

#include "coordinator/control/upkeep_protocol.hpp"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/protocol.hpp"
#include "core/base/text.hpp"
#include "core/config/board_settings.hpp"

namespace signet {

/// Visits an enumeration of the protocol as its number.
template <typename Enum>
void visit_number(const char* key, Enum& value, auto&& visit) {
  unsigned number = std::to_underlying(value);
  visit(key, number);
  if constexpr (!std::is_const_v<Enum>) value = static_cast<Enum>(number);
}

void each_field(Is<UpgradeFile> auto& file, auto&& visit) {
  visit("digest", file.digest);
  visit("bytes", file.bytes);
}

void each_field(Is<UpgradePackage> auto& package, auto&& visit) {
  visit("version", package.version);
  visit("signing_key", package.signing_key);
  for (std::size_t i = 0; i < package.files.size(); ++i)
    visit(kUpgradeFileNames.at(i), package.files.at(i));
}

void each_field(Is<UpgradesQuestion> auto& /*question*/, auto&& /*visit*/) {}
void each_field(Is<CancelUpgrade> auto& /*order*/, auto&& /*visit*/) {}

void each_field(Is<PackagePart> auto& part, auto&& visit) {
  visit("digest", part.digest);
  visit("offset", part.offset);
}

void each_field(Is<UpgradeOrder> auto& order, auto&& visit) {
  visit("packages", order.packages);
  visit.later("boards", order.boards);
  visit.later("preview", order.is_preview);
}

void each_field(Is<SetOrder> auto& order, auto&& visit) {
  visit("board", order.board);
  visit.later("key", order.key);
  visit.later("value", order.value);
}

void each_field(Is<BoardUpgrade> auto& board, auto&& visit) {
  visit("name", board.name);
  visit("version", board.version);
  visit("architecture", board.architecture);
  visit("state", board.state);
  visit("text", board.text);
  visit("target", board.target);
  visit("bytes", board.bytes);
  visit("fetched", board.fetched);
}

void each_field(Is<UpgradesAnswer> auto& answer, auto&& visit) {
  visit("coordinator", answer.version);
  visit("boards", answer.boards);
}

void each_field(Is<SettingAnswer> auto& setting, auto&& visit) {
  visit("key", setting.key);
  visit("value", setting.value);
  visit("state", setting.state);
  visit("reason", setting.reason);
}

void each_field(Is<SettingsAnswer> auto& answer, auto&& visit) {
  visit("settings", answer.settings);
}

void each_field(Is<UpgradeReport> auto& report, auto&& visit) {
  visit("version", report.version);
  visit.if_any("architecture", report.architecture);
  visit.if_any("signing_key", report.signing_key);
  visit_number("obstacle", report.obstacle, visit);
  visit.if_any("attempt", report.attempt);
  visit_number("stage", report.stage, visit);
  visit.if_any("package_digest", report.package_digest);
  visit.if_any("fetched", report.fetched);
  visit.if_any("failed_step", report.failed_step);
}

void each_field(Is<RolloutRecord::Board> auto& board, auto&& visit) {
  visit.if_any("report", board.report);
  visit.if_any("attempt", board.attempt);
  visit.if_any("repeats", board.repeats);
}

void each_field(Is<Setting> auto& setting, auto&& visit) {
  visit("key", setting.key);
  visit("value", setting.value);
  visit_number("outcome", setting.outcome, visit);
}

void each_field(Is<SettingDesk::Board> auto& board, auto&& visit) {
  visit("wanted", board.wanted);
  visit("reported", board.reported);
}

void each_field(Is<SavedUpkeep> auto& saved, auto&& visit) {
  visit("last_attempt", saved.rollout.last_attempt);
  visit("packages", saved.rollout.packages);
  visit("boards", saved.rollout.boards);
  visit("settings", saved.settings);
}

namespace {

constexpr std::uint64_t kUpkeepFileVersion = 1;

bool are_sendable(const UpgradePackages& packages) {
  return std::ranges::all_of(packages, [](const auto& one) {
    const UpgradePackage& package = one.second;
    return !one.first.empty() && !package.version.empty() && is_package_word(package.version) &&
           are_within_limits(package.files);
  });
}

template <typename Request>
Result<UpkeepRequest> read_upkeep_request_of(const Json& json, std::string_view content) {
  auto request = read_question<Request>(json);
  if (!request) return request.error();
  if constexpr (std::same_as<Request, PackagePart>) request->content = content;
  if constexpr (std::same_as<Request, UpgradeOrder>)
    if (request->packages.empty() || !are_sendable(request->packages))
      return Error{ErrorKind::Malformed, "a package has an invalid version or size"};
  if constexpr (std::same_as<Request, SetOrder>)
    if (Status valid = request->key.empty() ? Status() : check_setting(*request); !valid)
      return valid.error();
  return UpkeepRequest{*std::move(request)};
}

}  // namespace

Status check_setting(const SetOrder& order) {
  for (const std::string& text : {order.key, order.value})
    if (text.size() > kSettingBytesMax || printable(text, text.size()) != text)
      return Error{ErrorKind::Malformed, quoted_text(text) +
                                             " is not a printable text of at most " +
                                             counted(kSettingBytesMax, "byte")};
  const auto setting = config::parse_board_setting(order.key, order.value);
  return setting ? Status() : setting.error();
}

std::string upkeep_request_text(const UpkeepRequest& request) {
  constexpr std::array kAsks{"upgrades", "package", "upgrade", "cancel_upgrade", "set"};
  const Json head{{"version", kControlProtocol}, {"ask", kAsks.at(request.index())}};
  const std::string text =
      print_json(std::visit([&head](const auto& one) { return object_of(one, head); }, request));
  const auto* part = std::get_if<PackagePart>(&request);
  return part == nullptr ? text : text + '\0' + part->content;
}

std::optional<Result<UpkeepRequest>> read_upkeep_request(std::string_view question) {
  const std::string_view head = question.substr(0, question.find('\0'));
  const std::string_view content = question.substr(std::min(question.size(), head.size() + 1));
  const auto opened = open_question(head);
  if (!opened) return std::nullopt;
  const auto& [ask, json] = *opened;
  if (ask == "upgrades") return read_upkeep_request_of<UpgradesQuestion>(json, content);
  if (ask == "package") return read_upkeep_request_of<PackagePart>(json, content);
  if (ask == "upgrade") return read_upkeep_request_of<UpgradeOrder>(json, content);
  if (ask == "cancel_upgrade") return read_upkeep_request_of<CancelUpgrade>(json, content);
  if (ask == "set") return read_upkeep_request_of<SetOrder>(json, content);
  return std::nullopt;
}

Json upgrades_json(const UpgradesAnswer& answer) {
  return object_of(answer);
}

Json settings_json(const SettingsAnswer& answer) {
  return object_of(answer);
}

std::string upgrades_answer(const UpgradesAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

std::string settings_answer(const SettingsAnswer& answer) {
  return enveloped("answer", object_of(answer));
}

Result<UpgradesAnswer> read_upgrades(std::string_view answer) {
  return read_answer<UpgradesAnswer>(answer);
}

Result<SettingsAnswer> read_settings_answer(std::string_view answer) {
  return read_answer<SettingsAnswer>(answer);
}

std::string upkeep_text(const SavedUpkeep& saved) {
  return print_json(object_of(saved, Json{{"version", kUpkeepFileVersion}})) + "\n";
}

Result<SavedUpkeep> read_upkeep_text(std::string_view text) {
  const Json json = parse_json(text);
  std::uint64_t version = 0;
  FieldReader{json, ""}("version", version);
  if (version > kUpkeepFileVersion)
    return Error{ErrorKind::Mismatch, "it was written by a later release; upgrade the coordinator"};
  SavedUpkeep saved;
  if (version == 0 || !from_json_value(json, saved) || !are_sendable(saved.rollout.packages))
    return Error{ErrorKind::Corrupt, "it is damaged"};
  return saved;
}

}  // namespace signet

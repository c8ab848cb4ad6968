#include "agent/upkeep/upkeep_taker.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "agent/upkeep/saved_settings.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr Duration kInstallerLookEvery = std::chrono::seconds(1);
constexpr Duration kContactReportEvery = std::chrono::seconds(30);
constexpr Duration kUsualReportEvery = std::chrono::days(1);

}  // namespace

UpkeepTaker::UpkeepTaker(const AgentConfig& config, const std::string& state_folder,
                         std::string settings_path, std::vector<Setting> settings,
                         AgentTransport& transport)
    : transport_(transport),
      folder_(config, state_folder),
      client_(folder_.package(), folder_.saved(), folder_.installer()),
      settings_path_(std::move(settings_path)),
      settings_(std::move(settings)) {}

void UpkeepTaker::receive(Instant now, ByteView frame) {
  auto message = decode_upkeep_message(frame);
  if (!message)
    return log_warning("unreadable message from the coordinator: {}", message.error().message);
  look_at_connection();
  may_speak_ = true;
  if (auto* piece = std::get_if<UpgradePiece>(&*message)) {
    client_.take(now, std::move(*piece));
  } else {
    if (auto* offer = std::get_if<UpgradeOffer>(&*message)) client_.take(std::move(*offer));
    if (const auto* changes = std::get_if<SettingChanges>(&*message)) take_settings(*changes);
    told_.reset();
  }
  perform_actions();
}

void UpkeepTaker::take_settings(const SettingChanges& changes) {
  std::vector<Setting> changed = changed_settings(settings_, changes.settings);
  if (changed == settings_) return;
  const Status saved = save_settings(settings_path_, changed);
  has_new_settings_ = has_new_settings_ || saved;
  if (!saved) log_warning("the settings of `signet set` were not saved: {}", saved.error().message);
  for (Setting& one : changed)
    if (one.outcome == SettingOutcome::Waiting || one.outcome == SettingOutcome::NotSaved)
      one.outcome = saved ? SettingOutcome::Waiting : SettingOutcome::NotSaved;
  settings_ = std::move(changed);
}

void UpkeepTaker::perform_actions() {
  const auto perform = [this]<typename Action>(const Action& action) -> Status {
    if constexpr (std::is_same_v<Action, UpgradeClient::Verify>) {
      client_.verified(folder_.find_wrong(action.files));
      return {};
    } else {
      return folder_.perform(action);
    }
  };
  for (auto all = client_.take_actions(); !all.empty(); all = client_.take_actions())
    for (const UpgradeClient::Action& action : all)
      if (const Status done = std::visit(perform, action); !done) {
        log_warning("the upgrade cannot be saved: {}", done.error().message);
        client_.fail();
        break;
      }
}

Instant UpkeepTaker::due() const {
  return std::min({look_at_, repeat_at_, client_.due()});
}

void UpkeepTaker::look_at_connection() {
  const std::uint64_t connections = transport_.connections();
  if (std::exchange(connections_, connections) == connections) return;
  client_.connected();
  told_.reset();
  may_speak_ = false;
}

void UpkeepTaker::turn(Instant now, Agent agent) {
  look_at_connection();
  // This runs in each turn of a run, so a board without an upgrade looks at no file.
  if (client_.has_work()) {
    client_.look(now, folder_.installer(), agent.is_free);
    perform_actions();
  }
  look_at_ = client_.is_installing() || client_.is_active() ? now + kInstallerLookEvery : kNever;
  // During a run, a report would cost bytes with each of its connections.
  may_speak_ = may_speak_ || agent.waits_for_run || client_.is_installing();
  if (may_speak_) report(now);
  if (!may_speak_) repeat_at_ = kNever;
  if (const auto request = client_.next_request(now))
    transport_.send({encode_upkeep_message(*request)});
}

void UpkeepTaker::report(Instant now) {
  const UpkeepReport report{client_.report(), settings_};
  UpkeepReport news = report;
  news.upgrade.fetched = 0;
  log_change(report.upgrade);
  if (told_ == news && now < repeat_at_) return;
  repeat_at_ = kNever;
  told_.reset();
  if (!transport_.connected() || !transport_.send({encode_upkeep_message(report)})) return;
  told_ = std::move(news);
  repeat_at_ = now + (report.upgrade.awaits_contact ? kContactReportEvery : kUsualReportEvery);
}

void UpkeepTaker::log_change(const UpgradeReport& report) {
  if (std::exchange(logged_, report.stage) == report.stage) return;
  if (report.stage == UpgradeStage::Fetching) log_info("an upgrade is being fetched");
  if (report.stage == UpgradeStage::Installing)
    log_info("an upgrade is being installed, and the agent does nothing else meanwhile");
  if (report.stage == UpgradeStage::Failed)
    log_warning("the upgrade has failed at the step '{}'; `signet upgrade` gives the reason",
                report.failed_step);
}

}  // namespace signet

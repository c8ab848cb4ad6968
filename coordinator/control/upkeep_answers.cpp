#include "coordinator/control/upkeep_answers.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>
#include <utility>

#include "core/base/text.hpp"

namespace signet {
namespace {

constexpr const char* kNoReport = "it has not reported; an agent before 0.14 needs one last login";

const char* obstacle_text(UpgradeObstacle obstacle) {
  switch (obstacle) {
    case UpgradeObstacle::None:
    case UpgradeObstacle::Other: break;
    case UpgradeObstacle::SwitchedOff: return "its agent.toml has upgrades = \"off\"";
    case UpgradeObstacle::PrivacyLimit:
      return "it has a privacy limit, and its agent.toml lacks upgrades = \"on\"";
    case UpgradeObstacle::NoPackage:
      return "its agent is not the service of a Debian package, but of the archive or a container";
    case UpgradeObstacle::NoSigningKey:
      return "its package has no signing key; install one from `./dev cross`";
    case UpgradeObstacle::RootInRam: return "its root is in RAM, so a reboot would undo it";
  }
  return "the board gives a reason that only a later release knows";
}

std::string upgrade_refusal_text(const UpgradeReport& board, UpgradeRefusal refusal) {
  switch (refusal) {
    case UpgradeRefusal::None:
    case UpgradeRefusal::Obstacle: break;
    case UpgradeRefusal::NoPackage: return "the folder has no package for " + board.architecture;
    case UpgradeRefusal::HasVersion: return "it has this version";
    case UpgradeRefusal::HasLaterVersion: return "it has a later version than the package";
    case UpgradeRefusal::OtherKey:
      return "it trusts another signing key (" + board.signing_key + ")";
  }
  return obstacle_text(board.obstacle);
}

/// By the last step of agent/deploy/signet-upgrade, or of the agent.
std::string upgrade_failure_text(const std::string& step) {
  constexpr auto kTexts = std::to_array<std::pair<std::string_view, const char*>>({
      {kDownloadStep, "failed: the download is damaged, or the coordinator has lost its copy"},
      {kSavingStep, "failed: the board cannot save the package; its card may be full or read-only"},
      {kStartStep, "failed: the board's installer has not started"},
      {"dpkg", "failed: an earlier installation on the board cannot be completed"},
      {"signature", "refused: the repository is not signed with the board's key"},
      {"dependencies", "refused: the package needs libraries that the board lacks"},
      {"version", "refused: the package is not later than the board's"},
      {"checksum", "refused: the package is not the one that was signed"},
      {"backup", "failed: the board cannot keep its old package; its card may be full"},
      {"installation", "rolled back: the installation has failed, or was interrupted"},
      {"successor", "rolled back: the new package would not accept the next upgrade"},
      {kContactStep, "rolled back: the new agent did not reach the coordinator"},
  });
  const auto known = std::ranges::find(kTexts, step, [](const auto& one) { return one.first; });
  return known != kTexts.end() ? known->second : "failed at the step " + quoted_text(step);
}

/// The word and the text.
std::pair<const char*, std::string> upgrade_words(const BoardUpgrade& answer,
                                                  UpgradeStanding standing,
                                                  const UpgradeReport& report,
                                                  const UpgradePackages& packages) {
  switch (standing) {
    case UpgradeStanding::NotOrdered:
      if (report.obstacle == UpgradeObstacle::None) return {"idle", "no upgrade is ordered"};
      return {"unable", std::string("cannot be upgraded: ") + obstacle_text(report.obstacle)};
    case UpgradeStanding::Done: return {"done", "done"};
    case UpgradeStanding::Refused:
      return {"unable",
              "cannot be upgraded: " + upgrade_refusal_text(report, refusal_of(report, packages))};
    case UpgradeStanding::Away: return {"waiting", "waiting until it connects"};
    case UpgradeStanding::Stopped: return {"waiting", "stopped, because another board has failed"};
    case UpgradeStanding::AfterRun: return {"waiting", "waiting for the end of the run"};
    case UpgradeStanding::AfterFirstBoard:
      return {"waiting", "waiting for the first board of " + report.architecture};
    case UpgradeStanding::Fetching: {
      const std::uint64_t percent = 100 * answer.fetched / std::max<std::uint64_t>(answer.bytes, 1);
      return {"fetching", "fetching, " + std::to_string(percent) + " %"};
    }
    case UpgradeStanding::Installing: return {"installing", "installing"};
    case UpgradeStanding::Failed: return {"failed", upgrade_failure_text(report.failed_step)};
    case UpgradeStanding::Stuck: break;
  }
  return {"failed", "failed: its installation has not ended within two hours"};
}

const UpgradeReport* report_of(const Rollout& rollout, const std::string& name) {
  const auto board = rollout.record().boards.find(name);
  if (board == rollout.record().boards.end() || !board->second.report) return nullptr;
  return &*board->second.report;
}

/// With the package that the board is to get, if it `is_ordered`.
BoardUpgrade upgrade_of(const std::string& name, const UpgradeReport& report,
                        const UpgradePackages& packages, bool is_ordered) {
  BoardUpgrade answer{name, report.version, report.architecture};
  const auto package = packages.find(report.architecture);
  if (!is_ordered || package == packages.end()) return answer;
  answer.target = package->second.version;
  answer.bytes = total_bytes(package->second.files);
  if (report.package_digest == package->second.files.back().digest)
    answer.fetched = std::min(report.fetched, answer.bytes);
  return answer;
}

BoardUpgrade answer_upgrade(const Rollout& rollout, const std::string& name) {
  const UpgradeReport* report = report_of(rollout, name);
  if (report == nullptr) return {.name = name, .state = "unknown", .text = kNoReport};
  const RolloutRecord& record = rollout.record();
  BoardUpgrade answer =
      upgrade_of(name, *report, record.packages, record.boards.at(name).attempt != 0);
  std::tie(answer.state, answer.text) =
      upgrade_words(answer, rollout.standing_of(name), *report, record.packages);
  return answer;
}

BoardUpgrade preview_upgrade(const Rollout& rollout, const UpgradePackages& packages,
                             const std::string& name) {
  const UpgradeReport* report = report_of(rollout, name);
  if (report == nullptr) {
    BoardUpgrade answer{.name = name, .state = "planned", .text = kNoReport};
    for (const auto& [architecture, package] : packages)
      answer.bytes = std::max(answer.bytes, total_bytes(package.files));
    return answer;
  }
  const UpgradeRefusal refusal = refusal_of(*report, packages);
  const bool is_planned =
      refusal == UpgradeRefusal::None || report->stage == UpgradeStage::Installing;
  BoardUpgrade answer = upgrade_of(name, *report, packages, is_planned);
  answer.bytes -= std::exchange(answer.fetched, 0);
  answer.state = is_planned                                   ? "planned"
                 : refusal == UpgradeRefusal::HasVersion      ? "done"
                 : refusal == UpgradeRefusal::HasLaterVersion ? "older"
                 : refusal == UpgradeRefusal::OtherKey        ? "other_key"
                                                              : "unable";
  if (!is_planned) answer.text = upgrade_refusal_text(*report, refusal);
  return answer;
}

/// The word and the reason.
std::pair<const char*, const char*> setting_words(SettingOutcome outcome) {
  switch (outcome) {
    case SettingOutcome::Waiting: return {"waiting", "the board applies it after the run"};
    case SettingOutcome::Applied: return {"applied", ""};
    case SettingOutcome::Refused: break;
    case SettingOutcome::Overruled: return {"refused", "the board's agent.toml has its own value"};
    case SettingOutcome::OutsideData:
      return {"refused", "the path is not inside the folder that the board's data.path names"};
    case SettingOutcome::DeletesData:
      return {"refused", "the board deletes old data, and another path would change which"};
    case SettingOutcome::TooManyThreads: return {"refused", "the board has fewer processors"};
    case SettingOutcome::NotSaved:
      return {"waiting", "the board cannot save it; its card may be full or read-only"};
  }
  return {"refused", "the board does not allow this key or value"};
}

}  // namespace

std::vector<BoardUpgrade> answer_upgrades(const Rollout& rollout,
                                          std::span<const std::string> boards) {
  std::vector<BoardUpgrade> answers;
  answers.reserve(boards.size());
  for (const std::string& name : boards) answers.push_back(answer_upgrade(rollout, name));
  return answers;
}

std::vector<BoardUpgrade> preview_upgrades(const Rollout& rollout, const UpgradePackages& packages,
                                           std::span<const std::string> boards) {
  std::vector<BoardUpgrade> answers;
  answers.reserve(boards.size());
  for (const std::string& name : boards)
    answers.push_back(preview_upgrade(rollout, packages, name));
  return answers;
}

std::optional<JobProblem> problem_of_rollout(const Rollout& rollout) {
  constexpr std::size_t kNamedMax = 3;
  std::vector<std::string> boards, texts;
  for (const auto& [name, board] : rollout.record().boards) {
    if (board.attempt == 0) continue;
    const BoardUpgrade answer = answer_upgrade(rollout, name);
    if (answer.state != "failed") continue;
    boards.push_back(name);
    texts.push_back(quoted_text(name) + " (" + answer.text + ")");
  }
  if (boards.empty()) return std::nullopt;
  return JobProblem{.kind = Problem::FailedUpgrade,
                    .text = "the upgrade has stopped at " + list_text(texts, kNamedMax),
                    .boards = std::move(boards),
                    .remedy =
                        "Repeat `signet upgrade` with its folder to try again, or build a mended "
                        "package first. To give the upgrade up, run",
                    .command = "signet upgrade --cancel"};
}

SettingsAnswer answer_settings(const SettingDesk& desk, const std::string& board) {
  SettingsAnswer answer;
  const auto found = desk.boards().find(board);
  if (found == desk.boards().end()) return answer;
  const auto& [wanted, reported] = found->second;
  for (const auto& [key, value] : wanted) {
    SettingAnswer one{key, value, "waiting", "the board has not answered yet"};
    const auto known = std::ranges::find(reported, key, &Setting::key);
    if (known != reported.end() && known->value == value)
      std::tie(one.state, one.reason) = setting_words(known->outcome);
    answer.settings.push_back(std::move(one));
  }
  return answer;
}

}  // namespace signet

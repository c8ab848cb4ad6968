#include <algorithm>
#include <span>

#include "cli/alarm_tables.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "cli/repository.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/control/upkeep_protocol.hpp"
#include "core/base/error.hpp"
#include "core/config/command_line.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace {

struct UpgradeCommand {
  Asked asked;
  std::vector<std::string> words;  ///< the folder, and then the boards
  bool is_preview = false, cancels = false;
};

std::string or_unknown(const std::string& version) {
  return version.empty() ? "unknown" : version;
}

std::string upgrades_table(const UpgradesAnswer& answer, const Asked& asked) {
  if (answer.boards.empty()) return "no boards yet\n";
  const bool has_targets =
      std::ranges::any_of(answer.boards, [](const auto& one) { return !one.target.empty(); });
  TextTable table({{"BOARD"}, {"VERSION"}, {"NEXT", shown_if(has_targets)}, {"STATE"}});
  for (const BoardUpgrade& board : answer.boards)
    table.add({board.name, or_unknown(board.version), board.target.empty() ? "-" : board.target,
               board.text});
  return table.text(asked.layout());
}

std::string preview_table(const UpgradesAnswer& preview, const Asked& asked) {
  // The headers of TCP, its acknowledgements and the requests add about so much.
  constexpr double kOverhead = 1.07;
  TextTable table({{"BOARD"}, {"VERSION"}, {"NEXT"}, {"TRAFFIC"}});
  for (const BoardUpgrade& board : preview.boards) {
    const std::string traffic = human_bytes(kOverhead * static_cast<double>(board.bytes));
    table.add({board.name, or_unknown(board.version), board.target.empty() ? "-" : board.target,
               board.state != "planned" ? "none: " + board.text
               : board.text.empty()     ? traffic
                                        : "up to " + traffic + ": " + board.text});
  }
  return table.text(asked.layout());
}

ExitCode show_upgrades(const UpgradesAnswer& answer, const Asked& asked, const std::string& text) {
  return show_answer(asked.json ? print_json(upgrades_json(answer), 2) + "\n" : text);
}

std::vector<std::string> boards_in(const UpgradesAnswer& preview, const char* state) {
  std::vector<std::string> names;
  for (const BoardUpgrade& board : preview.boards)
    if (board.state == state) names.push_back(board.name);
  return names;
}

/// A board that has another key or a later version shows that the folder is the wrong one.
Status check_preview(const UpgradesAnswer& preview) {
  if (const auto boards = boards_in(preview, "other_key"); !boards.empty())
    return make_error(ErrorKind::Denied,
                      "nothing was sent, because the packages are signed with another key than " +
                          names_text(boards) + " can verify",
                      "restore the signing key from your backup and build them again, or name "
                      "only the other boards");
  if (const auto boards = boards_in(preview, "older"); !boards.empty())
    return make_error(
        ErrorKind::Denied,
        "nothing was sent, because the package is older than the one on " + names_text(boards),
        "boards refuse older versions, so commit the change and build it again, or "
        "name only the other boards");
  if (boards_in(preview, "planned").empty() && boards_in(preview, "done").empty())
    return Error{ErrorKind::Denied, "nothing was sent, because no board can take the packages"};
  return {};
}

Status send_package_files(const CoordinatorLink& coordinator, const Repository& repository) {
  for (const auto& [digest, bytes] : repository.files)
    for (std::size_t offset = 0; offset < bytes.size(); offset += kUploadPartMax) {
      const PackagePart part{digest, offset,
                             std::string(to_text(bytes).substr(offset, kUploadPartMax))};
      if (auto sent = coordinator.ask(upkeep_request_text(part), read_done); !sent) return sent;
    }
  return {};
}

ExitCode order_upgrade(const UpgradeCommand& command) {
  const auto repository = read_repository(command.words.front());
  if (!repository) return failed_with(ExitCode::Data, repository.error());
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  UpgradeOrder order{repository->packages, {command.words.begin() + 1, command.words.end()}, true};
  const auto preview = coordinator->ask(upkeep_request_text(order), read_upgrades);
  if (!preview) return not_done(preview.error());
  const ExitCode shown =
      show_upgrades(*preview, command.asked, preview_table(*preview, command.asked));
  if (const Status sound = check_preview(*preview); !sound) return not_done(sound.error());
  if (shown != ExitCode::Done || command.is_preview || boards_in(*preview, "planned").empty())
    return shown;
  if (const Status sent = send_package_files(*coordinator, *repository); !sent)
    return not_done(sent.error());
  order.is_preview = false;
  if (const auto done = coordinator->ask(upkeep_request_text(order), read_upgrades); !done)
    return not_done(done.error());
  if (command.asked.json) return ExitCode::Done;
  return show_answer("the upgrade is ordered; `" + as_typed("signet upgrade", command.asked) +
                     "` shows its progress\n");
}

ExitCode run_upgrade(const UpgradeCommand& command) {
  if (!command.words.empty()) return order_upgrade(command);
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const UpkeepRequest request =
      command.cancels ? UpkeepRequest(CancelUpgrade()) : UpgradesQuestion();
  const auto answer = coordinator->ask(upkeep_request_text(request), read_upgrades);
  if (!answer) return not_done(answer.error());
  return show_upgrades(*answer, command.asked, upgrades_table(*answer, command.asked));
}

}  // namespace

void add_upgrade_command(CommandLine& line) {
  const auto options = std::make_shared<UpgradeCommand>();
  const auto asking = std::make_shared<AskingOptions>();
  Command command(line, "upgrade", "Upgrade the boards, or show their versions and progress.");
  command.list("packages", options->words, "DIR [BOARD...]",
               "The folder that `./dev cross --repository` has written, and the boards that are to "
               "get its packages; default: all boards");
  command.flag("--dry-run", options->is_preview,
               "Only show what each board would get, and how many bytes it would spend");
  command.flag("--cancel", options->cancels,
               "End the upgrade; installations that have begun go on");
  asking->add_to(command);
  command.examples({"sudo signet upgrade ~/signet-packages",
                    "sudo signet upgrade ~/signet-packages east", "sudo signet upgrade"});
  command.on_parsed([options, asking](std::string& errors) {
    options->asked = asking->checked(errors);
    if (options->cancels && !options->words.empty())
      append_line(errors, "--cancel: takes no folder and no boards");
    if (options->is_preview && options->words.empty())
      append_line(errors, "--dry-run: needs the folder of the packages");
    return Call(run_upgrade, *options);
  });
}

}  // namespace signet

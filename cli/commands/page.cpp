#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/qr_code.hpp"
#include "coordinator/config/page_address.hpp"
#include "coordinator/control/round_rows.hpp"
#include "core/platform/log.hpp"
#include "core/platform/terminal.hpp"

namespace signet {

namespace {

std::string links_json(const std::vector<std::string>& links) {
  std::string text;
  // Links contain no characters that need escaping in JSON.
  for (const std::string& link : links) text += (text.empty() ? "\"" : ", \"") + link + "\"";
  return "{\"links\": [" + text + "]}\n";
}

std::string page_text(const std::vector<std::string>& links) {
  std::string text;
  for (const std::string& link : links) text += link + "\n";
  const auto address = parse_page_address(links.front().substr(0, links.front().find('?')));
  if (address && address->is_loopback()) {
    log_info(
        "the page is only reachable from this machine; to reach it from other devices, set page = "
        "\"http://0.0.0.0:7380\" in the coordinator's configuration and restart the coordinator");
  } else if (stdout_is_terminal()) {
    text += qr_code(links.front());
  }
  return text;
}

ExitCode run_page(const Asked& asked) {
  const auto coordinator = connect_to(asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto answer = coordinator->ask(page_question());
  if (!answer) return asking_failed(answer.error());
  const auto links = read_page(*answer);
  if (!links) return failed_with(ExitCode::Other, links.error());
  if (links->empty()) {
    log_error(
        "this coordinator serves no status page, because the page is turned off (page = \"\") or "
        "failed to start; check the coordinator's configuration and log");
    return ExitCode::Other;
  }
  return show_answer(asked.json ? links_json(*links) : page_text(*links));
}

}  // namespace

void add_page_command(CommandLine& line) {
  Command command(line, "page", "Print the link to the status page.");
  command.examples({"sudo signet page"});
  add_asking_action(command, run_page);
}

}  // namespace signet

#include "cli/run_commands.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cli/qr_code.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/control/round_rows.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/terminal.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kRowsOfTable = 20;

/// Rounds of a run, from its coordinator or its state file.
struct RoundSource {
  std::function<Result<RoundRows>(std::uint64_t from)> rounds;
  std::uint64_t done = 0;
};

Result<RoundSource> from_coordinator(const Asked& asked) {
  auto client = connect_to(asked);
  if (!client) return client.error();
  const std::shared_ptr<ControlClient> shared = std::move(*client);
  const auto answer = ask(*shared, status_question(), asked.timeout);
  if (!answer) return answer.error();
  const auto status = read_status(*answer);
  if (!status) return status.error();
  const auto rounds = [shared, timeout = asked.timeout](std::uint64_t from) -> Result<RoundRows> {
    const auto text = ask(*shared, rounds_question(from), timeout);
    if (!text) return text.error();
    return read_rounds(*text);
  };
  return RoundSource{rounds, status->round};
}

Result<RoundSource> from_state_file(const std::string& path) {
  const auto opened = open_saved_run(path);
  if (!opened) return opened.error();
  const std::shared_ptr<Store>& store = *opened;
  const auto last = store->last_round();
  if (!last) return last.error();
  const std::uint64_t done = *last ? (*last)->next().value : 0;
  const auto rounds = [store](std::uint64_t from) {
    return saved_rounds(*store, RoundId{from}, kRoundsPerAnswer);
  };
  return RoundSource{rounds, done};
}

/// If a coordinator uses the state file, it provides the rounds; otherwise they are read from the
/// file.
Result<RoundSource> source_of(const Asked& asked) {
  auto running = from_coordinator(asked);
  const bool nobody = !running && (running.error().kind == ErrorKind::Missing ||
                                   running.error().kind == ErrorKind::Unavailable);
  if (!nobody) return running;
  const auto state_file = state_file_of(asked);
  if (!state_file) return state_file.error();
  if (state_file->empty()) return running;
  auto saved = from_state_file(*state_file);
  // A coordinator uses the file, but does not answer.
  if (!saved && saved.error().kind == ErrorKind::Unavailable) return running;
  return saved;
}

std::string shown(const std::optional<double>& value, const char* format) {
  return value ? fmt::format(fmt::runtime(format), *value) : std::string("-");
}

std::string table_of(const std::vector<RoundRow>& rows) {
  std::string text;
  for (const RoundRow& r : rows) {
    const auto accuracy = r.test_accuracy ? std::optional(100 * *r.test_accuracy) : std::nullopt;
    text += fmt::format("{:>8}  {:>8.2e}  {:>9}  {:>8}  {:>6}  {:>9}  {:>7}  {:>9.1f} s\n", r.round,
                        r.rate, shown(r.train_loss, "{:.4f}"), shown(accuracy, "{:.2f} %"),
                        r.voters, r.abstained, r.refused, r.training_s);
  }
  return text;
}

constexpr const char* kTableHeader =
    "   ROUND      RATE       LOSS  ACCURACY  VOTERS  ABSTAINED  REFUSED     TRAINED\n";

/// Prints the rounds from `from` to the last one at the start, in parts.
Status print_rounds(const RoundSource& source, std::uint64_t from, const RoundsCommand& command) {
  const bool json = command.asked.json;
  if (!json)
    if (auto out = write_to_stdout(command.csv ? rounds_csv_header() : kTableHeader); !out)
      return out;
  bool first = true;
  for (bool more = true; more;) {
    auto rows = source.rounds(from);
    if (!rows) return rows.error();
    // A running training may have added rounds since.
    std::erase_if(rows->rounds, [&](const RoundRow& row) { return row.round >= source.done; });
    more = rows->more;
    if (rows->rounds.empty()) break;
    const auto text = json          ? rounds_json(rows->rounds, first)
                      : command.csv ? rounds_csv(rows->rounds)
                                    : table_of(rows->rounds);
    if (auto out = write_to_stdout(text); !out) return out;
    first = false;
    from = rows->rounds.back().round + 1;
  }
  if (!json) return {};
  return write_to_stdout(first ? "[]\n" : rounds_json_end());
}

std::string links_json(const std::vector<std::string>& links) {
  std::string text;
  // Links contain no characters that need escaping in JSON.
  for (const std::string& link : links) text += (text.empty() ? "\"" : ", \"") + link + "\"";
  return "{\"links\": [" + text + "]}\n";
}

std::string page_text(const std::vector<std::string>& links) {
  std::string text;
  for (const std::string& link : links) text += link + "\n";
  const bool others_reach_it = links.front().find("?key=") != std::string::npos;
  if (!others_reach_it) {
    log_info(
        "the page is only reachable from this machine; for other devices, start the coordinator "
        "with page = \"http://0.0.0.0:7380\" in its configuration");
  } else if (stdout_is_terminal()) {
    text += qr_code(links.front());
  }
  return text;
}

}  // namespace

ExitCode run_page(const PageCommand& command) {
  const auto client = connect_to(command.asked);
  if (!client) return asking_failed(client.error());
  const auto answer = ask(**client, page_question(), command.asked.timeout);
  if (!answer) return asking_failed(answer.error());
  const auto links = read_page(*answer);
  if (!links) {
    log_error_lines(links.error().message);
    return ExitCode::Other;
  }
  if (links->empty()) {
    log_error(
        "this coordinator serves no page; check its log, and whether its configuration has page = "
        "\"\"");
    return ExitCode::Other;
  }
  return show_answer(command.asked.json ? links_json(*links) : page_text(*links));
}

ExitCode run_rounds(const RoundsCommand& command) {
  const auto source = source_of(command.asked);
  if (!source) return asking_failed(source.error());
  const bool table = !command.csv && !command.asked.json;
  const std::uint64_t wanted = command.last.value_or(table ? kRowsOfTable : source->done);
  const auto printed =
      print_rounds(*source, source->done - std::min(wanted, source->done), command);
  if (printed) return ExitCode::Done;
  log_error_lines(printed.error().message);
  return printed.error().kind == ErrorKind::Unavailable ? ExitCode::Network : ExitCode::Other;
}

}  // namespace signet

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/control/round_rows.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/config/command_line.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

struct RoundsCommand {
  Asked asked;
  bool csv = false;                   ///< without this and asked.json: a table for people
  std::optional<std::uint64_t> last;  ///< number of the newest rounds; none: all, or 20 in a table
};

constexpr std::uint64_t kRowsOfTable = 20;

/// Rounds of a run, from its coordinator or its state file.
struct RoundSource {
  std::function<Result<RoundRows>(std::uint64_t from)> rounds;
  std::uint64_t done = 0;
};

Result<RoundSource> from_coordinator(const Asked& asked) {
  const auto coordinator = connect_to(asked);
  if (!coordinator) return coordinator.error();
  const auto status = coordinator->ask(status_question(), read_status);
  if (!status) return status.error();
  const auto rounds = [link = *coordinator](std::uint64_t from) {
    return link.ask(rounds_question(from), read_rounds);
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
    const auto accuracy = r.test.accuracy ? std::optional(100 * *r.test.accuracy) : std::nullopt;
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

ExitCode run_rounds(const RoundsCommand& command) {
  const auto source = source_of(command.asked);
  if (!source) return asking_failed(source.error());
  const bool table = !command.csv && !command.asked.json;
  const std::uint64_t wanted = command.last.value_or(table ? kRowsOfTable : source->done);
  const auto printed =
      print_rounds(*source, source->done - std::min(wanted, source->done), command);
  return printed ? ExitCode::Done : answer_failed(printed.error());
}

struct RoundsOptions {
  AskingOptions asking;
  bool csv = false;
  std::optional<std::string> last;

  RoundsCommand checked(std::string& errors) const {
    const Asked asked = asking.checked(errors);
    if (csv && asked.json) append_line(errors, "--csv and --json cannot be used together");
    std::optional<std::int64_t> count;
    parse_integer("--last", last, count, errors);
    if (count && *count < 1) append_line(errors, "--last: is " + *last + "; must be 1 or more");
    return {asked, csv, count};
  }
};

}  // namespace

void add_rounds_command(CommandLine& line) {
  const auto options = std::make_shared<RoundsOptions>();
  Command command(line, "rounds", "Show the metrics of each round.");
  options->asking.add_to(command);
  command.flag("--csv", options->csv, "Print all rounds as CSV");
  command.option("--last", options->last, "N",
                 "Show only the last N rounds; default: 20, or all with --csv or --json");
  command.examples({"signet rounds --last 10", "signet rounds --csv > rounds.csv"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_rounds, options->checked(errors)); });
}

}  // namespace signet

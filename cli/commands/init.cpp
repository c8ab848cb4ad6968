#include "cli/init/init.hpp"

#include <algorithm>
#include <array>

#include "cli/commands/commands.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/config/rules.hpp"
#include "core/data/settings/steps.hpp"
#include "core/job/job.hpp"

namespace signet {

namespace {

constexpr std::int64_t kRowsMax = 65'536;

std::size_t count_of(const char* option, const std::optional<std::string>& text, std::int64_t most,
                     std::string& errors) {
  std::optional<std::int64_t> count;
  parse_integer(option, text, count, errors);
  if (!count) return 0;
  if (*count >= 1 && *count <= most) return static_cast<std::size_t>(*count);
  append_line(errors, std::string(option) + ": is " + std::to_string(*count) + "; must be 1 to " +
                          std::to_string(most));
  return 0;
}

void read_ahead(const std::string& text, InitCommand& command, std::string& errors) {
  if (names_several_steps(text)) {
    if (const Status read = read_steps(text, command.forecast); !read)
      append_line(errors, "--ahead: " + read.error().message);
  } else if (!text.empty() && text.find_first_not_of("0123456789") == std::string::npos) {
    command.forecast.ahead_rows = count_of("--ahead", text, kRowsMax, errors);
  } else if (const auto ms = parse_time_span(text)) {
    command.forecast.ahead_ms = *ms;
  } else {
    append_line(
        errors,
        "--ahead: is " + quoted_text(text) +
            "; allowed: a time such as 24h, a range of times such as 1h..24h, or a number of rows");
  }
}

void read_label_from(const std::string& text, InitCommand& command, std::string& errors) {
  command.label_from = text == "file" ? LabelSource::File : LabelSource::Folder;
  if (text != "file" && text != "folder")
    append_line(errors, "--label-from: is " + quoted_text(text) + "; allowed: file, folder");
}

void read_interval(const std::string& text, InitCommand& command, std::string& errors) {
  command.interval_ms = parse_time_span(text).value_or(0);
  if (command.interval_ms == 0) {
    append_line(errors, "--interval: is " + quoted_text(text) + "; allowed: a time such as 5min");
  } else if (command.steps_divisor_ms() % command.interval_ms != 0) {
    append_line(errors, "--ahead must be a multiple of --interval");
  }
}

struct InitOptions {
  InitCommand command;
  std::vector<std::string> forecast;
  std::optional<std::string> ahead, label_from, window, agents, interval;

  InitCommand checked(std::string& errors) {
    const bool forecasts = !forecast.empty();
    const std::array tasks{command.label.has_value(), label_from.has_value(),
                           !command.targets.empty(), forecasts, command.anomalies};
    if (std::ranges::count(tasks, true) > 1)
      append_line(
          errors,
          "a model has one task: give only one of --label, --label-from, --target, --forecast and "
          "--anomalies");
    if (command.faults && (!command.targets.empty() || forecasts || command.anomalies))
      append_line(errors,
                  "--faults names classes, so it cannot be used with --target, --forecast or "
                  "--anomalies");
    if (forecasts != ahead.has_value())
      append_line(errors,
                  "--forecast and --ahead must be used together: --forecast COLUMN --ahead 24h");
    if (command.known_file && command.known.empty())
      append_line(errors, "--known-file needs --known COLUMN for each column to take from it");
    if (!command.known.empty() && !forecasts)
      append_line(errors, "--known is for forecasts: add --forecast COLUMN --ahead 24h");
    if (forecasts) command.targets = forecast;
    if (ahead) read_ahead(*ahead, command, errors);
    if (!command.known.empty() && command.forecast.ahead_rows > 0)
      append_line(errors,
                  "with --known, --ahead must be a time (24h, 1h..24h), not a number of rows");
    if (command.name && !is_name(*command.name))
      append_line(errors, "--name: is " + quoted_text(*command.name) +
                              "; allowed: " + config::name_rule().allowed);
    check_encoding_option(command.encoding, errors);
    if (interval) read_interval(*interval, command, errors);
    if (label_from) read_label_from(*label_from, command, errors);
    command.window = count_of("--window", window, kRowsMax, errors);
    command.agents = count_of("--agents", agents, kAgentsMax, errors);
    return command;
  }
};

}  // namespace

void add_init_command(CommandLine& line) {
  const auto options = std::make_shared<InitOptions>();
  InitCommand& into = options->command;
  Command command(line, "init", "Generate a job file from tables, sounds or photos.");
  command.required("data", into.data, "DATA",
                   "A table, a file pattern or a folder. The folder may have tables, sounds or "
                   "photos, or one file or subfolder per board");
  command.option("--label", into.label, "COLUMN",
                 "Train a classifier on the labels in this column");
  command.option(
      "--label-from", options->label_from, "WHERE",
      "Source of each file's label: file (its file name) or folder (the name of its folder)");
  command.flag("--faults", into.faults,
               "Name the faults of machines whose normal readings differ. Without --label, the "
               "faults are the periods of `signet label`");
  command.repeated("--target", into.targets, "COLUMN",
                   "Predict the number in this column; may be repeated");
  command.repeated("--forecast", options->forecast, "COLUMN",
                   "Forecast this column; may be repeated");
  command.option("--ahead", options->ahead, "TIME",
                 "Forecast horizon: a duration such as 24h, a number of rows, or several durations "
                 "such as 1h..24h or 1h,6h");
  command.option(
      "--known-file", into.known_file, "FILE",
      "Table beside the log that has the columns of --known, such as a download of weather");
  command.repeated("--known", into.known, "COLUMN",
                   "Column whose future values are known in advance and used as forecast inputs; "
                   "may be repeated");
  command.flag("--anomalies", into.anomalies,
               "Train an anomaly detector on normal data, without labels");
  command.repeated("--ignore", into.ignored, "COLUMN", "Ignore this column; may be repeated");
  command.option("--group", into.group, "COLUMN",
                 "Split the rows into one time series per value of this column");
  command.option(
      "--window", options->window, "ROWS",
      "Number of consecutive rows that form one sample; useful for motions and vibrations");
  command.option("--interval", options->interval, "TIME",
                 "Combine the readings in each interval of this length into one row");
  command.repeated("--sensor-column", into.sensor_columns, "COLUMN",
                   "Column that names the sensor in a table with one line per reading; may be "
                   "repeated");
  command.option("--value-column", into.value_column, "COLUMN",
                 "Column with the value in a table with one line per reading");
  command.option("--time-from", into.time_from, "TEXT",
                 "Build each row's time from columns, as in '{date} {hour}:00'");
  command.option("--encoding", into.encoding, "NAME",
                 "Encoding of tables that have no byte order mark, such as windows-1252; "
                 "default: UTF-8");
  command.flag("--boards", into.boards,
               "Treat each file or subfolder in DATA as the data of one board");
  command.option("--backbone", into.backbone, "FILE", "Pretrained network for photos (.onnx)");
  command.flag("--metered", into.metered,
               "Write a job whose runs need few bytes, for boards on a metered or slow link");
  command.option("--agents", options->agents, "N", "Number of boards (sets round.agents)");
  command.option("--name", into.name, "NAME",
                 "Name of the job; also used to name its model files and services");
  command.examples({"signet init cellar.csv --label state > job.toml",
                    "signet init boards --faults --name pumps > job.toml",
                    "signet init cellar.csv --forecast celsius --ahead 24h > job.toml",
                    "signet init home.csv --forecast kw --ahead 1h..24h --known celsius > job.toml",
                    "signet init recordings > job.toml"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_init, options->checked(errors)); });
}

}  // namespace signet

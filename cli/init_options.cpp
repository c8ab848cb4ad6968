#include "cli/init_options.hpp"

#include <algorithm>
#include <array>

#include <CLI/CLI.hpp>

#include "core/config/command_line.hpp"
#include "core/config/text.hpp"
#include "core/job/job.hpp"

namespace signet {

struct InitOptions::Raw {
  InitCommand command;
  std::vector<std::string> forecast;
  std::optional<std::string> ahead, label_from, window, agents;
  const CLI::App* app = nullptr;
};

namespace init_options_detail {

constexpr std::int64_t kRowsMax = 65'536;

std::size_t count_of(const char* option, const std::optional<std::string>& text, std::int64_t most,
                     std::string& message) {
  std::optional<std::int64_t> count;
  parse_integer(option, text, count, message);
  if (!count) return 0;
  if (*count >= 1 && *count <= most) return static_cast<std::size_t>(*count);
  append_line(message, std::string(option) + ": is " + std::to_string(*count) + "; must be 1 to " +
                           std::to_string(most));
  return 0;
}

void read_ahead(const std::string& text, InitCommand& command, std::string& message) {
  if (!text.empty() && text.find_first_not_of("0123456789") == std::string::npos) {
    command.ahead_rows = count_of("--ahead", text, kRowsMax, message);
  } else if (const auto ms = parse_time_span(text)) {
    command.ahead_ms = *ms;
  } else {
    append_line(message, "--ahead: is " + config::quoted(text) +
                             "; allowed: a time such as 24h or 10min, or a number of rows");
  }
}

void read_label_from(const std::string& text, InitCommand& command, std::string& message) {
  command.label_from = text == "file" ? LabelSource::File : LabelSource::Folder;
  if (text != "file" && text != "folder")
    append_line(message, "--label-from: is " + config::quoted(text) + "; allowed: file, folder");
}

}  // namespace init_options_detail

InitOptions::InitOptions(CLI::App& app) : raw_(std::make_unique<Raw>()) {
  InitCommand& command = raw_->command;
  auto* init =
      app.add_subcommand("init", "Generate a job file from one board's tables, sounds or photos.");
  const auto add = [init](const char* name, auto& into, const char* type, const char* help) {
    return init->add_option(name, into, help)->type_name(type)->allow_extra_args(false);
  };
  add("data", command.data, "DATA", "A table, a pattern, or a folder of tables, sounds or photos")
      ->required();
  add("--label", command.label, "COLUMN", "Train a classifier on the labels in this column");
  add("--label-from", raw_->label_from, "WHERE",
      "Take each table's label from its file name or folder name: file or folder");
  add("--target", command.targets, "COLUMN", "Predict the number in this column; may be repeated");
  add("--forecast", raw_->forecast, "COLUMN", "Forecast this column; may be repeated");
  add("--ahead", raw_->ahead, "TIME",
      "Forecast horizon: a duration such as 24h, or a number of rows");
  init->add_flag("--anomalies", command.anomalies,
                 "Train an anomaly detector on normal data, without labels");
  add("--ignore", command.ignored, "COLUMN", "Ignore this column; may be repeated");
  add("--group", command.group, "COLUMN",
      "Split the rows into one time series per value of this column");
  add("--window", raw_->window, "ROWS",
      "Number of consecutive rows per sample, such as for vibration data");
  add("--backbone", command.backbone, "FILE", "Pretrained network for photos (.onnx)");
  add("--agents", raw_->agents, "N", "Number of boards (sets round.agents)");
  raw_->app = init;
}

InitOptions::~InitOptions() = default;

bool InitOptions::asked() const {
  return raw_->app->parsed();
}

std::variant<InitCommand, ExitNow> InitOptions::command() const {
  using namespace init_options_detail;
  InitCommand command = raw_->command;
  std::string message;
  const bool forecasts = !raw_->forecast.empty();
  const std::array tasks{command.label.has_value(), raw_->label_from.has_value(),
                         !command.targets.empty(), forecasts, command.anomalies};
  if (std::ranges::count(tasks, true) > 1)
    append_line(message,
                "a model has one task: give one of --label, --label-from, --target, --forecast and "
                "--anomalies");
  if (forecasts != raw_->ahead.has_value())
    append_line(message,
                "--forecast and --ahead must be used together: --forecast COLUMN --ahead 24h");
  if (forecasts) command.targets = raw_->forecast;
  if (raw_->ahead) read_ahead(*raw_->ahead, command, message);
  if (raw_->label_from) read_label_from(*raw_->label_from, command, message);
  command.window = count_of("--window", raw_->window, kRowsMax, message);
  command.agents = count_of("--agents", raw_->agents, kAgentsMax, message);
  if (!message.empty()) return usage_error("signet", message);
  return command;
}

}  // namespace signet

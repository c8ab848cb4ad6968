#include "cli/init/init.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "cli/init/media_job.hpp"
#include "cli/init/table_job.hpp"
#include "core/base/text.hpp"
#include "core/data/holdout.hpp"
#include "core/data/holdout_warning.hpp"
#include "core/data/media_words.hpp"
#include "core/input/description.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"
#include "core/input/sizes.hpp"
#include "core/job/media_checks.hpp"
#include "core/job/open_sizes.hpp"
#include "core/model/network.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace init_detail {

struct FoundData {
  const Format* format = nullptr;
  Sources sources;
};

Result<Sources> sources_of(const InitCommand& command, const Format& format,
                           const DataFiles& files) {
  DataSpec spec;
  spec.format = format.name;
  if (format.has_columns()) spec.table.label_from = command.label_from;
  return find_sources(spec, {command.data}, Part::Train, files.list);
}

/// The format with the most files in a folder; a table if the command names its columns.
Result<FoundData> find_in_folder(const InitCommand& command, const DataFiles& files) {
  FoundData best;
  const bool tables = command.classifies() || !command.targets.empty();
  for (const Format& format : formats()) {
    auto sources = sources_of(command, format, files);
    if (!sources && sources.error().kind == ErrorKind::Denied) return sources.error();
    if (sources && tables && format.has_columns()) return FoundData{&format, *std::move(sources)};
    if (sources && sources->files.size() > best.sources.files.size())
      best = {&format, *std::move(sources)};
  }
  if (best.format != nullptr) return best;
  return Error{ErrorKind::Missing,
               command.data +
                   ": contains no tables, sounds or photos; give the data of one board. For tables "
                   "with an unusual extension, give a file or a pattern such as 'logs/*.txt'"};
}

Result<FoundData> find_data(const InitCommand& command, const DataFiles& files) {
  std::error_code missing;
  const auto status = std::filesystem::status(command.data, missing);
  if (command.data == "-" || std::filesystem::is_other(status))
    return Error{
        ErrorKind::Mismatch,
        command.data +
            ": is not a regular file and can be read only once; save the data to a file first"};
  if (std::filesystem::is_directory(status)) return find_in_folder(command, files);
  auto sources = sources_of(command, text_format(), files);
  if (!sources) return sources.error();
  const std::string& first = sources->files.at(0).path;
  const auto bytes = ByteStream::open(first, files);
  if (!bytes) return bytes.error();
  const Format* format = format_of(first, bytes->start());
  if (format == nullptr || format->has_columns())
    return FoundData{&text_format(), *std::move(sources)};
  sources = sources_of(command, *format, files);
  if (!sources) return sources.error();
  return FoundData{format, *std::move(sources)};
}

/// "" if the options suit the format.
std::string misuse_of(const InitCommand& command, const Format& format) {
  const std::string has = command.data + " has " + std::string(format.items);
  if (command.backbone && format.name != "images") return "--backbone is for photos, but " + has;
  if (format.file_is_sample && (command.classifies() || !command.targets.empty() || command.group ||
                                !command.ignored.empty() || command.window > 0))
    return has + ", whose classes are their folders; leave out the options for tables";
  return "";
}

Result<JobDraft> draft_job(const InitCommand& command, const FoundData& found,
                           const DataFiles& files, Findings& findings) {
  const Format& format = *found.format;
  if (format.has_columns()) return draft_table_job(command, found.sources, files, findings);
  if (format.name == kAudioFormat) return draft_sound_job(command, found.sources, files, findings);
  if (format.name == "images") return draft_photo_job(command, found.sources, files, findings);
  return Error{ErrorKind::Mismatch, command.data + ": has arrays (" + std::string(format.name) +
                                        "), but init is for tables, sounds and photos; start from "
                                        "the output of `signet-coordinator sample-job`"};
}

void note_rare_class(const Dataset& data, Findings& findings) {
  constexpr std::size_t kRareBelow = 10;  // times fewer samples than the most frequent class
  std::map<std::int32_t, std::size_t> counts;
  for (const std::int32_t label : data.labels()) ++counts[label];
  if (counts.empty()) return;
  const auto [rare, usual] =
      std::ranges::minmax_element(counts, {}, [](auto& c) { return c.second; });
  if (rare->second * kRareBelow >= usual->second) return;
  findings.lines.push_back(
      fmt::format("the class {} has only {}; to find it more often, with more false alarms, add "
                  "training.balance_classes = \"yes\"",
                  quoted_text(data.notes().classes.at(static_cast<std::size_t>(rare->first))),
                  counted(rare->second, "sample")));
}

Status check_table(const InitCommand& command, const Job& job, const DataFiles& files,
                   Findings& findings) {
  const auto data = load_dataset(job.data, command.data, Part::Train, files);
  if (!data) return data.error();
  const std::size_t held = split_holdout(*data, job.evaluate.holdout.value_or(0)).held.size();
  findings.lines.push_back(
      fmt::format("{}, of which {} are held out", counted(data->size(), "sample"), held));
  note_rare_class(*data, findings);
  for (const std::string& line : reservations(data->notes())) findings.warnings.push_back(line);
  const std::string odd_share = holdout_warning(*data, job.evaluate.holdout.value_or(0));
  if (!odd_share.empty()) findings.warnings.push_back(odd_share);
  if (held < kGroupMin)
    findings.warnings.push_back(fmt::format(
        "a board needs at least {} held-out samples to report a result; collect more data, raise "
        "evaluate.holdout, or use test data",
        kGroupMin));
  return {};
}

/// Reads the data as an agent will, and completes the job as a coordinator will.
Status try_job(const InitCommand& command, const std::string& text, const DataFiles& files,
               Findings& findings) {
  auto job = parse_job(text, "the job for these data");
  if (!job) return job.error();
  if (auto loaded = load_backbone(*job, "job.toml", files.read); !loaded) return loaded;
  const auto sizes = measure_data(job->data, command.data, files);
  if (!sizes) return sizes.error();
  DataSizes others;
  if (job->data.gathers_classes && sizes->classes.size() == 1) {
    findings.warnings.push_back("this board has only the class " + quoted_text(sizes->classes[0]) +
                                "; other boards must provide the other classes");
    others.classes = {sizes->classes[0] + " and another"};
  }
  const auto sized = with_sizes(*job, {&*sizes, 1}, others);
  const auto network = sized ? Network::create(sized->model) : sized.error();
  if (!network) return network.error();
  if (format_named(job->data.format).has_columns())
    if (auto checked = check_table(command, *sized, files, findings); !checked) return checked;
  findings.lines.push_back("with these data, the network has " +
                           counted(network->dimension(), "parameter"));
  return {};
}

ExitCode tell(const Findings& findings, ExitCode code, const std::string& error = "") {
  std::string text;
  for (const std::string& line : findings.lines) text += line + "\n";
  for (const std::string& line : findings.warnings) text += "warning: " + line + "\n";
  if (!error.empty()) text += "signet init: " + error + "\n";
  static_cast<void>(std::fputs(text.c_str(), stderr));  // there is no place to report a failure
  return code;
}

}  // namespace init_detail

ExitCode run_init(const InitCommand& command) {
  using namespace init_detail;
  const DataFiles& files = machine_files();
  Findings findings;
  const auto found = find_data(command, files);
  if (!found) return tell(findings, ExitCode::Data, found.error().message);
  if (const std::string misuse = misuse_of(command, *found->format); !misuse.empty())
    return tell(findings, ExitCode::Usage, misuse);
  const auto draft = draft_job(command, *found, files, findings);
  if (found->format->has_columns() && !command.has_task() && !findings.lines.empty())
    return tell(findings, ExitCode::Usage,
                "say what the model should learn: --label COLUMN for classes, --target COLUMN for "
                "a number, --forecast COLUMN --ahead 24h, or --anomalies");
  if (!draft) return tell(findings, ExitCode::Data, draft.error().message);
  const std::string text = job_text(*draft, command.agents);
  if (auto tried = try_job(command, text, files, findings); !tried)
    return tell(findings, ExitCode::Data, tried.error().message);
  tell(findings, ExitCode::Done);
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

}  // namespace signet

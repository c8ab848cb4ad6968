#include "cli/init/init.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "agent/data/data_file.hpp"
#include "cli/init/board_paths.hpp"
#include "cli/init/class_list.hpp"
#include "cli/init/examined_files.hpp"
#include "cli/init/fault_job.hpp"
#include "cli/init/known_rules.hpp"
#include "cli/init/media_job.hpp"
#include "cli/init/run_cost.hpp"
#include "cli/init/split_sensors.hpp"
#include "cli/init/stretch_choice.hpp"
#include "cli/init/table_job.hpp"
#include "cli/init/time_spelling.hpp"
#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/data/training_draws.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/description.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/known_table.hpp"
#include "core/input/load.hpp"
#include "core/input/periods/unused_marks.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/sizes.hpp"
#include "core/input/table/json_lines.hpp"
#include "core/input/table/other_files.hpp"
#include "core/job/board_figures.hpp"
#include "core/job/media_checks.hpp"
#include "core/job/open_sizes.hpp"
#include "core/model/network.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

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
  if (format.has_class_names()) spec.table.label_from = command.label_from;
  spec.table.time_from = command.time_from.value_or("");
  spec.series.known_file = name_part(command.known_file.value_or(""));
  return find_examined_files(command, spec, files);
}

/// Why the first file below `folder` that may hold data is no table; "" if its contents do not say.
std::string cause_in_folder(const std::string& folder, const DataFiles& files, int levels = 3) {
  const auto names = files.list(folder);
  if (!names || levels == 0) return "";
  const auto name = std::ranges::find_if(*names, may_hold_data);
  if (name == names->end()) return "";
  const std::string path = folder + *name;
  if (path.ends_with('/')) return cause_in_folder(path, files, levels - 1);
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return "";
  const auto bytes = ByteStream::open(path, files);
  if (!bytes) return bytes.error().message;
  auto kind = other_kind_of_export(bytes->start());
  if (!kind && !begins_json_line(bytes->start())) kind = other_kind_of_file(bytes->start());
  return kind ? fmt::format("{}: is {}; {}", path, kind->name, kind->remedy) : "";
}

/// The format with the most files in a folder; a table if the command names its columns.
Result<FoundData> find_in_folder(const InitCommand& command, const DataFiles& files) {
  FoundData best;
  const bool tables = command.classifies() || !command.targets.empty();
  for (const Format& format : formats()) {
    auto sources = sources_of(command, format, files);
    if (!sources && sources.error().kind == ErrorKind::Denied) return sources.error();
    if (sources && tables && format.has_columns()) return FoundData{&format, *std::move(sources)};
    if (!sources) continue;
    const std::size_t rivals = format.name == kAudioFormat && !command.backbone
                                   ? count_unrelated(best.sources, *sources)
                                   : best.sources.files.size();
    if (sources->files.size() > rivals) best = {&format, *std::move(sources)};
  }
  if (best.format != nullptr) return best;
  if (std::string cause = cause_in_folder(as_folder(command.data), files); !cause.empty())
    return Error{ErrorKind::Missing, std::move(cause)};
  return Error{ErrorKind::Missing,
               command.data +
                   ": contains no tables, sounds or photos; give the data of one board, or a "
                   "folder with one file or subfolder per board. For tables "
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

/// The data of one board, or of all.
struct FoundBoards {
  const Format* format = nullptr;
  std::vector<std::string> paths = {};
  std::vector<Sources> sources = {};
};

Result<FoundBoards> find_boards(const InitCommand& command, const DataFiles& files,
                                Findings& findings) {
  const auto whole = find_data(command, files);
  if (!whole && whole.error().kind != ErrorKind::Missing) return whole.error();
  if (whole && !command.boards && !is_named_boards(command.data))
    if (auto joined = check_split_sensors(command, whole->sources, files); !joined)
      return Error{ErrorKind::Mismatch,
                   joined.error().message + ". If they belong to different boards, add --boards"};
  FoundBoards boards{.paths =
                         find_board_paths(command, whole ? whole->format : nullptr,
                                          whole ? whole->sources : Sources(), files, findings)};
  if (boards.paths.empty() && command.boards)
    return Error{ErrorKind::Missing,
                 "--boards: " + command.data +
                     " must be a folder that contains one file or subfolder per board"};
  if (boards.paths.empty() && !whole) return whole.error();
  if (boards.paths.empty()) return FoundBoards{whole->format, {command.data}, {whole->sources}};
  InitCommand one = command;
  for (const std::string& path : boards.paths) {
    one.data = path;
    auto found = find_data(one, files);
    if (!found) return found.error();
    if (boards.format != nullptr && boards.format != found->format)
      return Error{ErrorKind::Mismatch,
                   path + ": has another kind of data (" + std::string(found->format->name) +
                       ") than " + boards.paths[0] + " (" + std::string(boards.format->name) +
                       "); all boards of a job need the same kind"};
    if (auto joined = check_split_sensors(command, found->sources, files); !joined)
      return joined.error();
    boards.format = found->format;
    boards.sources.push_back(std::move(found->sources));
  }
  return boards;
}

/// "" if the options suit the format.
std::string misuse_of(const InitCommand& command, const Format& format) {
  const std::string has = command.data + " has " + std::string(format.items);
  if (command.backbone && format.name != "images") return "--backbone is for photos, but " + has;
  if (!command.encoding.empty() && !format.has_columns())
    return "--encoding is for tables, but " + has;
  if (command.faults && !format.has_columns()) return "--faults is for tables, but " + has;
  if (format.file_is_sample && (command.label || command.time_from || !command.targets.empty() ||
                                command.group || !command.ignored.empty() || command.window > 0 ||
                                command.interval_ms > 0 || command.names_readings()))
    return has +
           ", which are labelled by their folder names or file names; leave out the options for "
           "tables, such as "
           "--label, --target and --window";
  return "";
}

Result<JobDraft> draft_with_times(InitCommand command, const std::vector<Sources>& boards,
                                  const DataFiles& files, Findings& findings) {
  const auto times = find_time_spelling(command, boards[0], files);
  if (!times) return times.error();
  if (!times->doubt.empty() && command.needs_dates())
    return Error{ErrorKind::Mismatch, times->doubt};
  command.time_from = times->time_from;
  auto draft = draft_table_job(command, boards, files, findings);
  if (!times->doubt.empty()) findings.warnings.push_back(times->doubt);
  if (draft && !command.encoding.empty())
    findings.lines.push_back(
        "the job leaves the encoding to each board: run `signet set BOARD "
        "data.encoding " +
        shell_word(command.encoding) +
        "` for those with such logs, and give "
        "--encoding to simulate, predict and evaluate");
  if (!draft || times->time_from.empty()) return draft;
  draft->data.push_back({"time_from", config::toml_text(times->time_from)});
  findings.lines.push_back("the time of a row is " + printable(times->time_from));
  return draft;
}

Result<JobDraft> draft_job(const InitCommand& command, const FoundBoards& found,
                           const DataFiles& files, Findings& findings) {
  const Format& format = *found.format;
  if (format.has_columns()) return draft_with_times(command, found.sources, files, findings);
  Sources all;
  for (const Sources& board : found.sources) {
    all.files.insert(all.files.end(), board.files.begin(), board.files.end());
    all.remarks.insert(all.remarks.end(), board.remarks.begin(), board.remarks.end());
  }
  if (format.file_is_sample) {
    const bool by_names = take_labels_from_names(command, all);
    auto draft = format.name == kAudioFormat ? draft_sound_job(command, all, files, findings)
                                             : draft_photo_job(command, all, files, findings);
    if (draft && by_names)
      draft->data.push_back({"label_from", R"("file")", "a file's name begins with its class"});
    return draft;
  }
  return Error{ErrorKind::Mismatch,
               command.data + ": has arrays (" + std::string(format.name) +
                   "), but init supports only tables, sounds and photos; write the job by editing "
                   "the output of `signet-coordinator sample-job`"};
}

void note_rare_class(const Dataset& data, Findings& findings) {
  constexpr std::size_t kRareBelow = 10;  // times fewer samples than the most frequent class
  std::map<std::int32_t, std::size_t> counts;
  for (const std::int32_t label : data.labels()) ++counts[label];
  if (counts.empty()) return;
  for (std::size_t label = 0; data.notes().classes_gathered && label < data.notes().classes.size();
       ++label)
    if (!counts.contains(static_cast<std::int32_t>(label)))
      findings.warnings.push_back("the class " + quoted_text(data.notes().classes[label]) +
                                  " has no sample, so this board cannot teach it; lower --window");
  const auto [rare, usual] =
      std::ranges::minmax_element(counts, {}, [](auto& c) { return c.second; });
  if (rare->second * kRareBelow >= usual->second) return;
  const char* advice = is_very_rare(rare->second, usual->second)
                           ? "the training draws them more often"
                           : "if most boards have it, training.balance_classes = \"yes\" detects "
                             "it more often, but gives more false alarms";
  findings.lines.push_back(
      fmt::format("the class {} has only {}; {}",
                  quoted_text(data.notes().classes.at(static_cast<std::size_t>(rare->first))),
                  counted(rare->second, "sample"), advice));
}

void note_time_shares(const TimeShares& time, const DataSpec& spec, Findings& findings) {
  const std::int64_t used_ms = time.read_ms + time.filled_ms,
                     all_ms = std::max(time.span_ms, used_ms);
  if (all_ms == 0) return;
  const auto percent = [&](std::int64_t ms) {
    return std::lround(100 * static_cast<double>(ms) / static_cast<double>(all_ms));
  };
  findings.lines.push_back(fmt::format(
      "of the log's time, {} % is read, {} % filled and {} % left out; data.gap_s sets {}",
      percent(time.read_ms), percent(used_ms) - percent(time.read_ms), 100 - percent(used_ms),
      spec.table.resamples() ? "how long a reading holds" : "the longest gap within a window"));
}

/// Returns the board's classes.
Result<ClassSamples> check_table(const std::string& path, const Job& job, TrialTable& table,
                                 Findings& findings) {
  if (auto loaded = table.load(path, job.data); !loaded) return loaded.error();
  const Dataset* const data = &table.data();
  const ReadFindings& found = table.found();
  findings.trained_files = table.trained_files();
  if (auto fits = check_for_normalisation(job, *data); !fits)
    return with_place({path}, fits.error());
  if (std::string doubt = normalisation_warning(job, *data); !doubt.empty())
    findings.warnings.push_back(std::move(doubt));
  note_time_shares(found.time_shares, job.data, findings);
  for (const auto& [name, count] : found.missing_values)
    findings.lines.push_back(quoted_text(name) + " has " + counted(count, "missing value"));
  for (const std::string& name : found.unchanged_states)
    findings.warnings.push_back(quoted_text(name) +
                                " is unchanged for over a week; if it is dead, set data.gap_s");
  findings.has_slow_rows = data->notes().slow_rows > 0;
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
  return count_classes(*data);
}

struct CheckedTable {
  ClassSamples classes;
  Findings findings;
};

Result<CheckedTable> checked_table(const std::string& path, const Job& job, TrialTable& table) {
  Findings own;
  auto classes = check_table(path, job, table, own);
  if (!classes) return classes.error();
  return CheckedTable{*std::move(classes), std::move(own)};
}

/// Checks each of several boards while its samples are loaded for their sizes, so that it is read
/// once. It assumes that the job will get the stretches that suit the first board.
class EarlyChecks {
 public:
  EarlyChecks(Job job, bool is_log) : job_(std::move(job)), is_log_(is_log), stretches_(job_) {}

  void add(const std::string& path, TrialTable& table) {
    if (!table.has(path)) return;
    if (is_log_) stretches_.add(table.data());
    if (++boards_ == 1 && is_log_) job_.data.series.stretch_ms = stretches_.length();
    if (auto checked = checked_table(path, job_, table)) tables_.emplace(path, *std::move(checked));
  }

  /// None unless all `boards` were added.
  std::optional<std::int64_t> stretch(std::size_t boards) {
    return boards_ == boards ? std::optional(stretches_.length()) : std::nullopt;
  }

  Result<CheckedTable> take(const std::string& path, const Job& job, TrialTable& table) {
    auto early = tables_.extract(path);
    if (early && job.data.series.stretch_ms == job_.data.series.stretch_ms)
      return std::move(early.mapped());
    return checked_table(path, job, table);
  }

 private:
  Job job_;
  bool is_log_;
  StretchChoice stretches_;
  std::size_t boards_ = 0;
  std::map<std::string, CheckedTable> tables_;
};

Status check_tables(const std::vector<std::string>& paths, const Job& job, const DataFiles& files,
                    TrialTable& table, EarlyChecks& early, JobDraft& draft, Findings& findings) {
  std::vector<ClassSamples> classes;
  for (const std::string& path : paths) {
    auto checked = early.take(path, job, table);
    if (!checked) return checked.error();
    Findings& own = checked->findings;
    classes.push_back(std::move(checked->classes));
    findings.has_slow_rows = findings.has_slow_rows || own.has_slow_rows;
    findings.trained_files.merge(own.trained_files);
    const std::string board = paths.size() > 1 ? printable(path) + ": " : "";
    for (const std::string& line : own.lines) findings.lines.push_back(board + line);
    for (const std::string& line : own.warnings) findings.warnings.push_back(board + line);
  }
  table.release();
  draft.has_rare_classes =
      has_accuracy(job.model.loss) && (is_of_faults(job.data) || has_rare_class(classes));
  if (job.data.label_column.empty() || is_of_faults(job.data)) return {};
  auto doubt = doubt_of_levels(paths, classes, job, files);
  if (!doubt) return doubt.error();
  if (!doubt->empty()) findings.warnings.push_back(*std::move(doubt));
  return {};
}

/// Makes the draft and its `job`, which has the sizes of the data, a job for faults.
Status add_normal_class(const std::vector<std::string>& paths, const DataFiles& files,
                        JobDraft& draft, Job& job, Findings& findings) {
  const auto normal = most_frequent_class(paths, job.data, files);
  if (!normal) return normal.error();
  const std::vector<DraftKey> keys = fault_keys(*normal);
  const auto classes = std::ranges::find(draft.data, "classes", &DraftKey::key);
  draft.data.insert(classes + 1, keys.begin(), keys.end());
  job.data.normal_class = *normal;
  job.normalise = Normalise::Level;
  findings.lines.push_back("the most frequent label, " + quoted_text(*normal) +
                           ", is the normal class");
  return {};
}

/// Reads the data as agents will, and completes the job as a coordinator will. May list the classes
/// in the draft.
Status try_job(const std::vector<std::string>& paths, JobDraft& draft, std::size_t agents,
               const DataFiles& files, Findings& findings) {
  auto job = parse_job(job_text(draft, agents), "the job for these data");
  if (!job) return job.error();
  if (auto loaded = load_backbone(*job, "job.toml", files.read); !loaded) return loaded;
  return_freed_memory();  // that of the survey
  return_large_blocks();
  const DataStorage storage = scratch_storage();
  TrialTable table(files);
  std::vector<DataSizes> sizes;
  std::set<std::string> classes;
  EarlyChecks early(*job, draft.is_log);
  // The classes of a column may still change the job, so its samples would be loaded in vain.
  const bool is_settled = !draft.needs_normal_class &&
                          (!job->data.gathers_classes || takes_labels_from_periods(job->data));
  for (const std::string& path : paths) {
    auto own = paths.size() == 1 || is_settled
                   ? table.measure(path, draft.is_log ? with_times(job->data) : job->data)
                   : measure_data(job->data, path, files, Part::Train, {.storage = &storage});
    if (!own) return own.error();
    if (paths.size() > 1) early.add(path, table);
    classes.insert(own->classes.begin(), own->classes.end());
    own->has_unused_marks = !unused_marks(job->data, path, *own, files).empty();
    sizes.push_back(*std::move(own));
  }
  if (std::exchange(draft.reports_classes, false)) findings.lines.push_back(classes_line(classes));
  // A list would keep the job from learning the next new fault.
  if (takes_labels_from_periods(job->data)) {
    warn_of_spellings(classes, findings);
  } else if (job->data.gathers_classes && list_classes(sizes, draft, findings)) {
    table.release();
    return try_job(paths, draft, agents, files, findings);
  }
  DataSizes others;
  if (takes_labels_from_periods(job->data) && classes == std::set{job->data.normal_class}) {
    findings.lines.emplace_back(
        std::ranges::any_of(sizes, &DataSizes::has_unused_marks)
            ? "no marked fault can be used, so a run fails; the warnings below say why"
            : "no fault is marked yet, so a run offers no model; after the first fault, run "
              "`signet "
              "label BOARD FROM TO CLASS`");
    others.classes = {*classes.begin() + " and another"};
  } else if (job->data.gathers_classes && classes.size() == 1 && paths.size() == 1) {
    findings.warnings.push_back("this board has only the class " + quoted_text(*classes.begin()) +
                                "; other boards must provide the other classes");
    others.classes = {*classes.begin() + " and another"};
  }
  auto sized = with_sizes(*job, sizes, others);
  const auto network = sized ? Network::create(sized->model) : sized.error();
  if (!network) return network.error();
  if (draft.needs_normal_class) {
    table.release();
    if (auto added = add_normal_class(paths, files, draft, *sized, findings); !added) return added;
  }
  const auto known = draft.is_log ? early.stretch(paths.size()) : std::optional<std::int64_t>(0);
  const auto stretch = known ? Result(*known) : choose_stretch(paths, *sized, table);
  if (!stretch) return stretch.error();
  sized->data.series.stretch_ms = *stretch;
  if (*stretch > 0)
    draft.data.push_back({"stretch", '"' + time_span_text(*stretch) + '"',
                          "hold out whole stretches of this length"});
  if (format_named(job->data.format).has_columns())
    if (auto checked = check_tables(paths, *sized, files, table, early, draft, findings); !checked)
      return checked;
  findings.lines.push_back("with these data, the network has " +
                           counted(network->dimension(), "parameter"));
  sized->stop.rounds = planned_rounds(draft);
  for (std::string& line : run_cost_lines(*sized, network->trained_count(), draft.is_metered))
    findings.lines.push_back(std::move(line));
  return {};
}

/// Moves the columns of --known to `known_in_file`, as the file names them.
Result<InitCommand> with_known_file(InitCommand command, const DataFiles& files) {
  if (!command.known_file) return command;
  const auto columns = known_table_columns(*command.known_file, files);
  if (!columns) return with_prefix("--known-file: ", columns.error());
  for (const std::string& name : std::exchange(command.known, {})) {
    const auto found = std::ranges::find_if(*columns, [&](const std::string& column) {
      return column == name || split_column_unit(column).first == name;
    });
    if (found == columns->end())
      return Error{ErrorKind::Mismatch, "--known: " + *command.known_file + " has no column " +
                                            quoted_text(name) + "; its columns are " +
                                            names_text(*columns)};
    if (!is_utf8(*found))
      return with_place({*command.known_file},
                        needing_utf8(invalid_text("the column name", *found, "")));
    command.known_in_file.push_back(*found);
  }
  return command;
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

ExitCode run_init(const InitCommand& given) {
  using namespace init_detail;
  auto completed = with_known_file(given, machine_files());
  if (!completed) return tell({}, ExitCode::Data, completed.error().message);
  const InitCommand& command = *completed;
  const DataFiles files = files_in_encoding(command.encoding);
  Findings findings, of_boards;
  const auto found = find_boards(command, files, of_boards);
  if (!found) return tell(findings, ExitCode::Data, found.error().message);
  if (const std::string misuse = misuse_of(command, *found->format); !misuse.empty())
    return tell(findings, ExitCode::Usage, misuse);
  auto draft = draft_job(command, *found, files, findings);
  findings.warnings.insert(findings.warnings.end(), of_boards.warnings.begin(),
                           of_boards.warnings.end());
  if (found->format->has_columns() && !command.has_task() && !findings.lines.empty())
    return tell(findings, ExitCode::Usage,
                "say what the model should learn: --label COLUMN for classes, --target COLUMN for "
                "a number, --forecast COLUMN --ahead 24h, --faults, or --anomalies");
  if (!draft) return tell(findings, ExitCode::Data, draft.error().message);
  const std::size_t boards = found->paths.size();
  const std::size_t agents = command.agents == 0 && boards > 1 ? boards : command.agents;
  draft->samples /= boards;
  draft->given_name = command.name;
  draft->is_metered = command.metered;
  if (boards > 1)
    findings.lines.insert(findings.lines.begin(),
                          printable(command.data) + " has the data of " + counted(boards, "board"));
  if (agents == 0)
    findings.lines.push_back(fmt::format(
        "the first run will wait for {} boards; for another number, add --agents N{}",
        RoundSpec().agents,
        found->format->has_columns() &&
                std::ranges::count(found->sources[0].files, false, &Source::is_rotated) > 1
            ? ", or --boards if each file is one board's"
            : ""));
  Status tried = command.known_file
                     ? add_known_rules(*draft, *command.known_file, found->sources[0], files)
                     : Status();
  if (tried) tried = try_job(found->paths, *draft, agents, files, findings);
  // Only the job shows which rotated files fit it.
  if (tried && found->format->has_columns() && !command.trained_files &&
      !are_trained_files(found->sources, findings.trained_files)) {
    completed->trained_files = findings.trained_files;
    return run_init(command);
  }
  const bool is_slow = tried ? findings.has_slow_rows : tried.error().cause == Cause::OtherInterval;
  if (is_slow && std::ranges::count(draft->data, "interval", &DraftKey::key) == 0 &&
      !std::exchange(completed->has_slow_rows, true))
    return run_init(command);
  const std::string text = job_text(*draft, agents);
  if (!tried) {
    const bool printed = print_out(
        "# A draft: this job cannot read the data yet; see the error from `signet init`.\n" + text);
    findings.lines.emplace_back(
        "the printed job is only a draft; correct the error below before you use the job");
    return tell(findings, printed ? ExitCode::Data : ExitCode::Other, tried.error().message);
  }
  tell(findings, ExitCode::Done);
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

}  // namespace signet

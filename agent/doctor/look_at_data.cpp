#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "agent/data/data_file.hpp"
#include "agent/doctor/judgements.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/description.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/load.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/survey.hpp"
#include "core/input/table/interval_table.hpp"

namespace signet {
namespace {

/// For formats with a file for each sample: counts the files of each class, and reads some.
Finding look_at_folders(const std::string& path, const Format& format, DataSpec spec,
                        const std::vector<Source>& all, const DataFiles& files) {
  constexpr std::size_t tried_max = 100;
  if (format.input_needed != nullptr) spec.input = {1, 8, 8};
  std::map<std::string, std::size_t> classes;
  for (const Source& file : all)
    ++classes[file.label.empty() ? "(not in a folder)" : composed(file.label)];
  const std::string items(format.items);
  Finding finding{"data", Finding::Level::Ok,
                  path + ": " + std::to_string(all.size()) + " " + items + " in " +
                      counted(classes.size(), "folder")};
  for (const auto& [name, count] : classes)
    finding.details.push_back(name + "  " + std::to_string(count));
  std::size_t tried = 0, broken = 0;
  for (std::size_t i = 0; i < all.size(); i += (all.size() + tried_max - 1) / tried_max, ++tried) {
    const auto survey = survey_file(spec, all[i], files);
    if ((!survey || survey->unreadable > 0) && ++broken <= kCausesMax)
      finding.details.push_back(survey ? survey->first_problem : survey.error().message);
  }
  if (broken == 0) return finding;
  finding.text += ", of which " + std::to_string(tried) + " were tried and " +
                  std::to_string(broken) + " cannot be read";
  finding.advice = "copy these " + items + " again, convert them, or remove them";
  finding.level = broken == tried ? Finding::Level::Problem : Finding::Level::Warning;
  finding.code = ExitCode::Data;
  return finding;
}

Finding finding_of_data(const std::string& path, const Dataset& data) {
  std::string text = path + ": " + counted(data.size(), "sample") + " of " +
                     (data.notes().columns.empty() ? shape_text(data.sample_shape())
                                                   : counted(data.features_count(), "column"));
  const std::set<std::int32_t> classes(data.labels().begin(), data.labels().end());
  if (!classes.empty())
    text += ", " + std::to_string(classes.size()) + " classes from " +
            std::to_string(*classes.begin()) + " to " + std::to_string(*classes.rbegin());
  if (data.targets_count() > 0) text += ", " + counted(data.targets_count(), "target");
  Finding finding{"data", Finding::Level::Ok, text};
  finding.details = describe(data);
  return finding;
}

/// An entry of data.rename may be meant for another job's data, so it does not change the level.
void note_unused_names(const DataFiles& files, const std::vector<std::string>& columns,
                       Finding& finding) {
  for (const auto& [own, other] : files.renamed) {
    const auto is_renamed = [&name = other](const std::string& column) {
      return column == name || column.starts_with(name + ".");
    };
    if (std::ranges::none_of(columns, is_renamed))
      finding.details.push_back("data.rename: these data have no column or topic " +
                                quoted_text(own) +
                                "; unless it is for another job, check its spelling");
  }
}

bool names_columns(const DataSpec& spec) {
  return !(spec.label_column.empty() && spec.feature_columns.empty() &&
           spec.ignored_columns.empty() && spec.table.categories.empty() &&
           spec.series.group_column.empty());
}

/// The job is unknown here, and may ignore a column of words or use it as the label. It may also
/// list its features, so that a `nameless_column` does no harm.
Result<Dataset> load_rows(const Format& format, const DataSpec& spec, const TablesSummary& tables,
                          const Sources& sources, const DataFiles& files,
                          std::size_t& nameless_column) {
  const auto load = [&](std::size_t classes, const std::vector<std::string>& ignored) {
    DataSpec own = spec;
    own.classes = classes;
    own.ignored_columns = ignored;
    Reading reading{own, files, {.skips_nameless = true}};
    auto data = load_dataset(reading, sources, Part::Any, scratch_storage());
    nameless_column = reading.found.nameless_column;
    return data;
  };
  // A reading of all columns would fail, but only at the end.
  const bool skips_words = tables.has_words_in_most_rows && !names_columns(spec);
  if (skips_words)
    if (auto numbers = load(0, tables.word_columns)) return numbers;
  constexpr std::size_t any_label = std::size_t{1} << 30;
  auto data = load(format.has_columns() ? 0 : any_label, spec.ignored_columns);
  if (!data && data.error().kind == ErrorKind::Missing) data = load(0, spec.ignored_columns);
  if (!data && !skips_words && !tables.word_columns.empty())
    if (auto numbers = load(0, tables.word_columns)) return numbers;
  return data;
}

void warn_of_nameless(const std::string& path, std::size_t column, Finding& finding) {
  finding.details.insert(finding.details.begin(), finding.text);
  finding.level = Finding::Level::Warning;
  finding.text = path + ": column " + std::to_string(column) + " has values, but no name";
  finding.advice =
      "name it in the header to use it; a job leaves it out if it sets data.features, as those of "
      "`signet init` do";
}

/// `long_interval_ms` is that of interval_of_long_table().
Finding look_at_rows(const std::string& path, const Format& format, const DataSpec& spec,
                     std::int64_t long_interval_ms, const Sources& sources,
                     const DataFiles& files) {
  auto described =
      format.has_columns() ? describe_tables(sources, files, long_interval_ms) : TablesSummary();
  const TablesSummary tables = described ? *std::move(described) : TablesSummary();
  const std::vector<std::string>& words = tables.word_columns;
  std::size_t nameless_column = 0;
  const auto data = load_rows(format, spec, tables, sources, files, nameless_column);
  for (const auto& [cause, setting] :
       {std::pair(Cause::NoHeader, "sets data.header"),
        {Cause::OtherInterval, "has a longer data.interval"},
        {Cause::WrongInputShape, "sets data.features or model.input"}})
    if (!data && data.error().cause == cause && format.has_columns())
      return {"data", Finding::Level::Warning, without_remedy(data.error()).message,
              std::string("ignore this warning if the job ") + setting};
  if (!data && data.error().cause == Cause::InvalidText)
    return {"data", Finding::Level::Warning, data.error().message,
            "ignore this warning if the job sets data.encoding, or does not use the column"};
  if (!data && data.error().cause != Cause::NotANumber)
    return problem_of("data", data.error(), ExitCode::Data);
  Finding finding =
      data
          ? finding_of_data(path, *data)
          : Finding{"data", Finding::Level::Warning, data.error().message,
                    "ignore this warning if the job lists the column in data.label or data.ignore"};
  if (data && !words.empty()) finding.text += ", and words in " + names_text(words);
  if (!tables.columns.empty()) {
    finding.details = tables.lines;
    note_unused_names(files, tables.columns, finding);
  }
  if (data)
    for (std::string& line : reservations(data->notes()))
      finding.details.push_back(std::move(line));
  if (data && nameless_column > 0) warn_of_nameless(path, nameless_column, finding);
  return finding;
}

/// Also accepts the tables that only a key of the job makes readable.
Finding look_at_files(const std::string& path, const Format& format, DataSpec spec,
                      const Sources& sources, const DataFiles& files) {
  std::int64_t long_ms = 0;
  if (format.has_columns())
    if (const auto ms = interval_of_long_table(sources.files[0], files)) long_ms = *ms;
  if (spec.table.interval_ms > 0) return look_at_rows(path, format, spec, long_ms, sources, files);
  spec.table.interval_ms = long_ms;
  Finding finding = look_at_rows(path, format, spec, long_ms, sources, files);
  if (spec.table.interval_ms > 0)
    finding.details.push_back(
        "this table has one sensor reading per row; for this check, they were grouped by " +
        time_span_text(spec.table.interval_ms) + ", whatever the job's interval is");
  return finding;
}

Finding look_at_path(const std::string& path, const DataFiles& files, bool rotated, bool keeps,
                     const DataSpec& rules = {}) {
  std::string usual;
  for (const Format& format : formats()) {
    usual += (usual.empty() ? "" : ", ") + (format.file_is_sample
                                                ? std::string(format.items) + " in folders"
                                                : std::string(format.train_file));
    DataSpec spec = rules;
    spec.format = format.name;
    auto sources = find_sources(spec.format, {path}, Part::Train, files.list, rotated);
    const auto first = sources ? ByteStream::open(sources->files[0].path, files) : sources.error();
    if (!first && first.error().kind == ErrorKind::Missing) continue;
    if (!first) return problem_of("data", first.error(), ExitCode::Data);
    const Format* found = format_of(first->name(), first->start());
    if ((found != nullptr ? found : &text_format()) != &format) continue;
    if (format.file_is_sample) return look_at_folders(path, format, spec, sources->files, files);
    const RotatedLogs logs(spec, files, path, *sources);
    logs.remove_copies(*sources);
    logs.put_in_order(*sources);
    Finding finding = look_at_files(path, format, spec, *sources, files);
    if (keeps && sources->files.size() > 1 && finding.level == Finding::Level::Problem) {
      finding.level = Finding::Level::Warning;
      finding.details.emplace_back(
          "ignore this warning if the file is so old that data.keep excludes it");
    }
    return finding;
  }
  DataSpec in_folders = rules;
  in_folders.format = text_format().name;
  in_folders.table.label_from = LabelSource::Folder;
  if (const auto tables = find_sources(in_folders, {path}, Part::Train, files.list);
      tables && !tables->files[0].label.empty()) {
    Finding finding = look_at_files(path, text_format(), in_folders, *tables, files);
    finding.details.emplace_back(
        "tables in subfolders are only read if the job sets data.label_from to \"folder\" or "
        "\"file\"");
    return finding;
  }
  return {"data", Finding::Level::Problem, path + " has no training data, such as " + usual,
          "put this board's data there, or correct the path in [data] in the configuration file",
          ExitCode::Data};
}

}  // namespace

Finding look_at_data(const std::string& path, const DataFiles& files, bool keeps, bool is_private,
                     const DataSpec* of_job) {
  Finding all = look_at_path(path, files, true, keeps);
  const bool needs_job = of_job != nullptr && all.level != Finding::Level::Ok;
  const DataSpec rules = needs_job ? *of_job : DataSpec();
  if (needs_job) all = look_at_path(path, files, true, keeps, rules);
  if (is_private && all.level == Finding::Level::Problem) {
    all = look_at_path(path, files, true, keeps, with_independent_rows({}));
    if (all.level == Finding::Level::Ok) all.level = Finding::Level::Warning;
  }
  if (all.level == Finding::Level::Ok || keeps) return all;
  Finding current = look_at_path(path, files, false, false, rules);
  if (current.level == Finding::Level::Problem || current.text == all.text) return all;
  current.level = Finding::Level::Warning;
  current.details.push_back(
      "this result leaves out the rotated (older) log files; the agent also skips them if the job "
      "cannot use them. Including them gives: " +
      all.text);
  return current;
}

}  // namespace signet

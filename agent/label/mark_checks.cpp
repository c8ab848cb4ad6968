#include "agent/label/mark_checks.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "agent/label/mark_files.hpp"
#include "agent/label/marking.hpp"
#include "agent/label/period_survey.hpp"
#include "agent/label/table_edit.hpp"
#include "agent/model/board_labels.hpp"
#include "core/base/cause.hpp"
#include "core/data/names.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace mark_checks_detail {

bool is_open(const Mark& mark) {
  return mark.outcome == MarkOutcome::Waiting || mark.outcome == MarkOutcome::Postponed;
}

bool is_in_force(const Mark& mark) {
  return mark.outcome == MarkOutcome::Taken && !mark.is_withdrawn;
}

/// Unlike Mark::replaces(), this ignores their jobs, which may share a log.
bool corrects(const Mark& mark, const Mark& earlier) {
  return earlier.number < mark.number && mark.starts_with(earlier);
}

Period period_of(const Mark& mark) {
  return {.place = {},
          .from = written_time(mark.from),
          .to = mark.to ? std::optional(written_time(*mark.to)) : std::nullopt,
          .label = mark.label,
          .group = mark.group};
}

bool contradict(const Period& one, const Period& other) {
  return (one.contains(other.from) || other.contains(one.from)) && one.label != other.label &&
         (one.applies_to(other.group) || other.applies_to(one.group));
}

MarkOutcome outcome_of(const Period& period, const LogPeriods& log) {
  if (log.rows_of(period) > 0) return MarkOutcome::Taken;
  if (log.newest() && !period.shares_clock(*log.newest())) return MarkOutcome::OtherClock;
  const bool is_older = log.oldest() && !period.outlasts(*log.oldest(), 0);
  return is_older ? MarkOutcome::BeforeLog : MarkOutcome::NoRows;
}

/// The marks of one log.
class LogMarks {
 public:
  /// The references must outlive the object.
  LogMarks(const BoardLog& log, const DataFiles& files, std::vector<Mark*> marks)
      : log_(log), files_(files), marks_(std::move(marks)) {}

  void settle() {
    const auto settings = settings_of(log_, "", files_);
    if (!settings) return postpone(settings.error());
    read_own_periods(*settings);
    for (Mark* mark : marks_)
      if (is_in_force(*mark) && contradicts_others(*mark)) mark->outcome = MarkOutcome::Overlap;
    for (const Mark* mark : marks_)
      if (is_in_force(*mark)) periods_.push_back({period_of(*mark), mark});
    std::vector<Mark*> together;
    for (Mark* mark : marks_) {
      if (!is_open(*mark)) continue;
      if (!is_correction(*mark)) {
        together.push_back(mark);
        continue;
      }
      // Its outcome decides which rows are free for the later marks.
      decide(std::exchange(together, {}), *settings);
      decide({&mark, 1}, *settings);
      if (is_open(*mark)) return;
      if (is_in_force(*mark))
        std::erase_if(periods_, [mark](const Claim& claim) { return claim.yields_to(*mark); });
    }
    decide(together, *settings);
  }

 private:
  struct Claim {
    Period period;
    const Mark* mark = nullptr;  ///< null for a line of the owner's tables

    bool yields_to(const Mark& other) const { return mark != nullptr && corrects(other, *mark); }
  };

  bool is_correction(const Mark& mark) const {
    return std::ranges::any_of(marks_,
                               [&mark](const Mark* earlier) { return corrects(mark, *earlier); });
  }

  /// These marks have different starts, so that they fit into one table.
  void decide(std::span<Mark* const> open, const LogSettings& settings) {
    std::map<std::string, std::vector<Mark*>> by_column;
    for (Mark* mark : open)
      if (admits(*mark, settings.spec)) by_column[mark->group_column].push_back(mark);
    for (auto& [column, marks] : by_column) {
      const auto own = column.empty() ? settings : settings_of(log_, column, files_);
      if (!own) postpone(own.error());
      while (own && !marks.empty() && count_rows(*own, marks))
        std::erase_if(marks, [](const Mark* mark) { return !is_open(*mark); });
    }
    std::erase_if(periods_, [](const Claim& claim) {
      return claim.mark != nullptr && !is_open(*claim.mark) && !is_in_force(*claim.mark);
    });
  }

  void postpone(const Error& error) const {
    if (std::ranges::any_of(marks_, [](const Mark* mark) { return is_open(*mark); }))
      log_warning("the coordinator's marks cannot be checked yet: {}", error.message);
  }

  void read_own_periods(const LogSettings& settings) {
    const LogPeriods own(settings.spec, settings.sources.files, files_, LogPeriods::Use::Labels);
    for (const auto& [path, table] : own.tables())
      for (const Period& period : table.periods) periods_.push_back({period});
  }

  bool contradicts_others(const Mark& mark) const {
    const Period period = period_of(mark);
    return std::ranges::any_of(periods_, [&](const Claim& claim) {
      return contradict(period, claim.period) && !claim.yields_to(mark);
    });
  }

  /// The coordinator does not know what a job calls its normal class.
  std::string spelling_of(const Mark& mark, const DataSpec& spec) const {
    std::vector<std::string> known = known_classes(log_, spec);
    for (const Claim& claim : periods_)
      if (!claim.yields_to(mark)) known.push_back(claim.period.label);
    const std::string spelled = known_spelling(mark.label, known);
    const bool is_known = std::ranges::count(known, spelled) > 0;
    return !is_known && lower_case(mark.label) == "normal" ? spec.normal_class : spelled;
  }

  /// Completes the mark. A job without its column would apply it to all groups.
  bool has_column_of_groups(Mark& mark, const DataSpec& spec) const {
    if (mark.group_column.empty()) mark.group_column = spec.series.group_column;
    const auto has_column = [&](const KnownJob& job) {
      return lower_case(job.spec.series.group_column) == lower_case(mark.group_column);
    };
    return !mark.group_column.empty() &&
           (log_.jobs.empty() || std::ranges::any_of(log_.jobs, has_column));
  }

  /// The checks that need no rows.
  bool admits(Mark& mark, const DataSpec& spec) {
    if (!mark.group.empty() && !has_column_of_groups(mark, spec)) {
      if (!log_.jobs.empty()) mark.outcome = MarkOutcome::NoGroups;
      return false;
    }
    mark.label = spelling_of(mark, spec);
    if (contradicts_others(mark)) {
      mark.outcome = MarkOutcome::Overlap;
      return false;
    }
    periods_.push_back({period_of(mark), &mark});
    return true;
  }

  /// Reads the log with these marks. Returns false if it has decided none of them.
  bool count_rows(LogSettings settings, std::span<Mark* const> marks) const {
    std::vector<NewLine> lines;
    for (const Mark* mark : marks) lines.push_back(line_of(*mark));
    settings.table = "the coordinator's marks";
    const DataFiles files = with_table_text(files_, settings, table_text(lines));
    const auto survey = survey_periods(settings, files);
    if (!survey) return refuse_for(survey.error(), settings.table, marks);
    const auto table = survey->periods->tables().find(settings.table);
    if (!survey->periods->newest() || table == survey->periods->tables().end()) return false;
    for (std::size_t i = 0; i < std::min(marks.size(), table->second.periods.size()); ++i) {
      marks[i]->outcome = outcome_of(table->second.periods[i], *survey->periods);
    }
    return !table->second.periods.empty();
  }

  /// Returns false if the error is not the fault of a mark.
  bool refuse_for(const Error& error, const std::string& table,
                  std::span<Mark* const> marks) const {
    constexpr std::uint64_t kFirstLine = 2;
    if (error.cause == Cause::PeriodsWithoutTimes && !log_.jobs.empty()) {
      for (Mark* mark : marks) mark->outcome = MarkOutcome::NoRows;
      return true;
    }
    const std::uint64_t line = error.place.file == table ? error.place.line : 0;
    if (line < kFirstLine || line - kFirstLine >= marks.size()) {
      postpone(error);
      return false;
    }
    Mark& wrong = *marks[static_cast<std::size_t>(line - kFirstLine)];
    wrong.outcome = MarkOutcome::Overlap;
    if (error.cause != Cause::PeriodsOnOtherClock) return true;
    for (Mark* mark : marks)
      if (mark->from.offset_min.has_value() == wrong.from.offset_min.has_value())
        mark->outcome = MarkOutcome::OtherClock;
    return true;
  }

  const BoardLog& log_;
  const DataFiles& files_;
  std::vector<Mark*> marks_;
  std::vector<Claim> periods_;  // of the owner's tables, and of the marks that have passed
};

/// Call it only for a mark that is taken, so that a refused correction leaves the earlier mark.
void replace_earlier(const Mark& taken, std::vector<Mark>& marks) {
  std::erase_if(marks, [&](const Mark& earlier) { return taken.replaces(earlier); });
  for (Mark& earlier : marks)
    if (corrects(taken, earlier) && taken.log == earlier.log &&
        (is_open(earlier) || is_in_force(earlier) || earlier.outcome == MarkOutcome::BeforeLog))
      earlier.outcome = MarkOutcome::Replaced;
}

/// Decides to which log a new mark belongs.
class MarkPlacer {
 public:
  /// The references must outlive the object.
  MarkPlacer(const AgentConfig& config, const BoardModels& models,
             const std::vector<BoardLog>& logs, const DataFiles& files)
      : config_(config), models_(models), logs_(logs), files_(files) {}

  void add(Mark mark, std::vector<Mark>& marks) const {
    mark.log.clear();
    mark.outcome = place(mark);
    if (mark.is_withdrawn) replace_earlier(mark, marks);
    if (marks.size() >= kBoardMarksMax) {
      const auto spent = std::ranges::find_if_not(marks, is_in_force);
      if (spent != marks.end()) marks.erase(spent);
    }
    const auto is_replaced = [&mark](const Mark& earlier) { return mark.replaces(earlier); };
    if (marks.size() >= kBoardMarksMax && is_open(mark) && std::ranges::none_of(marks, is_replaced))
      mark.outcome = MarkOutcome::Full;
    marks.push_back(std::move(mark));
  }

 private:
  /// Whether a period has rows says something about the data, which a private job must not.
  bool is_private(const BoardLog& log) const {
    return !log.jobs.empty() && std::ranges::all_of(log.jobs, [this](const KnownJob& job) {
      const auto model = models_.current(job.name);
      return model && is_of_private_job(*model);
    });
  }

  MarkOutcome place(Mark& mark) const {
    if (config_.privacy.epsilon_max) return MarkOutcome::Private;
    std::vector<BoardLog> logs = logs_;
    if (!mark.job.empty())
      std::erase_if(
          logs, [&](const BoardLog& log) { return log.path != config_.data_path_of(mark.job); });
    const auto log = only_log(std::move(logs), files_);
    if (log) mark.log = name_of_log(config_, log->path);
    if (mark.is_withdrawn) return MarkOutcome::Taken;
    if (!log) return MarkOutcome::UnknownLog;
    return is_private(*log) ? MarkOutcome::Private : MarkOutcome::Postponed;
  }

  const AgentConfig& config_;
  const BoardModels& models_;
  const std::vector<BoardLog>& logs_;
  const DataFiles& files_;
};

void add_job(const Job& job, BoardLog& log) {
  if (std::ranges::count(log.jobs, job.name, &KnownJob::name) > 0) return;
  const PeriodUse use =
      takes_labels_from_periods(job.data) ? PeriodUse::Labels : PeriodUse::LeavesOut;
  log.jobs.push_back({job.name, use, job.data});
  std::ranges::stable_sort(log.jobs, {}, &KnownJob::use);
}

}  // namespace mark_checks_detail

void settle_marks(std::vector<Mark>& marks, std::span<const Mark> received,
                  const AgentConfig& config, const std::string& state_folder,
                  const std::optional<Job>& job) {
  using namespace mark_checks_detail;
  DataFiles files = config.own_files(plain_files());
  files.further_periods.clear();
  std::vector<BoardLog> logs = board_logs(config, state_folder);
  for (BoardLog& log : logs)
    if (job && log.path == config.data_path_of(job->name)) add_job(*job, log);
  const BoardModels models = models_of_board(config, state_folder);
  const MarkPlacer placer(config, models, logs, files);
  for (const Mark& mark : received) placer.add(mark, marks);
  if (config.privacy.epsilon_max) return;
  std::vector<Mark> taken;
  for (const BoardLog& log : logs) {
    std::vector<Mark*> own, open;
    for (Mark& mark : marks) {
      if (log_of(config, mark) != log.path) continue;
      if (job && mark.outcome == MarkOutcome::BeforeLog) mark.outcome = MarkOutcome::Postponed;
      if (is_open(mark) || is_in_force(mark)) own.push_back(&mark);
      if (is_open(mark)) open.push_back(&mark);
    }
    if (!own.empty()) LogMarks(log, files, std::move(own)).settle();
    for (const Mark* mark : open)
      if (is_in_force(*mark)) taken.push_back(*mark);
  }
  for (const Mark& mark : taken) replace_earlier(mark, marks);
}

}  // namespace signet

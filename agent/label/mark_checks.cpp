#include "agent/label/mark_checks.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "agent/label/mark_files.hpp"
#include "agent/label/mark_rows.hpp"
#include "agent/label/marking.hpp"
#include "agent/model/board_labels.hpp"
#include "core/data/names.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace mark_checks_detail {

/// Unlike Mark::replaces(), this ignores their jobs, which may share a log.
bool corrects(const Mark& mark, const Mark& earlier) {
  return earlier.number < mark.number && mark.starts_with(earlier);
}

Period period_of(const Mark& mark) {
  return {.place = {},
          .from = written_time(mark.from),
          .to = mark.to ? std::optional(written_time(*mark.to)) : std::nullopt,
          .label = mark.label,
          .group = mark.group,
          .yields = mark.label.empty()};
}

bool contradict(const Period& one, const Period& other) {
  return (one.contains(other.from) || other.contains(one.from)) && one.excludes(other) &&
         (one.applies_to(other.group) || other.applies_to(one.group));
}

bool is_endless(const Mark& mark) {
  return mark.is_in_force() && !mark.to;
}

/// The marks of one log.
class LogMarks {
 public:
  /// The references must outlive the object.
  LogMarks(const BoardLog& log, const DataFiles& files, std::vector<Mark*> marks)
      : log_(log), files_(files), marks_(std::move(marks)) {}

  /// Returns the time of the log's newest row, if a mark in force has no end.
  std::optional<LogTime> settle() {
    const auto settings = settings_of(log_, "", files_);
    if (!settings) {
      postpone(settings.error());
      return std::nullopt;
    }
    read_own_periods(*settings);
    for (Mark* mark : marks_)
      if (mark->is_in_force() && contradicts_others(*mark)) mark->outcome = MarkOutcome::Overlap;
    for (const Mark* mark : marks_)
      if (mark->is_in_force()) periods_.push_back({period_of(*mark), mark});
    const MarkRows rows = rows_of_marks(*settings);
    for (Mark* mark : marks_) {
      if (!mark->waits()) continue;
      decide(*mark, rows, settings->spec);
      // Its outcome decides which rows are free for the later marks.
      if (mark->waits() && is_correction(*mark)) break;
    }
    const bool has_endless = std::ranges::any_of(periods_, [](const Claim& claim) {
      return claim.mark != nullptr && is_endless(*claim.mark);
    });
    return has_endless ? rows.newest_row : std::nullopt;
  }

 private:
  struct Claim {
    Period period;
    const Mark* mark = nullptr;  ///< null for a line of the owner's tables

    bool is_corrected_by(const Mark& other) const {
      return mark != nullptr && corrects(other, *mark);
    }
  };

  bool is_correction(const Mark& mark) const {
    return std::ranges::any_of(marks_,
                               [&mark](const Mark* earlier) { return corrects(mark, *earlier); });
  }

  /// Reads the log once for each column of groups that the marks name.
  MarkRows rows_of_marks(const LogSettings& settings) const {
    std::map<std::string, std::vector<const Mark*>> by_column;
    for (Mark* mark : marks_) {
      if (!mark->waits() && !is_endless(*mark)) continue;
      if (mark->waits() && !mark->group.empty() && !has_column_of_groups(*mark, settings.spec)) {
        if (!log_.jobs.empty()) mark->outcome = MarkOutcome::NoGroups;
        continue;
      }
      by_column[mark->group_column].push_back(mark);
    }
    MarkRows all;
    for (const auto& [column, marks] : by_column) {
      const auto own = column.empty() ? settings : settings_of(log_, column, files_);
      auto rows = own ? find_rows(marks, log_, *own, files_) : own.error();
      if (!rows) postpone(rows.error());
      if (!rows) continue;
      all.outcomes.merge(rows->outcomes);
      if (rows->newest_row) all.newest_row = rows->newest_row;
    }
    return all;
  }

  /// A mark that cannot be judged yet keeps its rows from the later ones.
  void decide(Mark& mark, const MarkRows& rows, const DataSpec& spec) {
    mark.label = spelling_of(mark, spec);
    if (contradicts_others(mark)) {
      mark.outcome = MarkOutcome::Overlap;
      return;
    }
    if (const auto found = rows.outcomes.find(&mark); found != rows.outcomes.end())
      mark.outcome = found->second;
    if (mark.is_in_force())
      std::erase_if(periods_, [&mark](const Claim& claim) { return claim.is_corrected_by(mark); });
    if (mark.is_in_force() || mark.waits()) periods_.push_back({period_of(mark), &mark});
  }

  void postpone(const Error& error) const {
    if (std::ranges::any_of(marks_, [](const Mark* mark) { return mark->waits(); }))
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
      return contradict(period, claim.period) && !claim.is_corrected_by(mark);
    });
  }

  /// The coordinator does not know what a job calls its normal class.
  std::string spelling_of(const Mark& mark, const DataSpec& spec) const {
    std::vector<std::string> known = known_classes(log_, spec);
    for (const Claim& claim : periods_)
      if (!claim.is_corrected_by(mark)) known.push_back(claim.period.label);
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
        (earlier.waits() || earlier.is_in_force() || earlier.outcome == MarkOutcome::BeforeLog))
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
    const auto counts = [](const Mark& one) { return one.is_in_force() || one.waits(); };
    const auto is_replaced = [&mark](const Mark& earlier) { return mark.replaces(earlier); };
    if (mark.waits() && std::ranges::none_of(marks, is_replaced) &&
        std::cmp_greater_equal(std::ranges::count_if(marks, counts), kBoardMarksMax))
      mark.outcome = MarkOutcome::Full;
    // A withdrawal is kept for a coordinator that is restored from a backup with its mark.
    if (marks.size() >= kListedMarksMax / 2) {
      auto spent = std::ranges::find(marks, true, &Mark::is_withdrawn);
      if (spent == marks.end()) spent = std::ranges::find_if_not(marks, counts);
      if (spent != marks.end()) marks.erase(spent);
    }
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

std::optional<LogTime> settle_marks(std::vector<Mark>& marks, std::span<const Mark> received,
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
  if (config.privacy.epsilon_max) return std::nullopt;
  std::optional<LogTime> newest_row;
  std::vector<Mark> taken;
  for (const BoardLog& log : logs) {
    std::vector<Mark*> own, open;
    for (Mark& mark : marks) {
      if (log_of(config, mark) != log.path) continue;
      if (job && mark.outcome == MarkOutcome::BeforeLog) mark.outcome = MarkOutcome::Postponed;
      if (mark.waits() || mark.is_in_force()) own.push_back(&mark);
      if (mark.waits()) open.push_back(&mark);
    }
    if (own.empty()) continue;
    if (const auto row = LogMarks(log, files, std::move(own)).settle()) newest_row = row;
    for (const Mark* mark : open)
      if (mark->is_in_force()) taken.push_back(*mark);
  }
  for (const Mark& mark : taken) replace_earlier(mark, marks);
  return newest_row;
}

/// The marks that have not reached their table are checked again before the next run.
std::optional<LogTime> settle_and_save_marks(std::vector<Mark>& marks,
                                             std::span<const Mark> received,
                                             const AgentConfig& config,
                                             const std::string& state_folder,
                                             const std::optional<Job>& job) {
  std::set<std::uint64_t> in_tables;
  for (const Mark& mark : marks)
    if (mark.is_in_force()) in_tables.insert(mark.number);
  const auto newest_row = settle_marks(marks, received, config, state_folder, job);
  if (const Status saved = save_marks(marks, config, state_folder); !saved) {
    log_warning("the coordinator's marks cannot be saved: {}", saved.error().message);
    for (Mark& mark : marks)
      if (mark.is_in_force() && !in_tables.contains(mark.number))
        mark.outcome = MarkOutcome::Postponed;
  }
  return newest_row;
}

}  // namespace signet

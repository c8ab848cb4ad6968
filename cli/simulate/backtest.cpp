#include "cli/simulate/backtest.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "cli/plot/plot.hpp"
#include "cli/plot/time_line.hpp"
#include "cli/simulate/backtest_text.hpp"
#include "cli/simulate/simulate_export.hpp"
#include "coordinator/results/quality_watch.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/description.hpp"
#include "core/input/load.hpp"
#include "core/input/periods/log_times.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/threshold.hpp"
#include "core/predict/trained_inputs.hpp"
#include "simulation/pool.hpp"
#include "simulation/scores.hpp"

namespace signet {
namespace {

constexpr std::array kProbabilities{0.3, 0.5, 0.7, 0.9, 0.99};
constexpr std::array kFalseAlarmShares{0.02, 0.005, 0.001, 0.0001};

/// With the later rows. Boards are read in parallel, so there is no progress bar.
DataFiles whole_logs(const SimulateCommand& command) {
  DataFiles files = plain_files();
  files.encoding = command.encoding;
  return files;
}

/// Calls work(board) for all boards, and returns the first one's error.
template <typename Work>
Status for_each_board(const SimulateCommand& command, std::size_t count, const Work& work) {
  std::vector<Status> results(count);
  Pool(std::min(count, command.threads()))
      .run(count, [&](std::size_t board, std::size_t /*worker*/) { results[board] = work(board); });
  const auto failed = std::ranges::find_if(results, [](const Status& one) { return !one; });
  return failed == results.end() ? Status() : *failed;
}

/// The dates of a log.
struct LogSpan final : RowSink {
  LogTime from;
  std::optional<LogTime> oldest, newest;
  std::uint64_t earlier_rows = 0, later_rows = 0;
  std::string only_file;                              ///< "" unless each row is a line of one file
  std::uint64_t last_earlier_line = 0, end_line = 0;  ///< see DataFiles::end_lines; 0: none
  bool is_later = false, has_ambiguous_dates = false;

  void cover(const LogTime& time) {
    if (!oldest || ms_between(*oldest, time) < 0) oldest = time;
    if (!newest || ms_between(*newest, time) > 0) newest = time;
  }
  Status begin(const RowLayout& /*layout*/) override { return {}; }
  Status add(InputRow& row) override {
    if (row.is_filled || row.is_future || row.is_reading) return {};
    const bool is_dated = row.time && row.time->has_date;
    if (is_dated) {
      cover(log_time(*row.time));
      is_later = is_from(from, *row.time);
      has_ambiguous_dates = has_ambiguous_dates || row.time->is_ambiguous();
    }
    if (is_later || is_dated) ++(is_later ? later_rows : earlier_rows);
    if (!is_later) last_earlier_line = std::max(last_earlier_line, row.line);
    if (end_line <= last_earlier_line) end_line = row.line > last_earlier_line ? row.line : 0;
    return {};
  }
};

Status read_span(const DataSpec& spec, const std::string& path, const DataFiles& files,
                 LogSpan& span) {
  const Status read = read_part(spec, path, Part::Train, files, [&](const Sources& sources) {
    LogSpan fresh;
    fresh.from = span.from;
    if (sources.files.size() == 1 && spec.table.interval_ms == 0 && !spec.table.resamples())
      fresh.only_file = sources.files.front().path;
    span = fresh;
    Reading reading{spec, files, {.answers = false, .wants_times = true}};
    return read_rows(reading, sources, span);
  });
  if (!read) return read.error();
  if (span.has_ambiguous_dates)
    return error_in({path}, ErrorKind::Mismatch, "its dates may have the day or the month first",
                    R"(set the order in the job: data.dates = "day_first" or "month_first")");
  if (span.oldest) return {};
  return error_in({path}, ErrorKind::Mismatch, "no column has the date and time of the rows",
                  "name their column in data.time_column, or give test data with --test");
}

/// Replays a board's log as its watcher would.
Result<std::vector<AlarmCounts>> replay(TrainedModel model, const BoardPath& log,
                                        const DataFiles& files, AlarmCounting counting) {
  Predictor predictor(std::move(model));
  PredictOptions options;
  options.model = log.name;
  options.watches = true;
  const auto threshold = find_threshold(
      options,
      {files, {}, [&log](const std::string& text) { log_warning("{}: {}", log.name, text); }, {}},
      predictor);
  if (!threshold) return threshold.error();
  if (auto usable = check_alarms(options, predictor.card(), *threshold); !usable)
    return with_prefix(log.name + ": ", usable.error());
  counting.answers.threshold = *threshold;
  return read_part(
      input_settings(predictor.card()), log.path, Part::Train, files,
      [&](const Sources& sources) { return count_alarms(predictor, sources, files, counting); });
}

Status write_plot(const SimulateCommand& command, const std::string& svg) {
  return write_file_atomically(command.plot_path.value_or(""), view_bytes(svg));
}

Status draw_alarms(const SimulateCommand& command, const Backtest& backtest,
                   std::span<const plot::TimeLine> lines) {
  if (std::ranges::all_of(lines, &plot::TimeLine::empty))
    return Error{ErrorKind::Missing, "--plot: no later row gives a sample, so nothing is drawn"};
  plot::Page page("Alarms from " + log_time_text(backtest.from) + " on");
  page.add_line("Backtest of " + command.job_file +
                ": each board's own model, trained on the earlier rows");
  page.add_line(backtest_summary(backtest));
  plot::TimeLine::draw(page, lines);
  return write_plot(command, page.svg());
}

Status test_alarms(const SimulateCommand& command, const Job& job, const ReadyFleet& fleet,
                   std::span<const BoardPath> paths, const Trace& trace, Backtest& backtest) {
  const bool of_faults = is_of_faults(job.data);
  const auto values = of_faults ? std::span<const double>(kProbabilities) : kFalseAlarmShares;
  std::vector<std::vector<AlarmCounts>> counts(paths.size());
  std::vector<plot::TimeLine> lines(paths.size(), {"", ModelCard()});
  const Status done = for_each_board(command, paths.size(), [&](std::size_t i) -> Status {
    TrainedModel model = model_of_board(job, fleet, trace, i);
    lines[i] = {paths[i].name, model.card};
    AlarmCounting counting{.rule = AlarmFinder::Rule::Calm,
                           .uses_marks = true,
                           .from = backtest.from,
                           .sensitivities = values};
    if (command.plot_path)
      counting.visit = [&line = lines[i]](const JudgedSample& one) { line.add(one); };
    auto found = replay(std::move(model), paths[i], whole_logs(command), std::move(counting));
    if (!found) return found.error();
    counts[i] = *std::move(found);
    return {};
  });
  if (!done) return done.error();
  backtest.key = of_faults ? "alarms.probability" : "alarms.false_alarms";
  for (const double value : values) backtest.sensitivities.push_back({value});
  const SeriesSpec& series = job.data.series;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const AlarmCounts& own = counts[i].front();
    for (const std::string& remark : own.remarks) log_warning("{}: {}", paths[i].name, remark);
    // A recording is one sample, however long it is.
    const std::uint64_t rows = series.whole_recordings ? 0 : paths[i].later_rows;
    const std::uint64_t answered = own.answered_samples * (series.windows() ? series.step : 1);
    backtest.boards.push_back({paths[i].name, own, rows, rows - std::min(rows, answered)});
    for (std::size_t k = 0; k < values.size(); ++k)
      backtest.sensitivities[k].counts.add(counts[i][k + 1]);
    lines[i].set_counts(own);
  }
  return command.plot_path ? draw_alarms(command, backtest, lines) : Status();
}

/// Gives the board the later samples of its log as its held-out ones, and adds them to `plot`,
/// which may be null.
Status hold_out_later_rows(const SimulateCommand& command, const BoardPath& log,
                           const LogTime& from, Predictor& predictor, ReadyBoard& board,
                           Plot* plot) {
  const DataSpec spec = input_settings(predictor.card());
  const auto trained = trained_inputs(predictor.card());
  DataFiles files = whole_logs(command);
  files.samples_from = from;
  Sources used;
  auto data = read_part(spec, log.path, Part::Train, files, [&](const Sources& sources) {
    Reading reading{spec, files, {.trained = trained ? &*trained : nullptr}};
    return load_dataset(reading, used = sources, Part::Any, {});
  });
  if (!data && data.error().cause == Cause::NoSamples) {
    log_warning("{}: its later rows give no sample, so it is not tested", log.name);
    return {};
  }
  if (!data) return data.error();
  for (const std::string& line : reservations(data->notes())) log_warning("{}: {}", log.name, line);
  board.data = std::make_shared<const Dataset>(*std::move(data));
  for (std::uint32_t i = 0; i < board.data->size(); ++i) board.split.held.push_back(i);
  if (plot == nullptr) return {};
  const auto evaluation = evaluate(predictor, *board.data);
  if (!evaluation) return evaluation.error();
  return plot->add({.predictor = predictor,
                    .samples = *board.data,
                    .evaluation = *evaluation,
                    .sources = used,
                    .board = log.name,
                    .newest = {board.data->size(), from.utc_ms()},
                    .encoding = command.encoding});
}

Status test_answers(const SimulateCommand& command, const Job& job, const ReadyFleet& fleet,
                    std::span<const BoardPath> paths, const LogTime& from, Trace& trace) {
  ReadyFleet later = fleet;
  HeldOutScorer scorer(job, later);
  std::unique_ptr<Plot> plot;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    if (paths[i].later_rows == 0) continue;
    Predictor predictor(model_of_board(job, fleet, trace, i));
    if (command.plot_path && !plot) plot = make_plot(predictor.card());
    ReadyBoard& board = later.boards[i];
    board.split = {};
    if (auto read = hold_out_later_rows(command, paths[i], from, predictor, board, plot.get());
        !read)
      return read;
    scorer.add(i, std::move(predictor).release().parameters, board.normalisation);
    board = fleet.boards[i];
  }
  if (scorer.boards().empty())
    return make_error(ErrorKind::Mismatch, "--test-from: the later rows give no sample",
                      "choose an earlier date");
  QualityWatch watch(job);
  watch.add_evaluation(RoundId{trace.rounds}, scorer.quality());
  trace.quality = watch.quality();
  trace.quality.boards = 0;  // These are test data.
  trace.last = trace.quality.score;
  trace.adapted = {};
  if (!plot) return {};
  return write_plot(command, plot->svg("Backtest of " + command.job_file +
                                           ": each board's own model on its rows from " +
                                           log_time_text(from) + " on",
                                       trace.quality));
}

}  // namespace

BoardBacktest Backtest::of_all_boards() const {
  BoardBacktest all{"all"};
  for (const BoardBacktest& board : boards) {
    all.counts.add(board.counts);
    all.rows += board.rows;
    all.rows_without_answer += board.rows_without_answer;
  }
  return all;
}

Result<std::vector<BoardPath>> paths_for_backtest(const SimulateCommand& command, const Job& job,
                                                  std::vector<BoardPath> paths) {
  LogSpan all;
  all.from = command.test_from.value_or(LogTime());
  std::vector<LogSpan> spans(paths.size(), all);
  const Status read = for_each_board(command, paths.size(), [&](std::size_t i) {
    return read_span(job.data, paths[i].path, whole_logs(command), spans[i]);
  });
  if (!read) return with_prefix("--test-from: ", read.error());
  for (const LogSpan& span : spans) {
    for (const auto& end : {span.oldest, span.newest}) all.cover(end.value_or(all.from));
    all.earlier_rows += span.earlier_rows;
    all.later_rows += span.later_rows;
  }
  const std::string date = log_time_text(all.from);
  if (all.earlier_rows == 0 || all.later_rows == 0)
    return make_error(ErrorKind::Mismatch,
                      "--test-from: no row is " +
                          ((all.later_rows == 0 ? "from " + date + " on" : "before " + date)) +
                          "; the logs run from " + log_time_text(all.oldest.value_or(all.from)) +
                          " to " + log_time_text(all.newest.value_or(all.from)),
                      "choose a date between these");
  std::vector<BoardPath> used;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    paths[i].later_rows = spans[i].later_rows;
    if (!spans[i].only_file.empty() && spans[i].end_line > 0)
      paths[i].end_lines[spans[i].only_file] = spans[i].end_line;
    // The log of --data is dealt out, and tested with the model of the first board.
    if (paths[i].name.empty()) paths[i].name = paths[i].path;
    if (spans[i].earlier_rows == 0) {
      log_warning("{} is left out, because it has no row before {}", paths[i].name, date);
      continue;
    }
    if (spans[i].later_rows == 0)
      log_warning("{} only trains, because it has no row from {} on", paths[i].name, date);
    used.push_back(std::move(paths[i]));
  }
  return used;
}

Result<Backtest> run_backtest(const SimulateCommand& command, const Job& job,
                              const ReadyFleet& fleet, std::span<const BoardPath> paths,
                              Trace& trace) {
  Backtest backtest{command.test_from.value_or(LogTime())};
  const bool has_alarms = is_of_faults(job.data) || job.model.loss == LossKind::Reconstruction;
  const Status done = has_alarms ? test_alarms(command, job, fleet, paths, trace, backtest)
                                 : test_answers(command, job, fleet, paths, backtest.from, trace);
  return done ? Result(std::move(backtest)) : done.error();
}

}  // namespace signet

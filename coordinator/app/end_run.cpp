// The report at the end of a run.
#include <cstdio>
#include <string>

#include "coordinator/app/run.hpp"
#include "coordinator/console/report.hpp"
#include "coordinator/daemon/training.hpp"
#include "core/base/digest.hpp"
#include "core/export/kept_file.hpp"
#include "core/model/spec.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

FinalReport figures_of(const Run& run, const Training& training, const Traffic& traffic) {
  FinalReport report;
  report.summary = *training.summary();
  report.run = to_hex(run.machine->status(Instant{}).run.value);
  report.seed = run.job.seed;
  report.dimension = run.network->dimension();
  report.rounds = report.summary.next_round.value;
  report.rounds_since_start = training.rounds_since_start();
  report.seconds_since_start = training.seconds_since_start();
  report.closing_seconds = training.closing_seconds();
  report.boards_evaluate = run.job.evaluate.holdout.has_value();
  report.has_accuracy = has_accuracy(run.job.model.loss);
  if (const auto agents = training.mean_agents()) {
    report.bytes_up_per_agent = static_cast<double>(traffic.received) / *agents;
    report.bytes_down_per_agent = static_cast<double>(traffic.sent) / *agents;
  }
  return report;
}

/// The report of another run is renamed instead of overwritten. One of this run stays unless the
/// new one `has_news`.
Status write_report(const std::string& given, const FinalReport& report, bool has_news) {
  const std::string path = link_target(given);
  const std::string json = report_json(report);
  const auto there = read_file(path);
  const auto write = [&] { return write_file_atomically(path, view_bytes(json)); };
  if (!there) return write();
  if (run_of_report(to_text(*there)) == report.run) return has_news ? write() : Status();
  const auto earlier = free_dated_name(path);
  if (!earlier) return earlier.error();
  return replace_keeping(path, *earlier, write);
}

}  // namespace

ExitCode report_end(const Run& run, const Training& training, const Traffic& traffic) {
  const RunResults& results = training.results();
  FinalReport report = figures_of(run, training, traffic);
  if (results.ending().how != StoredEnding::How::Open) report.summary.why = results.ending().why;
  report.quality = results.current_quality();
  report.last = results.current_score();
  report.adapted = run.machine->adapted();
  report.slow_boards = slow_boards(*run.machine, run.machine->status(Instant{}));
  report.best = results.better_model();
  if (results.write_error())
    log_error("the model was not written: {}", results.write_error()->message);
  else if (report.rounds > 0 && results.ending().how != StoredEnding::How::Open)
    report.model_path = export_path(run.config, run.job);
  if (const auto memory = resident_memory()) report.memory_peak_bytes = memory->peak;
  std::fputs(report_table(report, stdout_audience()).c_str(), stdout);
  std::fflush(stdout);
  if (run.options.json_file)
    if (auto written = write_report(*run.options.json_file, report,
                                    results.has_evaluated() || !results.repeats_end());
        !written)
      return fail({ExitCode::Other, written.error()});
  return report.summary.different > 0 ? ExitCode::Other : training.exit_code();
}

}  // namespace signet

// The end of a run: model, report, and the saved outcome.
#include <cstdio>
#include <filesystem>
#include <string>

#include "coordinator/app/run.hpp"
#include "coordinator/console/report.hpp"
#include "coordinator/daemon/daemon.hpp"
#include "core/base/digest.hpp"
#include "core/export/kept_file.hpp"
#include "core/model/accuracy.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

FinalReport figures_of(const Run& run, const CoordinatorDaemon& daemon, const Traffic& traffic) {
  FinalReport report;
  report.summary = *daemon.summary();
  report.run = to_hex(run.machine->status(Instant{}).run.value);
  report.seed = run.job.seed;
  report.dimension = run.network->dimension();
  report.rounds = report.summary.next_round.value;
  report.rounds_since_start = daemon.rounds_since_start();
  report.seconds_since_start = daemon.seconds_since_start();
  report.closing_seconds = daemon.closing_seconds();
  report.boards_evaluate = run.job.evaluate.holdout.has_value();
  report.has_accuracy = has_accuracy(run.job.model.loss);
  if (const auto agents = daemon.mean_agents()) {
    report.bytes_up_per_agent = static_cast<double>(traffic.received) / *agents;
    report.bytes_down_per_agent = static_cast<double>(traffic.sent) / *agents;
  }
  return report;
}

void save_ending(Run& run, const FinalReport& report) {
  const RunSummary& summary = report.summary;
  const auto how = summary.diverged  ? StoredEnding::How::Failed
                   : summary.stopped ? StoredEnding::How::Stopped
                                     : StoredEnding::How::Done;
  const auto before = run.store->ending();
  std::string model;
  if (!report.model_path.empty()) model = std::filesystem::absolute(report.model_path);
  if (model.empty() && before && *before) model = (*before)->model;
  if (auto saved = run.store->save_ending({how, summary.why, summary.next_round, model}); !saved)
    log_warning("the final status of the run was not saved: {}", saved.error().message);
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

ExitCode report_end(Run& run, CoordinatorDaemon& daemon, const Traffic& traffic, ExitCode code) {
  FinalReport report = figures_of(run, daemon, traffic);
  const auto judged = daemon.judge_final();
  if (judged) {
    report.test_accuracy = judged->accuracy;
    report.test_loss = judged->loss;
    report.holdout_boards = judged->boards;
  }
  report.quality = daemon.final_quality();
  return_freed_memory();
  // Before the first round, the parameters are random and not worth exporting.
  if (report.rounds > 0) {
    const Status written = daemon.write_final_model(judged);
    if (written) report.model_path = export_path(run.config, run.job);
    if (!written) log_error("the model was not written: {}", written.error().message);
    if (!written && code == ExitCode::Done) code = ExitCode::Other;
  }
  if (const auto best = daemon.best_model();
      best && (report.model_path.empty() || best->path != daemon.model_path()))
    report.best = {best->path, best->round(), best->score().accuracy, best->score().loss};
  daemon.save_results();
  save_ending(run, report);
  if (const auto memory = resident_memory()) report.memory_peak_bytes = memory->peak;
  std::fputs(report_table(report).c_str(), stdout);
  std::fflush(stdout);
  if (run.options.json_file)
    if (auto written =
            write_report(*run.options.json_file, report, judged || !daemon.repeats_end());
        !written)
      return fail({ExitCode::Other, written.error()});
  return report.summary.different > 0 ? ExitCode::Other : code;
}

}  // namespace signet

#include "coordinator/page/run_archive.hpp"

#include <algorithm>
#include <limits>

#include "coordinator/runs/find_model.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace run_archive_detail {

constexpr std::size_t kCachedRunsMax = 4;

Error in_use() {
  return {ErrorKind::Unavailable, "the coordinator is using this run; try again in a moment"};
}

const RunResult* listed_run(const PageSnapshot& snapshot, const std::string& id) {
  if (snapshot.runs == nullptr) return nullptr;
  const auto found = std::ranges::find(*snapshot.runs, id, &RunResult::id);
  return found == snapshot.runs->end() ? nullptr : &*found;
}

/// Changes when the run is trained further, or its model has reached the boards.
std::string version_of(const RunResult& run) {
  return run.id + "/" + run.run + "/" + to_string(run.state) + "/" + std::to_string(run.round) +
         "/" + std::to_string(run.time) + "/" + std::to_string(run.traffic.total());
}

/// For a run that has no readable state file.
StatusAnswer status_of(const RunResult& listed) {
  StatusAnswer status;
  status.id = listed.id;
  status.job = listed.job;
  status.state = listed.state;
  status.ended = listed.ended;
  status.rounds = listed.rounds;
  return status;
}

Result<SharedPageSnapshot> load(const RunResult& listed, const std::atomic<bool>& cancelled) {
  PageFeed feed(0, Instant{}, [] {});
  SavedRun run{status_of(listed), {}, {}};
  if (!listed.state_file.empty()) {
    auto saved = read_saved_run(listed.state_file);
    if (!saved) return saved.error();
    run = *std::move(saved);
    const auto store = open_unless_running(listed.state_file);
    if (!store) return store.error();
    const auto header = (*store)->header();
    if (!header) return header.error();
    feed.begin_run(*header ? (*header)->dimension : 0, Instant{});
    if (auto read = remember_rounds(**store, feed, cancelled); !read) return read.error();
  }
  feed.show_idle(std::move(run.status), std::move(run.agents), false, Instant{});
  return feed.read(Instant{}, Duration::zero());
}

}  // namespace run_archive_detail

Status remember_rounds(Store& store, PageFeed& feed, const std::atomic<bool>& cancelled) {
  auto remembered = store.figures_from(RoundId{0}, [&](const StoredRound& round) -> Status {
    if (cancelled) return run_archive_detail::in_use();
    feed.remember(RoundFigures{round.round, double{round.rate}, round.train_loss,
                               std::numeric_limits<double>::quiet_NaN(), round.elapsed_s,
                               round.voters, round.abstained, round.refused});
    return {};
  });
  if (!remembered) return remembered;
  const auto evaluations = store.evaluations();
  if (!evaluations) return evaluations.error();
  for (const Evaluated& one : *evaluations) feed.remember(one);
  return {};
}

RunArchive::Reservation::Reservation(RunArchive& archive, std::string id)
    : archive_(archive), id_(std::move(id)) {
  std::unique_lock lock(archive_.mutex_);
  archive_.reserved_.insert(id_);
  if (archive_.reading_ == id_) archive_.cancelled_ = true;
  archive_.closed_.wait(lock, [this] { return archive_.reading_ != id_; });
}

RunArchive::Reservation::~Reservation() {
  const std::lock_guard lock(archive_.mutex_);
  archive_.reserved_.erase(archive_.reserved_.find(id_));
}

Result<SharedPageSnapshot> RunArchive::read_unless_reserved(const RunResult& listed) {
  std::unique_lock lock(mutex_);
  if (reserved_.contains(listed.id)) return run_archive_detail::in_use();
  reading_ = listed.id;
  cancelled_ = false;
  lock.unlock();
  auto run = run_archive_detail::load(listed, cancelled_);
  lock.lock();
  reading_.clear();
  closed_.notify_all();
  return run;
}

Result<SharedPageSnapshot> RunArchive::read(const SharedPageSnapshot& now, const std::string& id) {
  using namespace run_archive_detail;
  if (id == now->status.id) return now;
  const RunResult* listed = listed_run(*now, id);
  if (listed == nullptr || (!listed->state_file.empty() && !exists(listed->state_file)))
    return Error{ErrorKind::Missing,
                 "there is no run " + quoted_text(id) + "; it may have been deleted"};
  // The entry of an open run has no state. Closing its file here would release the run's lock.
  if (listed->state == RunStatus::Unknown) return in_use();
  const std::lock_guard lock(reader_mutex_);
  const std::string version = version_of(*listed);
  auto cached = std::ranges::find_if(cache_, [&](const auto& one) { return one.first == version; });
  if (cached == cache_.end()) {
    auto run = read_unless_reserved(*listed);
    if (!run) return run;
    if (cache_.size() == kCachedRunsMax) cache_.pop_front();
    cached = cache_.emplace(cache_.end(), version, *std::move(run));
  }
  auto run = std::make_shared<PageSnapshot>(*cached->second);
  run->number = now->number;
  run->is_final = now->is_final;
  run->runs = now->runs;
  run->status.judged = listed->judged;
  run->status.jobs = now->status.jobs;
  run->status.retired_jobs = now->status.retired_jobs;
  run->status.serving = now->status.serving;
  return SharedPageSnapshot(std::move(run));
}

Result<ModelDownload> model_download(const PageSnapshot& snapshot) {
  const StatusAnswer& status = snapshot.status;
  const RunResult* listed = run_archive_detail::listed_run(snapshot, status.id);
  if (listed == nullptr || (is_open(status.state) && status.outcome == RunStatus::Unknown))
    return Error{ErrorKind::Missing, "the model cannot be downloaded until the run is over"};
  const auto best = offered_model_file(status);
  if (!best) return best.error();
  // A later run with the same `export` may have renamed the file, and taken its path.
  std::string path = find_model(listed->state_file, *best, status.run);
  if (path.empty()) return Error{ErrorKind::Missing, *best + " was deleted or replaced"};
  std::string name =
      status.id.starts_with(status.job) ? status.id : status.job + "-run-" + status.id;
  for (char& c : name)
    if (!is_name(std::string_view(&c, 1))) c = '_';
  return ModelDownload{std::move(path), name + ".safetensors"};
}

}  // namespace signet

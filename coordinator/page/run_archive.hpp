#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "coordinator/page/page_feed.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Adds the saved rounds and evaluations to the feed. Fails like the store, or with Unavailable as
/// soon as `cancelled` is set.
Status remember_rounds(Store& store, PageFeed& feed, const std::atomic<bool>& cancelled = false);

/// Reads earlier runs from their state files, in the threads of the page's server. A reader locks
/// the file, so it gives way to the coordinator, which reserves a run before it opens that file.
class RunArchive {
 public:
  /// The archive does not open the run's state file while this object exists.
  class Reservation {
   public:
    /// Interrupts a reader of this run, and waits until it has closed the file.
    Reservation(RunArchive& archive, std::string id);
    ~Reservation();
    Reservation(const Reservation&) = delete;
    Reservation& operator=(const Reservation&) = delete;

   private:
    RunArchive& archive_;
    std::string id_;
  };

  /// The run with this id among those that `now` lists; `now` itself if that is its run. Fails with
  /// Missing if there is no such run any more, with Unavailable while the coordinator uses it, or
  /// like read_saved_run().
  Result<SharedPageSnapshot> read(const SharedPageSnapshot& now, const std::string& id);

 private:
  Result<SharedPageSnapshot> read_unless_reserved(const RunResult& listed);

  std::mutex reader_mutex_;  // for one reader at a time, and for the cache
  std::deque<std::pair<std::string, SharedPageSnapshot>> cache_;  // the oldest first
  std::mutex mutex_;  // for the following members; never held while a file is read
  std::condition_variable closed_;
  std::multiset<std::string> reserved_;
  std::string reading_;  // the id of the run whose file is open
  std::atomic<bool> cancelled_ = false;
};

/// The model of a run that browsers may download.
struct ModelDownload {
  std::string path;
  std::string name;  ///< for the saved file: only letters, digits, ".", "_" and "-"
};

/// The best model of the snapshot's run, as boards get it. Fails with Missing if the run is not
/// over or has no model, or like parse_job().
Result<ModelDownload> model_download(const PageSnapshot& snapshot);

}  // namespace signet

#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "coordinator/control/run_orders.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/base/data_files.hpp"

namespace signet {

/// The runs of `signet-coordinator serve`, in runs/ below the coordinator's folder:
///
///     N/          job.toml, files/ and data/ as they were sent; request.json; state file; model;
///                 `offered`, the copy of the model that boards fetch
///     incoming/   an upload that was not accepted yet
///     active      the numbers of the runs to continue after a restart, one a line
///     last        the highest number that a run has had
///
/// Changes are on the disk when a function returns. Functions fail like write_file_atomically().
class RunFolders {
 public:
  explicit RunFolders(const std::string& folder);

  static bool is_run_folder(const std::string& path);
  std::string folder(std::uint64_t number) const { return root_ + "/" + std::to_string(number); }
  std::string offered_file(std::uint64_t number) const { return folder(number) + "/offered"; }
  std::string incoming() const { return root_ + "/incoming"; }
  /// 0 unless `run` is one of these runs, and still there.
  std::uint64_t number_of(const RunResult& run) const;
  /// In ascending order.
  Result<std::vector<std::uint64_t>> numbers() const;

  /// Records the numbers of the present runs, so that no later run gets them if they are deleted.
  Status reserve_numbers() const;

  /// Deletes an earlier upload.
  Status clear_incoming() const;
  /// Parts of a file must be in order; otherwise Malformed.
  Status receive(const UploadPart& part) const;
  /// Makes the upload a run, and returns its number.
  Result<std::uint64_t> accept(const RunRequest& request) const;
  Status remove(std::uint64_t number) const;

  /// Fails with Missing if there is no such run, or Corrupt.
  Result<RunRequest> request(std::uint64_t number) const;
  Status save_request(std::uint64_t number, const RunRequest& request) const;
  /// For a run without a state file: why none could be made; "" if that is no longer so.
  Status save_failure(std::uint64_t number, const std::string& why) const;
  /// The same for a run that has found no marked fault. Unless it also has a failure, it is done.
  Status save_no_faults(std::uint64_t number, const std::string& why) const;
  /// Why a run that no history has was not offered; "" if it was, or if its release made no offers.
  std::string why_not_offered(std::uint64_t number) const;

  /// The runs to continue after a restart, in this order.
  Result<std::vector<std::uint64_t>> unfinished() const;
  Status set_unfinished(const std::vector<std::uint64_t>& numbers) const;

  /// "" if the run has none yet, because it waits for the sizes of the boards' data.
  std::string state_file(std::uint64_t number) const;
  /// Fails like read_saved_run() and request().
  Result<SavedRun> read(std::uint64_t number) const;

 private:
  /// The highest number of all present and deleted runs; 0 if there are none.
  Result<std::uint64_t> highest_number() const;

  std::string root_;
};

/// Reads the copy in `folder` in place of each file of the request.
ReadFile read_copies(std::string folder, RunRequest request);

}  // namespace signet

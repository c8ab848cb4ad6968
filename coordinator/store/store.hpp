// A run's *state file* has its job, *snapshots* of the parameters, and each round since the older
// snapshot. Replaying those rounds restores the run bit for bit. Other state is kept as *blobs*.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/base/shared_bytes.hpp"
#include "core/base/time.hpp"
#include "core/job/job.hpp"

namespace signet {

/// A closed round: the data for replaying and reporting it. Pruned rounds have no signs, ties,
/// controller and agents.
struct StoredRound {
  RoundId round;
  float rate = 0;            ///< eta_k
  std::uint64_t digest = 0;  ///< of x_k
  Bytes signs;               ///< ceil(d / 8) bytes, bit set: +1
  Bytes ties;                ///< same size if there are ties and the rule is Hold; otherwise empty
  SharedBytes controller;    ///< SaveRound::controller
  double train_loss = 0;     ///< mean over the voters; NaN if there were none
  double elapsed_s = 0;      ///< training time of the run so far, over all restarts
  std::uint32_t voters = 0, abstained = 0, refused = 0;
  std::vector<std::string> agents;  ///< names of the live agents at the end of the round
  /// SaveRound::votes; with them, `controller` lacks its second part. They can reveal samples, so
  /// only the owner may read them, and the next snapshot deletes them.
  Bytes votes = {};
};

/// A snapshot to be saved. A view, because it is large.
struct SnapshotView {
  RoundId next_round;
  std::uint64_t digest = 0;
  std::span<const float> parameters;
};

struct StoredSnapshot {
  RoundId next_round;  ///< x_k, with k = next_round
  std::uint64_t digest = 0;
  std::vector<float> parameters;

  SnapshotView view() const { return {next_round, digest, parameters}; }
};

struct StoredAgent {
  std::string name;
  AgentId id;
  std::uint64_t samples = 0;
};

/// State of the run when the last process ended, for questions while no coordinator runs.
struct StoredEnding {
  enum class How {
    Open,     ///< a coordinator uses the run, or was killed
    Stopped,  ///< by a signal, or its model was not written; the run can continue
    Done,     ///< the run is over
    Failed,   ///< the run is over because training diverged
  };
  How how = How::Open;
  std::string why;     ///< "" for Open
  RoundId next_round;  ///< number of closed rounds
  std::string model;   ///< path of the exported model; "" if there is none

  bool operator==(const StoredEnding&) const = default;
};

/// Parts of a run's state that the store keeps as bytes, without reading them.
enum class Blob {
  Holdout,     ///< the state of HoldoutBest
  Tensors,     ///< the names and buffers of an external model
  Quality,     ///< from saved_quality()
  Results,     ///< from pack_results()
  EarlyEnd,    ///< the state of EarlyEnd
  VoteCounts,  ///< from pack_vote_counts()
  Marks,       ///< from pack_marks()
};

/// Initial content of a state file.
struct RunHeader {
  RunId run;
  std::string job_text;  ///< canonical_text()
  std::uint64_t dimension = 0;
  Bytes normalisation;  ///< empty before the run has begun
};

/// The state of a run in an SQLite file. Each method is a transaction. After save_round(), the
/// round is on the disk with Durability::Round. With Durability::Snapshot, it survives the end of
/// the process, but rounds since the last snapshot may be lost in a power cut. While the file is
/// open, and after a crash, the newest rounds are in plain files beside it (see RoundJournal);
/// save_last_snapshot() deletes those, and closing merges them if they are small.
///
/// All methods can fail with Missing (folder), Full (disk), Denied (read-only, permissions),
/// Unavailable (locked by another process, device), or Corrupt (SQLite's check, a digest, or a call
/// that contradicts the saved state). The message names the file and a remedy. A failed method
/// changes nothing. Exception: if only the final synchronisation of a snapshot fails, save it
/// again.
class Store {
 public:
  /// Opens or creates a state file. Fails with Mismatch, without changing the file, if it is not a
  /// state file or was written by a newer version. The file stays locked until the store is
  /// destroyed. Do not open a file twice in a process, because POSIX releases all locks when the
  /// first descriptor is closed.
  static Result<std::unique_ptr<Store>> open(const std::string& path, Durability durability);
  virtual ~Store() = default;

  /// nullopt if the file is new.
  virtual Result<std::optional<RunHeader>> header() = 0;
  /// Must be called once per file, before other methods that save; otherwise Corrupt. Returns when
  /// the data are on the disk.
  virtual Status begin_run(const RunHeader& header) = 0;
  virtual Status save_normalisation(ByteView normalisation) = 0;
  /// Replaces the job after a change of keys that may change between restarts.
  virtual Status save_job(const std::string& job_text) = 0;

  /// Adds an agent, or updates the one with this name. Corrupt if another name has the id.
  virtual Status save_agent(const StoredAgent& agent) = 0;
  /// The same for several agents. A state file is synchronised only once for them.
  virtual Status save_agents(std::span<const StoredAgent> agents) {
    for (const StoredAgent& agent : agents)
      if (auto saved = save_agent(agent); !saved) return saved;
    return {};
  }
  virtual Result<std::vector<StoredAgent>> agents() = 0;  ///< by id
  /// Renames an agent, which keeps its id. An agent with the new name is removed. No effect if
  /// there is no agent `from`.
  virtual Status rename_agent(const std::string& from, const std::string& to) = 0;

  /// The round must follow the last saved one, otherwise Corrupt. The first one may have any
  /// number.
  virtual Status save_round(const StoredRound& round) = 0;
  /// Merges the log into the file if it has become large. Call after publishing a round, when no
  /// agent waits. Does not change the content.
  virtual Status tidy() = 0;
  /// Returns when the snapshot and everything before it are on the disk. Prunes old rounds; see
  /// below. The last round must have no votes.
  virtual Status save_snapshot(const SnapshotView& snapshot) = 0;
  /// The same for a run that ends or is stopped: only this snapshot stays, and all rounds but the
  /// last are pruned. If that one has votes, `controller` takes the place of them and of its own.
  /// The time does not depend on the size of the earlier rounds.
  virtual Status save_last_snapshot(const SnapshotView& snapshot,
                                    const SharedBytes& controller) = 0;
  /// Replaces an earlier evaluation of the same parameters. The mean error is not saved.
  virtual Status save_evaluation(const Evaluated& evaluation) = 0;
  /// Replaces the saved ending.
  virtual Status save_ending(const StoredEnding& ending) = 0;
  /// Replaces the saved content.
  virtual Status save_blob(Blob which, ByteView content) = 0;

  /// The newest snapshot with a valid digest. nullopt if there are no snapshots; Corrupt if all are
  /// damaged.
  virtual Result<std::optional<StoredSnapshot>> latest_snapshot() = 0;
  /// Like rounds_from(), without signs, ties, controller and agents.
  virtual Status figures_from(RoundId first,
                              const std::function<Status(const StoredRound&)>& visit) = 0;
  /// Calls `visit` for the rounds from `first` on, in order, until it returns an error.
  virtual Status rounds_from(RoundId first,
                             const std::function<Status(const StoredRound&)>& visit) = 0;
  virtual Result<std::vector<Evaluated>> evaluations() = 0;  ///< by round
  virtual Result<std::optional<RoundId>> last_round() = 0;   ///< the last saved round
  /// nullopt if the file is from an earlier release.
  virtual Result<std::optional<StoredEnding>> ending() = 0;
  virtual Result<Bytes> blob(Blob which) = 0;  ///< empty: none was saved
};
// Pruning: the two newest snapshots are kept. Rounds before the older one lose their signs, ties,
// controller and agents, but keep their figures (rate, loss, voters). In a state file, the figures
// and evaluations of much older rounds are thinned; see thinning.hpp.

}  // namespace signet

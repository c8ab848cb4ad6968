#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/events.hpp"

namespace signet {

/// Merges the buffers of an external model, such as the statistics of batch normalisation, and
/// keeps the names of its parameters. For certain x_k, each agent reports the tensors of its
/// trainer and gets the merged ones as the answer. The untrained state comes from single boards.
///
/// Memory: 4 d bytes during a merge, 4 d more if the model has buffers, and up to 64 MiB of
/// reports.
class TensorMerger {
 public:
  /// `saved` may be null.
  TensorMerger(const Job& job, RunId run, SharedTensors saved);

  /// The newest tensors; null unless the model is external.
  const SharedTensors& tensors() const { return tensors_; }
  /// The same as agents get them, with a digest in place of the constants. They must not be null.
  ExternalTensors tensors_for_agents() const;
  /// The file that agents download for this digest; empty if the run has no such constants.
  ByteView constants_file(const std::string& digest) const;
  /// True if the model is only complete at the rounds of merges.
  bool has_buffers() const { return tensors_ && tensors_->has_merged_buffers(); }
  /// The parameters that the buffers belong to; null before the first merge of this process.
  const SharedSnapshot& snapshot() const { return snapshot_; }

  /// True if a merge is due after `done` rounds, even without an evaluation.
  bool is_due(std::uint64_t done) const;
  /// Begins a merge that waits for the voters of the last round. It replaces an open one.
  void open(Instant now, SharedSnapshot snapshot, const Roster& roster);
  /// Begins the merge at the end of the run, which waits for all agents.
  void open_final(Instant now, SharedSnapshot snapshot);
  void add(const Member& member, const Tensors& report, CoordinatorActions& out);
  /// An agent that joins again has missed the request.
  void excuse(const Member& member);
  /// Closes the open merge if all reports are there or its time is over. The heartbeats of waiting
  /// agents cause calls, so it needs no timer.
  void try_close(Instant now, const Roster& roster, CoordinatorActions& out);
  /// Closes the final merge with the reports so far.
  void close_final(RoundId round, CoordinatorActions& out);

 private:
  struct BoardReport {
    std::string name;
    PeerId peer;
    std::uint64_t samples = 0;
    ExternalTensors tensors;  // empty if it has none, or they are not used
  };
  using Reports = std::vector<const BoardReport*>;
  struct Merge {
    SharedSnapshot snapshot;
    Instant deadline;
    bool final = false;
    std::set<std::uint32_t> voters = {};                // by AgentId
    std::map<std::uint32_t, BoardReport> reports = {};  // the same
    std::uint64_t bytes = 0;
    std::string missing = {};  // name of the last agent that was found to be missing
  };

  Status check(const ExternalTensors& report) const;
  void close(CoordinatorActions& out);
  Reports usable_buffers(Reports reports, CoordinatorActions& out);
  bool merge_state(Reports reports, ExternalTensors& merged, CoordinatorActions& out);
  const BoardReport* source_of_state(Reports reports, CoordinatorActions& out);
  void use_tensors(SharedTensors tensors);
  void warn_of_positions(CoordinatorActions& out);
  void warn_of_report(const std::string& agent, const std::string& why, CoordinatorActions& out);

  RunId run_;
  std::size_t dimension_;
  std::uint64_t rounds_;
  Duration wait_;
  SharedTensors tensors_;
  Bytes constants_file_;
  std::string constants_digest_;  // empty without constants
  SharedSnapshot snapshot_;
  std::optional<Merge> open_;
  std::uint64_t left_out_ = 0;
  bool positions_logged_ = false, old_trainer_logged_ = false;
};

}  // namespace signet

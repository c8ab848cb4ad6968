#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/round/run_context.hpp"
#include "core/data/sizes.hpp"

namespace signet {

/// Completes a job that leaves sizes to the data (see has_open_sizes()), before its run is opened.
/// It sends the job to each agent that says hello, and collects the sizes of their data. It is done
/// when round.agents of them have answered, and no connected agent is still reading. The agents
/// then say hello again.
///
/// A state machine without I/O or clock. It takes the events of RoundMachine and ignores those of a
/// run. Its only actions are SendTo and Note.
class Sizing {
 public:
  /// `test` are the sizes of the coordinator's test data, whose classes need outputs, too.
  explicit Sizing(Job job, DataSizes test = {});

  void step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions);
  /// Time of the next event TimePassed.
  Instant deadline() const;

  /// Set when it is done: the complete job, or an error like that of with_sizes().
  const std::optional<Result<Job>>& result() const { return result_; }

  struct Board {
    PeerId peer;
    Instant last_heard{};
    std::optional<DataSizes> sizes = {};  ///< none while it reads its data
  };
  /// The connected agents by their names.
  const std::map<std::string, Board>& boards() const { return boards_; }
  /// The error with which each agent has left, by its name, until it says hello again.
  const std::map<std::string, std::string>& failures() const { return failures_; }
  /// Number of agents whose sizes are still needed.
  std::size_t missing() const;

 private:
  void receive(Instant now, const PeerMessage& event);
  void join(Instant now, const PeerId& peer, const Hello& hello, const std::string& key_name);
  void leave(std::string name, const Goodbye& goodbye, bool has_key);
  void remove(const std::string& name);
  void try_finish();
  void note_other_shapes(const DataSizes& usual);

  Job job_;
  std::string job_text_;
  DataSizes test_;
  RunOutbox out_;
  std::map<std::string, Board> boards_;
  std::map<PeerId, std::string> names_;
  std::map<std::string, std::string> failures_;
  std::size_t answered_ = 0;  // boards with sizes
  Instant next_check_ = kNever;
  std::uint64_t too_old_ = 0, goodbyes_ = 0;
  std::optional<Result<Job>> result_;
};

}  // namespace signet

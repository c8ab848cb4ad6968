#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/round/admission/awaited_boards.hpp"
#include "coordinator/round/run_context.hpp"
#include "core/data/settings/sizes.hpp"

namespace signet {

/// The boards that are connected while no run is open.
///
/// Without a job, the lobby answers their hellos with RefusalReason::NotBegun, after which agents
/// of all versions stay. They send heartbeats, which get no answer; older ones repeat their hello.
/// With a job that leaves sizes to the data (see has_open_sizes()), it sends the job to each agent
/// that says hello, and collects the sizes of their data. The job is complete when round.agents of
/// them have answered, and no other board is awaited; see AwaitedBoards. The lobby then has no job
/// any more, and the agents say hello again.
///
/// A state machine without I/O or clock. It takes the events of RoundMachine and ignores those of a
/// run. Its only actions are SendTo and Note.
class Lobby {
 public:
  /// Without a job, the interval of searches for silent boards and closed connections.
  static constexpr Duration kCheckEvery = std::chrono::seconds(2);
  /// Agents send a message about every 30 seconds.
  static constexpr Duration kSilence = std::chrono::seconds(90);
  /// An agent exits at the end of a run, and its service starts it again within this time.
  static constexpr Duration kReturnTime = std::chrono::seconds(10);

  struct Board {
    PeerId peer;
    Instant last_heard{};
    std::optional<DataSizes> sizes = {};  ///< none without a job, and while it reads its data
  };

  Lobby() = default;
  /// `test` are the sizes of the coordinator's test data, whose classes need outputs, too. The
  /// other arguments are those of AwaitedBoards.
  Lobby(Job job, DataSizes test, const std::vector<std::string>& names = {}, bool serving = false,
        Instant now = {});

  /// These boards of a run that has just ended count as connected for kReturnTime.
  void expect_back(const std::vector<std::string>& names, Instant now);
  /// The boards that a run should wait for if it is opened now. With a result(), these are the ones
  /// that have answered or declined.
  std::vector<std::string> boards_to_await(Instant now) const;

  void step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions);

  /// Makes an agent say hello at once, unless it is an older one without a run.
  static Refuse hello_needed();

  /// True while it collects sizes for a job.
  bool has_job() const { return job_.has_value(); }
  /// Set when that is done: the complete job, or an error like that of with_sizes(), or
  /// AwaitedBoards::failure().
  const std::optional<Result<Job>>& result() const { return result_; }
  /// The connected agents by their names.
  const std::map<std::string, Board>& boards() const { return boards_; }
  /// The error with which each agent has left the job, by its name, until it says hello again.
  const std::map<std::string, std::string>& failures() const { return failures_; }
  /// True if this agent of failures() stays connected.
  bool has_declined(const std::string& name) const { return declined_.contains(name); }
  const AwaitedBoards& awaited() const { return awaited_; }
  /// Number of agents that have sent their sizes, and of those whose sizes are still needed.
  std::size_t answered() const { return answered_; }
  std::size_t missing() const;

 private:
  void receive(Instant now, const PeerMessage& event);
  void wait_for_run(Instant now, const PeerId& peer, const Hello& hello,
                    const std::string& key_name);
  void ask_for_sizes(Instant now, const PeerId& peer, const Hello& hello,
                     const std::string& key_name);
  void leave(Instant now, std::string name, const Goodbye& goodbye, bool has_key);
  void rename(const AgentRenamed& event);
  void check_boards(Instant now);
  void put(const std::string& name, Board board);
  void remove(const std::string& name);
  void try_complete(Instant now);
  void complete_job();
  void close_job();
  void note_other_shapes(const DataSizes& usual);

  std::optional<Job> job_;
  std::string job_text_;
  DataSizes test_;
  RunOutbox out_;
  std::map<std::string, Board> boards_;
  std::map<PeerId, std::string> names_;
  std::map<std::string, std::string> failures_;
  std::map<std::string, PeerId> declined_;
  AwaitedBoards awaited_;
  std::vector<std::string> boards_of_job_;  // with result_
  std::set<std::string> returning_;
  Instant returning_until_ = Instant::min();
  std::size_t answered_ = 0;
  Instant next_check_{};
  std::uint64_t too_old_ = 0, goodbyes_ = 0;
  std::optional<Result<Job>> result_;
};

}  // namespace signet

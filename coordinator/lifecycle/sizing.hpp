#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "coordinator/lifecycle/connections.hpp"
#include "coordinator/round/admission/awaited_boards.hpp"
#include "core/data/settings/sizes.hpp"

namespace signet {

/// Makes an agent say hello at once.
Refuse hello_needed();
/// The answer to a hello after which the agent stays, and waits for a run.
Refuse no_run();

/// Completes a job that leaves sizes to the data; see has_open_sizes(). It sends the job to each
/// agent that says hello, and collects the sizes of their data. The job is complete when enough of
/// them have answered, and no other board is awaited; see AwaitedBoards.
///
/// A state machine without I/O or clock. Its only actions are SendTo and Note.
class Sizing {
 public:
  /// `test` are the sizes of the coordinator's test data, whose classes need outputs, too.
  Sizing(const Connections& connections, Job job, DataSizes test, const BoardWait& wait,
         Instant now);

  /// `sender`: the name of the event's peer in Connections; "" if it has none.
  void step(Instant now, const CoordinatorEvent& event, const std::string& sender,
            CoordinatorActions& actions);

  const Job& job() const { return job_; }
  /// Set at the end: the complete job, or an error like that of with_sizes(), or
  /// AwaitedBoards::failure().
  const std::optional<Result<Job>>& result() const { return result_; }
  /// The boards that have the job, with their sizes once they have read their data.
  const std::map<std::string, std::optional<DataSizes>>& boards() const { return boards_; }
  /// The gathered classes of the boards and the test data.
  std::set<std::string> classes() const;

  /// The DataSizes::marks_digest of each board that has answered.
  std::map<std::string, std::uint64_t> marks() const;
  /// True if the job takes its labels from periods, and these classes are only the normal one.
  bool lacks_faults() const;
  /// See DataSizes::has_unused_marks.
  std::vector<std::string> boards_with_unused_marks() const;
  /// The boards that have sent their sizes or declined the job.
  std::set<std::string> respondents() const;
  /// The error with which each agent has left the job, by its name, until it says hello again.
  const std::map<std::string, std::string>& failures() const { return failures_; }
  /// True if this agent of failures() stays connected.
  bool has_declined(const std::string& name) const { return declined_.contains(name); }
  const AwaitedBoards& awaited() const { return awaited_; }
  /// Number of agents that have sent their sizes, and of those whose sizes are still needed.
  std::size_t answered() const { return answered_; }
  std::size_t missing() const;

 private:
  void receive(Instant now, const PeerMessage& event, const std::string& sender);
  void ask_for_sizes(Instant now, const PeerMessage& event, const Hello& hello, bool has_name);
  void leave(Instant now, const std::string& name, const Goodbye& goodbye, bool has_key);
  void check_boards(Instant now);
  void lose(const std::string& name);
  void remove(const std::string& name);
  void try_complete(Instant now);
  void complete_job();
  Error explain_lack_of_faults(Error error) const;
  void note_other_shapes(const DataSizes& usual);

  const Connections& connections_;
  Job job_;
  std::string job_text_;
  DataSizes test_;
  RunOutbox out_;
  std::map<std::string, std::optional<DataSizes>> boards_;
  std::map<std::string, std::string> failures_;
  std::set<std::string> declined_;
  AwaitedBoards awaited_;
  std::size_t answered_ = 0;
  Instant next_check_{};
  std::uint64_t too_old_ = 0, goodbyes_ = 0;
  std::optional<Result<Job>> result_;
};

}  // namespace signet

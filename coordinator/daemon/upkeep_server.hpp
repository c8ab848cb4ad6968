#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/control/upkeep_protocol.hpp"
#include "coordinator/daemon/model_server.hpp"

namespace signet {

/// Connects Rollout and SettingDesk to the boards and to operators. It keeps their records in
/// signet.upkeep, and the files of the packages in the folder signet.packages.
class UpkeepServer {
 public:
  /// `models` knows the names of the boards. The references must outlive the object.
  UpkeepServer(CoordinatorTransport& transport, Connections& connections, const ModelServer& models,
               Instant now)
      : transport_(transport), connections_(connections), models_(models), rollout_({}, now) {}

  /// Loads the records of `folder`, and saves all changes there. A damaged file is renamed. Fails
  /// like read_file() and read_upkeep_text().
  Status keep_in(const std::string& folder, Instant now);

  /// Any message has come from this connection, whatever its release. `board` may be "".
  void hear(const PeerId& peer, const std::string& board);
  /// Takes a frame for which is_upkeep_frame() is true. Fails like decode_upkeep_message().
  Status receive(Instant now, const PeerId& peer, const std::string& board, ByteView frame);
  /// Takes the events that Lifecycle has received.
  void note(const CoordinatorEvent& event);
  void wake(Instant now) { rollout_.wake(now); }
  /// Call it in each turn of the loop.
  void turn(Instant now, bool has_run);
  /// Saves the records, if that is due or `at_once`. A failure is logged too.
  Status save(Instant now, bool at_once = false);

  std::string answer(const UpkeepRequest& request, Instant now);
  /// All boards, sorted by name; none unless keep_in() was called.
  std::vector<BoardUpgrade> upgrades() const;
  std::optional<JobProblem> problem() const { return problem_of_rollout(rollout_); }

 private:
  Result<std::string> carry_out(const UpgradesQuestion& question, Instant now) const;
  Result<std::string> carry_out(const PackagePart& part, Instant now) const;
  Result<std::string> carry_out(const UpgradeOrder& order, Instant now);
  Result<std::string> carry_out(const CancelUpgrade& order, Instant now);
  Result<std::string> carry_out(const SetOrder& order, Instant now);
  Status adopt(Rollout rollout, SettingDesk settings, Instant now);
  Status check_files(const UpgradePackages& packages) const;
  void delete_unused_files() const;
  std::string path_of(std::uint64_t digest) const;
  void send(const std::string& board, const UpkeepMessage& message);
  void send_piece(const std::string& board, const UpgradeRequest& request);
  void forget(const std::string& board);
  void forget_invented_boards(const std::string& newest);

  CoordinatorTransport& transport_;
  Connections& connections_;
  const ModelServer& models_;
  Rollout rollout_;
  SettingDesk settings_;
  std::map<std::string, PeerId> peers_;
  std::set<std::string> known_;  // all that were heard since the start
  std::size_t sweep_at_ = Deployments::kKeylessBoardsMax;
  std::string folder_;  // "": nothing is saved
  bool has_run_ = false, is_unsaved_ = false, has_failed_ = false;
  Instant saved_at_{};
};

}  // namespace signet

#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "coordinator/control/model_answers.hpp"
#include "coordinator/deployment/deployments.hpp"
#include "coordinator/enrolment/enrolment.hpp"
#include "core/platform/net/transport.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// Sends offers and model files to boards, and keeps their reports. It outlasts the runs; each
/// event loop passes it the agents' messages.
class ModelServer {
 public:
  /// `fleet` is null without keys.
  ModelServer(CoordinatorTransport& transport, const Enrolment* fleet)
      : transport_(transport), fleet_(fleet) {}

  /// Loads the deployments of `folder`, and saves all changes there. A damaged file is renamed.
  /// Fails like load_deployments().
  Status keep_in(const std::string& folder);
  /// Saves the reports of boards, if that is due or `at_once`.
  void save_reports(Instant now, bool at_once = false);

  /// Takes any other message of an agent. `key_name` is "" without keys.
  void note(Instant now, const std::string& peer, const std::string& key_name,
            const Message& message);
  /// Takes a frame for which is_model_frame() is true. Fails like decode_model_message().
  Status receive(Instant now, const std::string& peer, const std::string& key_name, ByteView frame);
  /// `peer` gets no more offers, but its unread reports are still accepted.
  void connection_closed(const std::string& peer);
  void rename(const std::string& from, const std::string& to);
  void forget(const std::string& board);

  /// The agents of this run stay after its end, until close_run().
  void open_run(RunId run) { open_run_ = run; }
  void close_run();
  /// Saves the offer and sends it. Fails like write_file_atomically(), without a change.
  Status offer(SavedOffer offer);
  /// Withdraws the offers whose files were deleted.
  void drop_missing_files();

  const Deployments& deployments() const { return deployments_; }
  /// The connections over which an agent has said hello; some may have been closed since.
  std::vector<std::string> peers() const;
  bool knows(const std::string& board) const;
  /// True while an agent whose run has ended still waits for its model.
  bool boards_fetch(Instant now) const;
  /// True while such an agent fetches or considers a model.
  bool boards_are_busy(Instant now) const;
  /// The boards after a name, `count_max` at most.
  ModelsAnswer answer(std::string_view after, std::size_t count_max, Instant now) const;

 private:
  struct Link {
    std::string peer;
    Instant heard;
    bool takes_offers = false;
    AgentStage stage = AgentStage::Staying;
    std::uint64_t report_digest = 0;
    bool closed = false;
  };
  using Links = std::map<std::string, Link>;

  void greet(Instant now, const std::string& peer, const std::string& key_name, const Hello& hello);
  Links::value_type* find(const std::string& peer, const std::string& key_name);
  void unlink(const std::string& board);
  void take_report(const std::string& board, Link& link, ModelReport report);
  void send_offers(const std::string& board, Link& link);
  void send_offers_to_all();
  void send_chunk(const std::string& board, Link& link, const ModelRequest& request);
  void send(Link& link, const ModelMessage& message);
  std::string path_of(const SavedOffer& offer) const;
  Status save(const Deployments& deployments) const;

  CoordinatorTransport& transport_;
  const Enrolment* fleet_;
  Deployments deployments_;
  Links links_;                                         // by name
  std::unordered_map<std::string, std::string> names_;  // by peer
  RunId open_run_;
  std::string folder_;  // "": nothing is saved
  bool changed_ = false, save_failed_ = false;
  Instant saved_at_{};
  std::uint64_t unreadable_offer_ = 0;  // the last one that was logged
};

}  // namespace signet

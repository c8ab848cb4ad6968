#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "coordinator/deployment/alarm_desk.hpp"
#include "coordinator/deployment/deployments.hpp"
#include "coordinator/lifecycle/connections.hpp"

namespace signet {

struct SendOffers {
  PeerId peer;
  ModelOffers offers;
};
/// Send this part of the offer's file.
struct SendChunk {
  PeerId peer;
  const SavedOffer* offer = nullptr;  ///< valid until the offers change
  std::uint64_t offset = 0;
  std::size_t bytes = 0;
  bool has_job_text = false;
};
using OfferAction = std::variant<SendOffers, SendChunk, Note>;

/// The coordinator's side of offers, as a state machine without I/O or clock: tells each board its
/// offers, serves their files, and records its reports.
class OfferServer {
 public:
  OfferServer(Connections& connections, Deployments& deployments)
      : connections_(connections), deployments_(deployments) {}

  /// From now on, the boards' alarms are kept, and they get their marks. `desk` must outlive the
  /// object.
  void use_desk(AlarmDesk& desk) { desk_ = &desk; }

  // These return true if the deployments need saving. `key_name` is "" without keys.
  /// Call it after Connections has noted the hello. `time` is in seconds since 1970.
  bool greet(const PeerId& peer, const std::string& key_name, const Hello& hello,
             std::int64_t time);
  bool receive(Instant now, const PeerId& peer, const std::string& key_name, ModelMessage message);

  // These do not change the deployments.
  std::vector<NewAlarm> take_alarms(Instant now, const PeerId& peer, const std::string& key_name,
                                    BoardAlarms alarms, std::int64_t time);
  void take_marks(Instant now, const PeerId& peer, const std::string& key_name,
                  const BoardMarks& part, std::int64_t time);

  /// Closes each review once the boards that are connected or may return have decided, or after
  /// an hour in which the coordinator was awake.
  bool close_reviews(Instant now, std::int64_t time);

  /// The agents of this run stay after its end, until close_run().
  void open_run(RunId run) { open_run_ = run; }
  void close_run();
  /// Call it after the offers have changed.
  void announce();
  /// The same for the offers of one board, such as its marks.
  void announce(const std::string& board);

  /// True while an agent whose run has ended still waits for its model.
  bool boards_fetch(Instant now) const;
  std::vector<OfferAction> take_actions() { return std::exchange(actions_, {}); }

 private:
  bool take_report(Instant now, Connections::Entry& sender, ModelReport report);
  bool is_awaited(const Connections::Entry& board, const SavedOffer& offer, Instant now) const;
  bool awaits_a_board(const SavedOffer& offer, Instant now);
  void note_outcome(const std::string& board, const BoardModel& model);
  void send_offers(const Connections::Entry& to, bool even_if_same = false);
  void send_chunk(const Connections::Entry& to, const ModelRequest& request);

  Connections& connections_;
  Deployments& deployments_;
  AlarmDesk* desk_ = nullptr;
  RunId open_run_;
  std::string awaited_;  // where the last search for an awaited board has ended
  std::vector<OfferAction> actions_;
};

}  // namespace signet

#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "core/wire/model_messages.hpp"
#include "core/wire/piece_size.hpp"

namespace signet {

/// The agent's side of offers, as a state machine without I/O or clock: chooses the next offer,
/// fetches its file a chunk at a time, and remembers the decisions.
class OfferClient {
 public:
  /// The last decision of each job, by its name.
  using Decisions = std::map<std::string, BoardModel>;

  /// An offer whose file has arrived up to the end of its header, of its parameters, or of its
  /// backbone. The board may hold the rest.
  struct Fetched {
    ModelOffer offer;
    std::string job_text;
    std::shared_ptr<const Bytes> file;
  };

  explicit OfferClient(Decisions decisions = {}) : decisions_(std::move(decisions)) {}

  /// Replaces the offers. A download ends if its offer is not among them.
  void set_offers(std::vector<ModelOffer> offers);
  void add_chunk(Instant now, const ModelChunk& chunk);
  /// The last request was lost with its connection.
  void ask_again();
  /// The request to send now, if one is due.
  std::optional<ModelRequest> next_request(Instant now);
  /// The time of the next request; kNever if there is none to make.
  Instant due() const;

  /// Returns each fetched offer once. fetch_more(), decide(), postpone() or fail() must follow.
  std::optional<Fetched> take_fetched();
  /// Continues the download with the parameters, or after them with the backbone.
  void fetch_more();
  /// `decision` has the id of the offer. The offer is not fetched again. After the outcome Waiting,
  /// take_fetched() returns it once more when its review is over.
  void decide(BoardModel decision);
  /// Like decide(), for a board that must not show that it lacks its data. It keeps the file, and
  /// take_postponed() returns that after growing waits, while it is the job's last decision.
  void postpone(Instant now, BoardModel decision);
  /// Returns nothing while another offer is in progress. The offer stays until end_postponed().
  std::optional<Fetched> take_postponed(Instant now);
  void end_postponed(const ModelOffer& offer);
  /// The offer is considered again: the first time at once, then after waits that grow to an hour.
  /// Its file is kept unless it `is_damaged`. Then the waits grow to a day, as each costs a
  /// download.
  void fail(Instant now, std::string reason, bool is_damaged = false);
  /// The job's newest offer is fetched again, because its model is gone.
  void forget(const std::string& job) { decisions_.erase(job); }

  /// Replaces the result of the job's model in use, if that is still the one of `run`.
  void set_score(const std::string& job, RunId run, const ModelScore& score,
                 std::optional<bool> loses_to_trivial);
  void set_dead_columns(const std::string& job, RunId run, std::vector<std::string> columns);

  /// Replaces the alarms of a job that has a model in use. Returns false if they are the same.
  bool set_alarms(const std::string& job, const std::optional<AlarmReport>& alarms);

  const Decisions& decisions() const { return decisions_; }
  /// The failed offers that will be tried again, with the outcome Failed.
  std::vector<BoardModel> failures() const;
  /// True if a download is in progress, or should begin by `now`.
  bool fetches(Instant now) const;
  bool waits_for_others() const;
  bool decides() const { return active_ && active_->stage != Stage::Fetching; }

 private:
  enum class Stage { Fetching, Fetched, Deciding };
  struct Download {
    ModelOffer offer;
    std::uint64_t end = 0;  // of the bytes that are needed
    std::shared_ptr<Bytes> file = std::make_shared<Bytes>();
    std::string job_text = {};
    Stage stage = Stage::Fetching;
    Instant request_at = Instant::min();
    bool has_header = false;
  };
  struct Failure {
    std::string reason;
    Instant retry_at;
    Duration wait{};
    std::optional<Download> kept = {};
  };

  struct Postponed {
    Fetched fetched;
    Instant retry_at;
    Duration wait{};
  };

  bool is_wanted(const ModelOffer& offer) const;
  Instant ready_at(const ModelOffer& offer) const;
  /// The first wanted offer that is ready; null if there is none.
  const ModelOffer* next_offer(Instant now) const;

  Decisions decisions_;
  std::vector<ModelOffer> offers_;
  std::map<std::uint64_t, Failure> failures_;     // by the id of the offer
  std::map<std::string, Postponed> postponed_;    // by job
  std::map<std::uint64_t, Download> waiting_;     // by the id of the offer
  std::map<std::string, std::string> job_texts_;  // of the last offer, by job
  std::optional<Download> active_;
  PieceSize piece_;
};

}  // namespace signet

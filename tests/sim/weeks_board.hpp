#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "agent/offers/offer_client.hpp"
#include "agent/session/agent_session.hpp"
#include "core/job/open_sizes.hpp"
#include "core/model/network.hpp"
#include "core/wire/codec.hpp"
#include "tests/sim/stub_trainer.hpp"
#include "tests/support/catch.hpp"

namespace signet::weeks {

using Frames = std::vector<Bytes>;

inline Message decoded(const Frames& frames) {
  return *decode(std::vector<ByteView>(frames.begin(), frames.end()));
}

/// An agent that serves, with its real state machines.
class Board {
 public:
  Board(std::string own_name, std::set<std::string> own_jobs)
      : name(std::move(own_name)), jobs(std::move(own_jobs)) {}

  std::string name;
  std::set<std::string> jobs;  ///< for which it has data
  std::string peer;            ///< "" without a connection
  std::deque<Frames> inbox, outbox;
  Instant off_since = kNever;
  Pace pace = Pace::Full;
  /// Its decision on an offer, given its last one of that job.
  std::function<BoardModel(const ModelOffer&, const BoardModel&)> decide;
  Instant busy_until{};  ///< it decides nothing before then

  bool is_on() const { return session_ != nullptr; }
  void switch_on(Instant now) {
    off_since = kNever;
    client_ = OfferClient(client_.decisions());
    begin_session(now);
  }
  void switch_off(Instant now) {
    off_since = std::min(off_since, now);
    session_.reset();
    disconnect();
  }
  void disconnect() {
    peer.clear();
    inbox.clear();
    outbox.clear();
    has_offers_ = false;
  }
  void connect(Instant now, std::string id) {
    peer = std::move(id);
    step(now, Connected{});
  }
  void set_pace(Instant now, Pace next) {
    pace = next;
    if (is_on()) step(now, AllowanceChanged{{pace, "too hot"}});
  }
  std::uint64_t offer_in_use(const std::string& job) const {
    return client_.decisions().contains(job) ? client_.decisions().at(job).offer : 0;
  }

  void turn(Instant now) {
    for (const AgentEvent& event : std::exchange(finished_work_, {})) step(now, event);
    for (const Frames& frames : std::exchange(inbox, {}))
      is_model_frame(frames.front()) ? receive_models(now, frames.front())
                                     : step(now, Arrived{decoded(frames)});
    if (now >= session_->deadline()) step(now, TimePassed{});
    if (session_->ended()) begin_session(now);
    if (const auto fetched = now >= busy_until ? client_.take_fetched() : std::nullopt)
      take(fetched->offer);
    if (const auto request = has_offers_ ? client_.next_request(now) : std::nullopt)
      send({encode_model_message(*request)});
  }

 private:
  void begin_session(Instant now) {
    finished_work_.clear();
    session_ = std::make_unique<AgentSession>(
        AgentSession::Identity{"", "signet", hash_text(name), false, true}, now);
    set_pace(now, pace);
  }
  void send(Frames frames) {
    if (!peer.empty()) outbox.push_back(std::move(frames));
  }
  void step(Instant now, const AgentEvent& event) {
    AgentActions actions;
    session_->step(now, event, actions);
    for (const AgentAction& action : actions) {
      if (const auto* message = std::get_if<Send>(&action)) send(*message->frames);
      if (std::holds_alternative<Reconnect>(action)) disconnect();
      if (const auto* load = std::get_if<LoadData>(&action))
        finished_work_.push_back(loaded(load->job));
      if (const auto* train = std::get_if<Train>(&action))
        finished_work_.emplace_back(
            Trained{&trainer_->learn(train->round, session_->replica()->parameters())});
    }
  }
  AgentEvent loaded(const Job& job) {
    if (!jobs.contains(job.name)) return DataFailed{{ErrorKind::Missing, "no data"}};
    if (has_open_sizes(job)) return SizesMeasured{{{1}, {}, 2}};
    trainer_ = std::make_unique<test::StubTrainer>(job, Network::create(job.model)->dimension(),
                                                   name.size());
    return DataLoaded{trainer_->summary(), trainer_->initial_parameters()};
  }

  void receive_models(Instant now, ByteView frame) {
    const ModelMessage message = *decode_model_message(frame);
    if (const auto* chunk = std::get_if<ModelChunk>(&message))
      return client_.add_chunk(now, *chunk);
    has_offers_ = true;
    client_.set_offers(std::get<ModelOffers>(message).offers);
    report(std::get<ModelOffers>(message).report_digest);
  }
  void take(const ModelOffer& offer) {
    const auto last = client_.decisions().find(offer.job);
    const BoardModel in_use = last == client_.decisions().end() ? BoardModel() : last->second;
    // A board without a model may take an earlier offer, if the later one was deleted.
    if (offer.id < in_use.offer && in_use.run != RunId{})
      FAIL(name << " is rolled back from run " << in_use.run_name << " to " << offer.run_name);
    client_.decide(decide(offer, in_use));
    report(0);
  }
  void report(std::uint64_t known_digest) {
    ModelReport report;
    for (const auto& [job, model] : client_.decisions()) report.models.push_back(model);
    report.digest = digest(ByteView(encode_model_message(report))) | 1U;
    if (report.digest != known_digest) send({encode_model_message(report)});
  }

  std::unique_ptr<AgentSession> session_;
  std::unique_ptr<test::StubTrainer> trainer_;
  std::vector<AgentEvent> finished_work_;
  OfferClient client_;
  bool has_offers_ = false;
};

}  // namespace signet::weeks

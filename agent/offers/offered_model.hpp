#pragma once

#include "agent/model/model_choice.hpp"
#include "agent/model/write_queue.hpp"
#include "agent/offers/offer_client.hpp"

namespace signet {

/// The parts of a board that an offer needs.
struct OfferedTo {
  BoardModels files;
  std::shared_ptr<WriteQueue> queue;  ///< of the models of the board's runs
  LoadSamples load;
  AgentConfig config;
  /// The parameters of the best round of the run that has just ended, which no file has; or null.
  std::shared_ptr<const std::vector<float>> best = nullptr;
  bool is_holding = false;  ///< its model of the offered job; see good_night.hpp
};

struct OfferResult {
  Choice choice = {};
  /// The coordinator must not learn the choice, not even from a second download.
  bool is_private = false;
  bool needs_more = false;                 ///< of the file; nothing was decided
  std::optional<AlarmReport> alarms = {};  ///< of the model that is in use afterwards
  bool is_damaged = false;                 ///< the file has to be fetched again
};

/// Completes the file from what the board holds, checks its digest, and calls choose_model(). Takes
/// long: not for the event loop.
OfferResult consider_offer(const OfferClient::Fetched& fetched, const OfferedTo& board,
                           const Cancelled& cancelled);

}  // namespace signet

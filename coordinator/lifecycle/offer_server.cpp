#include "coordinator/lifecycle/offer_server.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/wire/codec.hpp"

namespace signet {

bool OfferServer::greet(const PeerId& peer, const std::string& key_name, const Hello& hello,
                        std::int64_t time) {
  const Connections::Entry* sender = connections_.sender(peer, key_name);
  if (sender == nullptr) return false;
  const ModelSupport support = hello.takes_models ? ModelSupport::Offers : ModelSupport::NoFiles;
  const bool changed = deployments_.hello(sender->first,
                                          {.software = printable(hello.software),
                                           .heard = time,
                                           .support = support,
                                           .is_far = hello.far},
                                          !key_name.empty());
  send_offers(*sender);
  return changed;
}

bool OfferServer::receive(Instant now, const PeerId& peer, const std::string& key_name,
                          ModelMessage message) {
  Connections::Entry* sender = connections_.sender(peer, key_name);
  if (sender == nullptr) return false;  // Its hello will follow, or it ends.
  sender->second.heard = now;
  if (const auto* request = std::get_if<ModelRequest>(&message)) send_chunk(*sender, *request);
  auto* report = std::get_if<ModelReport>(&message);
  return report != nullptr && take_report(now, *sender, std::move(*report));
}

std::vector<NewAlarm> OfferServer::take_alarms(Instant now, const PeerId& peer,
                                               const std::string& key_name, BoardAlarms alarms,
                                               std::int64_t time) {
  Connections::Entry* sender = connections_.sender(peer, key_name);
  if (sender == nullptr || desk_ == nullptr) return {};
  sender->second.heard = now;
  return desk_->receive(sender->first, std::move(alarms), time);
}

void OfferServer::take_marks(Instant now, const PeerId& peer, const std::string& key_name,
                             const BoardMarks& part, std::int64_t time) {
  Connections::Entry* sender = connections_.sender(peer, key_name);
  if (sender == nullptr || desk_ == nullptr) return;
  sender->second.heard = now;
  if (desk_->receive(sender->first, part, time)) send_offers(*sender);
}

bool OfferServer::take_report(Instant now, Connections::Entry& sender, ModelReport report) {
  auto& [board, connection] = sender;
  for (const BoardModel& model : report.models) note_outcome(board, model);
  const std::vector<ModelOffer> before = deployments_.offers_for(board);
  const bool needs_marks = desk_ != nullptr && desk_->report(board, report);
  const bool changed = deployments_.report(board, std::move(report.models), report.budget);
  // An agent whose run has ended repeats its report: a near one every second, a far one at least
  // once a minute. While it waits for a model, it needs an answer.
  const bool asks = report.stage == AgentStage::Fetching && connection.stage == report.stage &&
                    connection.report_digest == report.digest;
  connection.report_digest = report.digest;
  connection.stage = report.stage;
  const bool is_quiet = connection.is_far && report.stage == AgentStage::Deciding;
  if (report.stage != AgentStage::Staying)
    connection.returns_until = now + (is_quiet ? Connection::kSilence : Connection::kReturnTime);
  if (asks || needs_marks || deployments_.offers_for(board) != before) send_offers(sender, true);
  return changed;
}

bool OfferServer::is_awaited(const Connections::Entry& board, const SavedOffer& offer,
                             Instant now) const {
  const auto& [name, connection] = board;
  const auto known = deployments_.record().boards.find(name);
  return (connection.is_connected(now) || connections_.may_return(name, now)) &&
         known != deployments_.record().boards.end() &&
         (connection.peer.empty() ? known->second.support == ModelSupport::Offers
                                  : connection.takes_offers) &&
         deployments_.applies(offer, name) &&
         std::ranges::count(known->second.models, offer.offer.id, &BoardModel::offer) == 0;
}

/// The search goes on where it has ended, because it follows each report of a large fleet.
bool OfferServer::awaits_a_board(const SavedOffer& offer, Instant now) {
  const Connections::ByName& boards = connections_.by_name();
  const auto finds = [&](auto from, auto to) {
    const auto found =
        std::find_if(from, to, [&](const auto& board) { return is_awaited(board, offer, now); });
    if (found != to) awaited_ = found->first;
    return found != to;
  };
  const auto last = boards.lower_bound(awaited_);
  return finds(last, boards.end()) || finds(boards.begin(), last);
}

bool OfferServer::close_reviews(Instant now, std::int64_t time) {
  // A board may fetch and adapt a large model for many minutes.
  constexpr std::chrono::seconds kWaitMax = std::chrono::hours(1);
  const bool has_just_woken = now < connections_.awake_since() + kWaitMax;
  bool has_closed = false;
  for (const SavedOffer& saved : deployments_.record().offers) {
    if (saved.offer.review != OfferReview::Open ||
        ((has_just_woken || time - saved.offer.made_s() < kWaitMax.count()) &&
         awaits_a_board(saved, now)))
      continue;
    deployments_.note(saved.offer.job, ReviewClosed{});
    has_closed = true;
    if (saved.offer.review == OfferReview::Declined)
      actions_.emplace_back(Note{
          NoteLevel::Warning, "the boards have declined the model of run " + saved.offer.run_name});
  }
  if (has_closed) announce();
  return has_closed;
}

void OfferServer::note_outcome(const std::string& board, const BoardModel& model) {
  const SavedOffer* offered = deployments_.find(model.offer);
  const auto known = deployments_.record().boards.find(board);
  const auto is_same = [&model](const BoardModel& other) {
    return other.job == model.job && other.offer == model.offer && other.outcome == model.outcome;
  };
  if (offered == nullptr || known == deployments_.record().boards.end() ||
      std::ranges::any_of(known->second.models, is_same))
    return;
  const std::string what = " the model of run " + offered->offer.run_name;
  if (model.outcome == OfferOutcome::Taken)
    actions_.emplace_back(Note{NoteLevel::Info, board + " uses" + what});
  if (model.outcome == OfferOutcome::Declined)
    actions_.emplace_back(Note{NoteLevel::Info, board + " declines" + what + ": " + model.reason});
  if (model.outcome == OfferOutcome::Failed)
    actions_.emplace_back(
        Note{NoteLevel::Warning, board + " could not take" + what + ": " + model.reason});
}

void OfferServer::send_chunk(const Connections::Entry& to, const ModelRequest& request) {
  // Only its report shows whether the board has a later model. The offers ask for the report.
  if (to.second.report_digest == 0) return send_offers(to, true);
  const SavedOffer* saved = deployments_.find(request.offer);
  if (saved == nullptr || request.offset >= saved->offer.bytes) return;
  if (!deployments_.applies(*saved, to.first)) return;
  // A board that has the backbone stops where it begins.
  const std::uint64_t backbone = saved->offer.bytes - saved->offer.backbone_bytes;
  const std::uint64_t end = request.offset < backbone ? backbone : saved->offer.bytes;
  const std::size_t most =
      request.bytes_max == 0 ? kChunkBytes : std::min<std::size_t>(request.bytes_max, kChunkBytes);
  actions_.emplace_back(
      SendChunk{to.second.peer, saved, request.offset,
                static_cast<std::size_t>(std::min<std::uint64_t>(most, end - request.offset)),
                request.offset == 0 && request.job_digest != job_digest(saved->job_text)});
}

void OfferServer::send_offers(const Connections::Entry& to, bool even_if_same) {
  const auto& [board, connection] = to;
  if (!connection.takes_offers || connection.state != Connection::State::Open) return;
  ModelOffers offers{board, open_run_, 0, deployments_.offers_for(board)};
  for (const auto& [job, schedule] : deployments_.record().schedules)
    if (schedule.is_retired && offers.retired_jobs.size() < kOfferedJobsMax)
      offers.retired_jobs.push_back(job);
  if (desk_ != nullptr) desk_->complete(offers);
  // The board knows which report it has sent, so that is no change.
  const bool is_new = connections_.note_offers(board, digest(encode_model_message(offers)) | 1U);
  if (!is_new && !even_if_same) return;
  offers.report_digest = connection.report_digest;
  actions_.emplace_back(SendOffers{connection.peer, std::move(offers)});
}

void OfferServer::announce() {
  for (const Connections::Entry& entry : connections_.by_name()) send_offers(entry);
}

void OfferServer::announce(const std::string& board) {
  const Connections::ByName& boards = connections_.by_name();
  if (const auto entry = boards.find(board); entry != boards.end()) send_offers(*entry);
}

void OfferServer::close_run() {
  if (std::exchange(open_run_, {}) != RunId{}) announce();
}

bool OfferServer::boards_fetch(Instant now) const {
  return std::ranges::any_of(connections_.by_name(), [now](const auto& entry) {
    const Connection& one = entry.second;
    return one.stage == AgentStage::Fetching && one.is_open(now) && one.is_returning(now);
  });
}

}  // namespace signet

#include "agent/offers/offer_client.hpp"

#include <algorithm>
#include <utility>

#include "core/base/check.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/wire/messages.hpp"

namespace signet {
namespace offer_client_detail {

constexpr Duration kRetryFirst = std::chrono::seconds(2);
constexpr Duration kRetryLongest = std::chrono::hours(1);
constexpr Duration kDownloadLongest = std::chrono::days(1);

}  // namespace offer_client_detail

void OfferClient::set_offers(std::vector<ModelOffer> offers) {
  offers_ = std::move(offers);
  const auto is_gone = [this](std::uint64_t id) {
    return std::ranges::count(offers_, id, &ModelOffer::id) == 0;
  };
  std::erase_if(failures_, [&](const auto& failure) { return is_gone(failure.first); });
  std::erase_if(waiting_, [&](const auto& download) { return is_gone(download.first); });
  if (active_ && active_->stage != Stage::Deciding && is_gone(active_->offer.id)) active_.reset();
}

// An earlier offer is only for a board that has missed it. The newest one counts even with a lower
// id, which another coordinator may have given it.
bool OfferClient::is_wanted(const ModelOffer& offer) const {
  const auto decision = decisions_.find(offer.job);
  if (decision == decisions_.end()) return true;
  if (decision->second.outcome == OfferOutcome::Waiting && decision->second.offer == offer.id)
    return offer.review != OfferReview::Open;
  const bool is_newest = std::ranges::none_of(offers_, [&offer](const ModelOffer& other) {
    return other.job == offer.job && other.id > offer.id;
  });
  return is_newest ? offer.id != decision->second.offer : offer.id > decision->second.offer;
}

Instant OfferClient::ready_at(const ModelOffer& offer) const {
  if (!is_wanted(offer)) return kNever;
  const auto failure = failures_.find(offer.id);
  return failure == failures_.end() ? Instant::min() : failure->second.retry_at;
}

const ModelOffer* OfferClient::next_offer(Instant now) const {
  const auto found =
      std::ranges::find_if(offers_, [&](const ModelOffer& one) { return ready_at(one) <= now; });
  return found == offers_.end() ? nullptr : &*found;
}

bool OfferClient::fetches(Instant now) const {
  if (!active_) return next_offer(now) != nullptr;
  return active_->stage == Stage::Fetching || active_->file->size() < active_->offer.bytes ||
         std::ranges::any_of(
             offers_,
             [&](const ModelOffer& one) {
               return one.id != active_->offer.id && ready_at(one) <= now;
             });
}

bool OfferClient::waits_for_others() const {
  return !waiting_.empty();
}

Instant OfferClient::due() const {
  if (active_ && active_->stage == Stage::Fetched) return Instant::min();
  if (active_) return active_->stage == Stage::Fetching ? active_->request_at : kNever;
  Instant next = kNever;
  for (const ModelOffer& offer : offers_) next = std::min(next, ready_at(offer));
  for (const auto& [job, one] : postponed_) next = std::min(next, one.retry_at);
  return next;
}

std::optional<ModelRequest> OfferClient::next_request(Instant now) {
  if (const ModelOffer* offer = active_ ? nullptr : next_offer(now)) {
    active_ = Download{*offer, offer->bytes - offer->backbone_bytes};
    std::optional<Download> kept;
    if (auto waiting = waiting_.extract(offer->id)) kept = std::move(waiting.mapped());
    if (const auto failed = failures_.find(offer->id); !kept && failed != failures_.end())
      kept = std::exchange(failed->second.kept, std::nullopt);
    if (kept) {
      active_ = std::move(kept);
      active_->offer = *offer;
      active_->stage = Stage::Fetched;
    }
  }
  if (!active_ || active_->stage != Stage::Fetching || now < active_->request_at)
    return std::nullopt;
  active_->request_at = now + PieceSize::kRepeatAfter;
  // The board may need no more than the header.
  const bool is_first = active_->file->empty();
  const std::uint32_t bytes =
      is_first ? std::min(piece_.bytes(), PieceSize::kFirst) : piece_.bytes();
  if (bytes == piece_.bytes()) piece_.requested(now);
  const auto text = job_texts_.find(active_->offer.job);
  return ModelRequest{active_->offer.id, active_->file->size(), bytes,
                      is_first && text != job_texts_.end() ? job_digest(text->second) : 0};
}

void OfferClient::ask_again() {
  if (!active_ || active_->stage != Stage::Fetching) return;
  piece_.interrupted();
  active_->request_at = Instant::min();
}

void OfferClient::add_chunk(Instant now, const ModelChunk& chunk) {
  if (!active_ || active_->stage != Stage::Fetching || chunk.offer != active_->offer.id ||
      chunk.offset != active_->file->size())
    return;
  if (chunk.data.empty() || chunk.offset + chunk.data.size() > active_->end)
    return fail(now, "the model file on the coordinator is cut off or has changed", true);
  piece_.arrived(now);
  if (chunk.offset == 0) {
    std::string& known = job_texts_[active_->offer.job];
    if (!chunk.job_text.empty()) known = chunk.job_text;
    active_->job_text = known;
  }
  active_->file->insert(active_->file->end(), chunk.data.begin(), chunk.data.end());
  active_->request_at = Instant::min();
  const bool had_header =
      std::exchange(active_->has_header, header_bytes(*active_->file).has_value());
  if (active_->file->size() == active_->end || had_header != active_->has_header)
    active_->stage = Stage::Fetched;
}

std::optional<OfferClient::Fetched> OfferClient::take_fetched() {
  if (!active_ || active_->stage != Stage::Fetched) return std::nullopt;
  active_->stage = Stage::Deciding;
  return Fetched{active_->offer, active_->job_text, active_->file};
}

void OfferClient::fetch_more() {
  SIGNET_CHECK(active_ && active_->file->size() < active_->offer.bytes, "a part is missing");
  if (active_->file->size() == active_->end) active_->end = active_->offer.bytes;
  active_->file->reserve(static_cast<std::size_t>(active_->end));
  active_->stage = Stage::Fetching;
}

void OfferClient::decide(BoardModel decision) {
  failures_.erase(decision.offer);
  if (active_ && decision.outcome == OfferOutcome::Waiting)
    waiting_.insert_or_assign(decision.offer, *std::move(active_));
  const std::string job = decision.job;
  decisions_[job] = std::move(decision);
  postponed_.erase(job);
  active_.reset();
}

void OfferClient::postpone(Instant now, BoardModel decision) {
  using offer_client_detail::kRetryFirst;
  SIGNET_CHECK(active_, "an offer was being considered");
  const Fetched fetched{active_->offer, active_->job_text, active_->file};
  decide(std::move(decision));
  postponed_[fetched.offer.job] = {
      .fetched = fetched, .retry_at = now + kRetryFirst, .wait = kRetryFirst};
}

std::optional<OfferClient::Fetched> OfferClient::take_postponed(Instant now) {
  for (auto& [job, one] : postponed_) {
    if (active_ || now < one.retry_at) continue;
    one.wait = std::min(2 * one.wait, offer_client_detail::kRetryLongest);
    one.retry_at = now + one.wait;
    return one.fetched;
  }
  return std::nullopt;
}

void OfferClient::end_postponed(const ModelOffer& offer) {
  std::erase_if(postponed_,
                [&](const auto& one) { return one.second.fetched.offer.id == offer.id; });
}

void OfferClient::set_dead_columns(const std::string& job, RunId run,
                                   std::vector<std::string> columns) {
  const auto found = decisions_.find(job);
  if (found != decisions_.end() && found->second.run == run)
    found->second.newest_rows.dead_columns = std::move(columns);
}

void OfferClient::set_score(const std::string& job, RunId run, const ModelScore& score,
                            std::optional<bool> loses_to_trivial) {
  const auto found = decisions_.find(job);
  if (found == decisions_.end() || found->second.run != run) return;
  found->second.score = score;
  found->second.loses_to_trivial = loses_to_trivial;
}

bool OfferClient::set_alarms(const std::string& job, const std::optional<AlarmReport>& alarms) {
  if (!alarms && !decisions_.contains(job)) return false;
  // A run without a planned end offers no model, so that its job has no decision yet.
  BoardModel& decision = decisions_.try_emplace(job, BoardModel{job}).first->second;
  return std::exchange(decision.alarms, alarms) != alarms;
}

void OfferClient::fail(Instant now, std::string reason, bool is_damaged) {
  using namespace offer_client_detail;
  SIGNET_CHECK(active_, "an offer was being fetched");
  piece_.interrupted();
  Failure& failure = failures_[active_->offer.id];
  failure.reason = std::move(reason);
  failure.retry_at = now + failure.wait;
  failure.wait =
      std::clamp(2 * failure.wait, kRetryFirst, is_damaged ? kDownloadLongest : kRetryLongest);
  if (!is_damaged) failure.kept = std::move(active_);
  active_.reset();
}

std::vector<BoardModel> OfferClient::failures() const {
  std::vector<BoardModel> failed;
  for (const ModelOffer& offer : offers_)
    if (const auto found = failures_.find(offer.id); found != failures_.end() && is_wanted(offer))
      failed.push_back({offer.job, offer.id, OfferOutcome::Failed, found->second.reason});
  return failed;
}

}  // namespace signet

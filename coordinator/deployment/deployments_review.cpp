// The review of a new run by the boards that compare its model; docs/rules.md has the rule.
#include <algorithm>

#include "coordinator/deployment/deployments.hpp"

namespace signet {
namespace review_detail {

/// An agent of 0.11 does not report `uncompared`.
bool is_result_of_comparison(const BoardModel& model) {
  const bool has_decided =
      model.outcome == OfferOutcome::Taken || model.outcome == OfferOutcome::Declined;
  return has_decided && !model.uncompared && model.check != OfferCheck::NotCompared &&
         !model.unfit && model.run != RunId{};
}

}  // namespace review_detail

bool JobRecord::is_declined(const std::string& run_name) const {
  return std::ranges::count(declined_runs, run_name) > 0;
}

const SavedOffer* Deployments::declined_offer(const std::string& job) const {
  const SavedOffer* last = nullptr;
  for (const SavedOffer& one : record_.offers)
    if (one.offer.job == job && one.boards.empty()) last = &one;
  const JobRecord* known = this->job(job);
  return last != nullptr && known != nullptr && known->is_declined(last->offer.run_name) ? last
                                                                                         : nullptr;
}

bool Deployments::has_rival(const ModelOffer& offer) const {
  return std::ranges::any_of(record_.boards, [&offer](const auto& board) {
    return std::ranges::any_of(board.second.models, [&offer](const BoardModel& model) {
      return model.job == offer.job && model.run != RunId{};
    });
  });
}

/// The board still has its last report.
void Deployments::count_decisions(const std::string& board, const std::vector<BoardModel>& models) {
  const std::vector<BoardModel>& before = record_.boards.at(board).models;
  for (SavedOffer& saved : record_.offers) {
    const auto decides = [&saved](const BoardModel& model) {
      return model.offer == saved.offer.id && review_detail::is_result_of_comparison(model);
    };
    const auto decision = std::ranges::find_if(models, decides);
    if (saved.offer.review == OfferReview::None || decision == models.end() ||
        std::ranges::any_of(before, decides) || std::ranges::count(saved.declined_by, board) > 0)
      continue;
    if (decision->outcome == OfferOutcome::Taken)
      ++saved.taken_by;
    else
      saved.declined_by.insert(std::ranges::upper_bound(saved.declined_by, board), board);
    if (saved.offer.review != OfferReview::Open) judge(saved);
  }
}

void Deployments::close_review(std::uint64_t id) {
  for (SavedOffer& saved : record_.offers)
    if (saved.offer.id == id) judge(saved);
}

void Deployments::judge(SavedOffer& saved) {
  const std::uint64_t declines = saved.declined_by.size();
  const bool is_declined =
      declines > saved.taken_by || (declines == saved.taken_by && declines >= 2);
  saved.offer.review = is_declined ? OfferReview::Declined : OfferReview::Passed;
  const auto known = record_.jobs.find(saved.offer.job);
  if (known == record_.jobs.end()) return;
  std::erase(known->second.declined_runs, saved.offer.run_name);
  if (is_declined) known->second.declined_runs.push_back(saved.offer.run_name);
}

}  // namespace signet

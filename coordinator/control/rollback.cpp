#include "coordinator/control/rollback.hpp"

#include "coordinator/deployment/withholding.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

std::string Rollback::text() const {
  constexpr std::size_t kRunsNamed = 3;
  if (boards.empty()) return "";
  if (is_of_all && boards.size() == 1) return "rolled back to run " + boards.begin()->first;
  std::vector<std::string> runs;
  runs.reserve(boards.size());
  for (const auto& [run, names] : boards)
    runs.push_back("to run " + run + " on " + names_text(names, kBoardsNamed));
  return "rolled back " + list_text(runs, kRunsNamed);
}

Rollback find_rollback(const Deployments& deployments, const std::string& job) {
  const JobRecord* known = deployments.job(job);
  if (known == nullptr) return {};
  const std::uint64_t offer_at_start = deployments.schedule(job).last_offer;
  Rollback rollback;
  std::size_t rolled_back = 0, without_offers = 0;  // of the job's boards
  for (const auto& [board, record] : deployments.record().boards) {
    const bool is_member = known->boards.contains(board);
    if (is_member && record.support != ModelSupport::Offers) ++without_offers;
    const SavedOffer* offer = deployments.rollback_of(job, board);
    if (offer == nullptr) continue;
    rollback.boards[offer->offer.run_name].push_back(board);
    if (!is_member) continue;
    ++rolled_back;
    if (offer->offer.id > offer_at_start) rollback.follows_last_start = true;
  }
  rollback.is_of_all = rolled_back > 0 && rolled_back + without_offers == known->boards.size();
  return rollback;
}

}  // namespace signet

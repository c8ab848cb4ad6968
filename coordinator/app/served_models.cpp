#include "coordinator/app/served_models.hpp"

#include <map>
#include <string>
#include <utility>

#include "coordinator/runs/run_offer.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/platform/log.hpp"

namespace signet {

Status offer_if_good(const RunFolders& folders, std::uint64_t number, ModelServer& models) {
  const auto run = folders.read(number);
  if (!run) return run.error();
  if (!is_good_run(run->status)) {
    log_info(
        "the model of run {} is not offered to the boards, because the run did not finish with a "
        "useful model; the boards keep their current models",
        number);
    return {};
  }
  auto offer = offer_of(*run, folders.offered_file(number));
  if (!offer) return offer.error();
  offer->automatic = true;
  log_info("offering the model of run {} to all boards", number);
  return models.offer(*std::move(offer));
}

Status deploy(const RunFolders& folders, const DeployRun& order, ModelServer& models) {
  const auto run = folders.read(order.number);
  if (!run) return run.error();
  for (const std::string& board : order.boards)
    if (!models.knows(board))
      return Error{ErrorKind::Missing, "there is no board " + quoted_text(board) +
                                           "; `signet models` lists the boards"};
  auto offer = offer_of(*run, folders.offered_file(order.number));
  if (!offer) return offer.error();
  offer->boards = order.boards;
  offer->offer.forced = order.force;
  log_info("offering the model of run {} to {}{}", order.number,
           order.boards.empty() ? "all boards" : names_text(order.boards),
           order.force ? ", without a comparison with the model in use" : "");
  return models.offer(*std::move(offer));
}

std::vector<std::uint64_t> runs_to_delete(std::span<const RunResult> runs,
                                          const RunFolders& folders, std::size_t keep,
                                          const Deployments& deployments) {
  std::vector<std::uint64_t> old;
  const auto active = folders.active();
  if (keep == 0 || !active) return old;
  std::map<std::string, std::size_t> newer;
  for (std::size_t i = runs.size(); i-- > 0;) {
    const RunResult& run = runs[i];
    const std::uint64_t number = folders.number_of(run);
    // The job of an unreadable run is not known, nor whether its model is in use.
    if (number == 0 || run.state == "unreadable" || ++newer[run.job] <= keep) continue;
    if (number != *active && !deployments.needs(parse_run_id(run.run))) old.push_back(number);
  }
  return old;
}

}  // namespace signet

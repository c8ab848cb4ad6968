#include "coordinator/deployment/plan.hpp"

#include <algorithm>
#include <utility>

namespace signet {
namespace plan_detail {

std::uint64_t run_for(const Deployments& deployments, const std::string& name, Wanted wanted,
                      const std::string& board) {
  const JobHistory& job = deployments.history(name);
  const BoardPlan plan = plan_of(deployments, name, board);
  const SavedOffer* offer = plan.held != nullptr ? plan.held : plan.offer;
  const auto is_sound = [&job](std::uint64_t run) {
    return run != 0 && job.standing_of(run) != Standing::Declined;
  };
  if (offer != nullptr && (wanted == Wanted::Offered || is_sound(offer->number())))
    return offer->number();
  const BoardModel* model = deployments.model_of(name, board);
  const std::uint64_t own = model != nullptr ? run_number(model->run_name) : 0;
  if (job.standing_of(own) == Standing::Good && own < job.reference.run) return own;
  return job.reference.run != 0 ? job.reference.run : job.deployed;
}

/// The earlier run that the board uses because the owner has chosen it; 0: none.
std::uint64_t chosen_run(const JobHistory& job, const BoardPlan& plan, const BoardModel* model) {
  if (plan.offer == nullptr || model == nullptr) return 0;
  const ModelOffer& offer = plan.offer->offer;
  // A private board only says that it has received the offer.
  const bool has_it = model->run == offer.run ||
                      (model->outcome == OfferOutcome::Private && model->offer == offer.id);
  if (plan.why == BoardPlan::Why::Chosen) return has_it ? plan.offer->number() : 0;
  const bool has_kept_it = job.standing_of(plan.offer->number()) == Standing::Declined &&
                           run_number(model->run_name) == job.reference.run &&
                           job.reference.run < job.good_run().number;
  return has_kept_it ? job.reference.run : 0;
}

}  // namespace plan_detail

BoardPlan plan_of(const Deployments& deployments, const std::string& job,
                  const std::string& board) {
  BoardPlan plan;
  for (const SavedOffer& one : deployments.record().offers) {
    if (one.offer.job != job || !one.is_for(board)) continue;
    plan.held = one.is_held_back(board, deployments.model_of(job, board)) ? &one : nullptr;
    if (deployments.applies(one, board)) plan.offer = &one;
  }
  if (plan.held != nullptr) {
    plan.why = BoardPlan::Why::HeldBack;
  } else if (plan.offer != nullptr) {
    const bool goes_back =
        !plan.offer->automatic && plan.offer->number() < deployments.history(job).good_run().number;
    plan.why = goes_back ? BoardPlan::Why::Chosen : BoardPlan::Why::Newest;
  }
  return plan;
}

Rollback find_rollback(const Deployments& deployments, const std::string& job) {
  const JobHistory& known = deployments.history(job);
  const std::uint64_t offer_at_start = deployments.schedule(job).last_offer;
  Rollback rollback;
  std::size_t rolled_back = 0, without_offers = 0;  // of the job's boards
  for (const auto& [board, record] : deployments.record().boards) {
    const bool is_member = known.boards.contains(board);
    if (is_member && record.support != ModelSupport::Offers) ++without_offers;
    const BoardPlan plan = plan_of(deployments, job, board);
    const auto run = plan_detail::chosen_run(known, plan, deployments.model_of(job, board));
    if (run == 0) continue;
    rollback.boards[std::to_string(run)].push_back(board);
    if (!is_member) continue;
    ++rolled_back;
    if (plan.why == BoardPlan::Why::Chosen && plan.offer->offer.id > offer_at_start)
      rollback.follows_last_start = true;
  }
  rollback.is_of_all = rolled_back > 0 && rolled_back + without_offers == known.boards.size();
  return rollback;
}

std::optional<Remedy> try_order(const JobHistory& job, DeployRun order) {
  const Standing standing = job.standing_of(order.number);
  if (standing == Standing::None) return std::nullopt;
  const bool is_declined = !check_order(job, {order.number, order.boards});
  order.force = order.force || !check_order(job, order);
  const bool ends_rollback = standing == Standing::Good && order.number > job.reference.run;
  return Remedy{std::move(order), is_declined, ends_rollback};
}

std::optional<Remedy> order_for(const Deployments& deployments, const std::string& job,
                                Wanted wanted, DeployRun order) {
  if (order.boards.empty()) return std::nullopt;
  const auto run_for = [&](const std::string& board) {
    return plan_detail::run_for(deployments, job, wanted, board);
  };
  order.number = run_for(order.boards.front());
  std::erase_if(order.boards, [&](const auto& board) { return run_for(board) != order.number; });
  return try_order(deployments.history(job), std::move(order));
}

}  // namespace signet

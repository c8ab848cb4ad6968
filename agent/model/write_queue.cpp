#include "agent/model/write_queue.hpp"

#include <utility>

#include "agent/model/board_labels.hpp"
#include "agent/model/local_layers.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/private_model.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/export/divergence.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

namespace {

using Claim = WriteQueue::Claim;

Candidate candidate_of(const WriteQueue::Order& order) {
  Candidate candidate{order.job, order.card, order.parameters, order.about.more};
  candidate.origin = Candidate::Origin::Renewal;
  return candidate;
}

void write_order(WriteQueue::Order order, const Trainer* trainer, const LoadSamples& load,
                 const Cancelled& cancelled) {
  if (order.job.privacy.enabled()) {
    if (trainer == nullptr)
      return log_warning(
          "the last model was not written, because the agent had to stop while it was computing a "
          "gradient");
    const std::string doubt = doubt_of_learning(order.card, order.parameters, trainer->data());
    if (!doubt.empty())
      return log_warning("the model of round {} is not saved: {}", order.card.round, doubt);
  }
  ModelFiles::About& about = order.about;
  const Metadata labels = board_labels(order.job);
  about.more.insert(about.more.begin(), labels.begin(), labels.end());
  if (has_local_layers(order.card.model)) {
    if (trainer == nullptr)
      return log_warning(
          "the last model was not written, because the agent had to stop while it was computing a "
          "gradient");
    about.more.emplace_back(kLocalStartKey, local_start_digest(order.card.model, order.parameters));
    if (!trainer->put_own_layers(order.parameters))
      return log_info("no model is written: this board has not trained its local layers yet");
  }
  const auto in_use = order.files.current(order.job.name);
  const bool same_run = in_use && in_use->run() == order.card.run;
  // A run that is stopped renews only a model of its own.
  if (order.is_last && !same_run) order.claim = Claim::None;
  about.diverged =
      about.diverged || has_diverged({order.card, network_of(order.card), order.parameters});
  if (order.claim == Claim::Renewal && !about.diverged) {
    const Choice choice = choose_model(candidate_of(order), order.files, load, cancelled);
    log_choice("the model of round " + std::to_string(order.card.round), choice);
    if (choice.outcome == OfferOutcome::Taken) return;
  }
  order.files.write_unused(own_model(std::move(order.card), std::move(order.parameters),
                                     trainer != nullptr ? trainer->data() : nullptr),
                           about);
}

}  // namespace

void WriteQueue::add(Order order) {
  const std::lock_guard lock(mutex_);
  orders_.push_back(std::move(order));
  ++unwritten_;
}

void WriteQueue::write_next() {
  const std::lock_guard writing(writing_);
  write_oldest(true);
}

void WriteQueue::write_rest() {
  ending_ = true;
  if (wait_until_empty(Duration::zero())) return;
  const std::lock_guard writing(writing_);
  while (!wait_until_empty(Duration::zero())) write_oldest(false);
}

bool WriteQueue::wait_until_empty(Duration limit) {
  std::unique_lock lock(mutex_);
  return written_.wait_for(lock, limit, [this] { return unwritten_ == 0; });
}

void WriteQueue::write_oldest(bool with_trainer) {
  std::unique_lock lock(mutex_);
  if (orders_.empty()) return;
  Order order = std::move(orders_.front());
  orders_.pop_front();
  lock.unlock();
  const Trainer* trainer = with_trainer ? order.trainer.get() : nullptr;
  if (order.needs_scores && !with_trainer) order.claim = Claim::None;
  write_order(std::move(order), trainer, load_, [this] { return ending_.load(); });
  lock.lock();
  --unwritten_;
  written_.notify_all();
}

}  // namespace signet

#include "agent/model/write_queue.hpp"

#include <tuple>
#include <utility>

#include "agent/model/board_labels.hpp"
#include "agent/model/local_layers.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/private_model.hpp"
#include "agent/model/unfinished_model.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/export/divergence.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

using Claim = WriteQueue::Claim;

/// Failures are logged.
void write_first(const WriteQueue::Order& order, const TrainedModel& model,
                 const ModelFiles::About& about) {
  using Copy = BoardModels::Copy;
  std::ignore = order.files.write(
      model, about, order.claim == Claim::None ? Copy::UnlessOfOtherJob : Copy::Always);
}

void keep_shared(const WriteQueue::Order& order, const TrainedModel& shared, const Error& why) {
  log_no_adaptation(why);
  write_first(order, shared, order.about);
}

void write_adapted(const WriteQueue::Order& order, const TrainedModel& shared,
                   const Trainer* trainer, const Cancelled& cancelled) {
  const Job& job = order.job;
  ModelFiles::About unfinished = order.about;
  unfinished.more.emplace_back(kJobToAdaptKey, canonical_text(job));
  if (trainer != nullptr) {
    const Dataset* data = trainer->data();
    if (data == nullptr)
      return keep_shared(order, shared, {ErrorKind::Mismatch, "its data cannot be used"});
    if (const auto possible = check_adaptation(job, *data); !possible)
      return keep_shared(order, shared, possible.error());
    if (order.is_last) write_first(order, shared, unfinished);
    const auto adapted = adapted_model(job, shared, *data, cancelled);
    if (adapted) {
      log_info("the model is adapted to the {} of this board", counted(data->size(), "sample"));
      return write_first(order, *adapted, order.about);
    }
    if (!cancelled()) return keep_shared(order, shared, adapted.error());
  }
  if (trainer == nullptr || !order.is_last) write_first(order, shared, unfinished);
  log_info("the model will be adapted when the agent starts again");
}

/// For a model whose job has another one in use.
void write_successor(WriteQueue::Order order, const Trainer* trainer, const LoadSamples& load,
                     const Cancelled& cancelled) {
  if (order.claim != Claim::None && !order.about.diverged) {
    Candidate candidate{order.job, order.card, order.parameters, order.about.more};
    candidate.renews = true;
    const Choice choice = choose_model(std::move(candidate), order.files, load, cancelled);
    log_choice("the model of round " + std::to_string(order.card.round), choice);
    if (choice.outcome == OfferOutcome::Taken) return;
  }
  order.files.write_unused(own_model(std::move(order.card), std::move(order.parameters),
                                     trainer != nullptr ? trainer->data() : nullptr),
                           order.about);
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
  // A run that is stopped replaces no model of another run.
  if (order.claim == Claim::Renewal && order.is_last && !same_run) order.claim = Claim::None;
  if (in_use && (!is_unchecked(*in_use, order.card.run) || order.claim == Claim::Renewal))
    return write_successor(std::move(order), trainer, load, cancelled);
  const TrainedModel shared = own_model(std::move(order.card), std::move(order.parameters),
                                        trainer != nullptr ? trainer->data() : nullptr);
  if (!order.job.training.adapt || has_diverged(shared)) return write_first(order, shared, about);
  write_adapted(order, shared, trainer, cancelled);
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
  write_order(std::move(order), trainer, load_, [this] { return ending_.load(); });
  lock.lock();
  --unwritten_;
  written_.notify_all();
}

}  // namespace signet

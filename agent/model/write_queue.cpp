#include "agent/model/write_queue.hpp"

#include <utility>

#include "agent/model/local_layers.hpp"
#include "core/base/digest.hpp"
#include "core/platform/log.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

namespace {

void write_order(WriteQueue::Order order, const Trainer* trainer) {
  ModelFiles::About about{.diverged = order.diverged};
  if (has_local_layers(order.card.model)) {
    if (trainer == nullptr)
      return log_warning("the last model was not written: a gradient still uses its local layers");
    about.more = {{kLocalStartKey, local_start_digest(order.card.model, order.parameters)}};
    if (!trainer->put_own_layers(order.parameters))
      return log_info("no model is written: this board has not trained its local layers yet");
    order.card.digest = to_hex(digest(std::span<const float>(order.parameters)));
  }
  const Dataset* data =
      trainer != nullptr && admit_training_figures(order.card) ? trainer->data() : nullptr;
  order.files.write(finished_model(std::move(order.card), std::move(order.parameters), data),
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
  write_order(std::move(order), trainer);
  lock.lock();
  --unwritten_;
  written_.notify_all();
}

}  // namespace signet

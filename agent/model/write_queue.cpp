#include "agent/model/write_queue.hpp"

#include <utility>

#include "agent/model/local_layers.hpp"
#include "agent/model/own_model.hpp"
#include "agent/model/unfinished_model.hpp"
#include "core/base/text.hpp"
#include "core/export/divergence.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

void keep_shared(const WriteQueue::Order& order, const TrainedModel& shared, const Error& why) {
  const std::string text = "this board keeps the shared model: " + why.message;
  if (why.kind == ErrorKind::Corrupt) {
    log_warning("{}", text);
  } else {
    log_info("{}", text);
  }
  order.files.write(shared, order.about);
}

void write_adapted(const WriteQueue::Order& order, const TrainedModel& shared,
                   const Trainer* trainer, const Cancelled& cancelled) {
  const Job& job = *order.adapts;
  ModelFiles::About unfinished = order.about;
  unfinished.more.emplace_back(kJobToAdaptKey, canonical_text(job));
  if (trainer != nullptr) {
    const Dataset* data = trainer->data();
    if (data == nullptr)
      return keep_shared(order, shared, {ErrorKind::Mismatch, "its data cannot be used"});
    if (const auto possible = check_adaptation(job, *data); !possible)
      return keep_shared(order, shared, possible.error());
    if (order.is_last) order.files.write(shared, unfinished);
    const auto adapted = adapted_model(job, shared, *data, cancelled);
    if (adapted) {
      log_info("the model is adapted to the {} of this board", counted(data->size(), "sample"));
      return order.files.write(*adapted, order.about);
    }
    if (!cancelled()) return keep_shared(order, shared, adapted.error());
  }
  if (trainer == nullptr || !order.is_last) order.files.write(shared, unfinished);
  log_info("the model will be adapted when the agent starts again");
}

void write_order(WriteQueue::Order order, const Trainer* trainer, const Cancelled& cancelled) {
  ModelFiles::About& about = order.about;
  if (has_local_layers(order.card.model)) {
    if (trainer == nullptr)
      return log_warning("the last model was not written: a gradient still uses its local layers");
    about.more = {{kLocalStartKey, local_start_digest(order.card.model, order.parameters)}};
    if (!trainer->put_own_layers(order.parameters))
      return log_info("no model is written: this board has not trained its local layers yet");
  }
  const TrainedModel shared = own_model(std::move(order.card), std::move(order.parameters),
                                        trainer != nullptr ? trainer->data() : nullptr);
  if (!order.adapts || has_diverged(shared)) return order.files.write(shared, about);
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
  write_order(std::move(order), trainer, [this] { return ending_.load(); });
  lock.lock();
  --unwritten_;
  written_.notify_all();
}

}  // namespace signet

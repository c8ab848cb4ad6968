#include "agent/model/model_keeper.hpp"

#include <algorithm>
#include <utility>

#include "agent/model/local_layers.hpp"
#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kFirstModel = std::chrono::minutes(1);
constexpr Duration kWaitStep = std::chrono::milliseconds(100);

}  // namespace

void ModelKeeper::begin(const Job& job, const std::string& agent_name) {
  card_ = model_card(job);
  privacy_ = privacy_plan(job);
  seed_ = job.seed;
  normalised_ = false;
  written_.reset();
  due_ = kNever;
  if (rules_.every == Duration::zero()) {
    if (has_local_layers())
      log_warning(
          "the model is not saved, so the local layers of this board will be lost: set "
          "model.every_s above 0");
    return;
  }
  if (std::exchange(agent_name_, agent_name) != agent_name && files_)
    former_files_.push_back(*files_);
  files_.emplace(rules_, agent_name);
}

bool ModelKeeper::has_local_layers() const {
  return card_ && signet::has_local_layers(card_->model);
}

void ModelKeeper::use(RunId run, const Normalisation& normalisation) {
  if (!card_) return;
  card_->run = to_hex(run.value);
  add_data(normalisation, *card_);
  normalised_ = true;
  if (files_) due_ = Instant();  // look() sets the first deadline
}

std::function<std::vector<float>()> ModelKeeper::own_layers(const Replica& replica,
                                                            bool given_start) const {
  if (!files_ || !card_ || !has_local_layers()) return {};
  std::vector<BoardModels> places = former_files_;
  places.push_back(*files_);
  const auto x = replica.parameters();
  return
      [places = std::move(places),
       search = LocalLayersSearch{{}, *card_, {x.begin(), x.end()}, given_start, seed_}]() mutable {
        for (const BoardModels& place : places)
          for (std::string& path : place.list()) search.files.push_back(std::move(path));
        return find_local_layers(search);
      };
}

void ModelKeeper::look(Instant now, const Current& current, Worker& worker) {
  if (now < due_) return;
  // Not immediately, to limit writes to the SD card if an agent restarts repeatedly.
  const bool starts = due_ == Instant();
  due_ = now + std::min(rules_.every, kFirstModel);
  if (starts) return;
  store(current, worker);
  if (written_) due_ = now + rules_.every;
}

void ModelKeeper::store(const Current& current, Worker& worker) {
  const Replica* replica = current.replica;
  if (!files_ || !card_ || !normalised_ || replica == nullptr) return;
  // Before the first round, the model is random and must not replace a trained one.
  if (replica->next_round() == RoundId{0} || written_ == replica->next_round()) return;
  written_ = replica->next_round();
  const auto x = replica->parameters();
  WriteQueue::Order order{*files_, *card_, {x.begin(), x.end()}, current.trainer, current.diverged};
  add_rounds(replica->next_round().value, privacy_, order.card);
  order.card.digest = to_hex(replica->digest());
  order.card.tensors = current.tensors;
  queue_->add(std::move(order));
  worker.post([queue = queue_]() -> Worker::Completion {
    queue->write_next();
    return [] {};
  });
}

void ModelKeeper::finish(const std::function<bool()>& waits) {
  while (waits() && !queue_->wait_until_empty(kWaitStep)) continue;
  queue_->write_rest();
}

}  // namespace signet

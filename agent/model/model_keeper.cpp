#include "agent/model/model_keeper.hpp"

#include <algorithm>
#include <utility>

#include "agent/model/decision.hpp"
#include "agent/model/held_model.hpp"
#include "agent/model/local_layers.hpp"
#include "agent/model/run_levels.hpp"
#include "core/base/digest.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kFirstModel = std::chrono::minutes(1);

}  // namespace

std::function<std::vector<float>()> ModelKeeper::held_start(const Job& job,
                                                            const std::string& agent_name,
                                                            std::uint64_t digest) const {
  if (rules_.every == Duration::zero() || job.privacy.enabled() || digest == 0) return {};
  return
      [files = BoardModels(rules_, agent_name), kept = kept_start(job, agent_name), job, digest] {
        std::vector<float> parameters = held_parameters(files, job, digest);
        if (parameters.empty() && kept) parameters = kept->parameters(digest);
        return parameters;
      };
}

std::optional<KeptStart> ModelKeeper::kept_start(const Job& job,
                                                 const std::string& agent_name) const {
  if (rules_.every == Duration::zero() || external_parameters(job.model) == 0) return std::nullopt;
  return KeptStart(BoardModels(rules_, agent_name), job.name);
}

void ModelKeeper::begin(const Job& job, const std::string& agent_name) {
  card_ = model_card(job);
  privacy_ = privacy_plan(job);
  job_ = job;
  normalisation_.reset();
  written_.reset();
  due_ = kNever;
  scores_.reset();
  if (rules_.every == Duration::zero()) {
    if (has_local_layers())
      log_warning(
          "the model is not saved, so the local layers of this board will be lost: set "
          "model.every_s above 0");
    if (job_.training.adapt)
      log_warning(
          "training.adapt has no effect, because this board saves no model: set model.every_s "
          "above 0");
    return;
  }
  if (std::exchange(agent_name_, agent_name) != agent_name && files_)
    former_files_.push_back(*files_);
  files_.emplace(rules_, agent_name);
  if (external_parameters(job.model) > 0 && job.evaluate.holdout)
    scores_ = std::make_shared<ScoreKeeper>(*files_, job);
}

bool ModelKeeper::has_local_layers() const {
  return card_ && signet::has_local_layers(card_->model);
}

bool ModelKeeper::needs_worker() const {
  return has_local_layers() || job_.training.adapt || (card_ && card_->has_running_inputs());
}

void ModelKeeper::use(RunId run, const Normalisation& normalisation) {
  if (!card_) return;
  card_->run = to_hex(run.value);
  add_data(normalisation, *card_);
  normalisation_ = normalisation;
  if (files_) due_ = Instant();  // look() sets the first deadline
}

void ModelKeeper::restore_levels(RunId run, Normalisation& normalisation) const {
  const auto saved = files_ ? card_with_run_levels(*files_, job_, to_hex(run.value)) : std::nullopt;
  if (!saved) return;
  std::vector<float> levels = normalisation_of(*saved).mean;
  if (levels.size() == normalisation.mean.size()) normalisation.mean = std::move(levels);
}

std::function<std::vector<float>()> ModelKeeper::own_layers(const Replica& replica,
                                                            bool given_start) const {
  if (!files_ || !card_ || !has_local_layers()) return {};
  std::vector<BoardModels> places = former_files_;
  places.push_back(*files_);
  const auto x = replica.parameters();
  return [places = std::move(places),
          search = LocalLayersSearch{
              {}, *card_, {x.begin(), x.end()}, given_start, job_.seed}]() mutable {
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
  enqueue(current, false, worker);
  if (written_) due_ = now + rules_.every;
}

void ModelKeeper::store(const Current& current, Worker& worker) {
  if (scores_) scores_->save();
  enqueue(current, true, worker);
}

bool ModelKeeper::evaluates_renewals(const Current& current) const {
  return scores_ && current.external &&
         current.external->summary().held_out.value_or(0) >= kComparedSamplesMin;
}

WriteQueue::Claim ModelKeeper::claim_of(const Current& current, bool is_last) const {
  using Claim = WriteQueue::Claim;
  // Nobody waits for a trainer at the end, and a later renewal can be compared.
  const bool cannot_compare_now =
      evaluates_renewals(current) && (is_last || current.external->problem());
  return job_.rate.horizon == Horizon::Open && !cannot_compare_now ? Claim::Renewal : Claim::None;
}

void ModelKeeper::enqueue(const Current& current, bool is_last, Worker& worker) {
  const Replica* replica = current.replica;
  if (!files_ || !card_ || !normalisation_ || replica == nullptr) return;
  // Before the first round, the model is random and must not replace a trained one.
  if (replica->next_round() == RoundId{0} || written_ == replica->next_round()) return;
  written_ = replica->next_round();
  const auto x = replica->parameters();
  WriteQueue::Order order{*files_, job_, *card_, fold_whitening(job_.model, *normalisation_, x),
                          current.trainer};
  order.about.diverged = current.diverged;
  order.claim = claim_of(current, is_last);
  order.is_last = is_last;
  add_rounds(replica->next_round().value, privacy_, order.card);
  order.card.tensors = current.tensors;
  order.needs_scores = order.claim == WriteQueue::Claim::Renewal && evaluates_renewals(current);
  if (order.needs_scores)
    worker.post([scores = scores_, trainer = current.external, tensors = current.tensors,
                 parameters = order.parameters]() -> Worker::Completion {
      scores->add_renewal(*trainer, parameters, tensors);
      return [] {};
    });
  queue_->add(std::move(order));
  worker.post([queue = queue_]() -> Worker::Completion {
    queue->write_next();
    return [] {};
  });
}

bool ModelKeeper::finish(bool waits) {
  if (waits && !queue_->wait_until_empty(Duration::zero())) return false;
  queue_->write_rest();
  return true;
}

void ModelKeeper::end_run() {
  card_.reset();
  scores_.reset();
  job_ = {};
  due_ = kNever;
  queue_->reopen();
}

}  // namespace signet

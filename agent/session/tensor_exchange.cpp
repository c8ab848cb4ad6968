#include "agent/session/tensor_exchange.hpp"

#include <utility>

#include "core/wire/codec.hpp"

namespace signet {

Status TensorExchange::join(const Welcome& welcome, const Job& job, AgentActions& out) {
  if (welcome.run != run_ || !welcome.tensors) *this = TensorExchange();
  run_ = welcome.run;
  dimension_ = external_parameters(job.model);
  wait_ = job.round.deadline_max;
  return welcome.tensors && dimension_ > 0 ? use(*welcome.tensors, out) : Status();
}

Status TensorExchange::use(const ExternalTensors& tensors, AgentActions& out) {
  if (auto valid = check_tensors(tensors, dimension_); !valid)
    return Error{ErrorKind::Malformed, "the coordinator's tensors: " + valid.error().message};
  tensors_ = std::make_shared<const ExternalTensors>(tensors);
  out.emplace_back(UseTensors{tensors_});
  return {};
}

void TensorExchange::begin(Instant now, const Replica& replica, bool paused, AgentActions& out) {
  if (!tensors_) return;
  // An agent that catches up may pass several merges in one step.
  std::erase_if(out,
                [](const AgentAction& a) { return std::holds_alternative<CollectTensors>(a); });
  open_ = std::make_shared<const Replica>(replica);
  answer_due_.reset();
  if (paused) return report(now, {open_, {}}, out);
  out.emplace_back(CollectTensors{open_});
}

void TensorExchange::begin_final(Instant now, const Replica& replica, bool paused,
                                 AgentActions& out) {
  if (!std::exchange(final_begun_, true)) begin(now, replica, paused, out);
}

void TensorExchange::report(Instant now, const TensorsCollected& collected, AgentActions& out) {
  if (!open_ || collected.replica != open_) return;
  out.emplace_back(Send{std::make_shared<const std::vector<Bytes>>(
      encode(Tensors{run_, open_->next_round(), open_->digest(), collected.tensors}))});
  answer_due_ = now + wait_;
}

void TensorExchange::receive(const Tensors& answer, AgentActions& out) {
  if (!open_ || answer.run != run_ || answer.round != open_->next_round()) return;
  auto replica = std::exchange(open_, nullptr);
  if (auto used = use(answer.tensors, out); !used) {
    out.emplace_back(Note{NoteLevel::Warning, used.error().message});
  } else if (tensors_->has_merged_buffers() && tensors_->buffers_round == answer.round.value) {
    merged_ = std::move(replica);
    merged_tensors_ = tensors_;
  }
}

bool TensorExchange::expire(Instant now, bool silent) {
  if (!open_ || (!silent && now < answer_due_.value_or(kNever))) return false;
  open_.reset();
  return true;
}

void TensorExchange::cancel() {
  open_.reset();
  final_begun_ = false;
}

TensorExchange::Model TensorExchange::model(const Replica* current) const {
  if (current == nullptr || !tensors_ || !tensors_->has_merged_buffers())
    return {current, tensors_};
  return {merged_.get(), merged_tensors_};
}

}  // namespace signet

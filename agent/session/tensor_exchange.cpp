#include "agent/session/tensor_exchange.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/wire/codec.hpp"
#include "core/wire/tensors_codec.hpp"

namespace signet {

Status TensorExchange::join(const Welcome& welcome, const Job& job, AgentActions& out) {
  if (welcome.run != run_ || !welcome.tensors) {
    Constants kept = std::move(constants_);
    *this = TensorExchange();
    constants_ = std::move(kept);
  }
  run_ = welcome.run;
  dimension_ = external_parameters(job.model);
  wait_ = job.round.deadline_max;
  if (!welcome.tensors || dimension_ == 0) return {};
  Status used = use(*welcome.tensors, out);
  close_if_answered();
  return used;
}

Status TensorExchange::use(ExternalTensors tensors, AgentActions& out) {
  const std::string digest = tensors.state ? tensors.state->constants_digest : "";
  const bool is_complete = digest.empty() || digest == constants_.digest;
  if (tensors.state && !digest.empty() && is_complete) {
    tensors.state->constants = constants_.tensors;
    tensors.state->constants_digest.clear();
  }
  if (auto valid = check_tensors(tensors, dimension_); !valid)
    return Error{ErrorKind::Malformed, "the coordinator's tensors: " + valid.error().message};
  if (!is_complete) {
    incomplete_ = std::move(tensors);
    return {};
  }
  incomplete_.reset();
  tensors_ = std::make_shared<const ExternalTensors>(std::move(tensors));
  out.emplace_back(UseTensors{tensors_});
  return {};
}

void TensorExchange::fetch_constants(Instant now, FileDownload& download) {
  const std::string wanted =
      incomplete_ && incomplete_->state ? incomplete_->state->constants_digest : "";
  if (std::exchange(fetched_, wanted) == wanted) return;
  if (wanted.empty()) return download.suspend();
  download.begin(now, wanted);
}

void TensorExchange::hold_constants(ByteView file) {
  // A damaged file has no digest that a run asks for, so its constants are fetched.
  if (auto tensors = decode_constants(file))
    constants_ = {to_hex(digest(file)), *std::move(tensors)};
}

Status TensorExchange::add_constants(ByteView file, AgentActions& out) {
  if (!incomplete_ || fetched_.empty()) return {};
  auto tensors = decode_constants(file);
  if (!tensors) return tensors.error();
  constants_ = {std::exchange(fetched_, {}), *std::move(tensors)};
  Status used = use(*incomplete_, out);
  close_if_answered();
  return used;
}

void TensorExchange::begin(Instant now, const Replica& replica, bool paused, AgentActions& out) {
  if (!tensors_ && !incomplete_) return;
  // An agent that catches up may pass several merges in one step.
  std::erase_if(out,
                [](const AgentAction& a) { return std::holds_alternative<CollectTensors>(a); });
  open_ = std::make_shared<const Replica>(replica);
  answer_due_.reset();
  is_answered_ = false;
  if (paused || incomplete_) return report(now, {open_, {}}, out);
  out.emplace_back(CollectTensors{open_});
}

void TensorExchange::begin_final(Instant now, const Replica& replica, bool paused,
                                 AgentActions& out) {
  if (fetched_.empty() && !std::exchange(final_begun_, true)) begin(now, replica, paused, out);
}

void TensorExchange::report(Instant now, const TensorsCollected& collected, AgentActions& out) {
  if (!open_ || collected.replica != open_) return;
  out.emplace_back(Send{std::make_shared<const std::vector<Bytes>>(
      encode(Tensors{run_, open_->next_round(), open_->digest(), collected.tensors}))});
  answer_due_ = now + wait_;
}

void TensorExchange::receive(const Tensors& answer, AgentActions& out) {
  if (!open_ || answer.run != run_ || answer.round != open_->next_round()) return;
  if (auto used = use(answer.tensors, out); !used) {
    out.emplace_back(Note{NoteLevel::Warning, used.error().message});
    open_.reset();
    return;
  }
  is_answered_ = true;
  answer_due_.reset();
  close_if_answered();
}

void TensorExchange::close_if_answered() {
  if (!open_ || !is_answered_ || incomplete_) return;
  auto replica = std::exchange(open_, nullptr);
  if (tensors_->has_merged_buffers() && tensors_->buffers_round == replica->next_round().value) {
    merged_ = std::move(replica);
    merged_tensors_ = tensors_;
  }
}

bool TensorExchange::expire(Instant now, bool silent) {
  if (!is_open() || (!silent && (!open_ || now < answer_due_.value_or(kNever)))) return false;
  open_.reset();
  if (silent) fetched_.clear();
  return true;
}

void TensorExchange::cancel() {
  open_.reset();
  fetched_.clear();
  final_begun_ = false;
}

TensorExchange::Model TensorExchange::model(const Replica* current) const {
  const bool fits_any_round = !incomplete_ && (!tensors_ || !tensors_->has_merged_buffers());
  if (current == nullptr || fits_any_round) return {current, tensors_};
  return {merged_.get(), merged_tensors_};
}

}  // namespace signet

#include "coordinator/round/sizing.hpp"

#include <algorithm>
#include <bit>
#include <utility>
#include <variant>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/admission.hpp"
#include "coordinator/round/agents_job.hpp"
#include "coordinator/round/file_server.hpp"
#include "core/base/name.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {

namespace {

// Failures of agents are logged one by one up to this number, then only some.
constexpr std::uint64_t kSizingFailuresLogged = 64;

Refuse hello_needed() {
  return {RefusalReason::UnknownPeer, "unknown agent; send a hello first", {}};
}

}  // namespace

Sizing::Sizing(Job job, DataSizes test)
    : job_(std::move(job)), job_text_(text_for_agents(job_)), test_(std::move(test)) {}

std::size_t Sizing::missing() const {
  return job_.round.agents - std::min(answered_, job_.round.agents);
}

Instant Sizing::deadline() const {
  return result_ || boards_.empty() ? kNever : next_check_;
}

void Sizing::step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions) {
  if (result_) return;
  out_.begin_step(now, actions);
  if (const auto* message = std::get_if<PeerMessage>(&event)) receive(now, *message);
  if (const auto* garbage = std::get_if<PeerGarbage>(&event)) out_.count_garbage(garbage->why);
  if (const auto* gone = std::get_if<PeerGone>(&event); gone && names_.contains(gone->peer))
    remove(names_.at(gone->peer));
  if (const auto* revoked = std::get_if<AgentRevoked>(&event)) remove(revoked->name);
  // It says hello again, under its new name.
  if (const auto* renamed = std::get_if<AgentRenamed>(&event)) remove(renamed->from);
  if (next_check_ == kNever || now >= next_check_) {
    next_check_ = now + job_.round.heartbeat;
    std::vector<std::string> silent;
    for (const auto& [name, board] : boards_)
      if (now - board.last_heard >= job_.round.silence) silent.push_back(name);
    for (const std::string& name : silent) remove(name);
  }
  try_finish();
  if (result_) out_.summarise();
  out_.end_step();
}

void Sizing::receive(Instant now, const PeerMessage& event) {
  if (const auto* hello = std::get_if<Hello>(&event.message))
    return join(now, event.peer, *hello, event.name);
  const auto known = names_.find(event.peer);
  const bool joined = known != names_.end() && (event.name.empty() || event.name == known->second);
  const auto* goodbye = std::get_if<Goodbye>(&event.message);
  if (goodbye != nullptr && joined) leave(known->second, *goodbye, !event.name.empty());
  if (goodbye != nullptr) return;
  if (!joined) return out_.refuse(event.peer, hello_needed());
  Board& board = boards_.at(known->second);
  board.last_heard = now;
  if (const auto* request = std::get_if<FileRequest>(&event.message))
    return out_.send(event.peer, answer_file_request(job_, *request));
  if (std::holds_alternative<Heartbeat>(event.message))
    out_.send(event.peer, Heartbeat{{}, {}, board.sizes ? Activity::Waiting : Activity::Loading});
}

void Sizing::join(Instant now, const PeerId& peer, const Hello& hello,
                  const std::string& key_name) {
  const std::string& name = key_name.empty() ? hello.name : key_name;
  if (const auto refusal = refusal_of_hello(hello, key_name, job_)) {
    if (refusal->reason == RefusalReason::Protocol && std::has_single_bit(++too_old_))
      out_.note(NoteLevel::Warning, refusal->text);
    return out_.refuse(peer, *refusal);
  }
  if (!is_name(name))
    return out_.refuse(peer, {RefusalReason::Malformed,
                              "an agent's name is 1 to 64 characters of A-Z a-z 0-9 . _ -",
                              {}});
  if (const Status valid = hello.sizes ? check_sizes(*hello.sizes) : Status(); !valid)
    return out_.refuse(peer, {RefusalReason::Malformed, valid.error().message, {}});
  const auto holder = boards_.find(name);
  if (holder == boards_.end() && boards_.size() >= kAgentsMax)
    return out_.refuse(peer, {RefusalReason::Malformed, "the run has too many agents", {}});
  // As in a run, an agent without a key waits until the holder of its name is silent.
  if (holder != boards_.end() && holder->second.peer != peer && key_name.empty() &&
      now - holder->second.last_heard < job_.round.heartbeat * 5 / 2)
    return out_.refuse(peer, {RefusalReason::NameTaken,
                              "another agent named " + quoted_text(name) + " is connected",
                              {}});
  const bool had_answered = holder != boards_.end() && holder->second.sizes.has_value();
  if (names_.contains(peer)) remove(names_.at(peer));
  remove(name);
  boards_[name] = {peer, now, hello.sizes};
  names_[peer] = name;
  answered_ += hello.sizes ? 1U : 0U;
  if (hello.sizes && !had_answered)
    out_.note_on_agent(AgentTopic::Measured, NoteLevel::Info,
                       "agent " + name + " has samples of the shape " +
                           shape_text(hello.sizes->shape) +
                           (hello.sizes->classes.empty()
                                ? ""
                                : " and the classes " + names_text(hello.sizes->classes)));
  Welcome welcome;
  welcome.job = job_text_;
  welcome.name = key_name;
  out_.send(peer, welcome);
}

void Sizing::leave(std::string name, const Goodbye& goodbye, bool has_key) {
  const bool failed = goodbye.reason == GoodbyeReason::Failed;
  if (++goodbyes_ <= kSizingFailuresLogged || std::has_single_bit(goodbyes_))
    out_.note(failed ? NoteLevel::Warning : NoteLevel::Info,
              "agent " + name + " left: " + goodbye.text);
  remove(name);
  // Without keys, anybody can invent names.
  if (failed && (has_key || failures_.size() < kUnreadyMax))
    failures_[std::move(name)] = goodbye.text;
}

void Sizing::remove(const std::string& name) {
  failures_.erase(name);
  const auto board = boards_.find(name);  // `name` may be an entry of names_
  if (board == boards_.end()) return;
  answered_ -= board->second.sizes ? 1U : 0U;
  names_.erase(board->second.peer);
  boards_.erase(board);
}

void Sizing::try_finish() {
  if (missing() > 0 || answered_ < boards_.size()) return;
  std::vector<DataSizes> all;
  for (const auto& [name, board] : boards_) all.push_back(board.sizes.value_or(DataSizes{}));
  note_other_shapes(most_usual(all));
  result_ = with_sizes(job_, all, test_);
  if (!*result_) return;
  out_.note(NoteLevel::Info, "the boards' data give the model the input " +
                                 shape_text((*result_)->model.input) + " and " +
                                 count_text((*result_)->model.outputs, "output"));
  for (const auto& [name, board] : boards_) out_.send(board.peer, hello_needed());
}

void Sizing::note_other_shapes(const DataSizes& usual) {
  std::vector<std::string> others;
  for (const auto& [name, board] : boards_)
    if (board.sizes && board.sizes->shape != usual.shape) others.push_back(name);
  if (others.empty()) return;
  out_.note(NoteLevel::Warning,
            "the model is made for samples of the shape " + shape_text(usual.shape) +
                ", but those of " + names_text(others) +
                " differ; give all boards the same columns, or list them in data.features");
}

}  // namespace signet

#include "coordinator/round/lobby/lobby.hpp"

#include <algorithm>
#include <bit>
#include <utility>
#include <variant>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/admission/admission.hpp"
#include "coordinator/round/admission/agents_job.hpp"
#include "coordinator/round/file_server.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {

namespace {

// Failures of agents are logged one by one up to this number, then only some.
constexpr std::uint64_t kSizingFailuresLogged = 64;

Refuse no_run() {
  return {RefusalReason::NotBegun, "the coordinator has no run", {}};
}

bool is_idle_heartbeat(const Message& message) {
  const auto* heartbeat = std::get_if<Heartbeat>(&message);
  return heartbeat != nullptr && heartbeat->activity == Activity::Waiting;
}

}  // namespace

Refuse Lobby::hello_needed() {
  return {RefusalReason::UnknownPeer, "unknown agent; send a hello first", {}};
}

Lobby::Lobby(Job job, DataSizes test, const std::vector<std::string>& names, bool serving,
             Instant now)
    : job_(std::move(job)),
      job_text_(text_for_agents(*job_)),
      test_(std::move(test)),
      awaited_(names, job_->round, serving, now) {
  out_.set_serving(serving);
}

void Lobby::expect_back(const std::vector<std::string>& names, Instant now) {
  returning_ = {names.begin(), names.end()};
  returning_until_ = now + kReturnTime;
}

std::vector<std::string> Lobby::boards_to_await(Instant now) const {
  if (result_) return boards_of_job_;
  std::vector<std::string> names;
  if (now < returning_until_) names.assign(returning_.begin(), returning_.end());
  for (const auto& [name, board] : boards_) names.push_back(name);
  return names;
}

std::size_t Lobby::missing() const {
  return job_ ? job_->round.agents - std::min(answered_, job_->round.agents) : 0;
}

void Lobby::step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions) {
  out_.begin_step(now, actions);
  if (const auto* message = std::get_if<PeerMessage>(&event)) receive(now, *message);
  if (const auto* garbage = std::get_if<PeerGarbage>(&event); garbage && job_)
    out_.count_garbage(garbage->why);
  if (const auto* gone = std::get_if<PeerGone>(&event); gone && names_.contains(gone->peer))
    remove(names_.at(gone->peer));
  if (const auto* revoked = std::get_if<AgentRevoked>(&event)) remove(revoked->name);
  if (const auto* renamed = std::get_if<AgentRenamed>(&event)) rename(*renamed);
  if (now >= next_check_) check_boards(now);
  if (job_) try_complete(now);
  out_.end_step();
}

void Lobby::receive(Instant now, const PeerMessage& event) {
  if (const auto* hello = std::get_if<Hello>(&event.message))
    return job_ ? ask_for_sizes(now, event.peer, *hello, event.name)
                : wait_for_run(now, event.peer, *hello, event.name);
  const auto known = names_.find(event.peer);
  const bool joined = known != names_.end() && (event.name.empty() || event.name == known->second);
  const auto* goodbye = std::get_if<Goodbye>(&event.message);
  if (goodbye != nullptr && joined) leave(now, known->second, *goodbye, !event.name.empty());
  if (goodbye != nullptr) return;
  // Agents of the last run may still send. That is no reason for a line in the log.
  if (!job_ && !(joined && is_idle_heartbeat(event.message)))
    return out_.send(event.peer, hello_needed());
  if (!joined) return out_.refuse(event.peer, hello_needed());
  Board& board = boards_.at(known->second);
  board.last_heard = now;
  if (!job_) return;
  if (const auto* request = std::get_if<FileRequest>(&event.message))
    return out_.send(event.peer, answer_file_request(*job_, *request));
  if (std::holds_alternative<Heartbeat>(event.message))
    out_.send(event.peer, Heartbeat{{}, {}, board.sizes ? Activity::Waiting : Activity::Loading});
}

void Lobby::wait_for_run(Instant now, const PeerId& peer, const Hello& hello,
                         const std::string& key_name) {
  const bool has_key = !key_name.empty();
  const std::string& name = has_key ? key_name : hello.name;
  // Without keys, anybody can invent names.
  if (has_key || boards_.contains(name) || (is_name(name) && boards_.size() < kUnreadyMax))
    put(name, {peer, now});
  out_.send(peer, no_run());
}

void Lobby::ask_for_sizes(Instant now, const PeerId& peer, const Hello& hello,
                          const std::string& key_name) {
  const std::string& name = key_name.empty() ? hello.name : key_name;
  if (const auto refusal = refusal_of_hello(hello, key_name, *job_)) {
    if (refusal->reason == RefusalReason::Protocol && std::has_single_bit(++too_old_))
      out_.note(NoteLevel::Warning, refusal->text);
    if (is_name(name)) awaited_.fail(now, name, refusal->text);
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
      now - holder->second.last_heard < job_->round.heartbeat * 5 / 2)
    return out_.refuse(peer, {RefusalReason::NameTaken,
                              "another agent named " + quoted_text(name) + " is connected",
                              {}});
  const bool had_answered = holder != boards_.end() && holder->second.sizes.has_value();
  put(name, {peer, now, hello.sizes});
  hello.sizes ? awaited_.accept(name) : awaited_.add(name);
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
  welcome.serving = out_.serving();
  out_.send(peer, welcome);
}

void Lobby::leave(Instant now, std::string name, const Goodbye& goodbye, bool has_key) {
  const PeerId peer = boards_.at(name).peer;
  remove(name);
  if (!job_) return;
  const bool declined = goodbye.reason == GoodbyeReason::Declined;
  const bool failed = declined || goodbye.reason == GoodbyeReason::Failed;
  // An agent repeats that it declines, as long as it is connected.
  const bool repeated = failed && !awaited_.fail(now, name, printable(goodbye.text)) && declined;
  if (!repeated && (++goodbyes_ <= kSizingFailuresLogged || std::has_single_bit(goodbyes_)))
    out_.note(failed ? NoteLevel::Warning : NoteLevel::Info,
              "agent " + name + (declined ? " declined the job: " : " left: ") + goodbye.text);
  // Without keys, anybody can invent names.
  if (!failed || (!has_key && failures_.size() >= kUnreadyMax)) return;
  if (declined) declined_[name] = peer;
  failures_[std::move(name)] = goodbye.text;
}

void Lobby::rename(const AgentRenamed& event) {
  const auto board = boards_.find(event.from);
  // An agent that has the job says hello again, and learns its new name from the welcome.
  if (job_ || board == boards_.end()) return remove(event.from);
  // Its offers of models depend on the name.
  out_.send(board->second.peer, hello_needed());
  put(event.to, board->second);
}

void Lobby::check_boards(Instant now) {
  next_check_ = now + (job_ ? job_->round.heartbeat : kCheckEvery);
  const Duration silence = job_ ? job_->round.silence : kSilence;
  std::vector<std::string> silent;
  for (const auto& [name, board] : boards_)
    if (now - board.last_heard >= silence) silent.push_back(name);
  for (const std::string& name : silent) remove(name);
}

/// Replaces the boards that have this name or this connection.
void Lobby::put(const std::string& name, Board board) {
  if (names_.contains(board.peer)) remove(names_.at(board.peer));
  remove(name);
  answered_ += board.sizes ? 1U : 0U;
  names_[board.peer] = name;
  boards_[name] = std::move(board);
}

void Lobby::remove(const std::string& name) {
  failures_.erase(name);
  declined_.erase(name);
  awaited_.remove(name);
  returning_.erase(name);
  const auto board = boards_.find(name);  // `name` may be an entry of names_
  if (board == boards_.end()) return;
  answered_ -= board->second.sizes ? 1U : 0U;
  names_.erase(board->second.peer);
  boards_.erase(board);
}

void Lobby::try_complete(Instant now) {
  awaited_.update(now, missing() == 0, out_);
  if (missing() == 0 && awaited_.names().empty()) return complete_job();
  if (!boards_.empty()) return;
  if (auto why = awaited_.failure()) {
    result_ = Error{ErrorKind::Mismatch, *std::move(why)};
    close_job();
  }
}

void Lobby::complete_job() {
  std::vector<DataSizes> all;
  for (const auto& [name, board] : boards_) {
    if (!board.sizes) continue;
    all.push_back(*board.sizes);
    boards_of_job_.push_back(name);
  }
  note_other_shapes(most_usual(all));
  result_ = with_sizes(*job_, all, test_);
  if (*result_)
    out_.note(NoteLevel::Info, "model size inferred from the boards' data: input shape " +
                                   shape_text((*result_)->model.input) + ", with " +
                                   counted((*result_)->model.outputs, "output"));
  close_job();
}

void Lobby::close_job() {
  for (const auto& [name, board] : boards_) out_.send(board.peer, hello_needed());
  for (const auto& [name, peer] : declined_) {
    out_.send(peer, no_run());
    boards_of_job_.push_back(name);
  }
  out_.summarise();
  job_.reset();
  boards_.clear();
  names_.clear();
  failures_.clear();
  declined_.clear();
  awaited_ = {};
  answered_ = 0;
}

void Lobby::note_other_shapes(const DataSizes& usual) {
  std::vector<std::string> others;
  for (const auto& [name, board] : boards_)
    if (board.sizes && board.sizes->shape != usual.shape) others.push_back(name);
  if (others.empty()) return;
  out_.note(NoteLevel::Warning, "the model expects inputs with the shape " +
                                    shape_text(usual.shape) + ", but the samples of " +
                                    names_text(others) +
                                    " have another shape; give all boards the same columns, or "
                                    "list the columns in data.features");
}

}  // namespace signet

#include "coordinator/lifecycle/sizing.hpp"

#include <algorithm>
#include <bit>
#include <utility>
#include <variant>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/admission/admission.hpp"
#include "coordinator/round/admission/agents_job.hpp"
#include "coordinator/round/file_server.hpp"
#include "core/base/error.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {

namespace {

// Failures of agents are logged one by one up to this number, then only some.
constexpr std::uint64_t kSizingFailuresLogged = 64;

}  // namespace

Refuse hello_needed() {
  return {RefusalReason::UnknownPeer, "unknown agent; send a hello first", {}};
}

Refuse no_run() {
  Refuse refusal{RefusalReason::NotBegun, "the coordinator has no run", {}};
  refusal.quiet_max_s = kQuietMaxS;
  return refusal;
}

Sizing::Sizing(const Connections& connections, Job job, DataSizes test, const BoardWait& wait,
               Instant now)
    : connections_(connections),
      job_(std::move(job)),
      job_text_(text_for_agents(job_)),
      test_(std::move(test)),
      awaited_(wait, job_.round, now) {
  out_.set_serving(wait.serving);
}

std::set<std::string> Sizing::respondents() const {
  std::set<std::string> names = declined_;
  for (const auto& [name, sizes] : boards_)
    if (sizes) names.insert(name);
  return names;
}

std::size_t Sizing::missing() const {
  return awaited_.needed() - std::min(answered_, awaited_.needed());
}

void Sizing::step(Instant now, const CoordinatorEvent& event, const std::string& sender,
                  CoordinatorActions& actions) {
  out_.begin_step(now, actions);
  if (const auto* message = std::get_if<PeerMessage>(&event)) receive(now, *message, sender);
  if (const auto* garbage = std::get_if<PeerGarbage>(&event)) {
    out_.count_garbage(garbage->why);
    if (const auto board = boards_.find(sender); board != boards_.end() && !board->second)
      awaited_.block(sender, {Hindrance::Other, kUnreadableHello});
  }
  if (std::holds_alternative<PeerGone>(event) && boards_.contains(sender)) lose(sender);
  if (const auto* released = std::get_if<BoardReleased>(&event)) awaited_.release(released->name);
  if (const auto* revoked = std::get_if<AgentRevoked>(&event)) {
    awaited_.release(revoked->name);
    lose(revoked->name);
  }
  // The agent says hello again, and learns its new name from the welcome.
  if (const auto* renamed = std::get_if<AgentRenamed>(&event)) {
    if (boards_.contains(renamed->from)) lose(renamed->from);
    remove(renamed->from);
    awaited_.rename(renamed->from, renamed->to);
  }
  if (std::holds_alternative<WaitOver>(event)) awaited_.end_wait(out_);
  if (now >= next_check_) check_boards(now);
  try_complete(now);
  if (result_) out_.summarise();
  out_.end_step();
}

void Sizing::receive(Instant now, const PeerMessage& event, const std::string& sender) {
  if (const auto* hello = std::get_if<Hello>(&event.message))
    return ask_for_sizes(now, event, *hello, !sender.empty());
  const auto board = boards_.find(sender);
  const auto* goodbye = std::get_if<Goodbye>(&event.message);
  if (goodbye != nullptr && board != boards_.end())
    leave(now, sender, *goodbye, !event.name.empty());
  if (goodbye != nullptr) return;
  if (board == boards_.end()) return out_.refuse(event.peer, hello_needed());
  if (const auto* request = std::get_if<FileRequest>(&event.message))
    return out_.send(event.peer, answer_file_request(job_, *request));
  if (!std::holds_alternative<Heartbeat>(event.message)) return;
  Heartbeat answer{{}, {}, board->second ? Activity::Waiting : Activity::Loading};
  answer.quiet_s = kQuietMaxS;
  out_.send(event.peer, answer);
}

void Sizing::ask_for_sizes(Instant now, const PeerMessage& event, const Hello& hello,
                           bool has_name) {
  const std::string &peer = event.peer, &key_name = event.name;
  const std::string& name = key_name.empty() ? hello.name : key_name;
  if (const auto refusal = refusal_of_hello(hello, key_name)) {
    if (refusal->reason == RefusalReason::Protocol && std::has_single_bit(++too_old_))
      out_.note(NoteLevel::Warning, refusal->text);
    if (is_name(name)) awaited_.fail(now, name, {Hindrance::Other, refusal->text});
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
  if (!has_name)
    return out_.refuse(peer, {RefusalReason::NameTaken,
                              "another agent named " + quoted_text(name) + " is connected",
                              {}});
  const bool had_answered = holder != boards_.end() && holder->second.has_value();
  remove(name);
  boards_[name] = hello.sizes;
  if (hello.sizes) ++answered_;
  hello.sizes ? awaited_.accept(name) : awaited_.add(name);
  if (hello.sizes && !had_answered)
    out_.note_on_agent(AgentTopic::Measured, NoteLevel::Info,
                       "agent " + name + " has samples of the shape " +
                           shape_text(hello.sizes->shape) +
                           (hello.sizes->classes.empty()
                                ? ""
                                : " and the classes " + names_text(hello.sizes->classes)));
  Welcome welcome;
  put_job(job_text_, hello.job_digests, welcome);
  welcome.name = key_name;
  welcome.serving = out_.serving();
  out_.send(peer, welcome);
}

void Sizing::leave(Instant now, const std::string& name, const Goodbye& goodbye, bool has_key) {
  lose(name);
  const bool declined = goodbye.reason == GoodbyeReason::Declined;
  const bool failed = declined || goodbye.reason == GoodbyeReason::Failed;
  // An agent repeats that it declines, as long as it is connected.
  const Reason why{goodbye.hindrance, printable(goodbye.text)};
  const bool repeated = failed && !awaited_.fail(now, name, why) && declined;
  if (!repeated && (++goodbyes_ <= kSizingFailuresLogged || std::has_single_bit(goodbyes_)))
    out_.note(failed && awaited_.may_blame(name) ? NoteLevel::Warning : NoteLevel::Info,
              "agent " + name + (declined ? " declined the job: " : " left: ") + goodbye.text);
  // Without keys, anybody can invent names.
  if (!failed || (!has_key && failures_.size() >= kUnreadyMax)) return;
  if (declined) declined_.insert(name);
  failures_[name] = goodbye.text;
}

void Sizing::check_boards(Instant now) {
  next_check_ = now + job_.round.heartbeat;
  std::vector<std::string> silent;
  for (const auto& [name, sizes] : boards_)
    if (const Connection* one = connections_.find(name);
        one == nullptr || now - one->heard >= job_.round.silence + with_wake_up(one->quiet))
      silent.push_back(name);
  for (const std::string& name : silent) lose(name);
}

void Sizing::lose(const std::string& name) {
  remove(name);
  awaited_.lose(name);
}

void Sizing::remove(const std::string& name) {
  failures_.erase(name);
  declined_.erase(name);
  if (const auto board = boards_.extract(name); board && board.mapped()) --answered_;
}

void Sizing::try_complete(Instant now) {
  awaited_.update(now, missing() == 0, out_);
  if (missing() == 0 && awaited_.names().empty()) return complete_job();
  if (!boards_.empty()) return;
  if (auto why = awaited_.failure()) result_ = Error{ErrorKind::Mismatch, *std::move(why)};
}

void Sizing::complete_job() {
  std::vector<DataSizes> all;
  for (const auto& [name, sizes] : boards_)
    if (sizes) all.push_back(*sizes);
  note_other_shapes(most_usual(all));
  result_ = with_sizes(job_, all, test_);
  if (!*result_ && lacks_faults()) result_ = explain_lack_of_faults(result_->error());
  if (*result_)
    out_.note(NoteLevel::Info, "model size inferred from the boards' data: input shape " +
                                   shape_text((*result_)->model.input) + ", with " +
                                   counted((*result_)->model.outputs, "output"));
}

bool Sizing::lacks_faults() const {
  const std::set<std::string> gathered = classes();
  return has_only_normal_class(job_, std::vector(gathered.begin(), gathered.end()));
}

std::vector<std::string> Sizing::boards_with_unused_marks() const {
  std::vector<std::string> names;
  for (const auto& [name, sizes] : boards_)
    if (sizes && sizes->has_unused_marks) names.push_back(name);
  return names;
}

/// The board with the only fault may be one that is off, or could not read its periods.
Error Sizing::explain_lack_of_faults(Error error) const {
  std::vector<std::string> absent;
  absent.reserve(failures_.size());
  for (const auto& [name, why] : failures_)
    absent.push_back(quoted_text(name) + " (" + printable(why) + ")");
  for (const std::string& name : awaited_.own())
    if (!boards_.contains(name) && !failures_.contains(name)) absent.push_back(quoted_text(name));
  if (const auto names = boards_with_unused_marks(); !names.empty()) {
    error = make_error(ErrorKind::Mismatch,
                       "there is nothing to learn, because a period has no rows or a table of "
                       "periods is not read on " +
                           names_text(names, 3),
                       "`sudo signet-agent label` there names the file");
  } else if (!absent.empty()) {
    error =
        make_error(ErrorKind::Mismatch,
                   "the boards that took part have no marked fault, so there is nothing to learn",
                   error.remedy);
  }
  if (absent.empty()) return error;
  return with_remedy(std::move(error), "these boards took no part: " + list_text(absent, 3));
}

void Sizing::note_other_shapes(const DataSizes& usual) {
  std::vector<std::string> others;
  for (const auto& [name, sizes] : boards_)
    if (sizes && sizes->shape != usual.shape) others.push_back(name);
  if (others.empty()) return;
  out_.note(NoteLevel::Warning, "the model expects inputs with the shape " +
                                    shape_text(usual.shape) + ", but the samples of " +
                                    names_text(others) +
                                    " have another shape; give all boards the same columns, or "
                                    "list the columns in data.features");
}

std::map<std::string, std::uint64_t> Sizing::marks() const {
  std::map<std::string, std::uint64_t> digests;
  for (const auto& [name, sizes] : boards_)
    if (sizes) digests[name] = sizes->marks_digest;
  return digests;
}

std::set<std::string> Sizing::classes() const {
  std::set<std::string> names(test_.classes.begin(), test_.classes.end());
  for (const auto& [name, sizes] : boards_)
    if (sizes) names.insert(sizes->classes.begin(), sizes->classes.end());
  return names;
}

}  // namespace signet

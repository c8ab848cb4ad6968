#include "coordinator/round/run_context.hpp"

#include <bit>

#include "core/wire/codec.hpp"

namespace signet {

void RunOutbox::begin_step(Instant now, CoordinatorActions& actions) {
  out_ = &actions;
  now_ = now;
  if (now >= summaries_due()) note_all(agent_notes_.summaries(now));
}

void RunOutbox::send(const PeerId& peer, const Message& message) {
  out_->emplace_back(SendTo{peer, encode(message)});
}

void RunOutbox::refuse(const PeerId& peer, Refuse refusal) {
  ++refused_[refusal.reason];
  refusal.serving = serving_;
  note(NoteLevel::Debug,
       std::string("refused: ") + to_string(refusal.reason) + ": " + refusal.text);
  send(peer, refusal);
}

void RunOutbox::note(NoteLevel level, std::string text) {
  out_->emplace_back(Note{level, std::move(text)});
}

void RunOutbox::note_all(std::vector<Note> notes) {
  for (Note& one : notes) out_->emplace_back(std::move(one));
}

void RunOutbox::note_on_agent(AgentTopic topic, NoteLevel level, std::string text) {
  out_->emplace_back(agent_notes_.limited(now_, topic, {level, std::move(text)}));
}

void RunOutbox::note_on_votes(std::vector<Note> notes) {
  for (Note& one : notes)
    out_->emplace_back(one.about_agent
                           ? agent_notes_.limited(now_, AgentTopic::Votes, std::move(one))
                           : std::move(one));
}

void RunOutbox::count_garbage(const std::string& why) {
  ++garbage_;
  ++refused_[RefusalReason::Malformed];
  // Limits the log lines in a flood of invalid messages.
  if (std::has_single_bit(garbage_))
    note(NoteLevel::Warning,
         "ignored an unreadable message (" + why + "); total so far: " + std::to_string(garbage_));
}

}  // namespace signet

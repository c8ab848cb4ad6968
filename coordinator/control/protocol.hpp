#pragma once

#include <span>
#include <string>
#include <string_view>

#include "coordinator/control/answer.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Version of the questions and answers. Others are refused. New keys in answers need no new
/// version, because readers ignore unknown keys.
inline constexpr std::uint64_t kControlProtocol = 1;

// Format of questions and answers (JSON):
//   {"version": 1, "ask": "status"}
//   {"version": 1, "ask": "agents", "after": "NAME"}
//   {"version": 1, "answer": {...}}     or     {"version": 1, "error": "..."}
// orders.hpp and run_orders.hpp have the requests that change something.

std::string status_question();
/// Requests the agents after the name `after`; "" for the first ones.
std::string agents_question(std::string_view after);

/// For the coordinator: answers any text; invalid questions get an error with the reason. `fleet`
/// is null without keys.
std::string answer_question(std::string_view question, const RoundMachine& machine,
                            const Enrolment* fleet, const RunFigures& figures, Instant now);
/// The same for any source of answers.
std::string answer_question(std::string_view question, const std::function<StatusAnswer()>& status,
                            const AgentPages& agents);

// For clients. They fail with Malformed (not an answer), Mismatch (another version), or Denied with
// the coordinator's error.
Result<StatusAnswer> read_status(std::string_view answer);
Result<AgentsAnswer> read_agents(std::string_view answer);

/// A state file does not contain what a coordinator counts from its start on.
enum class AnswerOf { Coordinator, StateFile };

/// One JSON object with a final line break, for programs. Unknown values are null.
std::string status_json(const StatusAnswer& status, AnswerOf source = AnswerOf::Coordinator);
/// {"agents": [...]}
std::string agents_json(std::span<const AgentAnswer> agents,
                        AnswerOf source = AnswerOf::Coordinator);

}  // namespace signet

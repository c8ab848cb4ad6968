// The coordinator's side of questions and answers.
#include "coordinator/control/protocol.hpp"

#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/fields.hpp"
#include "coordinator/control/json_fields.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

Json json_of(const StatusAnswer& status) {
  Json json = Json::object();
  each_status_field(status, FieldWriter{json});
  return json;
}

Json json_of(std::span<const AgentAnswer> agents) {
  Json list = Json::array();
  for (const AgentAnswer& agent : agents) {
    Json one = Json::object();
    each_agent_field(agent, FieldWriter{one});
    list.push_back(std::move(one));
  }
  return list;
}

std::string answer_for_agents(const Json& question, const AgentPages& agents) {
  std::string after;
  const auto given = question.find("after");
  if (given != question.end() && !from_json_value(*given, after))
    return error_answer("\"after\" must be an agent's name");
  const AgentsAnswer found = agents(after);
  return enveloped("answer", Json{{"agents", json_of(found.agents)}, {"more", found.more}});
}

}  // namespace

std::string status_question() {
  return print_json(Json{{"version", kControlProtocol}, {"ask", "status"}});
}

std::string agents_question(std::string_view after) {
  return print_json(
      Json{{"version", kControlProtocol}, {"ask", "agents"}, {"after", std::string(after)}});
}

std::string answer_question(std::string_view question, const RoundMachine& machine,
                            const Enrolment* fleet, const RunFigures& figures, Instant now) {
  return answer_question(
      question, [&] { return answer_status(machine, figures, now); },
      [&](std::string_view after) { return answer_agents(machine, fleet, after, now); });
}

std::string answer_question(std::string_view question, const std::function<StatusAnswer()>& status,
                            const AgentPages& agents) {
  const auto opened = open_question(question);
  if (!opened) return error_answer(opened.error().message);
  const auto& [ask, json] = *opened;
  if (ask == "status") return enveloped("answer", json_of(status()));
  if (ask == "agents") return answer_for_agents(json, agents);
  return error_answer("unknown question " + quoted_text(ask) +
                      "; allowed: status, agents, rounds, page, token, tokens, withdraw, revoke, "
                      "rename, runs, upload, file, start, stop, resume, models, deploy, forget, "
                      "retire, alarms, marks, label, notify");
}

std::string status_json(const StatusAnswer& status, AnswerOf source) {
  Json json = json_of(status);
  if (source == AnswerOf::StateFile)
    for (const char* counted : {"refused", "bytes_up", "bytes_down", "uptime_s"})
      json[counted] = nullptr;
  return print_json(json, 2) + "\n";
}

std::string agents_json(std::span<const AgentAnswer> agents, AnswerOf source) {
  Json list = json_of(agents);
  if (source == AnswerOf::StateFile)
    for (Json& agent : list)
      for (const char* counted : {"votes", "abstentions", "late", "refused", "resyncs"})
        agent[counted] = nullptr;
  return print_json(Json{{"agents", std::move(list)}}, 2) + "\n";
}

}  // namespace signet

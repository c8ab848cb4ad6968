#include "coordinator/control/envelope.hpp"

#include "coordinator/control/protocol.hpp"

namespace signet {

namespace {

Error no_question(std::string why) {
  return {ErrorKind::Malformed, std::move(why)};
}

/// Empty if the version is supported.
std::string objection_to_version(const Json& question) {
  std::uint64_t version = 0;
  const auto given = question.find("version");
  if (given == question.end() || !from_json_value(*given, version))
    return "a request needs a \"version\", such as " + std::to_string(kControlProtocol);
  if (version == kControlProtocol) return "";
  return "the request uses control protocol " + std::to_string(version) +
         ", but this coordinator uses " + std::to_string(kControlProtocol) +
         "; use the same release of signet as the coordinator";
}

}  // namespace

std::string enveloped(const char* key, Json content) {
  return print_json(Json{{"version", kControlProtocol}, {key, std::move(content)}});
}

std::string error_answer(const std::string& why) {
  return enveloped("error", why);
}

Result<std::pair<std::string, Json>> open_question(std::string_view text) {
  if (text.size() > kQuestionTextMax)
    return no_question("a request can have at most " + std::to_string(kQuestionTextMax) + " bytes");
  Json json = parse_json(text);
  if (!json.is_object()) return no_question("a request must be a JSON object");
  if (const auto objection = objection_to_version(json); !objection.empty())
    return no_question(objection);
  std::string ask;
  const auto given = json.find("ask");
  if (given == json.end() || !from_json_value(*given, ask))
    return no_question("a request needs an \"ask\": status or agents");
  return std::pair{ask, std::move(json)};
}

Error no_answer(const std::string& why) {
  return {ErrorKind::Malformed, "the reply is not from a Signet coordinator: " + why};
}

Result<Json> open_answer(std::string_view text) {
  const Json json = parse_json(text);
  if (!json.is_object()) return no_answer("not a JSON object");
  std::uint64_t version = 0;
  FieldReader reader{json, ""};
  reader("version", version);
  if (!reader.wrong.empty()) return no_answer("\"version\" is missing or wrong");
  const auto error = json.find("error");
  std::string why;
  if (error != json.end() && from_json_value(*error, why))
    return Error{ErrorKind::Denied, "the coordinator answers: " + why};
  if (version != kControlProtocol)
    return Error{ErrorKind::Mismatch, "the coordinator uses control protocol " +
                                          std::to_string(version) + ", but this signet uses " +
                                          std::to_string(kControlProtocol) +
                                          "; use the same release of signet as the coordinator"};
  const auto answer = json.find("answer");
  if (answer == json.end() || !answer->is_object())
    return no_answer("\"answer\" is missing or wrong");
  return *answer;
}

}  // namespace signet

#pragma once

// Internal to coordinator/control: the common format of questions and answers.

#include <string>
#include <string_view>
#include <utility>

#include "coordinator/control/json_fields.hpp"
#include "core/base/result.hpp"

namespace signet {

inline constexpr std::size_t kQuestionTextMax = 4096;

// For the coordinator:
std::string enveloped(const char* key, Json content);
std::string error_answer(const std::string& why);
/// The type of a question, and the whole question. Fails with Malformed and the reason.
Result<std::pair<std::string, Json>> open_question(std::string_view text);

// For clients:
Error no_answer(const std::string& why);
/// The content of an answer. Fails with Malformed (not an answer), Mismatch (another version), or
/// Denied with the coordinator's error.
Result<Json> open_answer(std::string_view text);

/// The same for an answer that is one struct.
template <HasFields Answer>
Result<Answer> read_answer(std::string_view text) {
  const auto json = open_answer(text);
  if (!json) return json.error();
  Answer answer;
  if (const std::string wrong = read_object(*json, answer); !wrong.empty())
    return no_answer("\"" + wrong + "\" is missing or wrong");
  return answer;
}

/// Fails with Malformed.
template <HasFields Question>
Result<Question> read_question(const Json& json) {
  Question question;
  if (const std::string wrong = read_object(json, question); !wrong.empty())
    return Error{ErrorKind::Malformed, "\"" + wrong + "\" is missing or wrong"};
  return question;
}

}  // namespace signet

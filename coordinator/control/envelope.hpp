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

}  // namespace signet

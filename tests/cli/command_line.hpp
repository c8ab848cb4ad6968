#pragma once

#include <string>
#include <variant>
#include <vector>

#include "cli/commands/options.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

/// The options with which a valid command line calls its command.
template <typename Options>
Options options_of(const std::vector<std::string>& words) {
  const auto parsed = parse_signet_options(words);
  if (const auto* now = std::get_if<ExitNow>(&parsed)) FAIL(now->text);
  const auto* call = std::get<Action>(parsed).template target<Call<Options>>();
  REQUIRE(call != nullptr);
  return call->options();
}

/// Checks that the command line ends with `code`, and with a text that contains `part`.
inline void check_exit(const std::vector<std::string>& words, ExitCode code,
                       const std::string& part) {
  const auto parsed = parse_signet_options(words);
  REQUIRE(std::holds_alternative<ExitNow>(parsed));
  const auto& now = std::get<ExitNow>(parsed);
  INFO(now.text);
  CHECK(now.code == code);
  CHECK(now.text.find(part) != std::string::npos);
}

inline void check_usage(const std::vector<std::string>& words, const std::string& part) {
  check_exit(words, ExitCode::Usage, part);
}

}  // namespace signet::test

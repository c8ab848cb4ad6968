#include "agent/doctor/finding.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace finding_detail {

using Level = Finding::Level;

const char* word_of(Level level) {
  switch (level) {
    case Level::Ok: return "ok";
    case Level::Warning: return "warning";
    case Level::Unseen: return "unseen";
    case Level::Problem: return "problem";
  }
  return "";
}

std::string padded(std::string text, std::size_t width) {
  text.resize(std::max(text.size(), width), ' ');
  return text;
}

std::string details_json(const Finding& finding) {
  if (finding.details.empty()) return "";
  std::vector<std::string> lines;
  for (const std::string& line : finding.details) lines.push_back(config::toml_text(line));
  return ", \"details\": [" + config::join(lines) + "]";
}

std::size_t count_of(const Findings& findings, Level level) {
  return static_cast<std::size_t>(std::ranges::count(findings, level, &Finding::level));
}

std::string last_line(const Findings& findings) {
  const auto problems = count_of(findings, Level::Problem);
  if (problems > 0) return "this board cannot vote: " + counted(problems, "problem");
  if (count_of(findings, Level::Unseen) > 0)
    return "some checks need root; run: sudo signet-agent doctor";
  return "this board can vote";
}

}  // namespace finding_detail

Finding problem_of(const std::string& check, const Error& error, ExitCode code) {
  return {check, Finding::Level::Problem, without_remedy(error).message, error.remedy, code};
}

ExitCode exit_code_of(const Findings& findings) {
  using finding_detail::Level;
  const auto problem = std::ranges::find(findings, Level::Problem, &Finding::level);
  if (problem != findings.end()) return problem->code;
  return finding_detail::count_of(findings, Level::Unseen) > 0 ? ExitCode::Other : ExitCode::Done;
}

std::string to_text(const Findings& findings) {
  using finding_detail::padded;
  std::string text;
  for (const Finding& finding : findings) {
    text += padded(finding_detail::word_of(finding.level), 9) + padded(finding.check, 15) +
            finding.text + "\n";
    for (const std::string& line : finding.details) text += padded("", 26) + line + "\n";
    if (!finding.advice.empty()) text += padded("", 24) + "-> " + finding.advice + "\n";
  }
  return text + finding_detail::last_line(findings) + "\n";
}

std::string to_json(const Findings& findings) {
  const ExitCode code = exit_code_of(findings);
  std::string text = std::string("{\"can_vote\": ") + (code == ExitCode::Done ? "true" : "false") +
                     ", \"exit_code\": " + std::to_string(static_cast<int>(code)) +
                     ", \"checks\": [";
  const char* separator = "\n";
  for (const Finding& finding : findings) {
    // Basic TOML strings are valid JSON strings.
    text += std::string(separator) + "  {\"check\": " + config::toml_text(finding.check) +
            ", \"level\": \"" + finding_detail::word_of(finding.level) +
            "\", \"text\": " + config::toml_text(finding.text) +
            ", \"advice\": " + config::toml_text(finding.advice) +
            finding_detail::details_json(finding) + "}";
    separator = ",\n";
  }
  return text + "\n]}\n";
}

}  // namespace signet

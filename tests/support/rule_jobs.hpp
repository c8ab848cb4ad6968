#pragma once

#include <string>
#include <vector>

#include "core/rules/table.hpp"

namespace signet::test {

/// A small job with these lines; its model is that of small_job().
inline Result<Job> job_with(const std::string& lines) {
  return parse_job(R"(name = "rules"
data.format = "csv"
data.classes = 3
data.label = "label"
model = { input = [6], layers = [{ type = "dense", units = 3 }] }
round = { agents = 5, silence_s = 5 }
training.batch = 16
stop.rounds = 60
state.snapshot_every = 20
)" + lines,
                   "job");
}

/// Lines for job_with(), one for each voting rule.
inline std::vector<std::string> rule_examples() {
  std::vector<std::string> all;
  for (const VoteRuleType& type : vote_rule_types()) all.emplace_back(type.example);
  return all;
}

}  // namespace signet::test

#include "coordinator/control/json_fields.hpp"

#include <algorithm>

#include "core/predict/evaluation/verdict.hpp"

namespace signet {

Json to_json_value(const JobProblem& problem) {
  JobProblem shorter = problem;
  shorter.boards.resize(std::min(problem.boards.size(), kAwaitedNamesMax));
  return object_of(shorter);
}

Json to_json_value(const Quality& quality) {
  Json object = object_of(quality);
  object["verdict"] = to_string(verdict_of(quality));
  return object;
}

}  // namespace signet

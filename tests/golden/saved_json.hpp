// Checks of the JSON in state files and deployments.
#pragma once

#include <string>
#include <utility>

#include "coordinator/control/saved_deployments.hpp"
#include "core/base/json.hpp"
#include "core/base/result.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::golden {

template <typename T>
T value_of(Result<T> result) {
  if (!result) FAIL(result.error().message);
  return *std::move(result);
}

/// Every value of the release must be written again. Objects may have more keys than before.
inline void check_nothing_is_lost(const Json& now, const Json& before,
                                  const std::string& path = "") {
  INFO(path);
  if (before.is_object()) {
    for (const auto& item : before.items()) {
      INFO(item.key());
      REQUIRE(now.contains(item.key()));
      check_nothing_is_lost(now.at(item.key()), item.value(), path + "/" + item.key());
    }
  } else if (before.is_array()) {
    REQUIRE(now.size() == before.size());
    for (std::size_t i = 0; i < before.size(); ++i)
      check_nothing_is_lost(now.at(i), before.at(i), path + "/" + std::to_string(i));
  } else {
    CHECK(print_json(now) == print_json(before));
  }
}

/// Without what a board has reported for 0.13 and earlier alone: the coordinator now counts the
/// alarms in its own list, and all its peers know alarms.
inline Json without_retired_reports(Json deployments) {
  for (Json& board : deployments["boards"]) {
    board.erase("knows_alarms");
    for (Json& model : board["models"])
      if (model.contains("alarms") && model["alarms"].is_object()) model["alarms"].erase("classes");
  }
  return deployments;
}

/// Deployments of version 1 have each board of a job as a number and under "board_details", where
/// four findings have other places than now.
inline void check_deployments_are_whole(const std::string& text) {
  Json now = parse_json(deployments_text(value_of(read_deployments(text))));
  // Version 3 has the figures of the last good run apart.
  for (Json& job : now["jobs"]) {
    Json reference = job["reference"];
    for (const auto& [name, part] : reference["boards"].items()) job["boards"][name].update(part);
    reference.erase("boards");
    reference["good_run"] = Json(reference["run"]);
    reference["good_time"] = Json(reference["time"]);
    job.update(reference);
  }
  Json before = without_retired_reports(parse_json(text));
  REQUIRE(before["version"] == 1);
  before.erase("version");
  for (Json& board : before["boards"])
    for (Json& model : board["models"]) model.erase("unchecked");  // No board has this state now.
  for (Json& job : before["jobs"]) {
    job["boards"] = Json(job["board_details"]);
    job.erase("board_details");
    for (Json& board : job["boards"]) {
      const Json old = board;
      Json& findings = board["findings"];
      findings.emplace("absence", Json(old["absence"]));
      findings.emplace("absence_detail", Json(old["detail"]));
      findings.emplace("odd", Json(old["odd"]));
      findings.emplace("slow_rows", old["has_slow_rows"] == true ? 1 : 0);
      for (const char* key : {"absence", "detail", "odd", "has_slow_rows"}) board.erase(key);
    }
  }
  check_nothing_is_lost(now, before);
}

}  // namespace signet::test::golden

// Checks of the JSON in state files and deployments.
#pragma once

#include <string>
#include <utility>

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

}  // namespace signet::test::golden

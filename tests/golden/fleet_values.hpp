#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "coordinator/enrolment/fleet_record.hpp"

// The keys and hashes in the fleet files of versions 2 and 3.
namespace signet::test::golden {

inline std::string key(char letter) {
  std::string text(40, letter);
  return text;
}

inline SecretHash hash(std::uint8_t byte) {
  SecretHash filled{};
  filled.fill(std::byte{byte});
  return filled;
}

}  // namespace signet::test::golden

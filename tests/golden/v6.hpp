#pragma once

#include "tests/golden/v5.hpp"

// The only message of version 6 with a new field. Its values must not change, because a release
// wrote the file.
namespace signet::test::v6 {

inline Hello hello() {
  Hello hello = v5::hello();
  hello.job_version = 6;
  hello.data.held_out = 0;
  hello.data.only_recall = true;
  return hello;
}

}  // namespace signet::test::v6

#pragma once

#include "tests/golden/v4.hpp"

// The only message of version 8 that has a new field. Its values must not change, because a release
// wrote the file.
namespace signet::test::v8 {

inline ModelReport report() {
  ModelReport made = v4::report();
  made.models[0].score = {.accuracy = 0.875, .loss = 0.5, .balanced_accuracy = 0.75};
  return made;
}

}  // namespace signet::test::v8

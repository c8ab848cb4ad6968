#pragma once

#include "core/data/settings/spec.hpp"

namespace signet {

/// The settings with which no row makes others unusable, as private jobs need them. Any number of
/// rows that cannot be used is skipped, and so is the rest of a damaged file. Errors that would
/// follow from several rows together become remarks.
inline DataSpec with_independent_rows(DataSpec spec) {
  spec.unreadable_max = 2;  // data.bad_lines is at most 1
  return spec;
}

inline bool has_independent_rows(const DataSpec& spec) {
  return spec.unreadable_max > 1;
}

}  // namespace signet

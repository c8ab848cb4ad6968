#pragma once

#include <string>

#include "core/predict/quality.hpp"

namespace signet {

// Rows of a table, for the figures that are known.
std::string trivial_row(const Quality& quality);
std::string warning_rows(const Quality& quality);
/// The trivial answer, the start, the worst board, rare classes and warnings.
std::string quality_rows(const Quality& quality);

}  // namespace signet

#pragma once

#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"

namespace signet {

/// Summary of a data set for people, as a table: the role, range and missing values of each column,
/// the number of samples of each class, and everything that was ignored.
std::vector<std::string> describe(const Dataset& data);

/// Sentences about ignored or changed data: lines that could not be read, with the first causes,
/// and other remarks.
std::vector<std::string> reservations(const DataNotes& notes);

/// Summary of a table without a job: the range of each column, or its words with their number of
/// lines. Fails like parse_csv() if there is no header.
Result<std::vector<std::string>> describe_csv(ByteView bytes, const std::string& file);

}  // namespace signet

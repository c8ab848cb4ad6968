#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// Summary of a data set for people, as a table: the role, range and missing values of each column,
/// the number of samples of each class, and everything that was ignored.
std::vector<std::string> describe(const Dataset& data);

/// Sentences about ignored or changed data: lines that could not be read, with the first causes,
/// and other remarks.
std::vector<std::string> reservations(const DataNotes& notes);

/// Summary of tables without a job: the range of each column, or its words with their number of
/// lines. The columns of a long table are its sensors. Fails like Table.
/// The names of columns that have only words are added to `word_columns`.
Result<std::vector<std::string>> describe_tables(const Sources& sources, const DataFiles& files,
                                                 std::vector<std::string>* word_columns = nullptr);

}  // namespace signet

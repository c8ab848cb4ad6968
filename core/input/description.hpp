#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/notes.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/sources.hpp"

namespace signet {

class Dataset;

/// Summary of a data set for people, as a table: the role, range and missing values of each column,
/// the number of samples of each class, and everything that was ignored. The ranges of the
/// logarithms of `spec` are given in the original units.
std::vector<std::string> describe(const Dataset& data, const DataSpec& spec = DataSpec());

/// Sentences about ignored or changed data: lines that could not be read, with the first causes,
/// and other remarks.
std::vector<std::string> reservations(const DataNotes& notes);

struct TablesSummary {
  std::vector<std::string> lines;
  std::vector<std::string> columns;       ///< all names, after data.rename
  std::vector<std::string> word_columns;  ///< the columns that have only words
  bool has_words_in_most_rows = false;    ///< in one of these columns
};

/// Summary of tables without a job: the range of each column, or its words with their number of
/// lines. The columns of a long table are its sensors, with the interval of
/// interval_of_long_table(). Fails like Table.
Result<TablesSummary> describe_tables(const Sources& sources, const DataFiles& files,
                                      std::int64_t interval_ms);

}  // namespace signet

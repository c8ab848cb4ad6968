#pragma once

#include <initializer_list>
#include <string>
#include <vector>

#include "cli/init/command.hpp"
#include "core/input/table/header.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {

/// The first cells of the columns that may hold a time, or a part of one.
struct TimeCells {
  struct Column {
    std::string name;
    ColumnContent content;
    Cells cells = {};

    /// Compares the letters before any bracket, in lower case.
    bool is_named(std::string_view letters) const;
    /// For a TimePattern: "{date}", or with the form ":day", "{date:day}".
    std::string part(const std::string& form = "") const { return "{" + name + form + "}"; }
    /// "the times of 'time', such as '1620', "
    std::string subject() const;
  };
  std::vector<Column> columns;
  std::vector<std::size_t> chosen;  ///< those with times that are readable alone
  Cells header;

  /// The pattern of the chosen columns.
  std::string plain_pattern() const;
  /// The valid times that a TimePattern gives; none if it names another column.
  std::vector<WrittenTime> times(const std::string& pattern) const;
  /// Earlier names take precedence. Null if there is no such column.
  const Column* named(std::initializer_list<std::string_view> names) const;
};

/// Reads up to 20,000 rows. Leaves out the columns to which the command gives another role. Fails
/// like Table.
Result<TimeCells> read_time_cells(const InitCommand& command, const Sources& sources,
                                  const DataFiles& files);

}  // namespace signet

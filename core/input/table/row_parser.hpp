#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/table/columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_reader.hpp"

namespace signet {

/// Converts the records of one table to rows. Skips comments, units below the header, and further
/// headers; if one has another order of columns, that holds for the following rows.
class RowParser {
 public:
  RowParser(Reading& reading, const TableStart& start, TableColumns columns, RowSink& sink);

  Status begin();
  /// Fails with Mismatch at a header with other columns, or like the sink.
  Status add(const CsvRecord& record);
  /// Both fail with Malformed if numbers are ambiguous, or a column of values has no name.
  Status idle();
  Status end();

 private:
  bool fits(const CsvRecord& record) const;
  Status parse(const CsvRecord& record, InputRow& row);
  bool parse_value(std::string_view text, std::size_t line, float& value);
  bool parse_quantity(std::string_view text, std::size_t line, TableColumn& column, float& value);
  Status parse_time_of(const CsvRecord& record, InputRow& row);
  Error not_a_number(const CsvRecord& record, std::size_t column) const;
  bool is_total(const CsvRecord& record);
  bool is_decoration(const CsvRecord& record);
  Result<bool> take_header(const CsvRecord& record);
  FilePlace place(const CsvRecord& record) const;
  std::string column_text(std::size_t column) const;
  Status check_numbers() const;

  Reading& reading_;
  const TableStart& start_;
  TableColumns columns_;
  RowSink& sink_;
  Cells header_;
  MissingCodes missing_;
  NumberForms forms_;
  std::vector<float> features_, targets_;
  std::vector<std::string_view> words_;
  Cells converted_words_;
  std::string label_, group_;  // converted from a code page
  std::uint64_t rows_ = 0, strays_ = 0, timeless_ = 0;
  std::size_t first_stray_ = 0;
  bool below_header_ = true;
};

}  // namespace signet

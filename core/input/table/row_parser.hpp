#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/input/table/columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_reader.hpp"

namespace signet {

/// A number and its unit, or a word. With neither, the sensor is unavailable.
struct SensorValue {
  std::optional<double> number = {};
  std::string text = {};

  /// As a cell, for people and for guessing the kind of a column.
  std::string shown() const;
  bool operator==(const SensorValue&) const = default;
};

/// A row of a table with data.interval. Its columns are those of the time, the group if the job has
/// one, and the sensors.
struct SensorRow {
  std::size_t line = 0;
  WrittenTime time = {};
  std::string_view group = {};
  bool is_held = false;  ///< no sensor has a new reading
  std::vector<std::pair<std::size_t, SensorValue>> values =
      {};  ///< of some sensors, by their index
};

/// Converts the records of one table to rows. Skips comments, units below the header, and further
/// headers; if one has another order of columns, that holds for the following rows.
class RowParser {
 public:
  RowParser(Reading& reading, const TableStart& start, TableColumns columns, RowSink& sink);

  Status begin();
  /// Fails with Mismatch at a header with other columns, with Malformed if a label or word recurs
  /// that is invalid text, or like the sink.
  Status add(const CsvRecord& record);
  Status add(const SensorRow& readings, std::size_t sensors_count);
  enum class Line { Row, Header, Other };
  /// Judges a line as add() does, for a caller that reads the cells itself. Only a line that fits
  /// the columns is a row. Fails like add().
  Result<Line> kind_of(const CsvRecord& record);
  /// As of the last header.
  const TableColumns& columns() const { return columns_; }

  /// Both fail with Malformed if numbers are ambiguous, or a column of values has no name.
  Status idle();
  Status end();

 private:
  bool fits(const CsvRecord& record) const;
  Status parse(const CsvRecord& record, InputRow& row);
  bool parse_value(std::string_view text, std::string_view unit, std::size_t line,
                   std::size_t place, float& value);
  float* value_of(const TableColumn& column);
  bool is_valid_word(std::string_view cell, std::size_t place) const;
  bool parse_cell(std::string_view cell, std::size_t place, InputRow& row);
  bool take_number(double number, float& value) const;
  void complete(InputRow& row) const;
  Status parse_time_of(const CsvRecord& record, InputRow& row);
  Error unreadable(std::string_view text, std::size_t line, std::size_t column);
  Error not_a_number(std::string_view text, std::size_t line, std::size_t column) const;
  Status pass_on(InputRow& row);
  bool is_skipped(const CsvRecord& record);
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
  /// The first error of each invalid word, and its rows.
  std::map<std::string, std::pair<Error, std::size_t>> invalid_words_;
  Status encoding_;  // fails once such a word has recurred
  std::uint64_t rows_ = 0, strays_ = 0, timeless_ = 0;
  FilePlace first_timeless_;
  std::size_t first_stray_ = 0;
  bool below_header_ = true;
};

}  // namespace signet

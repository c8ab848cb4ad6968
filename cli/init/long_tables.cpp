#include "cli/init/long_tables.hpp"

#include <algorithm>
#include <vector>

#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/reading_columns.hpp"

namespace signet {
namespace long_tables_detail {

bool has_varying_numbers(const SurveyedColumn& column) {
  return column.has_numbers() && column.different_values() > 1;
}

/// `value` is null if that column is not known.
std::string options_for(const SurveyedColumn& sensor, const SurveyedColumn* value) {
  return "--sensor-column " + printable(shell_word(sensor.name)) + " --value-column " +
         (value != nullptr ? printable(shell_word(value->name)) : "COLUMN");
}

Result<Cells> header_of(const Source& source, const DataSpec& spec, const DataFiles& files) {
  auto bytes = ByteStream::open(source.path, files);
  if (!bytes) return bytes.error();
  Reading reading{spec, files};
  const auto start = CsvTable(reading, *bytes, reading_columns_wanted(spec)).read_start();
  if (!start) return start.error();
  return column_names(start->header, reading_columns_wanted(spec));
}

Status spell_as_header(const char* option, const Cells& header, std::string& name) {
  const auto place = find_name(header, name);
  if (!place)
    return Error{ErrorKind::Mismatch, std::string(option) + ": there is no column " +
                                          quoted_text(name) + "; the columns are " +
                                          names_text(header)};
  name = header[*place];
  return {};
}

}  // namespace long_tables_detail

Status take_reading_columns(const InitCommand& command, const Source& source,
                            const DataFiles& files, DataSpec& spec) {
  using namespace long_tables_detail;
  TableSpec& table = spec.table;
  table.sensor_columns = command.sensor_columns;
  table.value_column = command.value_column.value_or("");
  const auto header = header_of(source, spec, files);
  if (!header) return header.error();
  for (std::string& name : table.sensor_columns)
    if (auto found = spell_as_header("--sensor-column", *header, name); !found) return found;
  if (command.value_column)
    if (auto found = spell_as_header("--value-column", *header, table.value_column); !found)
      return found;
  if (command.group)
    if (auto found = spell_as_header("--group", *header, spec.series.group_column); !found)
      return found;
  const auto lacks = [&](const char* what) {
    return Error{ErrorKind::Mismatch, what + ("; the columns are " + names_text(*header))};
  };
  if (table.sensor_columns.empty() && usual_sensor_columns(*header).empty())
    return lacks("add --sensor-column with the column that names the sensors");
  if (table.value_column.empty() && !usual_value_column(*header))
    return lacks("add --value-column with the column that has the readings");
  const Cells named = reading_columns_wanted(spec);
  for (const std::string& name : named)
    if (std::ranges::count(named, name) > 1)
      return Error{ErrorKind::Mismatch,
                   "two options name " + quoted_text(name) + "; a column can have only one role"};
  return {};
}

std::string advice_on_sensor(const TableSurvey& survey, const std::string& name) {
  using namespace long_tables_detail;
  if (survey.is_long) return "";
  const auto has_name = [&](const SurveyedColumn& column) {
    return std::ranges::any_of(
        column.words, [&](const auto& word) { return lower_case(word.first) == lower_case(name); });
  };
  const auto sensor = std::ranges::find_if(survey.columns, has_name);
  if (sensor == survey.columns.end()) return "";
  const bool is_clear = std::ranges::count_if(survey.columns, has_varying_numbers) == 1;
  const SurveyedColumn* value =
      is_clear ? &*std::ranges::find_if(survey.columns, has_varying_numbers) : nullptr;
  return "if " + quoted_text(sensor->name) + " names the sensor of each line, add " +
         options_for(*sensor, value);
}

std::string doubt_of_group(const InitCommand& command, const TableSurvey& survey,
                           const ColumnUses& uses) {
  using namespace long_tables_detail;
  if (command.group || !uses.times.group || survey.is_long) return "";
  std::vector<const SurveyedColumn*> varying;
  for (const ColumnUse use : {ColumnUse::Feature, ColumnUse::Target})
    for (const std::size_t i : uses.with(use))
      if (has_varying_numbers(survey.columns[i])) varying.push_back(&survey.columns[i]);
  if (varying.size() != 1) return "";
  const SurveyedColumn& group = survey.columns[*uses.times.group];
  return "the values of " + quoted_text(group.name) +
         " are taken for devices of one kind, so they share one scale for " +
         quoted_text(varying[0]->name) + "; if they name different sensors, add " +
         options_for(group, varying[0]) + ". Otherwise, --group " +
         printable(shell_word(group.name)) + " confirms the choice";
}

}  // namespace signet

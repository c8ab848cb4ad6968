#include "cli/init/table_survey.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include "core/input/bytes/file_text.hpp"
#include "core/input/table/columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/interval_table.hpp"

namespace signet {
namespace table_survey_detail {

constexpr std::size_t kCellsMax = 1'000'000, kRowsMin = 200;
constexpr std::size_t kJudgedCells = 1000;  // that decide the kind of a column

Status idle() {
  return {};
}

Status check_start(const Source& source, const DataSpec& spec, const DataFiles& files) {
  auto bytes = ByteStream::open(source.path, files);
  if (!bytes) return bytes.error();
  Reading reading{.spec = spec, .files = files, .several = true};
  const auto start = open_table(reading, *bytes)->read_start();
  return start ? Status() : start.error();
}

std::size_t width_with(char separator, std::string_view text) {
  CsvReader reader(separator, "", separator == ' ');
  reader.feed(text);
  std::vector<TableLine> lines;
  CsvRecord record;
  for (auto more = reader.next(record); more && *more && lines.size() < kFirstLines;
       more = reader.next(record))
    if (!record.fields.empty()) lines.push_back({0, {record.fields.begin(), record.fields.end()}});
  return usual_width(lines);
}

/// Numbers the columns of a file that is readable only with given names.
Status find_header(const Source& source, const DataFiles& files, DataSpec& spec) {
  Status plain = check_start(source, spec, files);
  const auto bytes = ByteStream::open(source.path, files);
  if (plain || !bytes) return plain;
  std::size_t width = width_with(find_separator(bytes->start()), bytes->start());
  if (width == 1) width = width_with(' ', bytes->start());
  for (std::size_t i = 1; i <= width; ++i)
    spec.table.header.push_back("column" + std::to_string(i));
  return check_start(source, spec, files) ? Status() : plain;
}

class Collector {
 public:
  explicit Collector(TableSurvey& survey) : survey_(survey) {}

  Status add_file(Reading& reading, const Source& source) {
    auto bytes = ByteStream::open(source.path, reading.files);
    if (!bytes) return bytes.error();
    const auto table = open_table(reading, *bytes);
    const auto start = table->read_start();
    if (start && start->header.empty()) return {};
    const auto found = start ? find_columns(reading, *start) : start.error();
    if (!found) return found.error();
    use_columns(*found);
    const Status read = table->read_records([&](const CsvRecord& r) { return add(r); }, idle);
    return survey_.is_whole ? read : Status();
  }

 private:
  static constexpr std::size_t kNone = ~std::size_t{0};

  /// Repeated names get numbers, as for features.
  void use_columns(const TableColumns& found) {
    page_ = found.page;
    places_.clear();
    names_.clear();
    std::map<std::string, std::size_t> repetitions;
    for (const TableColumn& column : found.all) {
      names_.push_back(column.name);
      const std::size_t again = repetitions[column.name]++;
      const std::string name = column.name + (again > 0 ? "." + std::to_string(again) : "");
      const bool named = !column.name.empty() && !column.name.starts_with("Unnamed: ");
      places_.push_back(named ? place_of(name) : kNone);
    }
    while (!places_.empty() && places_.back() == kNone) places_.pop_back();
  }

  std::size_t place_of(const std::string& name) {
    const auto [at, is_new] = known_.try_emplace(name, survey_.columns.size());
    if (is_new) survey_.columns.push_back({name, std::vector<std::string>(survey_.rows)});
    return at->second;
  }

  /// An error ends the reading when there are enough rows.
  Status add(const CsvRecord& record) {
    if (survey_.rows >= kRowsMin && survey_.rows * survey_.columns.size() >= kCellsMax) {
      survey_.is_whole = false;
      return Error{ErrorKind::Full, ""};
    }
    const std::vector<std::string_view>& fields = record.fields;
    if (places_.empty() || fields.size() < places_.size() || fields[0].starts_with('#') ||
        fields[places_.size() - 1] == names_[places_.size() - 1])
      return {};
    ++survey_.rows;
    for (SurveyedColumn& column : survey_.columns) column.cells.emplace_back();
    for (std::size_t i = 0; i < places_.size(); ++i)
      if (places_[i] != kNone && !is_missing(fields[i]))
        survey_.columns[places_[i]].cells.back() = to_utf8(fields[i], page_);
    return {};
  }

  TableSurvey& survey_;
  std::map<std::string, std::size_t> known_;
  std::vector<std::size_t> places_;  // in the survey, of this file's columns
  Cells names_;
  const CodePage* page_ = nullptr;
};

std::optional<double> number_in(const std::string& cell, const std::string& unit) {
  if (const auto number = parse_number(cell)) return number;
  const auto quantity = split_unit(cell);
  return quantity && quantity->unit == unit ? parse_number(quantity->number) : std::nullopt;
}

void parse_cells(SurveyedColumn& column) {
  std::vector<std::string_view> filled, judged;
  std::ranges::copy_if(column.cells, std::back_inserter(filled),
                       [](const std::string& cell) { return !cell.empty(); });
  for (std::size_t i = 0; i < filled.size(); i += filled.size() / kJudgedCells + 1)
    judged.push_back(filled[i]);
  column.content = column_content(column.name, judged, DateOrder::Unknown);
  column.values.assign(column.cells.size(), NAN);
  if (!column.has_numbers() && column.content.kind != CellKind::Words) return;
  std::map<std::string_view, double> numbers;
  for (std::size_t row = 0; row < column.cells.size(); ++row) {
    const std::string& cell = column.cells[row];
    if (cell.empty()) continue;
    const auto number = column.has_numbers() ? number_in(cell, column.content.unit) : std::nullopt;
    if (number && std::isfinite(*number)) column.values[row] = *number;
    if (!number) ++column.words[cell];
    if (!column.has_numbers())
      column.values[row] =
          numbers.try_emplace(cell, static_cast<double>(numbers.size())).first->second;
  }
}

/// True if `code` is far below the other values of each column that has it, and one has it.
bool is_missing_code(double code, const std::vector<std::vector<double>>& sorted_columns) {
  bool found = false;
  for (const std::vector<double>& values : sorted_columns) {
    if (values.empty() || values.front() > code) continue;
    if (values.front() < code) return false;
    const auto next = std::ranges::upper_bound(values, code);
    if (next != values.end() && *next - code < std::abs(code) / 2) return false;
    found = true;
  }
  return found;
}

void find_missing_numbers(TableSurvey& survey) {
  std::vector<std::vector<double>> sorted;
  for (const SurveyedColumn& column : survey.columns)
    if (column.has_numbers()) sorted.push_back(column.sorted_values());
  for (const int code : {-9999, -999, -200, -127}) {
    if (!is_missing_code(code, sorted)) continue;
    survey.missing_codes.push_back(std::to_string(code));
    for (SurveyedColumn& column : survey.columns)
      std::ranges::replace(column.values, static_cast<double>(code), static_cast<double>(NAN));
    for (std::vector<double>& values : sorted) std::erase(values, static_cast<double>(code));
  }
}

/// Words such as "ERR" that recur among numbers, and in no column of words.
void find_missing_words(TableSurvey& survey) {
  constexpr std::size_t kRecurs = 3, kCodesMax = 8;
  std::set<std::string> codes;
  for (const SurveyedColumn& column : survey.columns)
    for (const auto& [word, rows] : column.words)
      if (column.has_numbers() && rows >= kRecurs && !split_unit(word)) codes.insert(word);
  for (const SurveyedColumn& column : survey.columns)
    if (!column.has_numbers())
      std::erase_if(codes, [&](const std::string& word) { return column.words.contains(word); });
  if (codes.size() <= kCodesMax)
    survey.missing_codes.insert(survey.missing_codes.end(), codes.begin(), codes.end());
}

}  // namespace table_survey_detail

std::vector<double> SurveyedColumn::sorted_values() const {
  std::vector<double> sorted = values;
  std::erase_if(sorted, [](double value) { return std::isnan(value); });
  std::ranges::sort(sorted);
  return sorted;
}

std::size_t SurveyedColumn::different_values() const {
  std::vector<double> sorted = sorted_values();
  return static_cast<std::size_t>(std::unique(sorted.begin(), sorted.end()) - sorted.begin());
}

Result<TableSurvey> survey_tables(const Sources& sources, const std::string& group,
                                  const DataFiles& files) {
  using namespace table_survey_detail;
  const Source& first = sources.files.at(0);
  DataSpec spec;
  if (auto found = find_header(first, files, spec); !found) return found.error();
  if (spec.table.header.empty()) {
    const auto interval = interval_of_long_table(first, files);
    if (!interval) return interval.error();
    spec.table.interval_ms = *interval;
    if (*interval > 0) spec.series.group_column = group;
  }
  TableSurvey survey;
  survey.table = spec.table;
  Reading reading{.spec = spec, .files = files, .several = sources.files.size() > 1};
  Collector collector(survey);
  for (const Source& source : sources.files)
    if (auto added = survey.is_whole ? collector.add_file(reading, source) : Status(); !added)
      return added.error();
  if (survey.rows == 0)
    return Error{ErrorKind::Mismatch,
                 first.path + ": there are no rows below the header; give a table with data"};
  for (SurveyedColumn& column : survey.columns) parse_cells(column);
  find_missing_numbers(survey);
  find_missing_words(survey);
  return survey;
}

}  // namespace signet

#include "cli/init/table_survey.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <set>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/table/columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/row_parser.hpp"
#include "core/input/table/table.hpp"

namespace signet {
namespace table_survey_detail {

constexpr std::size_t kCellsMax = 1'000'000, kRowsMin = 200;
constexpr std::size_t kBytesMax = std::size_t{64} << 20, kRowsLeast = 4;
constexpr std::size_t kCellBytesMax = kCategoryWordBytesMax + 8;  // still too long for a word
constexpr std::size_t kJudgedCells = 1000;  // that decide the kind of a column

/// pandas writes its index, which may be the time, into a first column without a name.
bool begins_with_dates(const TableStart& start) {
  std::vector<std::string_view> cells;
  for (const TableLine& line : start.below)
    if (!line.cells.empty()) cells.emplace_back(line.cells[0]);
  return column_content("", cells, DateOrder::Unknown).has_date;
}

/// The survey only asks the parser which lines are rows.
struct NoRows final : RowSink {
  Status begin(const RowLayout& /*layout*/) override { return {}; }
  Status add(InputRow& /*row*/) override { return {}; }
};

class Collector {
 public:
  Collector(TableSurvey& survey, std::size_t boards) : survey_(survey), boards_(boards) {}

  Status add_board(Reading& reading, const Sources& sources) {
    survey_.board_starts.push_back(survey_.rows);
    reading.found.intervals.reset();
    own_.clear();
    is_full_ = false;
    for (const Source& source : sources.files) {
      const Status added = is_full_ ? Status() : add_file(reading, source);
      // The trial of the job warns of a rotated file that does not fit.
      if (!added && !source.is_rotated) return added.error();
    }
    note_lacking_columns(sources.files.at(0).path);
    survey_.is_whole = survey_.is_whole && !is_full_;
    return {};
  }

 private:
  static constexpr std::size_t kNone = ~std::size_t{0}, kIgnored = kNone - 1;

  /// `file` is the first one of the board that has just been read.
  void note_lacking_columns(const std::string& file) {
    for (std::size_t place = 0; place < survey_.columns.size(); ++place)
      if (SurveyedColumn& column = survey_.columns[place];
          !own_.contains(place) && !column.is_partial())
        column.lacking_file = file;
    if (first_boards_file_.empty()) first_boards_file_ = file;
  }

  Status add_file(Reading& reading, const Source& source) {
    auto bytes = ByteStream::open(source.path, reading.files);
    if (!bytes) return bytes.error();
    reading.source = source;
    const auto table = open_table(reading, *bytes);
    const auto start = table->read_start();
    if (start && start->header.empty()) return {};
    const auto found = start ? find_columns(reading, *start) : start.error();
    if (!found) return found.error();
    // The job names each column, if only in data.ignore.
    if (const auto name = std::ranges::find_if_not(start->header, is_utf8);
        name != start->header.end())
      return invalid_name(reading, *start, *name);
    survey_.file_starts.push_back(survey_.rows);
    use_columns(*found, begins_with_dates(*start));
    NoRows unused;
    RowParser parser(reading, *start, *found, unused);
    bool lacks_columns = false;
    const auto take = [&](const CsvRecord& record) -> Status {
      is_full_ = has_enough();
      if (is_full_) return Error{ErrorKind::Full, ""};  // This ends the reading.
      const auto kind = parser.kind_of(record);
      lacks_columns = !kind;
      if (!kind) return kind.error();
      if (*kind == RowParser::Line::Header) follow_header(parser.columns());
      if (*kind == RowParser::Line::Row) add(reading, record);
      return {};
    };
    const Status read = table->read_records(take, [] { return Status(); });
    // The trial of the job fails if it needs a column that a later header lacks.
    return is_full_ || lacks_columns ? Status() : read;
  }

  /// Files may differ in letter case, as for features.
  void use_columns(const TableColumns& found, bool keeps_first) {
    places_.clear();
    first_header_.clear();
    std::map<std::string, std::size_t> spellings;
    for (const TableColumn& column : found.all) {
      const std::string& name = column.name;
      const bool is_kept = !is_nameless(name) || (keeps_first && places_.empty());
      places_.push_back(is_kept ? place_of(name, spellings[lower_case(name)]++) : kNone);
      if (is_kept) first_header_.emplace(name, places_.back());
    }
  }

  /// As in training, the columns that a later header adds are ignored.
  void follow_header(const TableColumns& columns) {
    auto unplaced = first_header_;
    places_.clear();
    for (const TableColumn& column : columns.all) {
      const auto known = unplaced.extract(column.name);
      const std::size_t otherwise = is_nameless(column.name) ? kNone : kIgnored;
      places_.push_back(known ? known.mapped() : otherwise);
    }
  }

  std::size_t place_of(const std::string& name, std::size_t spelling) {
    const auto [at, is_new] =
        known_.try_emplace({lower_case(name), spelling}, survey_.columns.size());
    if (is_new)
      survey_.columns.push_back({.name = name,
                                 .cells = std::vector<std::string>(survey_.rows),
                                 .lacking_file = first_boards_file_});
    own_.insert(at->second);
    return at->second;
  }

  /// Each board gets an equal share of the limits.
  bool has_enough() const {
    const std::size_t rows = survey_.rows - survey_.board_starts.back();
    const std::size_t bytes =
        text_bytes_ + survey_.rows * survey_.columns.size() * sizeof(std::string);
    return (rows >= kRowsMin && rows * survey_.columns.size() >= kCellsMax / boards_) ||
           (rows >= kRowsLeast && bytes >= kBytesMax / boards_ * survey_.board_starts.size());
  }

  void add(const Reading& reading, const CsvRecord& record) {
    ++survey_.rows;
    for (SurveyedColumn& column : survey_.columns) column.cells.emplace_back();
    for (std::size_t i = 0; i < std::min(places_.size(), record.fields.size()); ++i) {
      const std::string_view text = trimmed(record.fields[i]);
      if (places_[i] == kNone && !is_missing(text)) survey_.nameless_columns.insert(i + 1);
      // As in training, "none" is a word, and "None" a missing value.
      if (places_[i] >= kIgnored || (is_missing(text) && text != "none")) continue;
      SurveyedColumn& column = survey_.columns[places_[i]];
      column.cells.back() = first_characters(text, kCellBytesMax);
      text_bytes_ += column.cells.back().size();
      if (!column.invalid_cell && !is_utf8(text))
        column.invalid_cell = with_place(
            {reading.source.path, record.line},
            invalid_text("column " + quoted_text(column.name) + ":", text, reading.encoding()));
    }
  }

  TableSurvey& survey_;
  std::size_t boards_, text_bytes_ = 0;
  std::map<std::pair<std::string, std::size_t>, std::size_t> known_;
  std::set<std::size_t> own_;                        // the columns of this board
  std::vector<std::size_t> places_;                  // in the survey, of this file's columns
  std::map<std::string, std::size_t> first_header_;  // the same by their names
  std::string first_boards_file_;                    // "" while that board is read
  bool is_full_ = false;
};

std::optional<double> number_in(const std::string& cell, const std::string& unit,
                                NumberForms& forms) {
  if (const auto number = forms.parse(cell, 0, 0)) return number;
  const auto quantity = split_unit(cell);
  const auto factor = quantity ? unit_factor(quantity->unit, unit) : std::nullopt;
  if (!factor) return std::nullopt;
  return forms.parse(quantity->number, 0, 0).value_or(NAN) * *factor;
}

void parse_words(SurveyedColumn& column) {
  column.content = {.kind = CellKind::Words, .named_time = column.content.named_time};
  column.words.clear();
  std::map<std::string, double> numbers;
  // For each spelling, the rows and the number of its word; null if the word is empty.
  std::map<std::string_view, std::pair<std::size_t*, double>> spellings;
  for (std::size_t row = 0; row < column.cells.size(); ++row) {
    const auto [spelling, is_new] = spellings.try_emplace(column.cells[row]);
    auto& [rows, number] = spelling->second;
    if (const std::string word = is_new ? plain_word(column.cells[row]) : ""; !word.empty()) {
      rows = &column.words[word];
      number = numbers.try_emplace(word, static_cast<double>(numbers.size())).first->second;
    }
    if (rows == nullptr) continue;
    ++*rows;
    column.values[row] = number;
  }
}

/// True for a few codes such as 1A, 2A and 3, whose letter is no unit.
bool are_codes(const std::vector<std::string_view>& cells, const ColumnContent& content) {
  constexpr std::size_t kCodesMax = 32;
  const std::set<std::string_view> different(cells.begin(), cells.end());
  const auto has_unit = [](std::string_view cell) { return split_unit(cell).has_value(); };
  const auto is_bare = [](std::string_view cell) { return parse_number(cell).value_or(0) != 0; };
  const auto share = static_cast<std::ptrdiff_t>(cells.size() / 20);
  return content.kind == CellKind::Numbers && different.size() <= kCodesMax &&
         std::ranges::count_if(cells, has_unit) > share &&
         std::ranges::count_if(cells, is_bare) > share;
}

void parse_cells(SurveyedColumn& column) {
  std::vector<std::string_view> filled, judged;
  std::ranges::copy_if(column.cells, std::back_inserter(filled),
                       [](const std::string& cell) { return !cell.empty(); });
  for (std::size_t i = 0; i < filled.size(); i += filled.size() / kJudgedCells + 1)
    judged.push_back(filled[i]);
  column.content = column_content(column.name, judged, DateOrder::Unknown);
  column.values.assign(column.cells.size(), NAN);
  if (column.content.kind == CellKind::Words || are_codes(judged, column.content))
    return parse_words(column);
  NumberForms forms;
  for (const std::string_view cell : filled) forms.preview(cell, 0);
  for (std::size_t row = 0; column.has_numbers() && row < column.cells.size(); ++row) {
    const std::string& cell = column.cells[row];
    if (is_missing(cell)) continue;
    const auto number = number_in(cell, column.content.unit, forms);
    if (number && std::isfinite(*number)) column.values[row] = *number;
    if (!number) ++column.words[cell];
  }
}

/// Labels such as 0, 1, 2A and "fault" are all words. Too many numbers remain numbers, to be
/// refused as such.
void parse_labels(SurveyedColumn& column) {
  const auto is_text = [](const std::string& cell) { return !cell.empty() && !parse_number(cell); };
  if (column.content.kind != CellKind::Words && std::ranges::any_of(column.cells, is_text) &&
      !(column.has_numbers() && column.different_values() > kLabelNumbersMax))
    parse_words(column);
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

/// A code among the labels stays a class.
void find_missing_numbers(TableSurvey& survey, const SurveyedColumn* label) {
  static constexpr std::array kCodes{-9999, -6999, -999, -200, -127};
  const auto may_be_code = [](double value) { return value <= kCodes.back(); };
  std::vector<std::vector<double>> sorted;
  for (const SurveyedColumn& column : survey.columns)
    if (column.has_numbers() && &column != label && std::ranges::any_of(column.values, may_be_code))
      sorted.push_back(column.sorted_values());
  for (const int code : kCodes) {
    if (!is_missing_code(code, sorted)) continue;
    survey.missing_codes.push_back(std::to_string(code));
    for (SurveyedColumn& column : survey.columns)
      if (&column != label)
        std::ranges::replace(column.values, static_cast<double>(code), static_cast<double>(NAN));
    for (std::vector<double>& values : sorted) std::erase(values, static_cast<double>(code));
  }
}

/// Words such as "ERR" that recur among numbers. One that a category has, too, is a code only if
/// the job could not skip its lines.
void find_missing_words(TableSurvey& survey, const SurveyedColumn* label) {
  constexpr std::size_t kRecurs = 3, kCodesMax = 8;
  std::map<std::string, std::size_t> codes;
  for (const SurveyedColumn& column : survey.columns)
    for (const auto& [word, rows] : column.words)
      if (column.has_numbers() && rows >= kRecurs && !split_unit(word) &&
          word.size() <= kCategoryWordBytesMax && std::ranges::none_of(word, is_control))
        codes[word] += rows;
  for (const SurveyedColumn& column : survey.columns)
    std::erase_if(codes, [&](const auto& code) {
      return !column.has_numbers() && &column != label && column.words.contains(code.first) &&
             static_cast<double>(code.second) < kUnreadableMax * static_cast<double>(survey.rows);
    });
  if (codes.size() > kCodesMax) return;
  for (const auto& [code, rows] : codes) {
    survey.missing_codes.push_back(code);
    if (code.find_first_of("0123456789") != std::string::npos)
      survey.warnings.push_back(
          quoted_text(code) +
          " is not a number, so the job lists it in data.missing; correct such "
          "cells if they hold readings");
    for (SurveyedColumn& column : survey.columns)
      if (&column != label) column.words.erase(code);
  }
}

void keep_classes(TableSurvey& survey, const SurveyedColumn& label) {
  for (const std::string& code : survey.missing_codes) {
    if (std::ranges::count(label.cells, code, plain_word) == 0) continue;
    survey.kept_classes.push_back(code);
    survey.warnings.push_back(quoted_text(code) +
                              " is read as a class in the label column, but as a missing value in "
                              "other columns; if it is not a class, remove it from data.classes");
  }
}

}  // namespace table_survey_detail

std::vector<double> SurveyedColumn::known_values() const {
  std::vector<double> known = values;
  std::erase_if(known, [](double value) { return std::isnan(value); });
  return known;
}

std::vector<double> SurveyedColumn::sorted_values() const {
  std::vector<double> sorted = known_values();
  std::ranges::sort(sorted);
  return sorted;
}

std::size_t SurveyedColumn::different_values() const {
  std::unordered_set<double> different;
  for (const double value : values)
    if (!std::isnan(value)) different.insert(value);
  return different.size();
}

std::size_t SurveyedColumn::most_equal_values() const {
  const std::vector<double> sorted = sorted_values();
  std::size_t most = 0;
  for (auto at = sorted.begin(); at != sorted.end();) {
    const auto next = std::upper_bound(at, sorted.end(), *at);
    most = std::max(most, static_cast<std::size_t>(next - at));
    at = next;
  }
  return most;
}

std::vector<std::string> TableSurvey::names() const {
  std::vector<std::string> all;
  all.reserve(columns.size());
  for (const SurveyedColumn& column : columns) all.push_back(column.name);
  return all;
}

std::vector<std::string> names_ending_with(const std::vector<std::string>& names,
                                           const std::string& text) {
  const std::string lower = lower_case(text);
  std::vector<std::string> found;
  std::ranges::copy_if(names, std::back_inserter(found), [&](const std::string& name) {
    return !text.empty() &&
           (lower_case(name).ends_with("." + lower) || lower_case(name).ends_with("/" + lower));
  });
  return found;
}

std::optional<std::size_t> find_name(const std::vector<std::string>& names,
                                     const std::string& text) {
  if (text.empty()) return std::nullopt;
  auto at = std::ranges::find(names, text);
  if (at == names.end()) at = std::ranges::find(names, lower_case(text), lower_case);
  if (at == names.end())
    if (const auto ending = names_ending_with(names, text); ending.size() == 1)
      at = std::ranges::find(names, ending.front());
  if (at == names.end()) return std::nullopt;
  return static_cast<std::size_t>(at - names.begin());
}

Result<TableSurvey> survey_tables(std::span<const Sources> boards, const DataSpec& spec,
                                  const std::string& label, const Cells& named,
                                  const DataFiles& files) {
  using namespace table_survey_detail;
  TableSurvey survey;
  survey.table = spec.table;
  survey.series = spec.series;
  survey.missing_codes = spec.missing_codes;
  Reading reading{spec, files, {.named_columns = named}};
  Collector collector(survey, boards.size());
  for (const Sources& board : boards) {
    reading.sources_count = board.files.size();
    if (auto added = collector.add_board(reading, board); !added) return added.error();
    if (survey.rows == survey.board_starts.back())
      return Error{
          ErrorKind::Mismatch,
          board.files.at(0).path + ": there are no rows below the header; give a table with data"};
  }
  for (SurveyedColumn& column : survey.columns) parse_cells(column);
  const auto place = find_name(survey.names(), label);
  SurveyedColumn* labels = place ? &survey.columns[*place] : nullptr;
  if (labels != nullptr) parse_labels(*labels);
  find_missing_numbers(survey, labels);
  find_missing_words(survey, labels);
  std::set<std::string> codes;
  std::erase_if(survey.missing_codes,
                [&](const std::string& code) { return !codes.insert(code).second; });
  if (labels != nullptr) keep_classes(survey, *labels);
  return survey;
}

}  // namespace signet

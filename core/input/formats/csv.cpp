#include "core/input/formats/csv.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/features/outliers.hpp"
#include "core/input/features/windows.hpp"
#include "core/input/left_out.hpp"
#include "core/input/row_collector.hpp"
#include "core/input/table/csv_columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/label_words.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

/// The shortest form of a number: "1" for "1.0", "1,0" and "+1". Words are not changed.
std::string plain_label(std::string_view text) {
  const auto number = parse_number(text);
  const bool whole = number && std::abs(*number) < 1e15 && std::trunc(*number) == *number;
  return whole ? std::to_string(static_cast<std::int64_t>(*number)) : std::string(text);
}

/// Converts the labels of a file to numbers of classes.
class CsvLabels {
 public:
  CsvLabels(const DataSpec& spec, const CodePage* page) : spec_(spec), page_(page) {
    for (const std::string& name : spec.class_names) add(name);
  }

  /// None if the job has no such class.
  std::optional<std::int32_t> number_of(std::string_view text) {
    if (spec_.class_names.empty() && !spec_.gathers_classes) {
      const auto number = parse_number(text);
      const auto largest = static_cast<double>(largest_label(spec_.classes));
      if (!number || !(*number >= 0 && *number <= largest) || std::trunc(*number) != *number)
        return std::nullopt;
      return static_cast<std::int32_t>(*number);
    }
    std::string name = plain_label(to_utf8(text, page_));
    if (const auto found = numbers_.find(name); found != numbers_.end()) return found->second;
    if (!spec_.gathers_classes) return std::nullopt;
    return add(std::move(name));
  }

  /// Sorts the collected names in the order that all agents use, and renumbers `labels`.
  std::vector<std::string> sort_gathered(std::vector<std::int32_t>& labels) {
    std::vector<std::string> sorted = names_;
    sort_classes(sorted);
    std::unordered_map<std::string_view, std::int32_t> places;
    for (const std::string& name : sorted)
      places.emplace(name, static_cast<std::int32_t>(places.size()));
    for (std::int32_t& label : labels)
      if (label >= 0) label = places[names_[static_cast<std::size_t>(label)]];
    return sorted;
  }

 private:
  std::int32_t add(std::string name) {
    const auto number = static_cast<std::int32_t>(names_.size());
    numbers_.emplace(plain_label(name), number);
    names_.push_back(std::move(name));
    return number;
  }

  const DataSpec& spec_;
  const CodePage* page_;
  std::vector<std::string> names_;
  std::unordered_map<std::string, std::int32_t> numbers_;
};

/// Converts the records of a table to columns of numbers.
class CsvTable {
 public:
  CsvTable(const DataSpec& spec, const OpenTable& open, const std::string& file, CsvColumns columns,
           const DataStorage& storage, SeriesReader& series)
      : spec_(spec),
        open_(open),
        file_(file),
        series_(series),
        columns_(std::move(columns)),
        missing_(spec.missing_codes),
        labels_of_(spec, columns_.page),
        width_(columns_.features.size()),
        features_(width_, storage) {}

  void reserve(std::size_t records) {
    features_.prepare(records);
    if (spec_.classes > 0) labels_.reserve(records);
    targets_.reserve(records * spec_.target_columns.size());
  }

  /// Adds a sample, unless the line has no values. Fails like parse_csv(); the line then has no
  /// effect.
  Status add(const CsvRecord& record) {
    if (std::ranges::all_of(record.fields, [](auto field) { return field.empty(); })) return {};
    auto added = fits(record) ? Status() : wrong_width(record);
    std::vector<float>& values = features_.tail();
    const std::size_t before = values.size();
    values.resize(before + width_, std::numeric_limits<float>::quiet_NaN());
    targets_.resize((samples_ + 1) * spec_.target_columns.size());
    const std::size_t fields = std::min(record.fields.size(), columns_.roles.size());
    for (std::size_t i = 0; added && i < fields; ++i) added = add_field(record, i);
    if (added) added = add_place(record);
    if (added) {
      ++samples_;
      if (auto flushed = features_.flush(); !flushed) failure_ = flushed;
      return added;
    }
    values.resize(before);
    targets_.resize(samples_ * spec_.target_columns.size());
    labels_.resize(std::min(labels_.size(), samples_));
    if (!repeats_header(record)) add_gap();
    return added;
  }

  /// An unreadable line is a row without values in a series, so that the distances of other rows do
  /// not change. Its group is unknown.
  void add_gap() {
    if (!spec_.series.windows() || columns_.group || samples_ == 0) return;
    ++samples_;
    ++gaps_;
    std::vector<float>& values = features_.tail();
    values.resize(values.size() + width_, std::numeric_limits<float>::quiet_NaN());
    targets_.resize(samples_ * spec_.target_columns.size(),
                    std::numeric_limits<float>::quiet_NaN());
    if (spec_.classes > 0) labels_.push_back(-1);
    places_.push_back({});
  }

  /// True for a repetition of the header, which loggers write when they start, and which joined
  /// files contain.
  bool repeats_header(const CsvRecord& record) const {
    return std::ranges::equal(record.fields, columns_.header);
  }

  /// Error of the file for the features.
  const Status& failure() const { return failure_; }
  bool has_commas() const { return has_commas_; }
  const CsvColumns& columns() const { return columns_; }

  std::vector<RowPlace> places() { return std::move(places_); }

  Result<Dataset> finish(LeftOut left_out) && {
    const std::size_t shape[] = {samples_, width_};
    auto sample = sample_shape_for(file_, shape, row_shape(spec_));
    if (!sample) {
      Error error = sample.error();
      if (samples_ > 0) error.message += "; feature columns are " + names_text(columns_.features);
      if (samples_ > 0 && spec_.series.windows())
        error.message += "; model.input is the features of one row by data.window.rows";
      return error;
    }
    if (auto error = stray_texts(left_out)) return *std::move(error);
    if (auto error = unknown_class()) return *std::move(error);
    DataNotes notes;
    notes.classes = spec_.class_names;
    notes.classes_gathered = spec_.gathers_classes;
    if (spec_.gathers_classes) notes.classes = labels_of_.sort_gathered(labels_);
    notes.label = spec_.classes > 0 ? spec_.label_column : "";
    notes.targets = spec_.target_columns;
    for (std::size_t i = 0; i < columns_.roles.size(); ++i)
      if (columns_.roles[i].role == CsvRole::Unused && i != columns_.group)
        notes.unused.push_back(columns_.roles[i].name);
    notes.lines = samples_ - gaps_ + left_out.count;
    notes.lines_left_out = left_out.count;
    notes.causes = std::move(left_out.causes);
    notes.remarks = std::move(columns_.remarks);
    if (spec_.outliers == OutlierRule::Replace) {
      const auto pass = [this](const auto& visit) { return features_.pass(visit); };
      if (auto done = replace_outliers(pass, columns_.features, notes.remarks); !done)
        return done.error();
      replace_outliers(targets_, spec_.target_columns, notes.remarks);
    }
    notes.columns = std::move(columns_.features);
    auto features = std::move(features_).finish();
    if (!features) return features.error();
    return Dataset(*std::move(sample), *std::move(features), std::move(labels_),
                   std::move(targets_), std::move(notes));
  }

 private:
  /// Lines may omit empty columns at the end, or have additional ones.
  bool fits(const CsvRecord& record) const {
    const std::size_t fields = record.fields.size(), roles = columns_.roles.size();
    for (std::size_t i = roles; i < fields; ++i)
      if (!record.fields[i].empty()) return false;
    for (std::size_t i = fields; i < roles; ++i)
      if (columns_.roles[i].role != CsvRole::Nameless) return false;
    return true;
  }

  Error wrong_width(const CsvRecord& record) const {
    return {ErrorKind::Malformed, file_ + ":" + std::to_string(record.line) + ": " +
                                      std::to_string(record.fields.size()) +
                                      " columns, the header has " +
                                      std::to_string(columns_.roles.size()) +
                                      "; correct the line, and quote fields that hold the "
                                      "separator"};
  }

  /// Distance from the end of the values to a slot of the current sample.
  std::ptrdiff_t offset_of(std::size_t slot) const {
    return static_cast<std::ptrdiff_t>(width_ - slot);
  }

  Status add_field(const CsvRecord& record, std::size_t i) {
    const CsvColumn& column = columns_.roles[i];
    switch (column.role) {
      case CsvRole::Unused: return {};
      case CsvRole::Feature:
        return add_value(record, i, *(features_.tail().end() - offset_of(column.slot)));
      case CsvRole::Label: return add_label(record, i);
      case CsvRole::Target: {
        float& target = targets_[samples_ * spec_.target_columns.size() + column.slot];
        if (auto added = add_value(record, i, target); !added) return added;
        return std::isnan(target) ? Status(no_value(record, i, "target")) : Status();
      }
      case CsvRole::Nameless:
        if (!record.fields[i].empty() && ++strays_ == 1) first_stray_ = i;
        return {};
    }
    return {};
  }

  /// Reads the time and the group of a row.
  Status add_place(const CsvRecord& record) {
    if (columns_.times.empty() && !spec_.series.windows()) return {};
    const auto time = time_in(record.fields, columns_.times, spec_.series.dates);
    std::array<float, 8> values{};
    if (auto filled = fill_time_features(spec_.series, time, values.data()); !filled)
      return fail(ErrorKind::Malformed, record, columns_.times[0],
                  quoted_text(record.fields[columns_.times[0]]) + ": " + filled.error().message);
    for (std::size_t i = 0; i < columns_.time_slots.size(); ++i)
      *(features_.tail().end() - offset_of(columns_.time_slots[i])) = values[i];
    if (!spec_.series.windows()) return {};
    places_.push_back(series_.next(columns_.group ? record.fields[*columns_.group] : "", time));
    places_.back().line = static_cast<std::uint32_t>(record.line);
    return {};
  }

  Error no_value(const CsvRecord& record, std::size_t i, const char* what) const {
    return fail(ErrorKind::Malformed, record, i,
                std::string("the ") + what + " is missing (" + quoted_text(record.fields[i]) +
                    "); fill it in or leave the line out");
  }

  Status add_label(const CsvRecord& record, std::size_t i) {
    const std::string_view text = record.fields[i];
    const auto label = labels_of_.number_of(text);
    if (label && !missing_.has(text)) {
      labels_.push_back(*label);
      return {};
    }
    if (is_missing(text) || missing_.has(text)) return no_value(record, i, "label");
    Error error = wrong_label(record, i);
    Unknown& unknown = unknown_[std::string(text.substr(0, 64))];
    if (++unknown.lines == 1) unknown.error = error;
    return error;
  }

  Error wrong_label(const CsvRecord& record, std::size_t i) {
    const std::string text = quoted_text(record.fields[i]);
    if (!spec_.class_names.empty())
      return fail(ErrorKind::Mismatch, record, i,
                  "the label " + text + " is none of the job's classes " +
                      names_text(spec_.class_names) + "; correct it, or data.classes in the job");
    const std::string range = "0 to " + std::to_string(largest_label(spec_.classes));
    const auto number = parse_number(record.fields[i]);
    // Words cannot be numbered here, because each agent would number them differently.
    if (!number || std::trunc(*number) != *number || !(std::abs(*number) < 1e15)) {
      if (words_.empty()) words_ = label_words(open_, file_, columns_.header_line, i);
      return fail(ErrorKind::Malformed, record, i,
                  "the label " + text +
                      " is not a whole number; name the classes in the job, so that they are "
                      "numbered alike on every board, as in classes = " +
                      words_ + ", or number them " + range + " here");
    }
    return fail(ErrorKind::Mismatch, record, i,
                "label " + std::to_string(samples_) + " is " +
                    std::to_string(static_cast<std::int64_t>(*number)) + ", allowed are " + range +
                    "; number the classes from 0, or correct the job's number of classes");
  }

  Status add_value(const CsvRecord& record, std::size_t i, float& value) {
    const std::string_view text = record.fields[i];
    value = std::numeric_limits<float>::quiet_NaN();
    const auto number = parse_number(text);
    if (!number) {
      if (is_missing(text) || missing_.has(text)) return {};
      return fail(ErrorKind::Malformed, record, i,
                  quoted_text(text) + " is not a number; correct it, or " + std::string(kIgnoreIt));
    }
    has_commas_ = has_commas_ || text.find(',') != std::string_view::npos;
    if (std::isnan(*number) || missing_.has(*number)) return {};
    if (!(std::abs(*number) <= std::numeric_limits<float>::max()))
      return fail(ErrorKind::Malformed, record, i,
                  quoted_text(text) +
                      " is not finite as a 32-bit float; correct it, or leave it "
                      "empty where the value is missing");
    value = static_cast<float>(*number);
    return {};
  }

  Error fail(ErrorKind kind, const CsvRecord& record, std::size_t i,
             const std::string& what) const {
    return {kind, file_ + ":" + std::to_string(record.line) + ": column " + std::to_string(i + 1) +
                      " (" + quoted_text(columns_.roles[i].name) + "): " + what};
  }

  /// Texts without a column name are allowed beside a table, but a column of values needs a name.
  std::optional<Error> stray_texts(const LeftOut& left_out) const {
    const auto lines = static_cast<double>(samples_ + left_out.count);
    if (static_cast<double>(strays_) <= spec_.unreadable_max * lines) return std::nullopt;
    return Error{ErrorKind::Malformed, file_ + ":" + std::to_string(columns_.header_line) +
                                           ": column " + std::to_string(first_stray_ + 1) +
                                           " has no name; name it, or remove it"};
  }

  /// A repeated unknown label is a class that the job lacks, not an error of one line.
  std::optional<Error> unknown_class() const {
    constexpr std::size_t slips_max = 2;
    for (const auto& [label, unknown] : unknown_)
      if (unknown.lines > slips_max) return unknown.error;
    return std::nullopt;
  }

  struct Unknown {
    std::size_t lines = 0;
    Error error;
  };

  const DataSpec& spec_;
  const OpenTable& open_;
  const std::string& file_;
  SeriesReader& series_;
  CsvColumns columns_;
  MissingCodes missing_;
  CsvLabels labels_of_;
  std::string words_;  // see label_words(); "" until it is needed
  std::size_t width_, samples_ = 0, gaps_ = 0;
  std::vector<RowPlace> places_;
  RowCollector<float> features_;
  Status failure_;
  std::vector<std::int32_t> labels_;
  std::vector<float> targets_;
  bool has_commas_ = false;
  std::size_t strays_ = 0, first_stray_ = 0;
  std::map<std::string, Unknown> unknown_;
};

/// Length of a table, for estimates of its records without parsing it.
struct TableLength {
  std::size_t line_feeds = 0, returns = 0;
  std::uint64_t bytes = 0;

  void add(std::string_view text) {
    line_feeds += static_cast<std::size_t>(std::ranges::count(text, '\n'));
    returns += static_cast<std::size_t>(std::ranges::count(text, '\r'));
    bytes += text.size();
  }

  /// Upper limit for the complete records. A record has at least one line, and a separator or line
  /// break for each field.
  std::size_t records(std::size_t columns) const {
    return static_cast<std::size_t>(std::min<std::uint64_t>(lines(), bytes / columns + 1));
  }
  std::size_t lines() const { return std::max(line_feeds, returns); }
};

Result<TableLength> length_of(const OpenTable& open) {
  TableLength length;
  auto table = open();
  if (!table) return table.error();
  length.add((*table)->text());
  while (!(*table)->complete()) {
    if (auto done = (*table)->read_more((*table)->text().size(), 1); !done) return done.error();
    length.add((*table)->text());
  }
  return length;
}

/// A comma in a number can be a decimal or a thousands separator; all numbers of a table must
/// agree.
Status check_commas(const OpenTable& open, const std::string& file, const CsvColumns& columns) {
  auto table = open();
  if (!table) return table.error();
  CsvRecords records(**table, file);
  NumberForms forms(records.separator());
  CsvRecord record;
  while (true) {
    const auto more = records.next(record);
    if (more && !*more) break;
    if (!more || record.line <= columns.header_line) continue;
    for (std::size_t i = 0; i < std::min(record.fields.size(), columns.roles.size()); ++i) {
      const CsvRole role = columns.roles[i].role;
      if (role == CsvRole::Feature || role == CsvRole::Target)
        forms.add(record.fields[i], record.line);
    }
  }
  if (const auto ambiguity = forms.ambiguity())
    return Error{ErrorKind::Malformed, file + ", " + *ambiguity};
  return records.status();
}

/// Reserves memory for the estimated number of samples.
void reserve_for(const TableText& text, std::size_t columns, CsvTable& table) {
  TableLength length;
  length.add(text.text());
  const auto parts = static_cast<double>(text.expected()) /
                     static_cast<double>(std::max<std::uint64_t>(1, length.bytes));
  const auto records = static_cast<double>(length.records(columns));
  table.reserve(text.complete() ? length.records(columns) + 1
                                : static_cast<std::size_t>(records * parts * 1.02));
}

OpenTable table_of(ByteView bytes) {
  return [bytes] { return Result(std::make_unique<TableText>(bytes)); };
}

/// Adds the records of a table one by one.
class CsvFill {
 public:
  CsvFill(const DataSpec& spec, const OpenTable& open, CsvTable& table)
      : spec_(spec), open_(open), table_(table) {}

  Status fill(CsvRecords& records) {
    CsvRecord record;
    while (table_.failure()) {
      const auto more = records.next(record);
      if (more && !*more) return records.status();
      if (record.line <= table_.columns().header_line) continue;
      const Status added = more ? table_.add(record) : Status(more.error());
      if (added || (more && table_.repeats_header(record))) continue;
      if (!more) table_.add_gap();
      if (auto left = leave_out(added.error()); !left) return left;
    }
    return table_.failure();
  }

  LeftOut take() && { return left_out_ ? *std::move(left_out_) : LeftOut(0, 0, ""); }

 private:
  /// Counts the lines of the table only after the first unreadable record, as this reads it again.
  Status leave_out(Error cause) {
    if (!left_out_) {
      const auto length = length_of(open_);
      if (!length) return length.error();
      const std::size_t lines =
          std::min(length->lines(), length->records(table_.columns().roles.size()));
      left_out_.emplace(spec_.unreadable_max, lines, "about " + std::to_string(lines) + " lines");
    }
    if (auto error = left_out_->add(std::move(cause))) return *std::move(error);
    return {};
  }

  const DataSpec& spec_;
  const OpenTable& open_;
  CsvTable& table_;
  std::optional<LeftOut> left_out_;
};

}  // namespace

Result<Dataset> parse_csv(const DataSpec& spec, const OpenTable& open, const std::string& file,
                          const DataStorage& storage) {
  SeriesReader series;
  auto table = parse_csv_rows(spec, open, file, storage, series);
  if (!table) return table.error();
  return into_windows(spec, std::move(table->rows),
                      {std::move(table->places), series.longest_s(spec.series)}, file);
}

Result<Dataset> parse_csv(const DataSpec& spec, ByteView bytes, const std::string& file) {
  const DataStorage all;
  return parse_csv(spec, table_of(bytes), file, all);
}

Result<CsvRows> parse_csv_rows(const DataSpec& spec, ByteView bytes, const std::string& file,
                               SeriesReader& series) {
  const DataStorage all;
  return parse_csv_rows(spec, table_of(bytes), file, all, series);
}

Result<CsvRows> parse_csv_rows(const DataSpec& spec, const OpenTable& open, const std::string& file,
                               const DataStorage& storage, SeriesReader& series) {
  auto text = open();
  if (!text) return text.error();
  auto columns = find_columns(spec, (*text)->text(), file);
  if (!columns) return columns.error();
  if ((*text)->was_utf16()) columns->remarks.emplace_back("the text is UTF-16");
  const std::size_t width = columns->roles.size();
  CsvTable table(spec, open, file, *std::move(columns), storage, series);
  reserve_for(**text, width, table);
  CsvFill fill(spec, open, table);
  CsvRecords records(**text, file);
  if (auto done = fill.fill(records); !done) return done.error();
  if (table.has_commas())
    if (auto clear = check_commas(open, file, table.columns()); !clear) return clear.error();
  std::vector<std::string> times;
  for (const std::size_t column : table.columns().times)
    times.push_back(table.columns().roles[column].name);
  auto places = table.places();
  auto rows = std::move(table).finish(std::move(fill).take());
  if (!rows) return rows.error();
  return CsvRows{std::move(*rows), std::move(places), std::move(times)};
}

}  // namespace signet

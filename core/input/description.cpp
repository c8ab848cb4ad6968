#include "core/input/description.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/input/table/columns.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/table.hpp"

namespace signet {
namespace {

constexpr std::size_t kRowsMax = 24, kWordsMax = 12, kNameMax = 64;

/// Name, role, values, missing values.
using TextRow = std::vector<std::string>;

std::string short_name(const std::string& name) {
  std::string shown = printable(name);
  if (text_width(shown) <= kNameMax) return shown;
  return std::string(first_characters(shown, kNameMax)) + "...";
}

std::vector<std::string> aligned(std::vector<TextRow> rows) {
  if (rows.size() > kRowsMax) {
    const std::size_t more = rows.size() - kRowsMax;
    rows.resize(kRowsMax);
    rows.push_back({"... " + std::to_string(more) + " more"});
  }
  return table_lines(rows);
}

std::string range_text(const ValueRange& range, std::size_t rows) {
  if (range.missing == rows) return "no value";
  return value_text(range.low) + " to " + value_text(range.high);
}

std::string gaps_text(std::size_t missing) {
  return missing == 0 ? "" : std::to_string(missing) + " missing";
}

/// "off 7, on 7, ... (13 in all)".
std::string counts_text(const std::vector<std::pair<std::string, std::size_t>>& counts) {
  std::string text;
  for (std::size_t i = 0; i < std::min(counts.size(), kWordsMax); ++i)
    text +=
        (i == 0 ? "" : ", ") + short_name(counts[i].first) + " " + std::to_string(counts[i].second);
  if (counts.size() > kWordsMax) text += ", ... (" + std::to_string(counts.size()) + " in all)";
  return text;
}

TextRow label_row(const Dataset& data) {
  const DataNotes& notes = data.notes();
  std::map<std::int32_t, std::size_t> counts;
  for (const std::int32_t label : data.labels()) ++counts[label];
  // Classes without samples are listed if the names of all classes are known.
  for (std::size_t i = 0; i < notes.classes.size(); ++i) counts[static_cast<std::int32_t>(i)] += 0;
  std::vector<std::pair<std::string, std::size_t>> named;
  for (const auto& [label, count] : counts) {
    const auto number = static_cast<std::size_t>(label);
    named.emplace_back(
        number < notes.classes.size() ? notes.classes[number] : std::to_string(label), count);
  }
  return {notes.label.empty() ? "(labels)" : short_name(notes.label), "label", counts_text(named),
          ""};
}

std::vector<TextRow> feature_rows(const Dataset& data, const DataSpec& of_job) {
  auto ranges = data.feature_ranges();
  const DataNotes& notes = data.notes();
  DataSpec spec;
  spec.series.derive = data.derive();
  const std::vector<std::string> columns = source_columns(spec, notes.columns);
  for (const std::size_t i : logarithm_places(of_job.table, columns))
    for (double* end : {&ranges[i].low, &ranges[i].high})
      *end = double{signed_exp(static_cast<float>(*end))};
  const std::size_t lines =
      data.window_rows() == nullptr ? data.size() : data.window_rows()->size();
  std::vector<TextRow> rows;
  if (!notes.columns.empty()) {
    for (std::size_t i = 0; i < std::min(columns.size(), ranges.size()); ++i)
      rows.push_back(
          {short_name(columns[i]), "feature",
           has_no_level(of_job, columns[i]) ? "only its changes" : range_text(ranges[i], lines),
           gaps_text(ranges[i].missing)});
    return rows;
  }
  ValueRange all = ranges[0];
  for (const ValueRange& range : ranges) {
    all.low = std::min(all.low, range.low);
    all.high = std::max(all.high, range.high);
    all.missing += &range == ranges.data() ? 0 : range.missing;
  }
  rows.push_back({shape_text(data.sample_shape()) + " values", "features",
                  range_text(all, lines * ranges.size()), gaps_text(all.missing)});
  return rows;
}

/// The contents of a column, independent of its role.
struct Content {
  ValueRange range;
  std::size_t numbers = 0, times = 0, lines = 0;
  std::map<std::string, std::size_t, std::less<>> words;

  void add(std::string_view text, NumberForms& forms, std::size_t column) {
    constexpr std::size_t words_max = 1000;  // limit, because texts such as remarks may all differ
    ++lines;
    auto number = forms.parse(text, 0, column);
    if (const auto quantity = number ? std::nullopt : split_unit(text))
      number = forms.parse(quantity->number, 0, column);
    if (number && *number == *number) {
      range.low = numbers == 0 ? *number : std::min(range.low, *number);
      range.high = numbers == 0 ? *number : std::max(range.high, *number);
      ++numbers;
    } else if (is_missing(text)) {
      ++range.missing;
    } else if (const auto known = words.find(text); known != words.end()) {
      known->second += words.size() < words_max ? 1 : 0;
    } else if (is_value(text)) {
      ++times;
    } else if (words.size() < words_max) {
      ++words[std::string(first_characters(text, 64))];
    }
  }

  TextRow row(const std::string& name) const {
    std::vector<std::pair<std::string, std::size_t>> counts(words.begin(), words.end());
    const std::string gaps = gaps_text(range.missing);
    if (name.empty()) return {"(no name)", "left out", "", ""};
    if (times > numbers && times > words.size())
      return {short_name(name), "times", "left out", gaps};
    if (numbers == 0 && !words.empty())
      return {short_name(name), "words", counts_text(counts), gaps};
    std::string values = range_text(range, lines);
    if (!words.empty()) values += "; words: " + counts_text(counts);
    return {short_name(name), "numbers", values, gaps};
  }
};

}  // namespace

std::vector<std::string> describe(const Dataset& data, const DataSpec& spec) {
  const DataNotes& notes = data.notes();
  std::vector<TextRow> rows = feature_rows(data, spec);
  if (!data.labels().empty()) rows.insert(rows.begin(), label_row(data));
  auto targets = data.target_ranges();
  // A curve is described by its last step.
  if (data.derive() == Derive::Changes && !targets.empty())
    targets.erase(targets.begin(), targets.end() - std::ssize(notes.targets));
  const std::string change = data.derive() == Derive::Changes ? "changes by " : "";
  for (std::size_t i = targets.size(); i-- > 0;)
    rows.insert(rows.begin(), {i < notes.targets.size() ? short_name(notes.targets[i]) : "(target)",
                               "target", change + range_text(targets[i], data.size()), ""});
  std::vector<std::string> lines = aligned(std::move(rows));
  if (data.derive() != Derive::None && !notes.columns.empty())
    lines.push_back("derived from the features: " + counted(notes.columns.size(), "input"));
  std::string unused;
  for (const std::string& name : notes.unused)
    unused += (unused.empty() ? "" : ", ") + (name.empty() ? "(no name)" : short_name(name));
  if (!unused.empty()) lines.push_back("columns left out: " + unused);
  if (!notes.series.empty()) lines.push_back(notes.series);
  return lines;
}

std::vector<std::string> reservations(const DataNotes& notes) {
  std::vector<std::string> lines;
  if (notes.lines_left_out > 0) {
    lines.push_back(
        std::to_string(notes.lines_left_out) + " of " + std::to_string(notes.lines) + " " +
        notes.items + " cannot be used and are left out" +
        (notes.lines_left_out > notes.causes.size() ? "; the first problems are:" : ":"));
    lines.insert(lines.end(), notes.causes.begin(), notes.causes.end());
  }
  lines.insert(lines.end(), notes.remarks.begin(), notes.remarks.end());
  return lines;
}

Result<TablesSummary> describe_tables(const Sources& sources, const DataFiles& files,
                                      std::int64_t interval_ms) {
  DataSpec spec;
  spec.table.interval_ms = interval_ms;
  Reading reading{spec, files, {.several = sources.files.size() > 1}};
  std::map<std::string, Content> contents;
  Cells names;
  std::size_t broken = 0;
  for (const Source& source : sources.files) {
    auto bytes = ByteStream::open(source.path, files);
    if (!bytes) return bytes.error();
    reading.source = source;
    const auto table = open_table(reading, *bytes);
    const auto start = table->read_start();
    if (start && start->header.empty()) continue;
    const auto columns = start ? find_columns(reading, *start) : start.error();
    if (!columns) return columns.error();
    std::vector<Content*> own;
    for (const TableColumn& column : columns->all) {
      if (!contents.contains(column.name)) names.push_back(column.name);
      own.push_back(&contents[column.name]);
    }
    NumberForms forms(*start);
    const auto add = [&](const CsvRecord& record) {
      const bool fits = record.fields.size() >= own.size() &&
                        (record.fields.size() == own.size() || record.fields.back().empty());
      broken += fits ? 0 : 1;
      for (std::size_t i = 0; fits && i < own.size(); ++i) own[i]->add(record.fields[i], forms, i);
      return Status();
    };
    if (auto read = table->read_records(add, [] { return Status(); }); !read) return read.error();
  }
  std::vector<TextRow> rows;
  std::vector<std::string> word_columns;
  bool is_wordy = false;
  for (const std::string& name : names) {
    const Content& content = contents[name];
    rows.push_back(content.row(name));
    if (rows.back()[1] != "words") continue;
    word_columns.push_back(name);
    is_wordy = is_wordy || 2 * (content.range.missing + content.times) < content.lines;
  }
  std::vector<std::string> lines = aligned(std::move(rows));
  if (broken > 0)
    lines.push_back(std::to_string(broken) + (broken == 1 ? " line has" : " lines have") +
                    " a different number of columns than the header");
  return TablesSummary{std::move(lines), std::move(names), std::move(word_columns), is_wordy};
}

}  // namespace signet

#include "core/input/table/time_joiner.hpp"

#include <algorithm>

#include <fnmatch.h>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

bool TimeJoiner::has_milliseconds(const auto& fields, std::size_t column) const {
  if (fields.size() != width_ + 1) return false;
  std::string both = std::string(fields[column]).append(",").append(fields[column + 1]);
  if (both.ends_with(']')) both.pop_back();
  return ::fnmatch("*:[0-5][0-9]:[0-6][0-9],[0-9][0-9][0-9]", both.c_str(), 0) == 0;
}

void TimeJoiner::find_milliseconds(Reading& reading, const TableStart& start) {
  for (std::size_t i = 0; i < width_ && !seconds_ && start.separator == ','; ++i) {
    const auto count = std::ranges::count_if(start.below, [&](const TableLine& line) {
      return has_milliseconds(line.cells, i) && !line.cells.back().empty();
    });
    if (10 * count <= 9 * std::ssize(start.below)) continue;
    seconds_ = i;
    reading.remark(
        "the three digits after each time have no name in the header, and are read as its "
        "milliseconds");
  }
}

std::vector<std::size_t> TimeJoiner::places_in(Cells header) const {
  Cells wanted;
  for (const TimePattern::Part& part : pattern_.parts) wanted.push_back(part.column);
  header = column_names(header, wanted);
  std::vector<std::size_t> places;
  for (const std::string& name : wanted)
    if (const auto at = std::ranges::find(header, name); at != header.end())
      places.push_back(static_cast<std::size_t>(at - header.begin()));
  return places;
}

Status TimeJoiner::begin(Reading& reading, TableStart& start) {
  files_ = &reading.files;
  width_ = start.header.size();
  find_milliseconds(reading, start);
  pattern_ = TimePattern::parse(reading.spec.table.time_from).value_or(TimePattern());
  if (!pattern_.parts.empty()) places_ = places_in(start.header);
  if (places_.empty() && !seconds_) return {};
  if (const std::string& wanted = reading.spec.table.time_from;
      !places_.empty() && places_.size() < pattern_.parts.size())
    return lacking_column(
        wanted,
        error_in(start.place(), ErrorKind::Mismatch,
                 "the header lacks a column of data.time_from = " + quoted_text(wanted),
                 "the columns are " + names_text(start.header) + ": correct the job or the header",
                 Cause::ColumnNotInHeader));
  for (std::size_t i = 1; i < places_.size(); ++i) start.header[places_[i]].clear();
  TimeJoiner preview = *this;
  for (TableLine& line : start.below) {
    std::vector<std::string_view> fields(line.cells.begin(), line.cells.end());
    preview.join(fields);
    line.cells = Cells(fields.begin(), fields.end());
  }
  return {};
}

void TimeJoiner::join(std::vector<std::string_view>& fields) {
  if (seconds_ && has_milliseconds(fields, *seconds_)) {
    const auto time = fields.begin() + static_cast<std::ptrdiff_t>(*seconds_);
    *time = exact_.assign(*time).append(".").append(time[1]);
    fields.erase(time + 1);
  }
  if (places_.empty() || fields.size() <= std::ranges::max(places_)) return;
  if (std::ranges::any_of(fields, is_value)) {
    std::vector<std::string_view> cells;
    cells.reserve(places_.size());
    for (const std::size_t place : places_) cells.push_back(fields[place]);
    fields[places_[0]] = joined_ = pattern_.fill(cells);
  } else {  // A second header may move the columns.
    Cells header(fields.begin(), fields.end());
    rename_columns(*files_, header);
    if (const auto moved = places_in(header); moved.size() == places_.size()) places_ = moved;
  }
  for (std::size_t i = 1; i < places_.size(); ++i) fields[places_[i]] = "";
}

}  // namespace signet

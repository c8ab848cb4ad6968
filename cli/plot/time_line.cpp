#include "cli/plot/time_line.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "cli/plot/logs.hpp"
#include "cli/plot/panel.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet::plot {
namespace {

constexpr std::size_t kStripsMax = 60, kSlicesMax = 2048, kColumnsShown = 3;
constexpr double kNameWidth = 120, kRangeWidth = 52, kReadingHeight = 30, kEventHeight = 13;

constexpr Style kReadings{"readings", kBlue, Mark::Area, 0.75};
constexpr Style kFoundEvent{"found", kPurple, Mark::Area}, kMissedEvent{"missed", kRed, Mark::Area};
constexpr Style kTrueAlarm{"true-alarm", kPurple, Mark::Area};
constexpr Style kFalseAlarm{"false-alarm", kOrange, Mark::Area};
constexpr Style kOtherAlarm{"other-alarm", kInk, Mark::Area, 0.55};
constexpr Style kNoAnswer{"no-answer", kInk, Mark::Area, 0.15};

/// The axis has the log's own clock.
double clock_of(const WrittenTime& time) {
  return static_cast<double>(log_time(time).clock_ms);
}

Box take_lane(Page& page, double height) {
  const Box row = page.take(height + 2);
  return {row.left + kNameWidth, row.top, row.width - kNameWidth - kRangeWidth, height};
}

Box named_lane(Page& page, double height, const std::string& name) {
  const Box lane = take_lane(page, height);
  page.text({lane.left - 8, lane.top + height / 2}, name,
            {.name = "lane", .anchor = "end", .size = 11, .width_max = kNameWidth - 8});
  return lane;
}

void draw_dates(Page& page, const Axis& times) {
  constexpr std::size_t kWeekdayLetters = 3;
  const Box lane = take_lane(page, 16);
  double free_from = 0;
  for (const Tick& tick : times.ticks) {
    const std::string text =
        tick.below.size() <= kWeekdayLetters ? tick.text : tick.below + " " + tick.text;
    const double x = lane.left + lane.width * (tick.value - times.low) / (times.high - times.low);
    const double half = drawn_width(text, 10) / 2;
    if (x - half < free_from) continue;
    free_from = x + half + 4;
    page.text({x, lane.top + 7}, text, {.name = "x", .anchor = "middle", .size = 10});
  }
}

}  // namespace

TimeLine::TimeLine(std::string board, const ModelCard& card)
    : board_(std::move(board)), columns_(reading_columns(card)) {}

void TimeLine::Slice::add(std::size_t column, double low, double high) {
  if (readings.size() <= column) readings.resize(column + 1, {NAN, NAN});
  Range& range = readings[column];
  if (low < range.low || std::isnan(range.low)) range.low = low;
  if (high > range.high || std::isnan(range.high)) range.high = high;
}

void TimeLine::Group::widen_slices() {
  slice_ms *= 2;
  for (const auto& [number, slice] : std::exchange(slices, {})) {
    Slice& wider = slices[number / 2];
    wider.lacks_answers = wider.lacks_answers || slice.lacks_answers;
    for (std::size_t i = 0; i < slice.readings.size(); ++i)
      wider.add(i, slice.readings[i].low, slice.readings[i].high);
  }
}

void TimeLine::add(const JudgedSample& sample) {
  const SamplePlace& place = sample.place;
  if (!place.time || !has_date(place)) return;
  const std::int64_t ms = log_time(*place.time).clock_ms;
  const auto at = static_cast<double>(ms);
  auto known = groups_.find(place.group);
  if (known == groups_.end()) {
    has_more_groups_ = groups_.size() == kStripsMax;
    if (has_more_groups_) return;
    known = groups_.emplace(place.group, Group{.times = {at, at}}).first;
  }
  Group& group = known->second;
  group.times = {std::min(group.times.low, at), std::max(group.times.high, at)};
  while (group.slices.size() > kSlicesMax) group.widen_slices();
  Slice& slice = group.slices.try_emplace(group.slices.end(), ms / group.slice_ms)->second;
  slice.lacks_answers = slice.lacks_answers || !sample.is_answered;
  for (std::size_t i = 0; i < sample.readings.size(); ++i)
    if (const double value{sample.readings[i]}; std::isfinite(value)) slice.add(i, value, value);
}

/// The most frequent causes of the alarms, in the order of the model's inputs. A main cause counts
/// most.
std::vector<std::size_t> TimeLine::shown_columns(const std::string& group) const {
  std::map<std::string, std::size_t> causes;
  for (const CountedAlarm& one : counts_.alarm_list)
    for (std::size_t i = 0; one.alarm.group == group && i < one.alarm.causes.size(); ++i)
      causes[one.alarm.causes[i].column] += i == 0 ? kAlarmCausesMax : 1;
  std::vector<std::size_t> shown(columns_.size());
  std::iota(shown.begin(), shown.end(), std::size_t{0});
  std::ranges::stable_sort(shown, std::greater(),
                           [&](std::size_t i) { return causes[columns_[i].name]; });
  shown.resize(std::min(shown.size(), kColumnsShown));
  std::ranges::sort(shown);
  return shown;
}

std::string TimeLine::result_text(const std::string& group) const {
  std::uint64_t events = 0, found = 0, false_alarms = 0;
  for (const CountedEvent& event : counts_.event_list) {
    events += event.group == group ? 1 : 0;
    found += event.group == group && event.delay_ms ? 1 : 0;
  }
  for (const auto& [alarm, verdict] : counts_.alarm_list)
    false_alarms += alarm.group == group && verdict == CountedAlarm::Verdict::False ? 1 : 0;
  return (events == 0 ? "no fault is marked"
                      : fmt::format("{} of {} found", found, counted(events, "fault"))) +
         "; " + counted(false_alarms, "false alarm");
}

void TimeLine::draw_column(Page& page, const Axis& times, const Group& group,
                           std::size_t column) const {
  const auto in_unit = [&](double value) {
    return double{columns_[column].in_own_unit(static_cast<float>(value))};
  };
  std::vector<Bar> bars;
  std::vector<double> values;
  for (const auto& [number, slice] : group.slices) {
    if (column >= slice.readings.size() || std::isnan(slice.readings[column].low)) continue;
    const Range& range = slice.readings[column];
    bars.push_back(
        {static_cast<double>(number * group.slice_ms), in_unit(range.low), in_unit(range.high)});
    values.insert(values.end(), {bars.back().low, bars.back().high});
  }
  const Box lane = named_lane(page, kReadingHeight, columns_[column].name);
  const Range range = usual_range(std::move(values));
  const Axis y = number_axis(range, "");
  Panel(page, lane, times, y).band(kReadings, bars);
  if (bars.empty()) return;
  const TextStyle style{.name = "y", .size = 10, .width_max = kRangeWidth + Page::kMargin - 6};
  page.text({lane.right() + 5, lane.top + 6}, fmt::format("{:.4g}", range.high), style);
  page.text({lane.right() + 5, lane.bottom() - 6}, fmt::format("{:.4g}", range.low), style);
}

void TimeLine::draw_events(Page& page, const Axis& times, const std::string& name) const {
  std::vector<Range> found, missed;
  for (const CountedEvent& event : counts_.event_list)
    if (event.group == name)
      (event.delay_ms ? found : missed).push_back({clock_of(event.first), clock_of(event.last)});
  Panel panel(page, named_lane(page, kEventHeight, "marked faults"), times, Axis());
  panel.spans(kFoundEvent, std::move(found), 1);
  panel.spans(kMissedEvent, std::move(missed), 1);
}

void TimeLine::draw_alarms(Page& page, const Axis& times, const std::string& name) const {
  using enum CountedAlarm::Verdict;
  const Group& group = groups_.at(name);
  Panel panel(page, named_lane(page, kEventHeight, "alarms"), times, Axis());
  std::vector<Range> unanswered;
  for (const auto& [number, slice] : group.slices)
    if (slice.lacks_answers)
      unanswered.push_back({static_cast<double>(number * group.slice_ms),
                            static_cast<double>((number + 1) * group.slice_ms)});
  panel.spans(kNoAnswer, std::move(unanswered), 1);
  for (const auto& [wanted, style] :
       {std::pair(Unknown, kOtherAlarm), {False, kFalseAlarm}, {True, kTrueAlarm}}) {
    std::vector<Range> ranges;
    for (const auto& [alarm, verdict] : counts_.alarm_list)
      if (verdict == wanted && alarm.group == name)
        ranges.push_back({clock_of(alarm.from), clock_of(alarm.to)});
    panel.spans(style, std::move(ranges), 1);
  }
}

void TimeLine::draw_strip(Page& page, const Axis& times, const std::string& name) const {
  page.begin_group("strip");
  const Box heading = take_lane(page, 26);
  const double y = heading.bottom() - 8;
  page.text({Page::kMargin, y}, joined_names({board_, name}),
            {.name = "heading", .size = 13, .bold = true, .width_max = heading.width / 2});
  page.text({heading.right(), y}, result_text(name), {.name = "result", .anchor = "end"});
  for (const std::size_t column : shown_columns(name))
    draw_column(page, times, groups_.at(name), column);
  draw_events(page, times, name);
  draw_alarms(page, times, name);
  draw_dates(page, times);
  page.end_group();
}

void TimeLine::draw(Page& page, std::span<const TimeLine> lines) {
  Range range{INFINITY, -INFINITY};
  std::vector<std::pair<const TimeLine*, std::string>> strips;
  bool has_more = false;
  for (const TimeLine& line : lines)
    for (const auto& [name, group] : line.groups_) {
      has_more = has_more || line.has_more_groups_ || strips.size() == kStripsMax;
      if (strips.size() == kStripsMax) continue;
      strips.emplace_back(&line, name);
      range = {std::min(range.low, group.times.low), std::max(range.high, group.times.high)};
    }
  const std::vector<LegendEntry> legend{{kFoundEvent, "found fault, true alarm"},
                                        {kMissedEvent, "missed fault"},
                                        {kFalseAlarm, "false alarm"},
                                        {kOtherAlarm, "alarm, not counted"},
                                        {kNoAnswer, "dead sensor"}};
  page.add_legend(legend);
  const Axis times = date_axis(range, 0, "");
  for (const auto& [line, name] : strips) line->draw_strip(page, times, name);
  if (has_more)
    page.add_line(fmt::format("Only the first {} boards or groups are drawn.", kStripsMax));
}

}  // namespace signet::plot

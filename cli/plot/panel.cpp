#include "cli/plot/panel.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <map>
#include <string>
#include <utility>

namespace signet::plot {
namespace panel_detail {

constexpr Style kGrid{"grid", kInk, Mark::Line, 0.1}, kFrame{"frame", kInk, Mark::Line, 0.35};

bool has_nan(const Point& point) {
  return std::isnan(point.x) || std::isnan(point.y);
}
bool has_nan(const Bar& bar) {
  return std::isnan(bar.x) || std::isnan(bar.low) || std::isnan(bar.high);
}

double share_of(const Axis& axis, double value) {
  return std::clamp((value - axis.low) / (axis.high - axis.low), 0.0, 1.0);
}

std::string dot_at(Point pixel) {
  return path_to('M', pixel) + "h0";
}

}  // namespace panel_detail

Panel::Panel(Page& page, const Box& box, std::string_view heading, Axis x, Axis y)
    : page_(page), x_(std::move(x)), y_(std::move(y)) {
  double left = 62;
  for (const Tick& tick : y_.ticks) left = std::max(left, 28 + drawn_width(tick.text, 12));
  const double top = heading.empty() ? 10 : 30;
  const bool has_two_lines = !x_.ticks.empty() && !x_.ticks.front().below.empty();
  frame_ = {box.left + left, box.top + top, box.width - left - 24,
            box.height - top - (has_two_lines ? 58 : 46)};
  page_.begin_group("panel");
  page_.text({frame_.left, box.top + 16}, heading,
             {.name = "heading", .size = 13, .bold = true, .width_max = frame_.width});
  draw_axes(box);
}

Panel::Panel(Page& page, const Box& frame, Axis x, Axis y)
    : page_(page), x_(std::move(x)), y_(std::move(y)), frame_(frame) {
  page_.begin_group("panel");
  std::string grid;
  for (const Tick& tick : x_.ticks) {
    const double at = pixel_of({tick.value, 0}).x;
    grid += path_to('M', {at, frame_.top}) + path_to('L', {at, frame_.bottom()});
  }
  page_.path(panel_detail::kGrid, grid + path_around(frame_));
}

Point Panel::pixel_of(Point point) const {
  return {frame_.left + frame_.width * panel_detail::share_of(x_, point.x),
          frame_.bottom() - frame_.height * panel_detail::share_of(y_, point.y)};
}

void Panel::draw_axes(const Box& box) {
  std::string grid;
  double free_from = 0;
  for (const Tick& tick : x_.ticks) {
    const double x = pixel_of({tick.value, 0}).x, half = drawn_width(tick.text, 12) / 2;
    grid += path_to('M', {x, frame_.top}) + path_to('L', {x, frame_.bottom()});
    if (x - half < free_from) continue;
    free_from = x + half + 4;
    page_.text({x, frame_.bottom() + 13}, tick.text, {.name = "x", .anchor = "middle"});
    page_.text({x, frame_.bottom() + 27}, tick.below, {.name = "x-below", .anchor = "middle"});
  }
  for (const Tick& tick : y_.ticks) {
    const double y = pixel_of({0, tick.value}).y;
    grid += path_to('M', {frame_.left, y}) + path_to('L', {frame_.right(), y});
    page_.text({frame_.left - 7, y}, tick.text, {.name = "y", .anchor = "end"});
  }
  page_.path(panel_detail::kGrid, grid);
  page_.path(panel_detail::kFrame, path_around(frame_));
  page_.text({frame_.left + frame_.width / 2, box.bottom() - 14}, x_.title,
             {.name = "x-title", .anchor = "middle", .width_max = frame_.width});
  page_.text(
      {box.left + 8, frame_.top + frame_.height / 2}, y_.title,
      {.name = "y-title", .anchor = "middle", .angle = -90, .width_max = frame_.height + 40});
}

template <typename T>
std::vector<std::vector<T>> Panel::split_at_gaps(std::vector<T> values) const {
  std::erase_if(values, [](const T& value) { return panel_detail::has_nan(value); });
  std::ranges::stable_sort(values, {}, &T::x);
  std::vector<double> distances{0};
  for (std::size_t i = 1; i < values.size(); ++i)
    distances.push_back(values[i].x - values[i - 1].x);
  const auto usual = distances.begin() + std::ssize(distances) * 2 / 3;
  std::nth_element(distances.begin(), usual, distances.end());
  const double gap = std::max(3 * *usual, 3 * (x_.high - x_.low) / frame_.width);
  std::vector<std::vector<T>> parts;
  for (const T& value : values) {
    if (parts.empty() || value.x - parts.back().back().x > gap) parts.emplace_back();
    parts.back().push_back(value);
  }
  return parts;
}

/// One bar for each column of pixels that has any, in pixels; `low` is then the larger number.
std::vector<Bar> Panel::columns_of(std::span<const Bar> bars) const {
  std::vector<Bar> columns;
  for (const Bar& bar : bars) {
    if (panel_detail::has_nan(bar)) continue;
    const Point low = pixel_of({bar.x, bar.low}), high = pixel_of({bar.x, bar.high});
    if (columns.empty() || low.x - columns.back().x >= 1) columns.push_back({low.x, low.y, high.y});
    columns.back().low = std::max(columns.back().low, low.y);
    columns.back().high = std::min(columns.back().high, high.y);
  }
  return columns;
}

void Panel::line(const Style& style, std::vector<Point> points) {
  lines(style, split_at_gaps(std::move(points)));
}

void Panel::band(const Style& style, std::vector<Bar> bars) {
  bands(style, split_at_gaps(std::move(bars)));
}

void Panel::lines(const Style& style, std::vector<std::vector<Point>> parts) {
  std::string joined, single;
  for (std::vector<Point>& part : parts) {
    std::vector<Bar> bars;
    for (const Point& point : std::exchange(part, {})) bars.push_back({point.x, point.y, point.y});
    std::vector<Point> pixels;
    for (const auto& [x, low, high] : columns_of(bars)) {
      const bool rises = pixels.empty() || 2 * pixels.back().y > low + high;
      pixels.push_back({x, rises ? low : high});
      if (low != high) pixels.push_back({x, rises ? high : low});
    }
    if (pixels.size() == 1) single += panel_detail::dot_at(pixels.front());
    for (std::size_t i = 0; pixels.size() > 1 && i < pixels.size(); ++i)
      joined += path_to(i == 0 ? 'M' : 'L', pixels[i]);
  }
  page_.path(style, joined);
  page_.path({style.name, style.colour, Mark::Dots, style.opacity}, single);
}

void Panel::bands(const Style& style, std::vector<std::vector<Bar>> parts) {
  std::string data;
  for (std::vector<Bar>& part : parts) {
    const std::vector<Bar> columns = columns_of(std::exchange(part, {}));
    for (std::size_t i = 0; i < columns.size(); ++i)
      data += path_to(i == 0 ? 'M' : 'L', {columns[i].x, columns[i].high});
    for (std::size_t i = columns.size(); i-- > 0;)
      data += path_to('L', {columns[i].x, columns[i].low}) + (i == 0 ? "Z" : "");
  }
  page_.path(style, data);
}

void Panel::dots(Style style, std::span<const Point> points) {
  constexpr double kCellPixels = 4;
  struct Cell {
    Point first;
    double count = 0;
  };
  std::map<std::pair<long, long>, Cell> cells;
  double most = 1;
  for (const Point& point : points) {
    if (panel_detail::has_nan(point)) continue;
    const Point pixel = pixel_of(point);
    const std::pair key(std::lround(pixel.x / kCellPixels), std::lround(pixel.y / kCellPixels));
    most = std::max(most, ++cells.try_emplace(key, Cell{pixel}).first->second.count);
  }
  std::array<std::string, 4> levels;
  for (const auto& [key, cell] : cells) {
    const double strength = most > 1 ? std::log(cell.count) / std::log(most) : 1;
    levels[static_cast<std::size_t>(std::lround(3 * strength))] += panel_detail::dot_at(cell.first);
  }
  style.opacity = 0.4;
  for (const std::string& level : levels) {
    style.opacity += 0.15;
    page_.path(style, level);
  }
}

void Panel::spans(const Style& style, std::vector<Range> ranges, double share) {
  std::ranges::sort(ranges, {}, &Range::low);
  std::vector<Box> boxes;
  for (const Range& range : ranges) {
    const double left = pixel_of({range.low, 0}).x, right = pixel_of({range.high, 0}).x;
    if (boxes.empty() || left > boxes.back().right() + 2)
      boxes.push_back({left, frame_.top, 1, share * frame_.height});
    boxes.back().width = std::max(boxes.back().width, right - boxes.back().left);
  }
  std::string data;
  for (const Box& box : boxes) data += path_around(box);
  page_.path(style, data);
}

}  // namespace signet::plot

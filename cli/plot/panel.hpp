#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "cli/plot/axis.hpp"
#include "cli/plot/page.hpp"

namespace signet::plot {

/// An interval of y at x.
struct Bar {
  double x = 0, low = 0, high = 0;
};

/// Two axes and the marks between them, in the units of the axes. Marks beyond an axis are drawn at
/// its end, and those with a NaN are left out. Marks on the same pixels are merged, keeping their
/// extremes, so that the size of the file does not grow with their number.
class Panel {
 public:
  /// `box` includes the heading and the texts of the axes.
  Panel(Page& page, const Box& box, std::string_view heading, Axis x, Axis y);
  /// Only a frame with the grid of x, for a caller that writes the texts.
  Panel(Page& page, const Box& frame, Axis x, Axis y);
  Panel(const Panel&) = delete;
  Panel& operator=(const Panel&) = delete;
  ~Panel() { page_.end_group(); }

  /// These join their values in the order of x, and break where they are unusually far apart.
  void line(const Style& style, std::vector<Point> points);
  void band(const Style& style, std::vector<Bar> bars);
  /// These join the values of each part, which are in the order of x.
  void lines(const Style& style, std::vector<std::vector<Point>> parts);
  void bands(const Style& style, std::vector<std::vector<Bar>> parts);

  /// A dot is stronger if it stands for more points.
  void dots(Style style, std::span<const Point> points);
  /// Marks ranges of x, from the top down to this share of the height.
  void spans(const Style& style, std::vector<Range> ranges, double share);

 private:
  Point pixel_of(Point point) const;
  void draw_axes(const Box& box);
  template <typename T>
  std::vector<std::vector<T>> split_at_gaps(std::vector<T> values) const;
  std::vector<Bar> columns_of(std::span<const Bar> bars) const;

  Page& page_;
  Axis x_, y_;
  Box frame_;
};

}  // namespace signet::plot

#pragma once

#include <span>
#include <string>
#include <string_view>

namespace signet::plot {

struct Point {
  double x = 0, y = 0;
};

/// In pixels, from the top left corner.
struct Box {
  double left = 0, top = 0, width = 0, height = 0;

  double right() const { return left + width; }
  double bottom() const { return top + height; }
};

// These colours suit the light and the dark background.
inline constexpr const char *kInk = "currentColor", *kBlue = "#2f81f7", *kOrange = "#e8710a",
                            *kPurple = "#a457e8", *kRed = "#e5183b";

enum class Mark { Line, Dashes, Area, Dots };

struct Style {
  const char* name;  ///< the class of its elements
  const char* colour;
  Mark mark;
  double opacity = 1;
};

struct LegendEntry {
  Style style;
  std::string text;
};

struct TextStyle {
  const char* name;  ///< the class of the element
  const char* anchor = "start";
  double size = 12;
  bool bold = false;
  double angle = 0;
  double width_max = 1e9;  ///< a longer text loses its middle
};

/// An estimate for common sans-serif fonts, in pixels.
double drawn_width(std::string_view text, double size);

/// An SVG picture that is filled from the top. It has its own background, which is dark if the
/// viewer prefers that. Texts may have any bytes; those that XML cannot hold become U+FFFD.
class Page {
 public:
  static constexpr double kWidth = 880, kMargin = 16;

  explicit Page(std::string title);

  /// Reserves the next rows of pixels between the margins.
  Box take(double height);
  void add_line(std::string_view line);
  void add_legend(std::span<const LegendEntry> entries);

  /// `at` is at half the height of the letters.
  void text(Point at, std::string_view text, const TextStyle& style);
  /// `data` are those of an SVG path. Does nothing without any.
  void path(const Style& style, std::string_view data);
  /// `tip` is shown when the pointer rests on the group.
  void begin_group(const char* name, std::string_view tip = "");
  void end_group() { body_ += "</g>\n"; }

  std::string svg() const;

 private:
  std::string title_, body_;
  double used_ = kMargin;
};

/// A command of a path, such as "L12 3.5".
std::string path_to(char command, Point pixel);
std::string path_around(const Box& box);

}  // namespace signet::plot

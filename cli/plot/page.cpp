#include "cli/plot/page.hpp"

#include <array>
#include <cmath>
#include <cstddef>
#include <utility>
#include <vector>

#include <fmt/format.h>

namespace signet::plot {
namespace page_detail {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD", kEllipsis = "\xE2\x80\xA6";

/// The number of bytes of the first character; 0 unless it is valid UTF-8, printable and allowed
/// in XML.
std::size_t character_bytes(std::string_view text) {
  constexpr std::array<char32_t, 5> kLeast{0, 0x20, 0xA0, 0x800, 0x10000};
  const auto first = static_cast<unsigned char>(text[0]);
  const std::size_t bytes = first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  if ((first >= 0x7F && first < 0xC0) || first > 0xF4 || bytes > text.size()) return 0;
  char32_t code = bytes == 1 ? first : first & (0x7FU >> bytes);
  for (std::size_t i = 1; i < bytes; ++i) {
    const auto next = static_cast<unsigned char>(text[i]);
    if ((next & 0xC0U) != 0x80U) return 0;
    code = code << 6U | (next & 0x3FU);
  }
  const bool is_excluded = (code >= 0xD800 && code < 0xE000) || code == 0xFFFE || code == 0xFFFF;
  return code < kLeast[bytes] || code > 0x10FFFF || is_excluded ? 0 : bytes;
}

std::vector<std::string_view> characters_of(std::string_view text) {
  std::vector<std::string_view> characters;
  while (!text.empty()) {
    const std::size_t bytes = character_bytes(text);
    characters.push_back(bytes == 0 ? kReplacement : text.substr(0, bytes));
    text.remove_prefix(bytes == 0 ? 1 : bytes);
  }
  return characters;
}

double ems_of(std::string_view character) {
  if (character.size() > 1) return character.size() > 2 ? 1 : 0.7;
  if (character.find_first_of("mwMW%@") == 0) return 0.95;
  if (character.find_first_of(" .,:;'()/-fijlrt") == 0) return 0.36;
  return character[0] >= 'A' && character[0] <= 'Z' ? 0.72 : 0.63;
}

/// Names of files and classes often differ only at one end, so both ends stay.
std::vector<std::string_view> fitted(std::string_view text, double ems_max) {
  std::vector<std::string_view> all = characters_of(text);
  if (drawn_width(text, 1) <= ems_max) return all;
  auto front = all.begin(), back = all.end();
  for (double ems = 2; ems < ems_max && back - front > 2;)
    ems += ems_of(front - all.begin() <= all.end() - back ? *front++ : *--back);
  *front = kEllipsis;
  all.erase(front + 1, back);
  return all;
}

std::string xml_text(std::string_view text, double ems_max = 200) {
  std::string xml;
  for (const std::string_view each : fitted(text, ems_max))
    xml += each == "<" ? "&lt;" : each == ">" ? "&gt;" : each == "&" ? "&amp;" : each;
  return xml;
}

std::string pixels(double value) {
  return fmt::format("{:g}", std::round(value * 10) / 10);
}

std::string paint_of(const Style& style) {
  constexpr std::array kMarks{R"(fill="none" stroke-width="1.5")",
                              R"(fill="none" stroke-width="1.5" stroke-dasharray="5 4")",
                              R"(stroke-width="1")", R"(fill="none" stroke-width="4")"};
  std::string paint =
      fmt::format(R"(stroke="{}" {})", style.colour, kMarks[static_cast<std::size_t>(style.mark)]);
  if (style.mark == Mark::Area) paint += fmt::format(R"( fill="{}")", style.colour);
  return style.opacity < 1 ? paint + fmt::format(R"( opacity="{:.2f}")", style.opacity) : paint;
}

}  // namespace page_detail

double drawn_width(std::string_view text, double size) {
  double ems = 0;
  for (const std::string_view each : page_detail::characters_of(text))
    ems += page_detail::ems_of(each);
  return ems * size;
}

std::string path_to(char command, Point pixel) {
  return command + page_detail::pixels(pixel.x) + " " + page_detail::pixels(pixel.y);
}

std::string path_around(const Box& box) {
  return path_to('M', {box.left, box.top}) + path_to('L', {box.right(), box.top}) +
         path_to('L', {box.right(), box.bottom()}) + path_to('L', {box.left, box.bottom()}) + "Z";
}

Page::Page(std::string title) : title_(std::move(title)) {
  const Box box = take(26);
  text({box.left, box.top + 10}, title_,
       {.name = "title", .size = 16, .bold = true, .width_max = box.width});
}

Box Page::take(double height) {
  return {kMargin, std::exchange(used_, used_ + height), kWidth - 2 * kMargin, height};
}

void Page::add_line(std::string_view line) {
  const Box box = take(19);
  text({box.left, box.top + 8}, line, {.name = "note", .width_max = box.width});
}

void Page::add_legend(std::span<const LegendEntry> entries) {
  const Box box = take(26);
  Point at{box.left, box.top + 14};
  begin_group("legend");
  for (const auto& [style, name] : entries) {
    const Point from{at.x + (style.mark == Mark::Dots ? 22 : 0), at.y};
    path(style, style.mark == Mark::Area ? path_around({at.x, at.y - 5, 22, 10})
                                         : path_to('M', from) + path_to('L', {at.x + 22, at.y}));
    text({at.x + 28, at.y}, name, {.name = "key"});
    at.x += 48 + drawn_width(name, 12);
  }
  end_group();
}

void Page::text(Point at, std::string_view text, const TextStyle& style) {
  using page_detail::pixels;
  if (text.empty()) return;
  const std::string x = pixels(at.x), y = pixels(at.y);
  body_ += fmt::format(R"(<text class="{}" x="{}" y="{}" dy=".35em" text-anchor="{}")", style.name,
                       x, y, style.anchor);
  body_ += fmt::format(R"( font-size="{:g}")", style.size);
  if (style.bold) body_ += R"( font-weight="bold")";
  if (style.angle != 0)
    body_ += fmt::format(" transform=\"rotate({:g} {} {})\"", style.angle, x, y);
  const double em = style.size * (style.bold ? 1.13 : 1);
  body_ += ">" + page_detail::xml_text(text, style.width_max / em) + "</text>\n";
}

void Page::path(const Style& style, std::string_view data) {
  if (data.empty()) return;
  body_ += fmt::format("<path class=\"{}\" {} d=\"{}\"/>\n", style.name,
                       page_detail::paint_of(style), data);
}

void Page::begin_group(const char* name, std::string_view tip) {
  body_ += fmt::format("<g class=\"{}\">\n", name);
  if (!tip.empty()) body_ += "<title>" + page_detail::xml_text(tip) + "</title>\n";
}

std::string Page::svg() const {
  return fmt::format(
      R"(<svg xmlns="http://www.w3.org/2000/svg" class="signet" width="{0:g}" height="{1:g}" viewBox="0 0 {0:g} {1:g}" role="img" color="#1f2328" fill="currentColor" font-family="Helvetica, Arial, sans-serif" stroke-linecap="round" stroke-linejoin="round">
<title>{2}</title>
<style>@media (prefers-color-scheme: dark) {{ .signet {{ color: #e6edf3 }} .signet > rect {{ fill: #0d1117 }} }}</style>
<rect width="100%" height="100%" rx="6" fill="#fff"/>
{3}</svg>
)",
      kWidth, std::ceil(used_ + kMargin / 2), page_detail::xml_text(title_), body_);
}

}  // namespace signet::plot

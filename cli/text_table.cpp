#include "cli/text_table.hpp"

#include <algorithm>
#include <span>
#include <sstream>
#include <utility>

#include "cli/wrapping.hpp"
#include "coordinator/console/progress.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace text_table_detail {

constexpr std::size_t kGap = 2;

bool is_shown(Shown shown, const TextLayout& layout) {
  return shown != Shown::Never && (shown != Shown::Detail || layout.is_full());
}

/// A column that is printed.
struct Place {
  std::size_t column = 0;
  bool may_go = false;
  std::size_t width = 0, longest_word = 0;

  void make_room_for(const std::string& cell) {
    width = std::max(width, text_width(cell));
    std::istringstream words(cell);
    for (std::string word; words >> word;) longest_word = std::max(longest_word, text_width(word));
  }
};

bool fit(std::span<const Place> places, std::size_t room, std::size_t each_max = SIZE_MAX) {
  std::size_t sum = 0;
  for (const Place& place : places) sum += std::min(place.width, each_max) + kGap;
  return sum <= room + kGap;
}

/// Drops columns, and then narrows the widest ones. Words are only cut if nothing else helps.
void fit_into(std::size_t room, std::vector<Place>& places) {
  constexpr std::size_t kSentenceWidth = 30;  // at which a remark still reads well
  for (std::size_t i = places.size(); i-- > 0 && !fit(places, room, kSentenceWidth);)
    if (places[i].may_go) places.erase(places.begin() + static_cast<std::ptrdiff_t>(i));
  while (!fit(places, room)) {
    const auto widest = std::ranges::max_element(places, {}, [room](const Place& place) {
      const std::size_t least = place.longest_word > room ? room / 2 : place.longest_word;
      return std::pair(place.width > least, place.width);
    });
    if (widest->width <= 1) return;
    --widest->width;
  }
}

std::string row_text(const TableRow& cells, std::span<const Place> places, std::size_t indent) {
  std::vector<std::string> lines;
  for (const Place& place : places) {
    const std::vector<std::string> own = wrapped(cells.at(place.column), place.width);
    lines.resize(std::max(lines.size(), own.size()));
    for (std::size_t i = 0; i < own.size(); ++i)
      lines[i] += std::string(indent - text_width(lines[i]), ' ') + own[i];
    indent += place.width + kGap;
  }
  std::string text;
  for (const std::string& line : lines)
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  return text;
}

}  // namespace text_table_detail

TextTable::TextTable(std::vector<TextColumn> columns) : columns_(std::move(columns)) {
  TableRow& titles = entries_.emplace_back().cells;
  for (const TextColumn& column : columns_) titles.push_back(column.title);
}

void TextTable::add(TableRow cells, Shown shown) {
  entries_.push_back({.cells = std::move(cells), .shown = shown});
}

void TextTable::add_lines(std::string lines, Shown shown) {
  entries_.push_back({.lines = std::move(lines), .shown = shown});
}

std::string TextTable::text(const TextLayout& layout) const {
  using namespace text_table_detail;
  std::vector<Place> places;
  for (std::size_t i = 0; i < columns_.size(); ++i)
    if (is_shown(columns_[i].shown, layout))
      places.push_back({.column = i, .may_go = columns_[i].shown == Shown::IfRoom});
  for (const Entry& entry : entries_)
    if (is_shown(entry.shown, layout) && !entry.cells.empty())
      for (Place& place : places) place.make_room_for(entry.cells.at(place.column));
  const std::size_t indent = is_list_ ? kGap : 0;
  if (!layout.is_full()) fit_into(layout.width - std::min(indent, layout.width), places);

  std::string text;
  for (const Entry& entry : entries_) {
    if (!is_shown(entry.shown, layout)) continue;
    if (entry.cells.empty())
      text += layout.is_full() ? entry.lines : wrapped_lines(entry.lines, layout.width);
    else if (is_list_ && layout.is_full())
      text += table_row(entry.cells[0], entry.cells[1]);
    else
      text += row_text(entry.cells, places, indent);
  }
  return text;
}

}  // namespace signet

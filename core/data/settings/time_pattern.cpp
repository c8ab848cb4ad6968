#include "core/data/settings/time_pattern.hpp"

#include <algorithm>

namespace signet {
namespace {

TimePattern::Part pattern_part(std::string_view before, std::string_view name) {
  for (const std::string form : {"day", "hhmm", "hhmmss"})
    if (name.ends_with(":" + form))
      return {std::string(before), std::string(name.substr(0, name.rfind(':'))), form};
  return {std::string(before), std::string(name), ""};
}

/// Spreadsheets drop the zeros before a number, add ".0" to it, and add midnight to a date.
std::string cell_in_form(std::string_view cell, const std::string& form) {
  if (form == "day") return std::string(cell.substr(0, cell.find_last_of(" T", cell.find(':'))));
  const std::size_t digits = std::min(cell.find_first_not_of("0123456789"), cell.size());
  if (digits < cell.size() && cell.substr(digits) != ".0") return std::string(cell);
  std::string text(std::max({digits, form.size(), std::size_t{2}}) - digits, '0');
  text += cell.substr(0, digits);
  for (std::size_t end = form.size(); end > 2; end -= 2) text.insert(end - 2, 1, ':');
  return text;
}

}  // namespace

std::optional<TimePattern> TimePattern::parse(std::string_view text) {
  constexpr std::size_t kBytesMax = 1024, kNone = std::string_view::npos;
  if (text.size() > kBytesMax) return std::nullopt;
  TimePattern pattern;
  for (std::size_t open = 0; (open = text.find_first_of("{}")) != kNone;) {
    const std::size_t close = text.find_first_of("{}", open + 1);
    if (text[open] != '{' || close == kNone || text[close] != '}') return std::nullopt;
    pattern.parts.push_back(
        pattern_part(text.substr(0, open), text.substr(open + 1, close - open - 1)));
    if (pattern.parts.back().column.empty()) return std::nullopt;
    text.remove_prefix(close + 1);
  }
  pattern.end = text;
  return pattern.parts.empty() ? std::nullopt : std::optional(pattern);
}

std::string TimePattern::fill(const std::vector<std::string_view>& cells) const {
  if (std::ranges::any_of(cells, &std::string_view::empty)) return "";
  std::string text;
  for (std::size_t i = 0; i < parts.size(); ++i)
    text.append(parts[i].before).append(cell_in_form(cells[i], parts[i].form));
  return text + end;
}

}  // namespace signet

#include "core/input/periods/new_line.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/bytes/file_text.hpp"
#include "core/input/periods/period_times.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

Status check_word(const std::string& what, const std::string& word) {
  if (is_utf8(word) && std::ranges::none_of(word, is_control) && word.size() <= kClassNameBytesMax)
    return {};
  return make_error(ErrorKind::Malformed,
                    what + ": " + quoted_text(word) +
                        " is not a text of at most 1,000 bytes without control characters",
                    "choose a plain name, such as clog");
}

std::string with_year_first(const std::string& typed, const WrittenTime& time) {
  constexpr std::size_t kYearDigits = 4;
  const bool is_so =
      typed.find_first_not_of("0123456789") == kYearDigits && typed[kYearDigits] == '-';
  return is_so ? typed : period_time_text(time);
}

/// As in a table, a date that proves its order goes before the log.
DateOrder order_of_line(const NewLine& line, DateOrder of_log) {
  if (of_log == DateOrder::YearFirst) return of_log;
  for (const std::string* time : {&line.from, &line.to})
    if (const DateOrder shown = order_shown_by(*time); shown != DateOrder::Unknown) return shown;
  return of_log;
}

}  // namespace

void NewLine::set_group(const std::string& typed) {
  const std::size_t sign = typed.find('=');
  if (sign != std::string::npos) group_column = typed.substr(0, sign);
  group = typed.substr(sign + 1);  // all of it if there is no sign
}

Period NewLine::period() const {
  Period period = *parse_period(from, to, DateOrder::Unknown);
  period.label = label;
  period.group = group;
  return period;
}

Result<NewLine> checked_line(NewLine line, const DataSpec& log) {
  for (std::string* text : {&line.from, &line.to, &line.label, &line.group})
    *text = std::string(trimmed(*text));
  const auto period = parse_period(line.from, line.to, order_of_line(line, log.series.dates));
  if (!period) return period.error();
  line.from = with_year_first(line.from, period->from);
  if (period->to) line.to = with_year_first(line.to, *period->to);
  if (auto plain = check_word("CLASS", line.label); !plain) return plain.error();
  for (const std::string& word : {line.group_column, line.group})
    if (auto plain = check_word("--group", word); !plain) return plain.error();
  line.label = plain_word(composed(line.label));
  const bool is_class =
      line.label == log.normal_class || std::ranges::count(log.class_names, line.label) > 0;
  if (!line.label.empty() && !is_class && is_missing(line.label))
    return make_error(ErrorKind::Malformed,
                      "CLASS: " + quoted_text(line.label) + " means a missing value in tables",
                      "choose another name, or give '' to leave the rows out");
  return line;
}

std::string known_spelling(const std::string& label, const std::vector<std::string>& known) {
  if (text_width(label) <= 1 || std::ranges::count(known, label) > 0) return label;
  const auto alike = std::ranges::find(known, lower_case(label), lower_case);
  return alike != known.end() ? *alike : label;
}

}  // namespace signet

#include "agent/label/answer_command.hpp"

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/period.hpp"

namespace signet {
namespace answer_command_detail {

/// The parser of command lines would take -a for an option, [a] for a list, and ++ or %% for the
/// end of the arguments. A space in front prevents that, and checked_line() removes it.
std::string class_argument(const std::string& label) {
  return label.find_first_of("-[+%") == 0 ? " " + label : label;
}

/// What stands before the first "=" is taken for the column.
std::string group_argument(const std::string& group, const std::string& column) {
  const bool needs_column = group.contains('=');
  return (needs_column ? column + "=" : "") + group_name(group);
}

}  // namespace answer_command_detail

Result<std::string> answer_command(const LabelCall& call, const FaultAlarm& alarm,
                                   const std::string& group_column, const std::string& label) {
  using namespace answer_command_detail;
  std::string words;
  for (const std::string& word :
       {period_time_text(alarm.from), period_time_text(alarm.to), class_argument(label)})
    words += " " + shell_word(word);
  if (!group_column.empty())
    words += " --group " + shell_word(group_argument(alarm.group, group_column));
  if (printable(words, words.size()) == words) return call.program + words + call.options;
  return make_error(ErrorKind::Malformed, "its class has control characters",
                    "write its period into the table with an editor");
}

}  // namespace signet

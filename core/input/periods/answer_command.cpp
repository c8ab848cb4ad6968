#include "core/input/periods/answer_command.hpp"

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"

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
  return (needs_column ? column + "=" : "") + group;
}

}  // namespace answer_command_detail

Result<std::string> answer_command(const LabelCall& call, const NewLine& line) {
  using namespace answer_command_detail;
  std::string words;
  for (const std::string& word : {line.from, line.to, class_argument(line.label)})
    words += " " + shell_word(word);
  if (!line.group.empty())
    words += " --group " + shell_word(group_argument(line.group, line.group_column));
  if (printable(words, words.size()) == words) return call.program + words + call.options;
  return make_error(ErrorKind::Malformed, "its class has control characters",
                    "write its period into the table with an editor");
}

}  // namespace signet

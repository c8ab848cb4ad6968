// Two types of one name in one namespace break C++'s rule of one definition. The linker then keeps
// the inline functions of one of them for both, without a message.
#include <map>
#include <optional>
#include <regex>

#include "tests/tidy/rules.hpp"

namespace signet::tidy {
namespace type_names_detail {

struct Definition {
  std::string name;  ///< with its namespaces
  std::size_t line = 0;
};

/// `head` is the code between a brace and the previous brace or semicolon. None unless it opens a
/// namespace with a name.
std::optional<std::string> namespace_opened_by(const std::string& head) {
  static const std::regex opening(R"(\bnamespace\s+([\w:]+)\s*$)");
  std::smatch match;
  return std::regex_search(head, match, opening) ? std::optional(match.str(1)) : std::nullopt;
}

/// The same for a type. Specialisations of templates do not count.
std::optional<std::string> type_opened_by(const std::string& head) {
  static const std::regex opening(
      R"(\b(?:struct|class|union|enum)\s+(?:\[\[\w+\]\]\s*)?([\w:]+)\s*(?:final\s*)?(?::[^:][^]*)?$)");
  std::smatch match;
  return std::regex_search(head, match, opening) ? std::optional(match.str(1)) : std::nullopt;
}

/// Leaves out the types inside of other types, functions and unnamed namespaces.
std::vector<Definition> types_of(const SourceFile& file) {
  const std::string code = code_only(file.text);
  std::vector<Definition> types;
  std::vector<std::string> prefixes{""};  // of the open namespaces
  std::size_t other_braces = 0;
  for (std::size_t begin = 0, end = 0;
       (end = code.find_first_of("{};", begin)) != std::string::npos; begin = end + 1) {
    if (code[end] == '{' && other_braces == 0) {
      const std::string head = code.substr(begin, end - begin);
      if (const auto name = namespace_opened_by(head)) {
        prefixes.push_back(prefixes.back() + *name + "::");
        continue;
      }
      if (const auto name = type_opened_by(head))
        types.push_back({prefixes.back() + *name, line_at(code, end)});
    }
    if (code[end] == '{') ++other_braces;
    if (code[end] != '}') continue;
    if (other_braces > 0) {
      --other_braces;
    } else if (prefixes.size() > 1) {
      prefixes.pop_back();
    }
  }
  return types;
}

}  // namespace type_names_detail

Findings check_type_names(const std::vector<SourceFile>& tree) {
  std::map<std::string, std::string> paths;
  Findings findings;
  for (const SourceFile& file : tree) {
    if (!is_cpp(file.path)) continue;
    for (const auto& [name, line] : type_names_detail::types_of(file))
      if (const std::string& first = paths.try_emplace(name, file.path).first->second;
          first != file.path)
        findings.push_back(
            {file.path, line, name + " is also defined in " + first + "; rename one"});
  }
  return findings;
}

}  // namespace signet::tidy

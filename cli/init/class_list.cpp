#include "cli/init/class_list.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

bool list_classes(std::span<const DataSizes> boards, JobDraft& draft, Findings& findings) {
  std::vector<std::string> labels = draft.kept_classes, merged, classes;
  for (const DataSizes& board : boards)
    labels.insert(labels.end(), board.classes.begin(), board.classes.end());
  sort_classes(labels);
  // Small letters are sorted last, so they give the class its name.
  std::map<std::string, std::string> spellings;
  for (const std::string& label : labels) {
    const std::string other =
        std::exchange(spellings[text_width(label) > 1 ? lower_case(label) : label], label);
    if (!other.empty())
      merged.push_back("the labels " + names_text({other, label}) +
                       " differ only in letter case, so they count as one class");
  }
  classes.reserve(spellings.size());
  for (const auto& [lower, label] : spellings) classes.push_back(label);
  sort_classes(classes);
  const auto key = std::ranges::find(draft.data, "classes", &DraftKey::key);
  if (key == draft.data.end() || classes.size() < 2 ||
      (merged.empty() && draft.kept_classes.empty()))
    return false;
  *key = {"classes", toml_list(classes),
          "case-insensitive; add any classes that only other boards have"};
  findings.warnings.insert(findings.warnings.end(), merged.begin(), merged.end());
  return true;
}

std::string classes_line(const std::set<std::string>& classes) {
  constexpr std::size_t kShown = 40;
  std::vector<std::string> names(classes.begin(), classes.end());
  sort_classes(names);
  std::string text = fmt::format("all rows together have {} {}", names.size(),
                                 names.size() == 1 ? "class" : "classes");
  for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i)
    text += (i == 0 ? ": " : ", ") + quoted_text(names[i]);
  return names.size() > kShown ? text + ", ..." : text;
}

void warn_of_spellings(const std::set<std::string>& classes, Findings& findings) {
  std::map<std::string, std::string> spellings;
  for (const std::string& name : classes)
    if (const auto [first, is_new] = spellings.try_emplace(lower_case(name), name);
        !is_new && text_width(name) > 1)
      findings.warnings.push_back("the classes " + names_text({first->second, name}) +
                                  " differ only in letter case; to merge them, give them one "
                                  "spelling in the tables of periods");
}

}  // namespace signet

#include "core/data/names.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace {

/// Names of `from` that are not in `others`.
std::vector<std::string> missing_from(const std::vector<std::string>& others,
                                      const std::vector<std::string>& from) {
  std::vector<std::string> sorted = others, missing;
  std::ranges::sort(sorted);
  for (const std::string& name : from)
    if (!std::ranges::binary_search(sorted, name)) missing.push_back(name);
  return missing;
}

Error names_differ(const std::vector<std::string>& wanted, const std::vector<std::string>& there,
                   const char* what) {
  // The difference comes first, because remarks on agents are shortened.
  std::string text;
  const auto only_there = missing_from(there, wanted), only_here = missing_from(wanted, there);
  if (!only_there.empty())
    text += std::string(what) + " missing here: " + names_text(only_there) + "; ";
  if (!only_here.empty()) text += std::string(what) + " only here: " + names_text(only_here) + "; ";
  text += std::string("the ") + what + " here are " + names_text(there) + "; the expected " + what +
          " are " + names_text(wanted);
  return make_error(ErrorKind::Mismatch, text, "use the same names everywhere");
}

/// For the letters that have two bytes in UTF-8.
unsigned lower_letter(unsigned c) {
  const auto in = [c](unsigned first, unsigned last) { return c >= first && c <= last; };
  if ((in(0xC0, 0xDE) && c != 0xD7) || in(0x391, 0x3AB) || in(0x410, 0x42F)) return c + 0x20;
  if (in(0x400, 0x40F)) return c + 0x50;
  if (in(0x100, 0x12F) || in(0x132, 0x137) || in(0x14A, 0x177)) return c | 1U;
  return in(0x139, 0x148) || in(0x179, 0x17E) ? c + c % 2 : c;
}

}  // namespace

std::string lower_case(std::string name) {
  for (char& c : name)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  for (std::size_t i = 0; i + 1 < name.size(); ++i) {
    const unsigned first = static_cast<unsigned char>(name[i]),
                   second = static_cast<unsigned char>(name[i + 1]);
    if ((first & 0xE0U) != 0xC0U || (second & 0xC0U) != 0x80U) continue;
    const unsigned letter = lower_letter((first & 0x1FU) << 6U | (second & 0x3FU));
    name[i] = static_cast<char>(0xC0U | letter >> 6U);
    name[i + 1] = static_cast<char>(0x80U | (letter & 0x3FU));
  }
  return name;
}

std::string names_text(const std::vector<std::string>& names, std::size_t shown) {
  std::vector<std::string> quoted(std::min(names.size(), shown));
  for (std::size_t i = 0; i < quoted.size(); ++i) quoted[i] = quoted_text(names[i]);
  return list_text(quoted, shown, names.size());
}

void spell_as(const std::vector<std::string>& wanted, std::vector<std::string>& there) {
  const std::vector<std::string> missing = missing_from(there, wanted);
  if (missing.empty()) return;
  // Maps lower-case names to the only name with this spelling.
  std::unordered_map<std::string, std::string*> free;
  for (const std::string& name : missing_from(wanted, there))
    free.emplace(lower_case(name), nullptr);
  for (std::string& name : there)
    if (const auto found = free.find(lower_case(name)); found != free.end()) {
      const bool again = found->second != nullptr;
      found->second = &name;
      if (again) free.erase(found);
    }
  for (const std::string& name : missing)
    if (const auto found = free.find(lower_case(name)); found != free.end()) {
      *found->second = name;
      free.erase(found);
    }
}

Result<std::vector<std::size_t>> order_of(const std::vector<std::string>& wanted,
                                          const std::vector<std::string>& names_there,
                                          const char* what) {
  std::vector<std::string> there = names_there;
  spell_as(wanted, there);
  std::unordered_map<std::string_view, std::size_t> places;
  for (std::size_t i = 0; i < there.size(); ++i) places.emplace(there[i], i);
  std::vector<std::size_t> order;
  order.reserve(wanted.size());
  for (const std::string& name : wanted) {
    const auto place = places.find(name);
    if (place == places.end()) return names_differ(wanted, there, what);
    order.push_back(place->second);
    places.erase(place);  // each name can be used only once
  }
  if (wanted.size() != there.size()) return names_differ(wanted, there, what);
  return order;
}

void sort_classes(std::vector<std::string>& names) {
  std::ranges::sort(names);
  names.erase(std::unique(names.begin(), names.end()), names.end());
  std::vector<std::pair<double, std::string>> numbered;
  for (const std::string& name : names) {
    const auto number = from_text<double>(name);
    if (!number || !(*number == *number)) return;  // a word, or "nan"
    numbered.emplace_back(*number, name);
  }
  std::ranges::sort(numbered);
  for (std::size_t i = 0; i < names.size(); ++i) names[i] = std::move(numbered[i].second);
}

}  // namespace signet

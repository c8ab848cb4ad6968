#include "core/input/table/label_words.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "core/data/names.hpp"

namespace signet {

namespace {

constexpr std::size_t kLabelWordsMax = 20;
constexpr const char* kClassesExample = R"(["off", "on"])";

bool is_plain(std::string_view word) {
  return !word.empty() && word.size() <= 64 && std::ranges::all_of(word, [](char c) {
    return c >= ' ' && c <= '~' && c != '"' && c != '\\';
  });
}

}  // namespace

std::string label_words(const OpenTable& open, const std::string& file, std::size_t header_line,
                        std::size_t column) {
  const auto table = open();
  if (!table) return kClassesExample;
  CsvRecords records(**table, file);
  CsvRecord record;
  std::vector<std::string> words;
  while (true) {
    const auto more = records.next(record);
    if (more && !*more) break;
    if (!more || record.line <= header_line || column >= record.fields.size()) continue;
    const std::string_view word = record.fields[column];
    if (word.empty() || std::ranges::find(words, word) != words.end()) continue;
    if (!is_plain(word) || words.size() == kLabelWordsMax) return kClassesExample;
    words.emplace_back(word);
  }
  if (words.size() < 2) return kClassesExample;
  sort_classes(words);
  std::string list;
  for (const std::string& word : words) list += (list.empty() ? "[\"" : ", \"") + word + "\"";
  return list + "]";
}

}  // namespace signet

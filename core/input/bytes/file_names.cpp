#include "core/input/bytes/file_names.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"

namespace signet {
namespace {

/// Pads numbers, so that "day-9" sorts before "day-10".
std::string padded_numbers(std::string_view name) {
  constexpr std::size_t width = 20;
  std::string key;
  while (!name.empty()) {
    const std::size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
    if (digits > 0 && digits < width) key.append(width - digits, '0');
    key += name.substr(0, std::max<std::size_t>(1, digits));
    name.remove_prefix(std::max<std::size_t>(1, digits));
  }
  return key;
}

/// A higher count, as in ".2", is older; a higher date is newer.
std::tuple<std::string, bool, int, std::string> age_key(const std::string& name) {
  const std::string base = unrotated(name), suffix = without_gz(name).substr(base.size());
  std::string_view digits;
  if (suffix.starts_with('.') && suffix.size() <= 5) digits = std::string_view(suffix).substr(1);
  const int count = take_from_text<int>(digits).value_or(0);
  return {padded_numbers(base), suffix.empty(), -count, padded_numbers(suffix)};
}

std::string without_compression(const std::string& name) {
  return has_other_compression(name) ? name.substr(0, name.rfind('.')) : without_gz(name);
}

bool are_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// The digits of a text such as "2024-05" or "2024-05-31T10:00"; "" if it is no date.
std::string digits_of_date(std::string text) {
  if (!text.starts_with("20") || !are_digits(text.substr(0, 4))) return "";
  std::erase_if(text, [](char c) { return std::string_view("-_.:T").contains(c); });
  if (text.size() < 6 || !are_digits(text)) return "";
  const std::string month = text.substr(4, 2);
  return month >= "01" && month <= "12" ? text : "";
}

}  // namespace

std::string folder_part(const std::string& path) {
  return path.substr(0, path.rfind('/') + 1);
}

std::string name_part(const std::string& path) {
  return path.substr(path.rfind('/') + 1);
}

std::string as_folder(const std::string& path) {
  return path.empty() || path.ends_with('/') ? path : path + "/";
}

std::string without_gz(const std::string& name) {
  return name.ends_with(".gz") || name.ends_with(".GZ") ? name.substr(0, name.size() - 3) : name;
}

bool has_other_compression(const std::string& name) {
  return name.ends_with(".xz") || name.ends_with(".zst") || name.ends_with(".bz2") ||
         name.ends_with(".lz4");
}

bool is_system_file(const std::string& name) {
  constexpr auto names = std::to_array<std::string_view>(
      {"thumbs.db", "ehthumbs.db", "desktop.ini", "@eadir/", "#recycle/", "$recycle.bin/",
       "__macosx/", "lost+found/", "__pycache__/", "system volume information/"});
  return name.starts_with('.') || std::ranges::count(names, lower_case(name)) > 0;
}

bool may_hold_data(const std::string& name) {
  constexpr auto endings = std::to_array<std::string_view>(
      {".toml", ".job", ".safetensors", ".onnx", ".md", ".labels", ".py", ".sh"});
  return !is_system_file(name) &&
         std::ranges::none_of(endings, [&](auto ending) { return name.ends_with(ending); });
}

std::string label_of_file(const std::string& path, const std::vector<std::string>& classes) {
  const auto is_class = [&](const std::string& text) {
    return std::ranges::count(classes, lower_case(composed(text)), lower_case) > 0;
  };
  std::string name = name_part(path);
  for (std::size_t end = 0; !is_class(name) && (end = name.rfind('.')) != std::string::npos;)
    name.resize(end);
  while (!is_class(name)) {
    const std::size_t end = name.find_last_not_of("0123456789");
    if (end == std::string::npos || end == 0 || name.find_first_of("_- ", end) != end) break;
    name.resize(end);
  }
  return name;
}

std::string unrotated(const std::string& name) {
  std::string plain = without_compression(name);
  const std::size_t suffix = plain.find_first_of(".-", plain.find_last_not_of("0123456789-_.") + 1);
  if (suffix != std::string::npos && suffix > 0 && suffix + 1 < plain.size()) plain.resize(suffix);
  return plain;
}

std::string with_rotation_last(const std::string& name) {
  const std::string plain = without_compression(name);
  const std::size_t dot = plain.rfind('.');
  if (dot == std::string::npos || unrotated(plain) != plain) return name;
  const std::string stem = plain.substr(0, dot), ending = plain.substr(dot);
  for (std::size_t at = stem.find_first_of(".-_", 1); at != std::string::npos;
       at = stem.find_first_of(".-_", at + 1)) {
    const std::string rest = stem.substr(at + 1), original = stem.substr(0, at) + ending;
    if (const std::string date = digits_of_date(rest); !date.empty()) return original + "-" + date;
    // Names such as "room-2.csv" are those of other logs.
    if (stem[at] == '.' && rest.size() <= 3 && are_digits(rest)) return original + "." + rest;
  }
  return name;
}

std::string series_of_name(const std::string& path) {
  std::string name = without_gz(unrotated(path));
  std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
  return name;
}

std::string logger_of_name(const std::string& path) {
  return series_of_name(folder_part(path) + with_rotation_last(name_part(path)));
}

void sort_oldest_first(std::vector<std::string>& names, bool of_one_log) {
  std::multimap<decltype(age_key("")), std::string> sorted;
  for (const std::string& name : names)
    sorted.emplace(age_key(of_one_log ? with_rotation_last(name) : name), name);
  names.clear();
  for (auto& [key, name] : sorted) names.push_back(std::move(name));
}

}  // namespace signet

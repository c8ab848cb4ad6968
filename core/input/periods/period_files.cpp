#include "core/input/periods/period_files.hpp"

#include <algorithm>
#include <array>

#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"

namespace signet {
namespace period_files_detail {

constexpr std::string_view kEnding = ".labels";

/// What follows the last ".labels" in a name; none if it has no such part.
std::optional<std::string> after_ending(const std::string& name) {
  const std::size_t at = name.rfind(kEnding);
  return at == std::string::npos ? std::nullopt : std::optional(name.substr(at + kEnding.size()));
}

Result<std::vector<std::string>> names_at(const std::string& folder, const ListFolder& list) {
  return list(folder.empty() ? "." : folder);
}

}  // namespace period_files_detail

bool is_period_file(const std::string& name) {
  constexpr auto copies = std::to_array<std::string_view>(
      {"~", "#", ".bak", ".orig", ".old", ".save", ".swp", ".tmp", ".new", ".gz"});
  const auto rest = period_files_detail::after_ending(name);
  if (!rest) return false;
  return rest->empty() || unrotated(name).ends_with(period_files_detail::kEnding) ||
         std::ranges::any_of(copies,
                             [&](std::string_view copy) { return rest->starts_with(copy); });
}

bool is_misnamed_period_file(const std::string& name) {
  const auto rest = period_files_detail::after_ending(lower_case(name));
  return rest && (rest->empty() || rest->starts_with('.')) && !is_period_file(name);
}

std::string period_table_of_file(const std::string& path) {
  std::string name = without_gz(name_part(path));
  if (const std::string log = unrotated(name); log.find('.') != std::string::npos) name = log;
  return folder_part(path) + name.substr(0, name.rfind('.')) +
         std::string(period_files_detail::kEnding);
}

std::string folder_of_pattern(const std::string& pattern) {
  return folder_part(pattern.substr(0, pattern.find_first_of("*?[")));
}

std::string period_table_of_path(const std::string& path, const ListFolder& list) {
  if (path.ends_with('/') || list(as_folder(path)))
    return as_folder(path) + std::string(kPeriodsOfFolder);
  if (path.find_first_of("*?[") == std::string::npos) return period_table_of_file(path);
  // The names of files and folders may have the characters of patterns, too.
  const auto beside = period_files_detail::names_at(folder_part(path), list);
  if (!beside) return folder_of_pattern(path) + std::string(kPeriodsOfFolder);
  const bool is_file = std::ranges::binary_search(*beside, name_part(path));
  return is_file ? period_table_of_file(path) : folder_part(path) + std::string(kPeriodsOfFolder);
}

PeriodFiles::PeriodFiles(const std::string& path, const ListFolder& list)
    : list_(list),
      table_(period_table_of_path(path, list)),
      is_one_file_(name_part(table_) != kPeriodsOfFolder),
      is_folder_(folder_part(table_) == as_folder(path)) {}

bool PeriodFiles::may_exist(const std::string& table) {
  const std::string folder = folder_part(table);
  auto found = found_.find(folder);
  if (found == found_.end()) {
    auto names = period_files_detail::names_at(folder, list_);
    std::optional<std::vector<std::string>> tables;
    if (names || names.error().kind != ErrorKind::Denied) tables.emplace();
    if (names)
      for (const std::string& name : *names)
        if (name.ends_with(period_files_detail::kEnding) || is_misnamed_period_file(name))
          tables->push_back(name);
    found = found_.emplace(folder, std::move(tables)).first;
  }
  asked_.insert(table);
  return !found->second || std::ranges::count(*found->second, name_part(table)) > 0;
}

std::vector<std::string> PeriodFiles::tables_of(const std::string& file) {
  std::vector<std::string> candidates{table_}, tables;
  if (!is_one_file_)
    candidates.insert(
        candidates.end(),
        {folder_part(file) + std::string(kPeriodsOfFolder), period_table_of_file(file),
         period_table_of_file(folder_part(file) + with_rotation_last(name_part(file)))});
  for (const std::string& table : candidates)
    if (std::ranges::count(tables, table) == 0 && may_exist(table)) tables.push_back(table);
  return tables;
}

std::vector<std::string> PeriodFiles::unread() const {
  const std::string own = name_part(table_);
  const std::string start = lower_case(own.substr(0, own.rfind('.') + 1));
  std::vector<std::string> paths;
  for (const auto& [folder, names] : found_)
    for (const std::string& name : names.value_or(std::vector<std::string>())) {
      // Other logs in the folder may have their own tables.
      const std::string lower = lower_case(name);
      const bool is_meant = lower.starts_with(start) || lower.starts_with("periods.") ||
                            (is_folder_ && !is_system_file(name));
      if (is_meant && !asked_.contains(folder + name)) paths.push_back(folder + name);
    }
  return paths;
}

}  // namespace signet

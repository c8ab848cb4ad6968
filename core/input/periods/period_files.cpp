#include "core/input/periods/period_files.hpp"

#include <algorithm>
#include <array>

#include "core/base/text.hpp"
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

bool is_rotated_table(const std::string& name) {
  return !name.ends_with(kEnding) && unrotated(name).ends_with(kEnding);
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
  if (const std::string log = unrotated(name); log.contains('.')) name = log;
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

std::vector<std::string> rotated_copies_of(const std::string& table, const ListFolder& list) {
  using namespace period_files_detail;
  std::vector<std::string> copies;
  if (const auto names = names_at(folder_part(table), list))
    for (const std::string& name : *names)
      if (is_rotated_table(name) && unrotated(name) == name_part(table))
        copies.push_back(folder_part(table) + name);
  return copies;
}

std::string remedy_for_rotation(const std::string& table, const std::vector<std::string>& copies) {
  return "move the periods of " + printable(list_text(copies, 3)) + " back to " + printable(table) +
         ", delete the rotated copies, and keep logrotate from matching *.labels";
}

PeriodFiles::PeriodFiles(const std::string& path, const ListFolder& list)
    : list_(list),
      path_(path),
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
        if (name.ends_with(period_files_detail::kEnding) || is_misnamed_period_file(name) ||
            period_files_detail::is_rotated_table(name))
          tables->push_back(name);
    found = found_.emplace(folder, std::move(tables)).first;
  }
  asked_.insert(table);
  return !found->second || std::ranges::count(*found->second, name_part(table)) > 0;
}

std::vector<std::string> PeriodFiles::tables_of(const std::string& file) {
  if (is_misnamed_period_file(name_part(file))) asked_.insert(file);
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

/// Other logs in the folder may have their own tables.
bool PeriodFiles::is_meant_as_table(const std::string& name) const {
  const std::string own = lower_case(name_part(table_)), lower = lower_case(name);
  return lower.starts_with(own.substr(0, own.rfind('.') + 1)) || lower.starts_with("periods.") ||
         (is_folder_ && !is_system_file(name));
}

std::vector<std::string> PeriodFiles::remarks() const {
  std::vector<std::string> remarks;
  std::map<std::string, std::vector<std::string>> rotated;  // by their table
  for (const auto& [folder, names] : found_)
    for (const std::string& name : names.value_or(std::vector<std::string>())) {
      if (period_files_detail::is_rotated_table(name)) {
        const std::string table = folder + unrotated(name);
        if (asked_.contains(table)) rotated[table].push_back(folder + name);
      } else if (is_meant_as_table(name) && !asked_.contains(folder + name)) {
        remarks.push_back(printable(folder + name) + " is ignored, because the periods of " +
                          printable(path_) + " belong in " + printable(table_) +
                          "; if it has them, rename it");
      }
    }
  for (const auto& [table, copies] : rotated)
    remarks.push_back("rotated tables of periods are ignored; " +
                      remedy_for_rotation(table, copies));
  return remarks;
}

}  // namespace signet

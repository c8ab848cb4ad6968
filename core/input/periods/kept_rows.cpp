#include "core/input/periods/kept_rows.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/data/past_errors.hpp"

namespace signet {
namespace {

std::optional<KeptFile> kept_file_named(const std::string& name) {
  std::array<std::int64_t, 4> ms{};
  std::size_t at = 0;
  for (std::int64_t& one : ms) {
    const std::size_t end = name.find('_', at);
    if (end == std::string::npos) return std::nullopt;
    const auto number = from_text<std::int64_t>(name.substr(at, end - at));
    if (!number) return std::nullopt;
    one = *number;
    at = end + 1;
  }
  if (!name.ends_with(".rows")) return std::nullopt;
  return KeptFile{{ms[0], ms[1]}, {ms[2], ms[3]}, name};
}

}  // namespace

std::string kept_file_name(const RowSpan& fault, const RowSpan& rows, const std::string& source) {
  std::string name;
  for (const std::int64_t ms : {fault.first_ms, fault.last_ms, rows.first_ms, rows.last_ms})
    name += std::to_string(ms) + "_";
  // Two loggers may have rows of the same times.
  return name + std::to_string(static_cast<std::uint32_t>(hash_text(source))) + ".rows";
}

std::string kept_rows_folder(const DataSpec& spec, const std::string& path,
                             const DataFiles& files) {
  const auto folder = files.kept_rows.find(path);
  const bool keeps = folder != files.kept_rows.end() && takes_labels_from_periods(spec) &&
                     !has_independent_rows(spec);
  return keeps ? folder->second : "";
}

std::vector<KeptFile> kept_files_in(const std::string& folder, const ListFolder& list) {
  std::vector<KeptFile> kept;
  if (const auto names = list(folder))
    for (const std::string& name : *names)
      if (auto file = kept_file_named(name)) kept.push_back(*std::move(file));
  return kept;
}

std::vector<Source> kept_sources(const DataSpec& spec, const std::string& path,
                                 const DataFiles& files, const std::vector<Source>& log) {
  const std::string folder = kept_rows_folder(spec, path, files);
  if (folder.empty()) return {};
  const std::vector<KeptFile> kept = kept_files_in(folder, files.list);
  if (kept.empty()) return {};
  const std::vector<RowSpan> spans = spans_of_tables(spec, files, log);
  const auto is_in_log = [&spans](std::int64_t ms) {
    return std::ranges::any_of(spans, [ms](const RowSpan& span) { return span.has(ms); });
  };
  std::set<std::string> tables;
  for (const Source& file : log)
    tables.insert(file.period_tables.begin(), file.period_tables.end());
  std::vector<Source> sources;
  for (const KeptFile& file : kept)
    if (!is_in_log(file.rows.first_ms) || !is_in_log(file.rows.last_ms))
      sources.push_back({.path = folder + file.name,
                         .part = Part::Train,
                         .is_rotated = true,
                         .period_tables = {tables.begin(), tables.end()}});
  return sources;
}

}  // namespace signet

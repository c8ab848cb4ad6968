#include "core/input/rotated_logs.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/base/error.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/log_order.hpp"
#include "core/input/periods/kept_rows.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/survey.hpp"

namespace signet {
namespace rotated_logs_detail {

/// The first bytes of a file; none if it cannot be read.
std::optional<std::string> first_bytes(const std::string& path, const DataFiles& files) {
  constexpr std::size_t kBytes = 4096;
  const auto bytes = ByteStream::open(path, files);
  if (!bytes) return std::nullopt;
  return std::string(bytes->start().substr(0, kBytes));
}

/// True if the file `whole` begins with all bytes of the file `part`, and both can be read so far.
bool begins_with_file(const std::string& whole, const std::string& part, const DataFiles& files) {
  auto longer = ByteStream::open(whole, files), shorter = ByteStream::open(part, files);
  if (!longer || !shorter) return false;
  Bytes ahead;
  while (true) {
    const auto piece = shorter->next();
    if (!piece || piece->empty()) return static_cast<bool>(piece);
    while (ahead.size() < piece->size()) {
      const auto more = longer->next();
      if (!more || more->empty()) return false;
      ahead.insert(ahead.end(), more->begin(), more->end());
    }
    if (!std::equal(piece->begin(), piece->end(), ahead.begin())) return false;
    ahead.erase(ahead.begin(), ahead.begin() + static_cast<std::ptrdiff_t>(piece->size()));
  }
}

/// Why a rotated file cannot be read together with files of these columns; "" if it can.
std::string misfit_of(const Result<FileSurvey>& survey, const std::vector<std::string>& columns,
                      double unreadable_max) {
  if (!survey) return without_remedy(survey.error()).message;
  if (static_cast<double>(survey->unreadable) > unreadable_max * static_cast<double>(survey->rows))
    return survey->first_problem;
  if (columns.empty() || survey->columns.empty()) return "";
  const auto order = order_of(columns, survey->columns, "columns");
  return order ? "" : without_remedy(order.error()).message;
}

}  // namespace rotated_logs_detail

RotatedLogs::RotatedLogs(const DataSpec& spec, const DataFiles& files, const std::string& path,
                         const Sources& found)
    : spec_(spec), files_(files), path_(path) {
  const Format& format = format_named(spec.format);
  // Tables with their label in their name are recordings, which are often numbered.
  if (!format.has_columns() || spec.table.label_from != LabelSource::Column) return;
  std::set<std::string> present{path};
  for (const Source& file : found.files) present.insert(without_gz(file.path));
  std::map<std::string, Paths> names_by_log;
  for (const Source& file : found.files) {
    const std::string name = name_part(file.path);
    const std::string log = folder_part(file.path) + unrotated(with_rotation_last(name));
    if (present.contains(log) || (!format.has_ending(name) && format.has_ending(log)))
      names_by_log[log].push_back(name);
  }
  for (auto& [log, names] : names_by_log) {
    if (names.size() < 2) continue;
    sort_oldest_first(names, true);
    for (std::string& name : names) name.insert(0, folder_part(log));
    versions_.insert(names.begin(), names.end() - 1);
    logs_.push_back(std::move(names));
  }
}

void RotatedLogs::remove_copies(Sources& sources) const {
  using namespace rotated_logs_detail;
  std::set<std::string> copies;
  for (Paths log : logs_) {
    std::ranges::reverse(log);
    std::map<std::string, std::string> newer;  // with their first bytes
    for (const std::string& path : log) {
      const auto start = first_bytes(path, files_);
      if (!start) continue;
      const auto whole = std::ranges::find_if(newer, [&](const auto& other) {
        return (other.second.starts_with(*start) || start->starts_with(other.second)) &&
               begins_with_file(other.first, path, files_);
      });
      if (whole == newer.end()) {
        newer[path] = *start;
        continue;
      }
      copies.insert(path);
      if (std::ranges::count(*start, '\n') > 1)
        sources.remarks.push_back(path + " is ignored, because " + whole->first +
                                  " already contains its rows");
    }
  }
  std::erase_if(sources.files, [&](const Source& file) { return copies.contains(file.path); });
}

void RotatedLogs::put_in_order(Sources& sources) const {
  std::map<std::string, Source> unplaced;
  for (const Source& file : sources.files)
    if (is_version(file)) unplaced.emplace(file.path, file);
  std::map<std::string, Paths> by_newest;
  for (Paths log : logs_) {
    const std::string newest = log.back();
    by_newest[newest] = std::move(log);
  }
  for (Source& file : std::exchange(sources.files, {})) {
    if (is_version(file)) continue;
    if (const auto log = by_newest.find(file.path); log != by_newest.end())
      for (const std::string& path : log->second)
        if (const auto version = unplaced.find(path); version != unplaced.end())
          sources.files.push_back(version->second);
    sources.files.push_back(std::move(file));
  }
  order_by_rows(spec_, files_, sources.files);
}

void RotatedLogs::add_kept_rows(Sources& sources) {
  const std::vector<Source> kept = kept_sources(spec_, path_, files_, sources.files);
  if (kept.empty()) return;
  for (const Source& file : kept) versions_.insert(file.path);
  sources.files.insert(sources.files.begin(), kept.begin(), kept.end());
  order_by_rows(spec_, files_, sources.files);
}

bool RotatedLogs::remove_misfits(Sources& sources) {
  const auto is_old = [this](const Source& file) { return is_version(file); };
  if (std::ranges::none_of(sources.files, is_old)) return false;
  // The newest file with rows has the columns that count.
  std::vector<std::string> columns;
  for (auto file = sources.files.rbegin(); file != sources.files.rend() && columns.empty(); ++file)
    if (!is_old(*file))
      if (auto survey = survey_file(spec_, *file, files_)) columns = std::move(survey->columns);
  std::set<std::string> misfits;
  for (auto file = sources.files.rbegin(); file != sources.files.rend(); ++file) {
    if (!is_old(*file)) continue;
    const auto survey = survey_file(spec_, *file, files_);
    const std::string why = rotated_logs_detail::misfit_of(survey, columns, spec_.unreadable_max);
    if (why.empty() && columns.empty()) columns = survey->columns;
    if (why.empty()) continue;
    misfits.insert(file->path);
    sources.remarks.push_back("the rotated file " + file->path + " is left out: " + why);
  }
  if (misfits.empty() || misfits.size() == sources.files.size()) return false;
  std::erase_if(sources.files, [&](const Source& file) { return misfits.contains(file.path); });
  has_left_out_ = true;
  return true;
}

bool RotatedLogs::remove_versions(Sources& sources, const Error& error) {
  if (is_of_periods(error)) return false;
  const auto is_old = [this](const Source& file) { return is_version(file); };
  if (std::ranges::all_of(sources.files, is_old) || std::erase_if(sources.files, is_old) == 0)
    return false;
  sources.remarks.push_back("all rotated files are left out, because reading them fails: " +
                            error.message);
  has_left_out_ = true;
  return true;
}

Result<Sources> find_log(const DataSpec& spec, const std::string& path, Part part,
                         const DataFiles& files) {
  auto named = find_with_periods(spec, path, part, files, false);
  if (!named || !format_named(spec.format).has_columns() ||
      spec.table.label_from != LabelSource::Column)
    return named;
  const bool is_one_file = part != Part::Train && named->files.front().path == path;
  if (is_one_file && !spec.series.windows()) return named;
  auto all = find_with_periods(spec, path, part, files, true);
  if (!all) return all;
  std::set<std::string> asked;
  for (const Source& file : named->files) asked.insert(file.path);
  for (Source& file : all->files) {
    file.is_rotated = !asked.contains(file.path);
    file.is_history = file.is_rotated && is_one_file;
  }
  const RotatedLogs logs(spec, files, path, *all);
  logs.remove_copies(*all);
  logs.put_in_order(*all);
  // Without dates, nothing shows that the rows of one file continue those of another.
  while (all->files.size() > 1 && all->files.back().is_history) all->files.pop_back();
  if (is_one_file) all->files.back().repeated = {};
  return is_one_file && all->files.back().log == 0 ? named : all;
}

}  // namespace signet

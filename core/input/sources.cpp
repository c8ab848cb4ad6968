#include "core/input/sources.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <utility>

#include <fnmatch.h>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/periods/period_files.hpp"

namespace signet {
namespace sources_detail {

using Names = std::vector<std::string>;

/// Limit of nested folders, because links may form a cycle.
constexpr std::size_t kDepthMax = 8;

bool is_test(const std::string& name) {
  return name.starts_with("test") || name.starts_with("t10k");
}

bool is_pattern(std::string_view path) {
  return path.find_first_of("*?[") != std::string_view::npos;
}

bool matches(const std::string& pattern, const std::string& name) {
  return pattern == name || ::fnmatch(pattern.c_str(), name.c_str(), FNM_PERIOD) == 0;
}

/// True for the folders 2025-05/, May 2025/ and 20250516/, and for 05/ inside such a folder.
bool is_period(const std::string& folder, const std::string& name) {
  const auto has_year = [](const std::string& text) {
    return matches("*[!0-9a-zA-Z]20[0-9][0-9][!2-9a-zA-Z]*", " " + text);
  };
  return name.ends_with('/') &&
         (has_year(name) || (has_year(folder) && matches("*[/=][0-9][0-9]/", "/" + name)));
}

class Finder {
 public:
  Finder(const Format& format, const DataSpec& spec, const ListFolder& list, bool rotated)
      : format_(format),
        list_(list),
        rotated_(rotated),
        trees_(spec.table.label_from != LabelSource::Column || format.file_is_sample),
        needs_periods_(takes_labels_from_periods(spec)),
        leaves_out_periods_(spec.series.derive == Derive::Running) {}

  Status add(const std::string& path, Part part) {
    const std::size_t before = found_.files.size();
    names_periods_ = is_periods(name_part(path));
    if (auto added = add_path(path, part); !added) return added;
    if (format_.has_columns() && path != "-") add_period_tables(path, part, before);
    return {};
  }

  Sources finish(const std::string& known_file) && {
    // A shell may have expanded a pattern.
    const auto is_beside = [&](const std::string& path) {
      return is_periods(name_part(path)) ||
             (!known_file.empty() && unrotated(name_part(path)) == unrotated(known_file));
    };
    if (!std::ranges::all_of(found_.files, is_beside, &Source::path))
      std::erase_if(found_.files, [&](const Source& file) { return is_beside(file.path); });
    for (auto& [why, paths] : skipped_) {
      std::erase_if(paths, is_beside);
      if (paths.empty()) continue;
      found_.remarks.push_back(
          printable(paths[0]) +
          (paths.size() > 1 ? " and " + std::to_string(paths.size() - 1) + " more are" : " is") +
          " ignored, because " + why);
    }
    return std::move(found_);
  }

 private:
  Status add_path(const std::string& path, Part part) {
    const auto& names = listing(as_folder(path));
    if (names) return add_folder(as_folder(path), part);
    if (names.error().kind == ErrorKind::Denied) return names.error();
    if (part == Part::Test && (format_.archive.empty() || !path.ends_with(format_.archive)))
      return error_in({path}, ErrorKind::Missing,
                      "must be a folder, because it has to hold both training and test data");
    const std::string folder = folder_part(path), name = name_part(path);
    const auto& beside = listing(folder);
    const bool exists = beside && std::ranges::binary_search(*beside, name);
    if (!exists && is_pattern(path)) return add_pattern(path, part);
    const bool versions = format_.has_columns() && (rotated_ || !exists);
    if (!versions || !add_files(folder, part, [&](const auto& each) { return each == name; }, name))
      add_file(path, part);
    return {};
  }

  bool is_periods(const std::string& name) const {
    return is_period_file(name) || (needs_periods_ && is_misnamed_period_file(name));
  }

  /// Gives the files from `first` on, which are those of `path`, their tables of periods.
  void add_period_tables(const std::string& path, Part part, std::size_t first) {
    const ListFolder list = [this](const std::string& folder) {
      return listing(folder == "." ? "" : folder);
    };
    PeriodFiles tables(path, list);
    for (Source& file : std::span(found_.files).subspan(first))
      file.period_tables = tables.tables_of(file.path);
    if (needs_periods_ || (leaves_out_periods_ && part == Part::Train))
      for (std::string& remark : tables.remarks()) found_.remarks.push_back(std::move(remark));
  }

  const Result<Names>& listing(const std::string& folder) {
    auto at = listings_.find(folder);
    if (at == listings_.end())
      at = listings_.emplace(folder, list_(folder.empty() ? "." : folder)).first;
    return at->second;
  }

  void add_file(const std::string& path, Part part) {
    std::string folder = format_.file_is_sample ? folder_part(path) : "";
    if (!folder.empty()) folder.pop_back();
    found_.files.push_back({path, name_part(folder), part});
  }

  /// Adds the files of `folder` whose names are `wanted`; false if there are none. `given` is a
  /// name that need not exist.
  bool add_files(const std::string& folder, Part part,
                 const std::function<bool(const std::string&)>& wanted,
                 const std::string& given = "") {
    const auto& names = listing(folder);
    if (!names) return false;
    const auto is_version = [&](const std::string& name) {
      if (unrotated(name) != name && wanted(unrotated(name))) return true;
      if (!rotated_) return false;
      const std::string log = unrotated(with_rotation_last(name));
      return wanted(log) && (log == given || std::ranges::binary_search(*names, log));
    };
    Names chosen, versions;
    for (const std::string& name : *names) {
      const std::string plain = without_gz(name);
      if (name.ends_with('/') || is_system_file(name)) continue;
      if (is_periods(name) && !names_periods_) continue;
      const bool is_twin = plain != name && std::ranges::binary_search(*names, plain);
      if (is_twin && wanted(plain)) continue;
      if (wanted(name) || wanted(plain)) {
        chosen.push_back(name);
      } else if (format_.has_columns() && !is_twin && is_version(name)) {
        versions.push_back(name);
      }
    }
    if (rotated_ || chosen.empty()) chosen.insert(chosen.end(), versions.begin(), versions.end());
    std::erase_if(chosen, [&](const std::string& name) {
      if (!has_other_compression(name)) return false;
      skipped_["only gzip is supported; decompress it, or recompress it with gzip"].push_back(
          folder + name);
      return true;
    });
    sort_oldest_first(chosen);
    for (const std::string& name : chosen) add_file(folder + name, part);
    return !chosen.empty();
  }

  /// The folders that a pattern with "/" at its end matches.
  Names folders_matching(const std::string& pattern) {
    if (!is_pattern(pattern) || listing(pattern)) return {pattern};
    const std::string path = pattern.substr(0, pattern.size() - 1);
    Names folders;
    for (const std::string& parent : folders_matching(folder_part(path)))
      if (const auto& names = listing(parent))
        for (const std::string& name : *names)
          if (name.ends_with('/') && matches(name_part(path) + "/", name))
            folders.push_back(parent + name);
    return folders;
  }

  Status add_pattern(const std::string& pattern, Part part) {
    const std::size_t before = found_.files.size();
    const std::string last = name_part(pattern);
    for (const std::string& folder : folders_matching(folder_part(pattern)))
      add_files(folder, part, [&](const std::string& name) { return matches(last, name); });
    if (found_.files.size() > before) return {};
    for (const auto& [folder, names] : listings_)
      if (!names && names.error().kind == ErrorKind::Denied) return names.error();
    return make_error(ErrorKind::Missing, "no file matches " + pattern,
                      "correct the pattern, or put the data there");
  }

  Status add_folder(const std::string& folder, Part part) {
    if (trees_) return add_tree(folder, part);
    if (part != Part::Train && add_named(folder, format_.test_file, "test", Part::Any)) return {};
    const std::size_t before = found_.files.size();
    const bool named = add_named(folder, format_.train_file, "train", Part::Train);
    const bool allowed = part != Part::Test && !(named && part == Part::Evaluation);
    if (allowed && named) note_others(folder, before);
    const bool is_tree =
        format_.has_columns() && !subfolder(folder, {"train/", "training/"}).empty();
    const std::size_t levels = format_.has_columns() && !is_tree ? kDepthMax : 0;
    if (allowed && (named || add_unnamed(folder, part, levels))) return {};
    found_.files.resize(before);
    if (!named && is_tree) return add_tree(folder, part);
    Error error = missing_file(
        folder + std::string(part == Part::Train ? format_.train_file : format_.test_file));
    if (!allowed || !format_.has_columns()) return error;
    return with_remedy(std::move(error),
                       "if your tables have another extension or are in subfolders, give the path "
                       "as a pattern, such as " +
                           folder + "*.txt or " + folder + "*/*.csv");
  }

  /// Adds train.csv, or else train*.csv.
  bool add_named(const std::string& folder, std::string_view usual, const std::string& start,
                 Part part) {
    const auto is = [](std::string_view wanted) {
      return [wanted](const std::string& name) { return lower_case(name) == wanted; };
    };
    return add_files(folder, part, is(usual)) ||
           std::ranges::any_of(format_.endings, [&](std::string_view ending) {
             return add_files(folder, part, is(start + std::string(ending))) ||
                    add_files(folder, part, [&](const std::string& name) {
                      return lower_case(name).starts_with(start) &&
                             lower_case(name).ends_with(ending);
                    });
           });
  }

  /// Adds the tables in the folders of years, months and days, `levels` deep, and those beside
  /// them.
  bool add_unnamed(const std::string& folder, Part part, std::size_t levels) {
    if (!listing(folder)) return false;
    const std::size_t before = found_.files.size();
    for (const std::string& name : *listing(folder))
      if (levels > 0 && is_period(folder, name)) add_unnamed(folder + name, part, levels - 1);
    for (const std::string_view ending : format_.endings) {
      const auto is_wanted = [&](const std::string& name) {
        return lower_case(name).ends_with(ending) && !is_test(lower_case(name));
      };
      if (add_files(folder, part, is_wanted)) break;
    }
    if (found_.files.size() > before) note_others(folder, before);
    return found_.files.size() > before;
  }

  /// Notes the entries of `folder` that have not given any of the files from `first` on.
  void note_others(const std::string& folder, std::size_t first) {
    if (!format_.has_class_names()) return;  // Arrays have their labels in other files.
    const auto log_of = [](const std::string& name) { return unrotated(with_rotation_last(name)); };
    std::set<std::string> used;
    for (const Source& file : std::span(found_.files).subspan(first)) {
      const std::string rest = file.path.substr(folder.size());
      used.insert(folder_part(rest).empty() ? unrotated(rest) : rest.substr(0, rest.find('/') + 1));
    }
    const std::string why = "Signet has chosen " + printable(found_.files[first].path) +
                            " and files like it; to read others, give a pattern as the path";
    for (const std::string& name : *listing(folder))
      if (may_hold_data(name) && !is_test(lower_case(name)) && !used.contains(unrotated(name)) &&
          !used.contains(log_of(name)) && folder + name != test_folder_)
        skipped_[why].push_back(folder + name);
  }

  /// The first of these subfolders that exists, in any letter case; "" if none does.
  std::string subfolder(const std::string& folder, std::initializer_list<std::string_view> wanted) {
    for (const std::string_view each : wanted)
      for (const std::string& name : *listing(folder))
        if (lower_case(name) == each) return folder + name;
    return "";
  }

  std::ptrdiff_t subfolders_count(const std::string& folder) {
    const auto is_folder = [](const std::string& name) {
      return name.ends_with('/') && !is_system_file(name);
    };
    return listing(folder) ? std::ranges::count_if(*listing(folder), is_folder) : 0;
  }

  /// Adds the files of a folder with a subfolder for each class.
  Status add_tree(const std::string& folder, Part part) {
    const std::string train = subfolder(folder, {"train/", "training/"});
    // Beside the folders of classes, "valid" is one of them, and so is "test" without subfolders.
    std::string test = train.empty() && part == Part::Train
                           ? subfolder(folder, {"test/"})
                           : subfolder(folder, {"test/", "val/", "valid/", "validation/"});
    if (test.empty() && !train.empty()) test = subfolder(folder, {"testing/"});
    if (train.empty() && !test.empty() && subfolders_count(test) == 0 &&
        subfolders_count(folder) > 1)
      test.clear();
    if (test.empty() && (part == Part::Test || (part == Part::Evaluation && !train.empty())))
      return error_in({folder + "test"}, ErrorKind::Missing, "there is no such folder",
                      "put the test " + items_ + " there, in one subfolder per class");
    std::string root = part == Part::Train || test.empty() ? train : test;
    if (root.empty() || part == Part::Unlabelled) root = folder;
    const std::size_t before = found_.files.size();
    test_folder_ = part == Part::Train ? test : "";
    if (auto done = walk(root, "", 0); !done) return done;
    if (found_.files.size() > before && root == train) note_others(folder, before);
    if (found_.files.size() > before) return {};
    return error_in(
        {root}, ErrorKind::Missing,
        "there are no " + items_ + (skipped_.empty() ? "" : " (" + skipped_.begin()->first + ")"),
        "use one folder per class, named after the class");
  }

  Status walk(const std::string& folder, const std::string& label, std::size_t depth) {
    const auto& names = listing(folder);
    if (!names) return names.error();
    for (const std::string& name : *names) {
      if (is_system_file(name) || folder + name == test_folder_) continue;
      if (name.ends_with('/') && depth == kDepthMax) {
        skipped_["only 8 levels of folders are read; move the files up"].push_back(folder + name);
      } else if (name.ends_with('/')) {
        const std::string own = depth == 0 ? name.substr(0, name.size() - 1) : label;
        if (auto done = walk(folder + name, own, depth + 1); !done) return done;
      } else if (format_.has_ending(name)) {
        found_.files.push_back({folder + name, label});
      } else if (depth > 0 || may_hold_data(name)) {
        skipped_["the extension is not supported for " + items_].push_back(folder + name);
      }
    }
    return {};
  }

  const Format& format_;
  const ListFolder& list_;
  bool rotated_, trees_, needs_periods_, leaves_out_periods_;
  bool names_periods_ = false;  // the current path asks for such files
  std::map<std::string, Result<Names>> listings_;
  Sources found_;
  std::string items_{format_.has_columns() ? "tables" : format_.items}, test_folder_;
  std::map<std::string, Names> skipped_;  // paths by the reason
};

}  // namespace sources_detail

Result<Sources> find_sources(const std::string& format, const std::vector<std::string>& paths,
                             Part part, const ListFolder& list, bool rotated) {
  DataSpec spec;
  spec.format = format;
  return find_sources(spec, paths, part, list, rotated);
}

Result<Sources> find_sources(const DataSpec& spec, const std::vector<std::string>& paths, Part part,
                             const ListFolder& list, bool rotated) {
  const auto known = find_format(spec.format);
  if (!known) return known.error();
  sources_detail::Finder finder(**known, spec, list, rotated);
  for (const std::string& path : paths)
    if (auto added = finder.add(path, part); !added) return added.error();
  Sources found = std::move(finder).finish(spec.series.known_file);
  if ((*known)->file_is_sample && spec.table.label_from == LabelSource::File)
    for (Source& file : found.files) file.label = label_of_file(file.path, spec.class_names);
  return found;
}

Result<Sources> find_with_periods(const DataSpec& spec, const std::string& path, Part part,
                                  const DataFiles& files, bool rotated) {
  auto found = find_sources(spec, {path}, part, files.list, rotated);
  const auto further = files.further_periods.find(path);
  if (!found || further == files.further_periods.end() || has_independent_rows(spec) ||
      !format_named(spec.format).has_columns())
    return found;
  const std::string& table = further->second;
  const std::string folder = folder_part(table);
  const auto names = files.list(folder.empty() ? "." : folder);
  if (!names || !std::ranges::binary_search(*names, name_part(table))) return found;
  for (Source& file : found->files) file.period_tables.push_back(table);
  return found;
}

bool stands_for_files(const std::string& path, const ListFolder& list) {
  const auto found = find_sources(std::string(text_format().name), {path}, Part::Train, list, true);
  // As with exists(), reading then reports the closed folder.
  return found ? found->files[0].path != path : found.error().kind == ErrorKind::Denied;
}

}  // namespace signet

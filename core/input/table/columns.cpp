#include "core/input/table/columns.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/features/step.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

/// True if the first cells can only be the row names of R's write.table, which its header omits.
bool has_row_names(const TableStart& start) {
  constexpr auto counters =
      std::to_array<std::string_view>({"id", "i", "n", "no", "nr", "#", "index", "row", "record",
                                       "seq", "count", "counter", "sample", "step", "name"});
  const std::string first = lower_case(start.header[0]);
  if (std::ranges::count(counters, first) > 0 || first.ends_with("_id")) return false;
  std::set<std::string_view> seen;
  for (const TableLine& line : start.below) {
    if (line.cells.size() != start.header.size() + 1) continue;
    const std::string& cell = line.cells[0];
    const std::size_t row = line.number - start.header_line;
    const bool whole = cell.find_first_not_of("0123456789") == std::string::npos;
    const bool counts = cell == std::to_string(row) || cell == std::to_string(row - 1);
    if (!seen.insert(cell).second || !(whole ? line.quoted || counts : !is_value(cell)))
      return false;
    if (!line.quoted && names_time(first)) return false;
  }
  return true;
}

class ColumnFinder {
 public:
  ColumnFinder(Reading& reading, const TableStart& start)
      : reading_(reading), spec_(reading.spec), start_(start) {}

  Result<TableColumns> find() && {
    if (auto done = find_names(); !done) return done.error();
    if (auto done = take_named(); !done) return done.error();
    const bool has_row = std::ranges::any_of(
        start_.below, [&](const TableLine& line) { return line.cells.size() >= needed_width(); });
    if (!has_row && start_.is_whole) return std::move(columns_);
    look_at_cells();
    if (spec_.feature_columns.empty()) choose_features();
    if (auto done = check_names(); !done) return done.error();
    if (auto done = choose_times(); !done) return done.error();
    if (auto done = take_units(); !done) return done.error();
    if (columns_.features.empty() && derived_.empty())
      return mismatch(
          spec_.table.categories.empty()
              ? "no column is left for the features"
              : "all feature columns are categories, and none has a list of its possible words",
          spec_.table.categories.empty()
              ? "check the separator and the ignored columns"
              : "list the words of at least one category in data.categories");
    columns_.has_rows = true;
    note_unused();
    note_unread_clock();
    return std::move(columns_);
  }

 private:
  Error mismatch(const std::string& what, const std::string& remedy, Cause cause = {}) const {
    return error_in(start_.place(), ErrorKind::Mismatch, what,
                    "the columns are " + names_text(names_) + ": " + remedy, cause);
  }

  std::size_t needed_width() const {
    std::size_t width = names_.size();
    while (width > 0 && columns_.all[width - 1].role == ColumnRole::Nameless) --width;
    return width;
  }

  Status find_names() {
    Cells wanted = wanted_columns(reading_), ignored = spec_.ignored_columns;
    names_ = column_names(start_.header, wanted);
    if (auto done = add_row_names(); !done) return done;
    ignored.insert(ignored.end(), spec_.target_columns.begin(), spec_.target_columns.end());
    if (!spec_.label_column.empty()) ignored.push_back(spec_.label_column);
    wanted.insert(wanted.end(), ignored.begin(), ignored.end());
    spell_as(wanted, names_);
    ignored_.insert(ignored.begin(), ignored.end());
    ignore_repetitions();
    // The guesses for the first file hold for the others.
    const std::set<std::string> unused(reading_.found.notes.unused.begin(),
                                       reading_.found.notes.unused.end());
    for (const std::string& name : names_) {
      ColumnRole role = spec_.feature_columns.empty() && !unused.contains(name)
                            ? ColumnRole::Feature
                            : ColumnRole::Unused;
      if (is_nameless(name))
        role = columns_.all.empty() ? ColumnRole::Unused : ColumnRole::Nameless;
      if (ignored_.contains(name)) role = ColumnRole::Unused;
      places_.emplace(name, columns_.all.size());
      columns_.all.push_back({name, role});
    }
    return {};
  }

  /// A name that the job ignores stands for all columns that have it in the header. A copy of the
  /// label thus never becomes an input unasked.
  void ignore_repetitions() {
    const auto names = std::span(names_).last(start_.header.size());
    std::map<std::string_view, bool> is_ignored;  // by the first column with this cell
    for (std::size_t i = 0; i < names.size() && !ignored_.empty(); ++i)
      if (is_ignored.try_emplace(start_.header[i], ignored_.contains(names[i])).first->second)
        ignored_.insert(names[i]);
  }

  Status add_row_names() {
    const std::size_t width = usual_width(start_.below);
    const auto longer = std::ranges::count_if(start_.below, [&](const TableLine& line) {
      return line.cells.size() == width && !line.cells.back().empty();
    });
    // In a single line, an additional cell may be an error of that line.
    if (width != names_.size() + 1 || longer < 2) return {};
    if (!has_row_names(start_))
      return error_in(start_.place(), ErrorKind::Malformed,
                      "the rows have " + counted(width, "column") + ", but the header has " +
                          std::to_string(names_.size()),
                      "add the missing name to the header; if that column is not a feature, also "
                      "list it in data.ignore");
    reading_.remark(
        "the rows have one more column than the header, so the first column is treated as a row "
        "index and ignored; if it is not an index, add the missing name to the header; if the "
        "newly named column is not a feature, also list it in data.ignore");
    names_.insert(names_.begin(), "");
    return {};
  }

  std::string remedy_of_absent(ColumnRole role) const {
    if (!reading_.options.answers)
      return "correct the header, or use the columns that the model was trained on";
    if (role != ColumnRole::Label || reading_.options.trained != nullptr)
      return "correct the job or the header";
    return "correct the job or the header; for logs without labels, `signet init --faults` writes "
           "a job that learns from marked periods";
  }

  /// Gives a role to the column with this name. Keeps the first error.
  std::size_t take(const std::string& name, const std::string& what, ColumnRole role,
                   std::size_t slot = 0) {
    if (const auto found = places_.find(name); found != places_.end()) {
      columns_.all[found->second] = {name, role, slot};
      return found->second;
    }
    if (taken_ && spec_.table.interval_ms == 0 && names_long_table(names_, spec_))
      taken_ = mismatch(
          "the table has one line for each reading, instead of one column for each sensor",
          "to combine the readings into rows, set data.interval to a duration such as \"5min\"");
    if (taken_)
      taken_ = lacking_column(
          name, mismatch("the " + what + " column " + quoted_text(name) + " is not in the header",
                         remedy_of_absent(role), Cause::ColumnNotInHeader));
    return 0;
  }

  Status take_named() {
    // A model can do without the times that have only chosen its held-out rows.
    const bool are_optional = spec_.series.stretch_ms > 0 && !is_series();
    for (const std::string& name : spec_.series.time_columns)
      if (!are_optional || std::ranges::count(names_, name) > 0)
        columns_.times.push_back(take(name, "time", ColumnRole::Unused));
    if (!spec_.series.group_column.empty())
      columns_.group = take(spec_.series.group_column, "group", ColumnRole::Unused);
    if (reading_.has_labels() && spec_.table.label_from == LabelSource::Column &&
        !takes_labels_from_periods(spec_))
      take(spec_.label_column, "label", ColumnRole::Label);
    // A forecast takes its targets from the features of later rows.
    const bool forecasts = spec_.series.forecasts();
    for (std::size_t slot = 0;
         (reading_.options.answers || forecasts) && slot < spec_.target_columns.size(); ++slot)
      take(spec_.target_columns[slot], "target",
           forecasts ? ColumnRole::Feature : ColumnRole::Target, slot);
    for (std::size_t slot = 0; slot < spec_.table.categories.size(); ++slot)
      take(spec_.table.categories[slot].column, "category", ColumnRole::Category, slot);
    for (const std::string& name : numeric_features(spec_)) {
      if (!is_in_known_file(spec_, name) || std::ranges::count(names_, name) > 0)
        take(name, "feature", ColumnRole::Feature, columns_.features.size());
      columns_.features.push_back(name);
    }
    return taken_;
  }

  void look_at_cells() {
    const MissingCodes missing(spec_.missing_codes);
    const std::size_t width = needed_width();
    std::vector<std::string_view> cells;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      cells.clear();
      for (const TableLine& line : start_.below)
        if (line.cells.size() >= std::max(width, i + 1) && !missing.has(line.cells[i]))
          cells.emplace_back(line.cells[i]);
      contents_.push_back(column_content(names_[i], cells, spec_.series.dates));
      const ColumnContent& content = contents_.back();
      if (content.kind != CellKind::Empty) columns_.all[i].unit = content.unit;
      if (is_target(i)) contents_.back().kind = CellKind::Numbers;
    }
  }

  bool is_target(std::size_t column) const {
    return std::ranges::count(spec_.target_columns, names_[column]) > 0;
  }

  /// The names of the features reach the coordinator and the model.
  Status check_names() const {
    const std::set<std::string_view> derived(derived_.begin(), derived_.end());
    for (const std::string& name : columns_.features)
      if (derived.contains(name))
        return mismatch("column " + quoted_text(name) +
                            " has the name of an input that the job computes itself",
                        "rename that column, or add it to data.ignore");
    const auto invalid = std::ranges::find_if_not(columns_.features, is_utf8);
    return invalid == columns_.features.end() ? Status() : invalid_name(reading_, start_, *invalid);
  }

  Error invalid_unit(const std::string& unit) const {
    const auto first = std::ranges::find_if(start_.below, [&](const TableLine& line) {
      return std::ranges::any_of(line.cells,
                                 [&](const auto& cell) { return cell.ends_with(unit); });
    });
    return with_place({start_.file, first != start_.below.end() ? first->number : 0},
                      invalid_text("the unit", unit, reading_.encoding()));
  }

  /// A column must have one unit in all files and in a model, except for its prefix.
  Status take_units() {
    for (TableColumn& column : columns_.all) {
      if (column.unit.value_or("").empty() ||
          (column.role != ColumnRole::Feature && column.role != ColumnRole::Target))
        continue;
      // A single row must not set the unit of all later files.
      if (has_independent_rows(spec_) && start_.below.size() < 2 &&
          !reading_.found.units.contains(column.name))
        continue;
      const std::string unit = column.unit.value_or("");
      if (!is_utf8(unit)) return invalid_unit(unit);
      const std::string& first = reading_.found.units.try_emplace(column.name, unit).first->second;
      const bool of_model = reading_.options.trained != nullptr &&
                            reading_.options.trained->rows.units.contains(column.name);
      if (!unit_factor(unit, first))
        return error_in(
            start_.place(), ErrorKind::Mismatch,
            "column " + quoted_text(column.name) + " has the unit " + quoted_text(unit) + ", but " +
                quoted_text(first) +
                (of_model ? " is used in the model's training data" : " is used in earlier files"),
            "convert the values to one unit");
      if (first != unit) column.unit = first;
      reading_.remark("column " + quoted_text(column.name) + " is read as numbers with the unit " +
                      quoted_text(first));
    }
    return {};
  }

  /// Takes the columns with units as words, or again as numbers.
  void set_kind_of_quantities(CellKind kind) {
    for (std::size_t i = 0; i < names_.size(); ++i)
      if (!contents_[i].unit.empty() && !is_target(i)) contents_[i].kind = kind;
  }

  bool is_series() const { return spec_.series.windows() || !spec_.series.time_features.empty(); }

  std::size_t features_of(std::initializer_list<CellKind> kinds) const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < names_.size(); ++i)
      count += columns_.all[i].role == ColumnRole::Feature &&
                       std::ranges::count(kinds, contents_[i].kind) > 0
                   ? 1
                   : 0;
    return count;
  }

  /// `what` is "" if no remark is needed.
  void leave_out(CellKind kind, const std::string& what) {
    for (std::size_t i = 0; i < names_.size(); ++i) {
      if (columns_.all[i].role != ColumnRole::Feature || contents_[i].kind != kind) continue;
      columns_.all[i].role = ColumnRole::Unused;
      if (!what.empty())
        reading_.remark("column " + quoted_text(names_[i]) + " holds " + what +
                        " and is left out; list it in " +
                        (kind == CellKind::Words && contents_[i].unit.empty() ? "data.categories"
                                                                              : "data.features") +
                        " to use it, or in data.ignore to hide this note");
    }
  }

  void choose_features() {
    leave_out(CellKind::Times, "");
    const std::size_t inputs =
        spec_.input.empty() ? 0 : element_count(row_shape(spec_)).value_or(0);
    const auto fits = [&](std::initializer_list<CellKind> kinds) {
      return inputs > 0 && derived_.size() + features_of(kinds) == inputs;
    };
    const auto any_fits = [&] {
      return fits({CellKind::Numbers}) || fits({CellKind::Numbers, CellKind::Empty}) ||
             fits({CellKind::Numbers, CellKind::Empty, CellKind::UnixTimes});
    };
    // A model may have no inputs for the columns with units.
    if (!any_fits()) set_kind_of_quantities(CellKind::Words);
    if (!any_fits()) set_kind_of_quantities(CellKind::Numbers);
    // Others are left out only if the model has no input for them: they may be broken numbers.
    const bool all_numbers = fits({CellKind::Numbers, CellKind::Empty, CellKind::UnixTimes});
    const bool no_times = fits({CellKind::Numbers, CellKind::Empty}),
               only_numbers = fits({CellKind::Numbers});
    if (!all_numbers && (is_series() || no_times || only_numbers))
      leave_out(CellKind::UnixTimes, is_series() ? "" : "times as numbers");
    if (all_numbers || no_times || only_numbers) leave_out(CellKind::Words, "words");
    if (only_numbers) leave_out(CellKind::Empty, "no values in its first rows");
    for (TableColumn& column : columns_.all) {
      if (column.role != ColumnRole::Feature) continue;
      column.slot = columns_.features.size();
      columns_.features.push_back(column.name);
    }
  }

  Status choose_times() {
    columns_.needs_times = !columns_.times.empty() || is_series() ||
                           reading_.options.selection.any() || spec_.table.interval_ms > 0;
    // A sensor may report times, too, but the start of the interval comes first.
    if (columns_.times.empty() && start_.is_combined) columns_.times = {0};
    if (!columns_.times.empty() || (!columns_.needs_times && !reading_.wants_times())) return {};
    std::vector<TimeCandidate> candidates;
    for (std::size_t i = 0; i < names_.size(); ++i) {
      const bool is_label =
          spec_.classes > 0 && names_[i] == spec_.label_column && !takes_labels_from_periods(spec_);
      if (!is_label && !is_target(i) && i != columns_.group)
        candidates.push_back({i, contents_[i], ignored_.contains(names_[i])});
    }
    const TimeChoice choice = choose_time_columns(candidates);
    columns_.times = choice.columns;
    if (choice.other && !choice.columns.empty()) {
      reading_.found.times_are_guessed = true;
      reading_.remark("the times of the rows are taken from " +
                      quoted_text(names_[choice.columns[0]]) + ", not from " +
                      quoted_text(names_[*choice.other]) +
                      "; set data.time_column to use another column");
    } else if (choice.other && spec_.series.windows()) {
      reading_.found.notes.has_unreadable_times = true;
      reading_.remark("column " + quoted_text(names_[*choice.other]) +
                      " has no readable times, so the rows are used in file order and gaps in time "
                      "are not detected; set data.time_column to the name of the time column");
    }
    if (columns_.times.empty() && spec_.series.ahead_ms > 0)
      return mismatch(
          "data.ahead is a duration, but no column holds times",
          "name the time column in data.time_column, or give data.ahead as a number of rows");
    if (!columns_.times.empty() || spec_.series.time_features.empty()) return {};
    return mismatch("data.time needs the time of each row, but no column holds times",
                    "name the time column in data.time_column");
  }

  void note_unread_clock() {
    const auto has_clock = [this](std::size_t i) { return contents_[i].has_clock; };
    if (!is_series() || columns_.times.empty() || start_.below.size() < 2) return;
    const Cells &first = start_.below[0].cells, &second = start_.below[1].cells;
    const std::size_t date = columns_.times[0],
                      width = std::min({names_.size(), first.size(), second.size()});
    for (std::size_t i = 0; i < width && date < width; ++i) {
      const bool is_unread = std::ranges::any_of(columns_.times, has_clock)
                                 ? lower_case(first[i]) == "am" || lower_case(first[i]) == "pm"
                                 : first[date] == second[date] && first[i] != second[i] &&
                                       names_time_of_day(names_[i]);
      if (is_unread)
        reading_.remark("column " + quoted_text(names_[i]) +
                        " seems to belong to the time of a row, but is not read as such; set "
                        "data.time_from, as signet init does");
    }
  }

  void note_unused() {
    std::set<std::string> noted(reading_.found.notes.unused.begin(),
                                reading_.found.notes.unused.end());
    noted.insert(columns_.features.begin(), columns_.features.end());
    for (std::size_t i = 0; i < names_.size(); ++i)
      if (columns_.all[i].role == ColumnRole::Unused && i != columns_.group &&
          noted.insert(names_[i]).second)
        reading_.found.notes.unused.push_back(names_[i]);
  }

  Reading& reading_;
  const DataSpec& spec_;
  const TableStart& start_;
  Cells names_, derived_ = derived_features(spec_);
  std::map<std::string, std::size_t> places_;
  std::set<std::string> ignored_;
  std::vector<ColumnContent> contents_;
  TableColumns columns_;
  Status taken_;
};

}  // namespace

Result<TableColumns> find_columns(Reading& reading, const TableStart& start) {
  return ColumnFinder(reading, start).find();
}

}  // namespace signet

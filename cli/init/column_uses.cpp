#include "cli/init/column_uses.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "cli/init/counters.hpp"
#include "cli/init/long_tables.hpp"
#include "core/base/median.hpp"
#include "core/base/text.hpp"
#include "core/config/nearest.hpp"
#include "core/config/text.hpp"
#include "core/data/names.hpp"
#include "core/input/row_intervals.hpp"

namespace signet {
namespace column_uses_detail {

constexpr std::size_t kRowsPerWord = 10;    // with fewer, a network learns chance
constexpr std::size_t kDescribedMax = 60;   // columns
constexpr std::size_t kTailValuesMin = 50;  // other than 0

Error mismatch(const char* option, const std::string& what) {
  return {ErrorKind::Mismatch, std::string(option) + ": " + what};
}

Error no_column(const char* option, const TableSurvey& survey, const std::string& name) {
  const std::vector<std::string> names = survey.names();
  if (const auto several = names_ending_with(names, name); !several.empty())
    return mismatch(option,
                    quoted_text(name) + " fits several columns: " + names_text(several) +
                        (survey.board_starts.size() > 1
                             ? "; give the whole name of one column. If the boards record "
                               "this value under different MQTT topics, rename the topics "
                               "so that all boards use the same name (docs/home-assistant.md)"
                             : "; give the whole name of one"));
  std::string advice = advice_on_sensor(survey, name);
  if (const auto meant = config::nearest_word(name, names); meant && advice.empty())
    advice = "did you mean " + quoted_text(*meant) + "?";
  return mismatch(option, "there is no column " + quoted_text(name) + "; the columns are " +
                              names_text(names) + (advice.empty() ? "" : "; " + advice));
}

/// A text that is not the name of a column may be several names with commas between them.
Result<std::vector<std::size_t>> places_named(const char* option, const TableSurvey& survey,
                                              const std::vector<std::string>& texts) {
  std::vector<std::size_t> places;
  const std::vector<std::string> names = survey.names();
  for (const std::string& text : texts) {
    const bool whole = find_name(names, text).has_value();
    for (std::size_t from = 0; from <= text.size();) {
      const std::size_t to = whole ? text.size() : std::min(text.find(',', from), text.size());
      const std::string name = text.substr(from, to - from);
      const auto place = find_name(names, name);
      if (!place) return no_column(option, survey, name);
      places.push_back(*place);
      from = to + 1;
    }
  }
  return places;
}

bool is_among(const std::string& name, std::initializer_list<std::string_view> names) {
  return std::ranges::count(names, lower_case(name)) > 0;
}

bool are_whole(const std::vector<double>& values) {
  return std::ranges::all_of(values, [](double value) { return value == std::floor(value); });
}

bool is_identifier(const SurveyedColumn& column) {
  const std::string lower = lower_case(column.name);
  const bool named = is_among(lower, {"id", "index", "serial", "row", "seq", "#"}) ||
                     lower.ends_with("_id") || lower.ends_with(" id") || lower.ends_with(".id");
  return named && are_whole(column.sorted_values());
}

bool names_clock(const SurveyedColumn& column) {
  return column.content.named_time ||
         is_among(column.name, {"s", "sec", "secs", "seconds", "ms", "millis", "micros", "elapsed",
                                "tick", "ticks"});
}

bool names_total(const SurveyedColumn& column) {
  constexpr std::array parts{"total", "count", "energy", "kwh", "meter"};
  const std::string lower = lower_case(column.name);
  return std::ranges::any_of(parts, [&](const char* part) { return lower.contains(part); });
}

/// InfluxDB adds these columns to each result.
bool is_of_flux(const SurveyedColumn& column, const TableSurvey& survey) {
  return (column.name == "table" || column.name == "result") &&
         std::ranges::count(survey.columns, "_time", &SurveyedColumn::name) > 0;
}

/// True if nearly each row adds 1, or if it rises and is named like a time.
bool is_counter(const SurveyedColumn& column) {
  const bool clock = names_clock(column);
  std::size_t steps = 0;
  for (std::size_t row = 1; row < column.values.size(); ++row) {
    const double step = column.values[row] - column.values[row - 1];
    steps += (clock ? step > 0 : step == 1) ? 1 : 0;
  }
  // An hour of the day rises in 23 of 24 rows.
  return steps >= 5 && 100 * steps >= (clock ? 90 : 99) * (column.values.size() - 1);
}

constexpr const char* kUnfitName =
    "has a control character in its name, or a name longer than 256 bytes";

bool has_unfit_name(const SurveyedColumn& column) {
  return column.name.size() > 256 || std::ranges::any_of(column.name, is_control);
}

/// The rows outside the most frequent class, which limit what a classifier can learn.
std::size_t minority_rows(const SurveyedColumn& label) {
  const std::size_t all = label.known_values().size(), most = label.most_equal_values();
  // A board with one class says nothing about the others.
  return most < all ? all - most : all;
}

/// "" if the column can be an input. `rows` is the number of those that the model learns from.
std::string objection_to(const SurveyedColumn& column, const InitCommand& command,
                         std::size_t rows) {
  if (column.content.kind == CellKind::Empty) return "it has no values";
  if (has_unfit_name(column)) return std::string("it ") + kUnfitName;
  if (column.content.kind == CellKind::Words) {
    const std::size_t words = column.words.size();
    if (command.anomalies) return "text is not used for anomaly detection";
    const auto is_long = [](const auto& word) { return word.first.size() > kCategoryWordBytesMax; };
    if (std::ranges::any_of(column.words, is_long)) return "its texts are too long for a category";
    if (words == 0) return "it has no values";
    if (words == 1 && 20 * column.words.begin()->second < column.cells.size())
      return "it is nearly always empty";
    if (words > kCategoryWordsMax) return "too many different values for a category";
    if (words > 2 && kRowsPerWord * words > rows)
      return "too many different values for the number of rows";
    return "";
  }
  if (!column.has_numbers()) return "it holds times";
  if (is_identifier(column)) return "it is named like an identifier";
  const std::vector<double> values = column.known_values();
  if (values.empty()) return "it has no values";
  const auto [lowest, highest] = std::ranges::minmax(values);
  if (command.anomalies) return "";  // See leave_out_slow_columns().
  // A switch that has always been on may show the first fault. Other constants are often set
  // points, whose change would be mistaken for a part of that fault.
  if (command.marks_periods() && lowest == 1) return "";
  // A constant 0 is a sensor at rest, which other boards may see change.
  if (values.size() > 1 && lowest == highest && lowest != 0) return "it is constant";
  return "";
}

/// As with the name or the site of a machine.
bool has_one_word_on_each_board(const SurveyedColumn& column, const TableSurvey& survey) {
  if (column.content.kind != CellKind::Words) return false;
  for (std::size_t row = 1; row < survey.rows; ++row)
    if (column.cells[row] != column.cells[row - 1] &&
        !std::ranges::binary_search(survey.board_starts, row))
      return false;
  return true;
}

/// As with counts of bytes: divided by their standard deviation, most values would be about equal.
/// Single extreme values make no tail, and signed_log() does not spread values below 1.
bool has_long_tail(const SurveyedColumn& column) {
  constexpr double kTailOfMedian = 30;
  std::vector<double> values = column.known_values();
  std::erase(values, 0.0);
  if (values.size() < kTailValuesMin || std::ranges::min(values) < 0) return false;
  const double median = median_of(values, Middle::Upper);
  const auto tail = values.begin() + (std::ssize(values) - 1) * 99 / 100;
  std::ranges::nth_element(values, tail);
  return median >= 1 && *tail > kTailOfMedian * median;
}

/// For the values other than 0 of one board: 1 + |value|, as a multiple of its 90th percentile.
std::vector<double> relative_sizes(std::span<const double> values) {
  std::vector<double> sizes;
  for (const double value : values)
    if (value != 0 && !std::isnan(value)) sizes.push_back(1 + std::abs(value));
  if (sizes.empty()) return sizes;
  const auto percentile = sizes.begin() + (std::ssize(sizes) - 1) * 9 / 10;
  std::ranges::nth_element(sizes, percentile);
  const double usual = *percentile;
  for (double& size : sizes) size /= usual;
  return sizes;
}

/// True if a thousandth of the values lie far above what is usual on their board. One such value
/// would dominate the running inputs for many rows, and raise a false alarm. The largest value
/// alone makes no tail, and signed_log() does not shorten one that stays below 1.
bool has_rare_peaks(const SurveyedColumn& column, std::span<const std::size_t> board_starts) {
  constexpr double kPeakFactor = 7;
  const std::span values(column.values);
  std::vector<double> sizes;
  for (std::size_t board = 0; board < board_starts.size(); ++board) {
    const std::size_t end =
        board + 1 < board_starts.size() ? board_starts[board + 1] : values.size();
    std::ranges::copy(relative_sizes(values.first(end).subspan(board_starts[board])),
                      std::back_inserter(sizes));
  }
  if (sizes.size() < kTailValuesMin) return false;
  const auto peak = sizes.begin() + (std::ssize(sizes) - 1) * 999 / 1000;
  std::ranges::nth_element(sizes, peak);
  return *peak > kPeakFactor;
}

/// True if the variance within the classes is clearly below that of the whole column.
bool differs_by_class(const SurveyedColumn& column, const SurveyedColumn& label) {
  constexpr double kWithinMax = 0.95;
  struct Spread {
    double count = 0, mean = 0, squares = 0;
    void add(double value) {
      const double away = value - mean;
      mean += away / ++count;
      squares += away * (value - mean);
    }
  };
  Spread all;
  std::map<double, Spread> classes;
  for (std::size_t row = 0; row < column.values.size(); ++row) {
    if (std::isnan(column.values[row]) || std::isnan(label.values[row])) continue;
    all.add(column.values[row]);
    classes[label.values[row]].add(column.values[row]);
  }
  double within = 0;
  for (const auto& [name, spread] : classes) within += spread.squares;
  const double freedom = all.count - static_cast<double>(classes.size());
  return within * (all.count - 1) < kWithinMax * all.squares * freedom;
}

bool is_mostly_empty(const SurveyedColumn& column) {
  return (column.has_numbers() || column.content.kind == CellKind::Empty) &&
         2 * column.known_values().size() < column.cells.size();
}

/// As with beacons, of which each board hears only some.
bool is_sparse(const InitCommand& command, const TableSurvey& survey) {
  const auto is_rare = [](const SurveyedColumn& column) {
    return column.has_numbers() && is_mostly_empty(column);
  };
  return !command.anomalies && !command.forecasts() && command.window == 0 &&
         std::ranges::count_if(survey.columns, is_rare) > 2 &&
         2 * std::ranges::count_if(survey.columns, is_mostly_empty) > std::ssize(survey.columns);
}

std::string text_of(const Course& course) {
  if (course.way == Course::Way::Stays) return "is constant";
  return course.way == Course::Way::Rises ? "only rises" : "only falls";
}

class Chooser {
 public:
  Chooser(const InitCommand& command, const TableSurvey& survey)
      : command_(command), survey_(survey), given_(survey.columns.size()) {}

  Result<ColumnUses> choose() && {
    const auto one = [](const std::optional<std::string>& name) {
      return name ? std::vector{*name} : std::vector<std::string>();
    };
    const std::string& group = survey_.series.group_column;
    for (const auto& [option, names, use] :
         {std::tuple("--label", one(command_.label), ColumnUse::Label),
          std::tuple(target_option(), command_.targets, ColumnUse::Target),
          std::tuple("--group", one(group.empty() ? command_.group : group), ColumnUse::Group),
          std::tuple("--known", command_.known, ColumnUse::Feature),
          std::tuple("--ignore", command_.ignored, ColumnUse::LeftOut)})
      if (auto taken = take(option, names, use); !taken) return taken.error();
    std::vector<bool> ignored;
    for (const auto& use : given_) ignored.push_back(use.has_value());
    const bool series = command_.forecasts() || command_.window > 0 || command_.anomalies;
    const auto label = first(ColumnUse::Label);
    uses_.times =
        find_times(survey_, ignored, first(ColumnUse::Group), series || command_.marks_periods(),
                   label ? label : first(ColumnUse::Target));
    if (series && !uses_.times.doubt.empty()) uses_.warnings.push_back(uses_.times.doubt);
    const std::size_t rows = label ? minority_rows(survey_.columns[*label]) : survey_.rows;
    for (std::size_t i = 0; i < given_.size(); ++i) add_use(i, rows);
    if (command_.anomalies) leave_out_slow_columns();
    if (auto valid = check_cells(); !valid) return valid.error();
    if (!series || command_.anomalies) choose_logarithms();
    uses_.many_features_matter = label && 5 * rows >= survey_.rows &&
                                 (is_sparse_ || most_features_tell(survey_.columns[*label]));
    return std::move(uses_);
  }

 private:
  const char* target_option() const { return command_.forecasts() ? "--forecast" : "--target"; }

  std::optional<std::size_t> first(ColumnUse use) const {
    const auto at = std::ranges::find(given_, std::optional(use));
    if (at == given_.end()) return std::nullopt;
    return static_cast<std::size_t>(at - given_.begin());
  }

  Status take(const char* option, const std::vector<std::string>& names, ColumnUse use) {
    const auto places = places_named(option, survey_, names);
    if (!places) return places.error();
    if (places->size() > 1 && (use == ColumnUse::Label || use == ColumnUse::Group))
      return mismatch(option, "takes one column");
    for (const std::size_t place : *places) {
      const SurveyedColumn& column = survey_.columns[place];
      if (given_[place].value_or(use) != use)
        return mismatch(option, "another option names " + quoted_text(column.name) +
                                    ", too; a column can have only one role");
      if (const std::string why = misfit(column, use); !why.empty())
        return column.invalid_cell.value_or(
            mismatch(option, "the column " + quoted_text(column.name) + " " + why));
      given_[place] = use;
    }
    return {};
  }

  static std::string misfit(const SurveyedColumn& column, ColumnUse use) {
    if (use != ColumnUse::LeftOut && has_unfit_name(column))
      return kUnfitName + std::string("; rename it");
    if (use == ColumnUse::LeftOut || use == ColumnUse::Group) return "";
    if (column.content.kind == CellKind::Empty) return "has no values; choose another one";
    if (use == ColumnUse::Feature)
      return column.has_numbers() || column.content.kind == CellKind::Words
                 ? ""
                 : "holds times; choose a column of numbers or words";
    if (use == ColumnUse::Target)
      return column.has_numbers() ? "" : "holds no numbers; for classes, use --label";
    const std::size_t values = column.different_values();
    if (column.has_numbers() && values > kLabelNumbersMax)
      return fmt::format(
          "has {} different numbers, which is too many for classes; to predict a number, use "
          "--target",
          values);
    return "";
  }

  /// "" unless later rows will lie outside the range of this column.
  std::string objection_to_course(const SurveyedColumn& column) {
    const bool counts = is_counter(column);
    const Course& course = courses_[&column] = course_of(survey_, uses_.times, column);
    // A falling voltage or level is often what a prediction needs, but it would raise alarms.
    const bool may_fall = !command_.anomalies && !command_.faults;
    if (!counts && (!course.is_steady() || (course.way == Course::Way::Falls && may_fall)))
      return "";
    const bool single_rows = !command_.anomalies && !command_.forecasts() && command_.window == 0;
    const auto label = first(ColumnUse::Label);
    if (single_rows && !names_clock(column) &&
        restarts_in_groups(survey_, column, label ? &survey_.columns[*label] : nullptr))
      return "";
    if (counts) return "it is a row number or a counter";
    if (!single_rows || !uses_.times.columns.empty() || names_total(column))
      return "it " + text_of(course);
    uses_.warnings.push_back(
        "the column " + quoted_text(column.name) + " " + text_of(course) +
        ", so future values will be outside the range seen in training. Leave it out "
        "with --ignore, unless you sorted the rows by this column");
    return "";
  }

  std::string objection(const SurveyedColumn& column, std::size_t rows) {
    if (is_of_flux(column, survey_)) return "InfluxDB numbers its results with it";
    if (column.is_partial()) return "some files lack it, such as " + printable(column.lacking_file);
    if (command_.faults && has_one_word_on_each_board(column, survey_))
      return "each board has a single word, which would tie a fault to its board";
    if (is_sparse_ && is_mostly_empty(column) && !has_unfit_name(column)) return "";
    const std::string reason = objection_to(column, command_, rows);
    return reason.empty() && column.has_numbers() ? objection_to_course(column) : reason;
  }

  void add_use(std::size_t i, std::size_t rows) {
    const SurveyedColumn& column = survey_.columns[i];
    std::string reason;
    ColumnUse use = column.has_numbers() || column.content.kind == CellKind::Empty
                        ? ColumnUse::Feature
                        : ColumnUse::Category;
    if (i == uses_.times.group) {
      use = ColumnUse::Group;
    } else if (std::ranges::count(uses_.times.columns, i) > 0) {
      use = ColumnUse::Time;
    } else if (given_[i] == ColumnUse::Feature) {
      uses_.known.push_back(i);
    } else {
      use = given_[i].value_or(use);
      if (use == ColumnUse::LeftOut) reason = "--ignore";
      if (!given_[i]) reason = objection(column, rows);
    }
    uses_.uses.push_back(reason.empty() ? use : ColumnUse::LeftOut);
    uses_.reasons.push_back(std::move(reason));
  }

  /// The next step of a battery or a set point would start an alarm that never ends. A switch stays
  /// an input, and so do the columns of an idle machine, of which none varies.
  void leave_out_slow_columns() {
    const std::vector<std::size_t> features = uses_.with(ColumnUse::Feature);
    const auto course = [this](std::size_t i) { return courses_[&survey_.columns[i]]; };
    const auto varies = [&](std::size_t i) { return course(i).way == Course::Way::Varies; };
    const bool is_idle = std::ranges::none_of(features, varies);
    for (const std::size_t i : features) {
      if (varies(i) || is_switch(survey_.columns[i]) ||
          (is_idle && course(i).way == Course::Way::Stays))
        continue;
      uses_.uses[i] = ColumnUse::LeftOut;
      uses_.reasons[i] = "it " + text_of(course(i));
    }
  }

  /// Invalid text must not get into the job, or be the unseen reason why a column is left out. In a
  /// column of numbers, the trial of the job reports it.
  Status check_cells() {
    const bool has_valid_codes = std::ranges::all_of(survey_.missing_codes, is_utf8);
    for (std::size_t i = 0; i < given_.size(); ++i) {
      const std::optional<Error>& invalid = survey_.columns[i].invalid_cell;
      const ColumnUse use = uses_.uses[i];
      if (!invalid) continue;
      if (use == ColumnUse::Label || use == ColumnUse::Category || use == ColumnUse::Group ||
          (!has_valid_codes && survey_.columns[i].has_numbers()))
        return *invalid;
      if (use == ColumnUse::LeftOut && !given_[i]) uses_.warnings.push_back(invalid->message);
    }
    return {};
  }

  bool most_features_tell(const SurveyedColumn& label) const {
    const std::vector<std::size_t> features = uses_.with(ColumnUse::Feature);
    const auto tells = [&](std::size_t i) { return differs_by_class(survey_.columns[i], label); };
    return 2 * std::ranges::count_if(features, tells) >= std::ssize(features);
  }

  /// A target with a long tail probably grows in proportion to such inputs.
  void choose_logarithms() {
    const auto is_long = [this](std::size_t i) {
      const SurveyedColumn& column = survey_.columns[i];
      return command_.anomalies ? has_rare_peaks(column, survey_.board_starts)
                                : has_long_tail(column);
    };
    if (std::ranges::any_of(uses_.with(ColumnUse::Target), is_long)) return;
    for (const std::size_t i : uses_.with(ColumnUse::Feature))
      if (is_long(i)) uses_.logarithms.push_back(i);
  }

  const InitCommand& command_;
  const TableSurvey& survey_;
  bool is_sparse_ = is_sparse(command_, survey_);
  std::vector<std::optional<ColumnUse>> given_;  // by the command
  std::map<const SurveyedColumn*, Course> courses_;
  ColumnUses uses_;
};

std::string contents_of(const SurveyedColumn& column, bool counts_missing) {
  const std::vector<double> values = column.known_values();
  if (values.empty()) return "";
  const auto [lowest, highest] = std::ranges::minmax(values);
  std::vector<std::string> words;
  for (const auto& [word, rows] : column.words)
    if (words.size() <= kWordsShown)
      words.push_back(words.size() < kWordsShown ? quoted_text(word) : "...");
  const std::string& unit = column.content.unit;
  const std::string text = column.has_numbers()
                               ? fmt::format("{:g} to {:g}{}{}", lowest, highest,
                                             unit.empty() ? "" : " ", printable(unit))
                               : counted(column.words.size(), "word") + ": " + config::join(words);
  const std::size_t missing = column.values.size() - values.size();
  return missing == 0 || !counts_missing ? text : fmt::format("{}; {} missing", text, missing);
}

std::string details_of(const TableSurvey& survey, const ColumnUses& uses, std::size_t i) {
  const std::int64_t interval = rounded_interval_ms(uses.times.interval_ms);
  if (uses.uses[i] == ColumnUse::Time)
    return interval > 0 ? "usually " + time_span_text(interval) + " between rows" : "";
  // Later rows may have further classes, so the trial of the job lists them.
  if (uses.uses[i] == ColumnUse::Label && !survey.is_whole) return "";
  // The trial counts the missing values of states, which the survey holds for ever.
  std::string contents = contents_of(survey.columns[i], !survey.has_states);
  if (std::ranges::count(uses.known, i) > 0) return contents + "; known in advance";
  if (std::ranges::count(uses.logarithms, i) > 0)
    return contents + "; a long tail, so its logarithm is used";
  if (uses.reasons[i].empty()) return contents;
  return uses.reasons[i] + (contents.empty() ? "" : " (" + contents + ")");
}

}  // namespace column_uses_detail

std::vector<std::size_t> ColumnUses::with(ColumnUse use) const {
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < uses.size(); ++i)
    if (uses[i] == use) places.push_back(i);
  return places;
}

Result<ColumnUses> choose_uses(const InitCommand& command, const TableSurvey& survey) {
  return column_uses_detail::Chooser(command, survey).choose();
}

std::vector<std::string> describe_uses(const TableSurvey& survey, const ColumnUses& uses) {
  using namespace column_uses_detail;
  constexpr std::array kNames{"label", "target", "feature", "category",
                              "time",  "group",  "left out"};
  constexpr std::string_view kNoName = "(no name)";
  std::size_t width = survey.nameless_columns.empty() ? 0 : kNoName.size(), features = 0;
  std::vector<std::string> names = survey.names();
  std::ranges::replace(names, std::string(), std::string(kNoName));
  for (const std::string& name : names)
    width = std::max(width, std::min<std::size_t>(name.size(), 32));
  std::vector<std::string> lines;
  for (std::size_t i = 0; i < survey.columns.size(); ++i) {
    if (uses.uses[i] == ColumnUse::Feature && ++features > kDescribedMax) continue;
    lines.push_back(fmt::format("  {:<{}}  {:<8}  {}", printable(names[i]), width,
                                kNames[static_cast<std::size_t>(uses.uses[i])],
                                details_of(survey, uses, i)));
  }
  for (const std::size_t number : survey.nameless_columns)
    lines.push_back(fmt::format("  {:<{}}  left out  column {} has no name; name it to use it",
                                kNoName, width, number));
  if (features > kDescribedMax)
    lines.push_back("  and " + counted(features - kDescribedMax, "more feature"));
  return lines;
}

}  // namespace signet

// Gives each row the label of its period, and the normal class if it has none. For an anomaly
// model, it marks the rows of normal periods, and leaves those of all others out. It follows the
// resampler, where a label would hold until the next reading.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/arrays/feature_array.hpp"
#include "core/input/features/step.hpp"
#include "core/input/features/unlearned_classes.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

class PeriodStep : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    finder_ = periods_.finder_of(reading().source);
    return RowFilter::begin(layout);
  }

  Status finish() override {
    if (auto fits = periods_.check_clocks(); !fits) return fits;
    Status finished = RowFilter::finish();
    if (!periods_.newest()) return finished;
    for (const std::string& remark : periods_.remarks(reading().options.selection.any()))
      reading().remark(remark);
    std::string& series = reading().found.notes.series;
    if (const std::string summary = periods_.summary(); !summary.empty())
      series += (series.empty() ? "" : "; ") + summary;
    return finished;
  }

 protected:
  static bool is_dated(const InputRow& row) { return row.time && row.time->has_date; }
  Result<const Period*> period_of(const InputRow& row) {
    if (!periods_.problem()) return periods_.problem().error();
    return periods_.match(finder_, *row.time, row.group);
  }
  bool leaves_out(const Period& period) const { return periods_.leaves_out(period); }
  bool is_normal(const Period& period) const { return periods_.is_normal(period); }
  bool has_periods() const { return !finder_.empty(); }
  bool has_seen_dates() const { return periods_.newest().has_value(); }

 private:
  LogPeriods& periods_ = *reading().found.periods;
  PeriodFinder finder_;
};

class LeaveOutPeriods final : public PeriodStep {
 public:
  using PeriodStep::PeriodStep;

  /// A row without a date goes with the previous one.
  Status add(InputRow& row) override {
    if (is_dated(row)) {
      const auto period = period_of(row);
      if (!period) return period.error();
      if (*period != period_) is_left_out_ = *period != nullptr && leaves_out(**period);
      period_ = *period;
    }
    row.is_marked = period_ != nullptr;
    return is_left_out_ ? Status() : RowFilter::add(row);
  }

  Status end() override {
    period_ = nullptr;
    is_left_out_ = false;
    return RowFilter::end();
  }

  Status finish() override {
    if (const auto& tables = reading().source.period_tables; !has_seen_dates() && !tables.empty())
      reading().remark(remark_on_ignored_table(tables.front(), "the log has no dates"));
    return PeriodStep::finish();
  }

 private:
  const Period* period_ = nullptr;  // of the last row with a date
  bool is_left_out_ = false;
};

class LabelByPeriods final : public PeriodStep {
 public:
  LabelByPeriods(Reading& reading, RowSink& next) : PeriodStep(reading, next) {
    classes_ = spec().class_names;
  }

  Status begin(const RowLayout& layout) override {
    if (!layout.shape.empty() && !layout.has_times) return log_without_times(layout.file);
    return PeriodStep::begin(layout);
  }

  Status add(InputRow& row) override {
    if (row.problem) return RowFilter::add(row);
    has_rows_ = true;
    // Such a row may belong to a fault.
    if (!is_dated(row) && has_periods()) return RowFilter::add(row);
    const auto period = is_dated(row) ? period_of(row) : Result<const Period*>(nullptr);
    if (!period) return period.error();
    auto known = numbers_.find(*period);
    if (known == numbers_.end()) {
      const auto number = number_of(*period);
      if (!number) return number.error();
      known = numbers_.emplace(*period, *number).first;
      if (*period != nullptr && is_normal(**period))
        reading().found.notes.normal_marks_ms.push_back(row.time->latest_utc_ms(0));
    }
    row.label = known->second.value_or(-1);
    if (row.label >= 0) unlearned_.count_learned();
    if (!known->second) unlearned_.count_unlearned(name_of(*period));
    row.is_marked = *period != nullptr;
    return RowFilter::add(row);
  }

  Status finish() override {
    if (has_rows_ && !has_seen_dates()) return log_without_times(reading().source.path);
    if (auto has_others = unlearned_.finish(); !has_others) return has_others;
    return PeriodStep::finish();
  }

 private:
  using Number = std::optional<std::int32_t>;  // -1: no label; none: a class that the model lacks

  const std::string& name_of(const Period* period) const {
    return period != nullptr ? period->label : spec().normal_class;
  }

  Result<Number> number_of(const Period* period) {
    const std::string& normal = spec().normal_class;
    std::string name = name_of(period);
    if (name.empty()) return Number(-1);
    if (lower_case(name) == lower_case(normal)) name = normal;
    const auto same = std::ranges::find(classes_, name);
    if (same != classes_.end()) return Number(static_cast<std::int32_t>(same - classes_.begin()));
    const auto similar = std::ranges::find(classes_, lower_case(name), lower_case);
    if (spec().gathers_classes)
      return Number(add_class(name, similar != classes_.end() ? *similar : ""));
    if (std::ranges::count(classes_, lower_case(name), lower_case) == 1)
      return Number(static_cast<std::int32_t>(similar - classes_.begin()));
    const auto number = classes_.empty() ? whole_number(name) : std::nullopt;
    if (number && *number >= 0 && *number <= largest_label(spec().classes))
      return Number(static_cast<std::int32_t>(*number));
    if (unlearned_.are_left_out()) return Number();
    return error_in(period != nullptr ? period->place : FilePlace{reading().source.path},
                    ErrorKind::Mismatch,
                    "the label " + quoted_text(name) + " is none of the job's classes" +
                        (classes_.empty() ? "" : " " + names_text(classes_)),
                    R"(correct the name, add it to data.classes, or set classes = "gather")",
                    Cause::UnknownClass);
  }

  std::int32_t add_class(const std::string& name, const std::string& similar) {
    if (!similar.empty())
      reading().remark("the labels " + names_text({similar, name}) +
                       " differ only in letter case, but count as two classes; to merge them, "
                       "correct the table of periods");
    classes_.push_back(name);
    return static_cast<std::int32_t>(classes_.size() - 1);
  }

  std::vector<std::string>& classes_ = reading().found.notes.classes;
  std::map<const Period*, Number> numbers_;  // null stands for all other rows
  UnlearnedClasses unlearned_{reading()};
  bool has_rows_ = false;
};

}  // namespace

std::unique_ptr<RowSink> make_periods(Reading& reading, RowSink& next) {
  if (reading.found.periods == nullptr) return nullptr;
  if (reading.has_labels()) return std::make_unique<LabelByPeriods>(reading, next);
  return std::make_unique<LeaveOutPeriods>(reading, next);
}

}  // namespace signet

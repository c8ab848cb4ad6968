// Drops the rows that are older than data.keep, unless a trained period needs them. A row without
// a date goes with the previous one.
#include <memory>

#include "core/input/features/step.hpp"
#include "core/input/periods/log_periods.hpp"

namespace signet {
namespace {

class RecentStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    old_ = false;
    if (reading().found.periods != nullptr)
      periods_ = reading().found.periods->finder_of_trained(reading().source);
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    const RowSelection& selection = reading().options.selection;
    if (row.time && row.time->has_date)
      old_ = row.time->latest_utc_ms(selection.local_offset_ms) < *selection.since_ms &&
             !periods_.needs(*row.time);
    return old_ ? Status() : RowFilter::add(row);
  }

 private:
  PeriodFinder periods_;
  bool old_ = false;
};

}  // namespace

std::unique_ptr<RowSink> make_recent(Reading& reading, RowSink& next) {
  return reading.options.selection.since_ms ? std::make_unique<RecentStep>(reading, next) : nullptr;
}

}  // namespace signet

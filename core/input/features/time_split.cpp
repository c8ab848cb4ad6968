// The two sides of a backtest: DataFiles::end and DataFiles::samples_from. A row without a date
// goes with the previous one.
#include <memory>

#include "core/input/features/step.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {
namespace {

/// It comes first, so that no other step sees a later row.
class EarlyEnd final : public RowFilter {
 public:
  EarlyEnd(Reading& reading, RowSink& next, const LogTime& end)
      : RowFilter(reading, next), end_(end) {
    // Such a row is the mean of the readings that follow its time.
    if (!spec().table.resamples() && spec().table.interval_ms > 0)
      end_.clock_ms -= spec().table.interval_ms - 1;
  }

  Status add(InputRow& row) override {
    if (row.time && row.time->has_date) is_later_ = is_from(end_, *row.time);
    return is_later_ ? Status() : RowFilter::add(row);
  }

 private:
  LogTime end_;
  bool is_later_ = false;
};

/// It comes last, because the step for windows decides which rows end a sample.
class LateSamples final : public RowFilter {
 public:
  LateSamples(Reading& reading, RowSink& next, const LogTime& from)
      : RowFilter(reading, next), from_(from) {}

  Status add(InputRow& row) override {
    if (row.time && row.time->has_date) is_later_ = is_from(from_, *row.time);
    row.ends_sample = row.ends_sample && is_later_;
    return is_later_ || spec().series.windows() ? RowFilter::add(row) : Status();
  }

 private:
  LogTime from_;
  bool is_later_ = false;
};

}  // namespace

std::unique_ptr<RowSink> make_early_end(Reading& reading, RowSink& next) {
  const auto& end = reading.files.end;
  return end ? std::make_unique<EarlyEnd>(reading, next, *end) : nullptr;
}

std::unique_ptr<RowSink> make_late_samples(Reading& reading, RowSink& next) {
  const auto& from = reading.files.samples_from;
  return from ? std::make_unique<LateSamples>(reading, next, *from) : nullptr;
}

}  // namespace signet

// Warns of dated rows whose time goes backwards, as in overlapping copies of a circular table.
// Windows have that warning in their own step.
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "core/input/features/step.hpp"

namespace signet {
namespace {

class TimeOrderStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (!row.time || !row.time->has_date) return RowFilter::add(row);
    auto last = last_.find(row.group);
    if (last == last_.end()) last = last_.emplace(row.group, *row.time).first;
    const auto passed_ms = time_between(std::exchange(last->second, *row.time), *row.time);
    if (passed_ms > 0) forwards_.add(reading(), file_, row.line);
    if (!passed_ms) backwards_.add(reading(), file_, row.line);
    return RowFilter::add(row);
  }

  Status end() override {
    const Disorder& found =
        has_newest_row_first(forwards_.rows, backwards_.rows) ? forwards_ : backwards_;
    if (misplaced_.rows == 0) misplaced_.first = found.first;
    misplaced_.rows += found.rows;
    forwards_ = backwards_ = {};
    last_.clear();
    return RowFilter::end();
  }

  Status finish() override {
    if (misplaced_.rows > 0) reading().remark(misplaced_.warning("so rows may count twice"));
    return RowFilter::finish();
  }

 private:
  std::map<std::string, WrittenTime, std::less<>> last_;  // by group
  std::string file_;
  Disorder forwards_, backwards_;  // in this file
  Disorder misplaced_;
};

}  // namespace

std::unique_ptr<RowSink> make_time_order(Reading& reading, RowSink& next) {
  return reading.spec.series.windows() ? nullptr : std::make_unique<TimeOrderStep>(reading, next);
}

}  // namespace signet

// Reverses a table that has its newest row first, so that windows run forwards in time. Such a
// table is held in memory.
#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <memory>

#include "core/input/features/step.hpp"

namespace signet {
namespace {

class RowOrderStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    holds_ = layout.has_times;
    forwards_ = backwards_ = 0;
    last_.clear();
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    constexpr std::size_t rows_judged = 1000;
    if (!holds_) return RowFilter::add(row);
    held_.emplace_back(row);
    if (row.time && held_.size() <= rows_judged) count_direction(row);
    return held_.size() == rows_judged && !is_reversed() ? release() : Status();
  }

  Status idle() override {
    // No window is complete before it has its rows.
    const bool waits = is_reversed() || held_.size() < spec().series.rows_needed();
    const Status released = waits ? Status() : release();
    return released ? RowFilter::idle() : released;
  }

  Status end() override {
    if (is_reversed()) {
      std::ranges::reverse(held_);
      reading().remark(
          "a table has its newest row first, so its rows are read in reverse order; if that is "
          "wrong, check data.time_column");
    }
    const Status released = release();
    return released ? RowFilter::end() : released;
  }

 private:
  bool is_reversed() const { return backwards_ > 4 * forwards_; }

  void count_direction(const InputRow& row) {
    WrittenTime& last = last_.try_emplace(std::string(row.group), *row.time).first->second;
    // Both exist for ambiguous dates, and for times of day, which may pass midnight.
    constexpr auto never = std::numeric_limits<std::int64_t>::max();
    const auto ahead = time_between(last, *row.time).value_or(never),
               back = time_between(*row.time, last).value_or(never);
    forwards_ += ahead < back ? 1 : 0;
    backwards_ += back < ahead ? 1 : 0;
    last = *row.time;
  }

  Status release() {
    holds_ = false;
    for (; !held_.empty(); held_.pop_front()) {
      InputRow row = held_.front().row();
      if (auto added = RowFilter::add(row); !added) return added;
    }
    return {};
  }

  std::deque<HeldRow> held_;
  std::map<std::string, WrittenTime> last_;  // by group
  std::size_t forwards_ = 0, backwards_ = 0;
  bool holds_ = false;
};

}  // namespace

std::unique_ptr<RowSink> make_row_order(Reading& reading, RowSink& next) {
  return reading.spec.series.windows() ? std::make_unique<RowOrderStep>(reading, next) : nullptr;
}

}  // namespace signet

// Gives the rows of a log the values of data.known_file at their times.

#include <algorithm>
#include <cmath>

#include "core/base/error.hpp"
#include "core/data/derived/changes.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/features/step.hpp"
#include "core/input/known_table.hpp"

namespace signet {

namespace {

class KnownColumnsStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    columns_ = layout.columns;
    const std::string path = folder_part(layout.file) + spec().series.known_file;
    if (std::exchange(path_, path) == path) return RowFilter::begin(layout);
    auto table = KnownTable::read(spec(), {.units = reading().found.units}, path, reading().files);
    if (!table && reading().given_known() == nullptr && !reading().options.is_followed)
      return with_prefix("data.known_file: ", table.error());
    reading().found.known_beside =
        table ? std::make_shared<const KnownTable>(*std::move(table)) : nullptr;
    if (const auto& known = reading().found.known_beside)
      reading().found.units.insert(known->units().begin(), known->units().end());
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (!row.has_features() || !row.time) return RowFilter::add(row);
    values_.clear();
    append_floats(row.features, values_);
    bool lacks = false;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (!std::isnan(values_[i]) || !is_known_column(spec(), columns_[i])) continue;
      values_[i] = reading().known_value(std::string(row.group), columns_[i], *row.time, 0);
      lacks = lacks || std::isnan(values_[i]);
    }
    ++rows_;
    if (lacks && ++lacking_ == 1) first_lacking_ = *row.time;
    if (lacks) last_lacking_ = *row.time;
    last_ = *row.time;
    if (lacks && drops_) return {};
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

  Status finish() override {
    const auto& known = reading().found.known_beside;
    if (!reading().options.answers || !known) return RowFilter::finish();
    if (const std::string doubt = known->doubt_of_clock(last_); !doubt.empty())
      reading().remark(doubt);
    if (lacking_ == 0) return RowFilter::finish();
    const bool are_rare = 3 * (rows_ - lacking_) < rows_;
    const std::string text = std::to_string(lacking_) + " of " + std::to_string(rows_) +
                             " rows lack known values" +
                             (drops_     ? ", and are left out: "
                              : are_rare ? ", so a new model ignores the later values: "
                                         : ": ") +
                             known->shortfall(first_lacking_, last_lacking_);
    const auto covered_ms =
        static_cast<std::int64_t>(rows_ - lacking_) * spec().series.row_interval_ms;
    if (lacking_ == rows_ || (drops_ && are_rare && covered_ms < 7 * kMsPerDay))
      return Error{ErrorKind::Mismatch, text};
    reading().remark(text);
    return RowFilter::finish();
  }

 private:
  bool drops_ = reading().options.answers &&
                std::ranges::count(spec().series.known_rules, KnownRule::CoveredRows) > 0;
  std::string path_;
  std::vector<std::string> columns_;
  std::vector<float> values_;
  std::uint64_t rows_ = 0, lacking_ = 0;
  WrittenTime first_lacking_, last_lacking_, last_;
};

}  // namespace

std::unique_ptr<RowSink> make_known_columns(Reading& reading, RowSink& next) {
  return reading.spec.series.known_file.empty() ? nullptr
                                                : std::make_unique<KnownColumnsStep>(reading, next);
}

}  // namespace signet

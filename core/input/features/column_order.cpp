// Checks that rows suit the model's input, and gives the columns of all files one order: that of
// the job or model, or else that of the first file.
#include <memory>
#include <span>
#include <utility>
#include <variant>

#include "core/base/error.hpp"
#include "core/data/names.hpp"
#include "core/input/arrays/feature_array.hpp"
#include "core/input/features/step.hpp"

namespace signet {
namespace {

class ColumnOrderStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    order_.clear();
    if (layout.shape.empty()) return RowFilter::begin(layout);
    if (columns_.empty()) columns_ = layout.columns;
    RowLayout ordered = layout;
    if (!layout.columns.empty() && layout.columns != columns_) {
      auto order = order_of(columns_, layout.columns, "columns");
      if (!order) return with_place({layout.file}, order.error());
      order_ = *std::move(order);
      ordered.columns = columns_;
    }
    if (auto fits = check_shape(layout); !fits) return fits;
    return RowFilter::begin(ordered);
  }

  Status add(InputRow& row) override {
    if (order_.empty() || !row.has_features()) return RowFilter::add(row);
    const auto from = std::get<std::span<const float>>(row.features);
    values_.clear();
    for (const std::size_t place : order_) values_.push_back(from[place]);
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

 private:
  Status check_shape(const RowLayout& layout) {
    if (shape_.empty()) shape_ = layout.shape;
    std::vector<std::size_t> one_row = layout.shape;
    one_row.insert(one_row.begin(), 1);
    const auto fits = sample_shape_for(layout.file, one_row, shape_);
    if (fits) return {};
    Error error = fits.error();
    if (!layout.columns.empty())
      error = with_remedy(error, "feature columns are " + names_text(layout.columns));
    if (spec().series.windows())
      error = with_remedy(error, "model.input must be [features per row, data.window.rows]");
    return error;
  }

  std::vector<std::string> columns_ = named_features(spec());
  std::vector<std::size_t> shape_ = row_shape(spec()), order_;
  std::vector<float> values_;
};

}  // namespace

std::unique_ptr<RowSink> make_column_order(Reading& reading, RowSink& next) {
  return std::make_unique<ColumnOrderStep>(reading, next);
}

}  // namespace signet

// Takes the logarithms that data.features asks for. It is the last step, so that warnings quote the
// values of the file.
#include "core/data/derived/logarithms.hpp"

#include <memory>
#include <span>

#include "core/input/features/step.hpp"

namespace signet {
namespace {

class LogarithmStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status add(InputRow& row) override {
    values_.clear();
    append_floats(row.features, values_);
    take_logarithms(places_, values_.size(), values_);
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

 private:
  std::vector<std::size_t> places_ = logarithm_places(spec().table, named_features(spec()));
  std::vector<float> values_;
};

}  // namespace

std::unique_ptr<RowSink> make_logarithms(Reading& reading, RowSink& next) {
  return reading.spec.table.logarithms.empty() ? nullptr
                                               : std::make_unique<LogarithmStep>(reading, next);
}

}  // namespace signet

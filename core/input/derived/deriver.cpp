#include "core/input/derived/deriver.hpp"

#include <utility>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"

namespace signet {

MakeDerivedInputs make_changes, make_running, make_statistics;

namespace deriver_detail {

/// The limit of model.input.
constexpr std::size_t kInputsMax = 65536;

MakeDerivedInputs& maker_of(Derive kind) {
  if (kind == Derive::Changes) return make_changes;
  if (kind == Derive::Running) return make_running;
  if (kind == Derive::Statistics) return make_statistics;
  SIGNET_CHECK(false, "a kind of derived inputs without a class");
}

}  // namespace deriver_detail

Deriver::Deriver(const DataSpec& spec, std::vector<std::string> columns)
    : spec_(&spec),
      columns_(std::move(columns)),
      names_(input_names(spec, columns_)),
      inputs_(names_.size()) {}

Result<Deriver> Deriver::create(const DataSpec& spec, std::vector<std::string> columns,
                                const std::string& file) {
  using deriver_detail::kInputsMax;
  Deriver deriver(spec, std::move(columns));
  const std::size_t count = deriver.names_.size();
  const std::size_t wanted = spec.input.empty() ? count : element_count(spec.input).value_or(0);
  if (count == wanted && count > 0 && count <= kInputsMax) return deriver;
  const std::string found = "data.derive gives " + std::to_string(count) +
                            " inputs for the columns " + names_text(deriver.columns_);
  if (count != wanted)
    return error_in({file}, ErrorKind::Mismatch,
                    found + ", but the model has " + counted(wanted, "input"),
                    "give all boards the same columns, or list them in data.features");
  return error_in({file}, ErrorKind::Mismatch,
                  found + ", but a model needs 1 to " + std::to_string(kInputsMax) + " inputs",
                  "change data.features or data.window");
}

std::span<float> Deriver::add(const SeriesPlace& place, std::span<const float> row,
                              ReadingCache* cache) {
  SIGNET_CHECK(row.size() == columns_.size(), "a value for each column");
  std::unique_ptr<DerivedInputs>& series = series_[place.series];
  if (!series) series = deriver_detail::maker_of(spec_->series.derive)(*spec_, columns_);
  series->cache = cache;
  return series->add(place, row, inputs_) ? std::span(inputs_) : std::span<float>();
}

}  // namespace signet

#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "core/model/file/trained_model.hpp"

namespace signet {

class Dataset;

/// The limit of a group's rows of errors: one for each hour of four weeks.
inline constexpr std::size_t kErrorRowsMax = 28 * std::size_t{24};

/// The errors of one forecast in each period of this length are kept; others would be alike.
std::int64_t error_period_ms(const SeriesSpec& series);

/// A regression with its errors on the samples that card.holdout holds out of `boards`, and with
/// trained_until_ms. A forecast of changes needs the data of one board. Other models do not change.
TrainedModel with_held_out_errors(TrainedModel model, std::span<const Dataset* const> boards);

}  // namespace signet

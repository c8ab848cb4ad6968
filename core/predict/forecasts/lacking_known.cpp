#include "core/predict/forecasts/lacking_known.hpp"

#include "core/data/names.hpp"

namespace signet {

std::string lacking_known_text(const ModelCard& card, const KnownTable* table,
                               const SamplePlace& place) {
  const bool has_times = place.time && place.forecast_time;
  return "the future values of " + names_text(card.data.series.known_columns) + ": " +
         (table != nullptr && has_times ? table->shortfall(*place.time, *place.forecast_time)
                                        : "add rows with these values after the last reading, or "
                                          "give them in a file with --known");
}

}  // namespace signet

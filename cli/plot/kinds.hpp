// The kinds of pictures, and the parts that they share.
#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include "cli/plot/page.hpp"
#include "cli/plot/plot.hpp"

namespace signet::plot {

std::unique_ptr<Plot> make_confusion_plot(const ModelCard& card);
std::unique_ptr<Plot> make_forecast_plot(const ModelCard& card);
std::unique_ptr<Plot> make_scatter_plot(const ModelCard& card);
std::unique_ptr<Plot> make_score_plot();

/// The limit for the panels of one kind.
inline constexpr std::size_t kPanelsMax = 6;

/// A page that begins with the model's result beside that of the trivial answer.
Page page_with_result(const std::string& title, const std::string& about, const Quality& quality);

/// The name of a target, with the unit of its cells if they have one.
std::string target_title(const ModelCard& card, std::size_t target);

/// The number of values that a picture cannot show at their place.
struct Omissions {
  std::size_t outside = 0, no_numbers = 0;
  bool panels = false;  ///< there are more than kPanelsMax

  void add_to(Page& page) const;
};

}  // namespace signet::plot

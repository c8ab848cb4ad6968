#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace signet {

/// Median duration of a repeated operation.
struct Figure {
  std::string what;           ///< column header, or name of the model
  std::size_t dimension = 0;  ///< number of parameters
  double seconds = 0;         ///< of one repetition
  std::size_t runs = 0;       ///< number of repetitions
};

/// Results of a board and its description; texts are "" if unknown.
struct BoardFigures {
  std::string board, processor, kernels, version;
  unsigned cores = 1;
  std::vector<Figure> kernels_figures;   ///< grouped by dimension, each with the same columns
  std::vector<Figure> gradient_figures;  ///< for 64 samples
};

/// A duration with at least two digits: "52 us", "0.52 ms", "12 ms", "1.4 s".
std::string time_text(double seconds);

/// A line about the board, and two Markdown tables.
std::string to_markdown(const BoardFigures& figures);
/// The results as a JSON object; durations in seconds.
std::string to_json(const BoardFigures& figures);

}  // namespace signet

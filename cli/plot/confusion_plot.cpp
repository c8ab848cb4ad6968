// A classifier: its confusion matrix.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <numeric>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cli/plot/kinds.hpp"
#include "core/base/text.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet::plot {
namespace confusion_plot_detail {

constexpr std::size_t kRowsMax = 20;
constexpr double kNameWidthMax = 130;

struct Matrix {
  std::vector<std::string> names;
  std::vector<std::vector<std::uint64_t>> wrong;  ///< [label][predicted]
  std::vector<std::uint64_t> right;
  std::size_t others = 0;  ///< the number of classes in the last row, if it has several
};

/// At most four characters.
std::string short_count(std::uint64_t count) {
  const auto value = static_cast<double>(count);
  if (count < 10'000) return std::to_string(count);
  return count < 999'500 ? fmt::format("{:.0f}k", value / 1e3)
                         : fmt::format("{:.{}f}M", value / 1e6, count < 9'950'000 ? 1 : 0);
}

class ConfusionPlot final : public Plot {
 public:
  explicit ConfusionPlot(const ModelCard& card) : names_(card.class_names) {}

  Status add(const PlotInput& input) override {
    for (const auto& [pair, count] : input.evaluation.confusion) counts_[pair] += count;
    if (input.time_line != nullptr && !input.time_line->empty()) lines_.push_back(*input.time_line);
    return {};
  }

  std::string svg(const std::string& about, const Quality& quality) const override {
    Page page = page_with_result(
        lines_.empty() ? "Confusion matrix" : "Alarms and confusion matrix", about, quality);
    if (!lines_.empty()) {
      TimeLine::draw(page, lines_);
      page.take(12);
    }
    page.add_line(
        "Each cell counts samples. A stronger colour means a larger share of the row's samples.");
    const Matrix matrix = make_matrix();
    if (matrix.others > 0)
      page.add_line(
          fmt::format("The {} classes with the most mistakes are shown. The bottom right cell "
                      "counts only mistakes among the other {} classes.",
                      kRowsMax - 1, matrix.others));
    draw(page, matrix);
    return page.svg();
  }

 private:
  /// The classes that occur; those with the most mistakes, and then the most samples, come first.
  std::vector<std::size_t> ranked_classes() const {
    std::map<std::size_t, std::pair<std::uint64_t, std::uint64_t>> weights;
    for (const auto& [pair, count] : counts_) {
      weights[pair.first].second += count;
      for (const std::size_t each : {pair.first, pair.second})
        weights[each].first += pair.first == pair.second ? 0 : count;
    }
    std::vector<std::size_t> classes;
    classes.reserve(weights.size());
    for (const auto& [index, weight] : weights) classes.push_back(index);
    std::ranges::stable_sort(classes, [&](auto a, auto b) { return weights[a] > weights[b]; });
    return classes;
  }

  Matrix make_matrix() const {
    std::vector<std::size_t> shown = ranked_classes();
    Matrix matrix;
    if (shown.size() > kRowsMax) matrix.others = shown.size() - (kRowsMax - 1);
    shown.resize(shown.size() - matrix.others);
    std::ranges::sort(shown);
    for (const std::size_t index : shown) matrix.names.push_back(name_or_number(names_, index));
    if (matrix.others > 0) matrix.names.push_back(fmt::format("({} others)", matrix.others));
    matrix.right.resize(matrix.names.size());
    matrix.wrong.assign(matrix.names.size(), matrix.right);
    const auto place_of = [&](std::size_t index) {
      return static_cast<std::size_t>(std::ranges::find(shown, index) - shown.begin());
    };
    for (const auto& [pair, count] : counts_) {
      const std::size_t row = place_of(pair.first);
      (pair.first == pair.second ? matrix.right[row] : matrix.wrong[row][place_of(pair.second)]) +=
          count;
    }
    return matrix;
  }

  static void draw(Page& page, const Matrix& matrix) {
    double names = 0;
    for (const std::string& name : matrix.names)
      names = std::clamp(drawn_width(name, 12), names, kNameWidthMax);
    const auto size = static_cast<double>(matrix.names.size());
    const double cell = std::min(90.0, 620 / size), side = size * cell;
    const bool slants = names > cell - 6;
    const Box box = page.take(34 + side + 44 + (slants ? 0.71 * names : 0));
    const Box frame{box.left + (box.width - side + names - 30) / 2, box.top + 34, side, side};
    for (std::size_t i = 0; i < matrix.names.size(); ++i) {
      const double offset = static_cast<double>(i) * cell;
      draw_row(page, matrix, i, {frame.left, frame.top + offset, cell, cell});
      page.text({frame.left + offset + cell / 2, frame.bottom() + 12}, matrix.names[i],
                {.name = "x",
                 .anchor = slants ? "end" : "middle",
                 .angle = slants ? -45.0 : 0.0,
                 .width_max = kNameWidthMax});
    }
    page.path({"frame", kInk, Mark::Line, 0.35}, path_around(frame));
    page.text({frame.right() + 54, frame.top - 10}, "recall",
              {.name = "heading", .anchor = "end", .bold = true});
    page.text({frame.left + side / 2, box.bottom() - 10}, "predicted class",
              {.name = "x-title", .anchor = "middle", .bold = true});
    page.text({frame.left - names - 22, frame.top + side / 2}, "true class",
              {.name = "y-title", .anchor = "middle", .bold = true, .angle = -90});
  }

  /// `cell` is the first one of the row.
  static void draw_row(Page& page, const Matrix& matrix, std::size_t row, Box cell) {
    const std::vector<std::uint64_t>& wrong = matrix.wrong[row];
    const auto all =
        static_cast<double>(std::accumulate(wrong.begin(), wrong.end(), matrix.right[row]));
    const double left = cell.left, y = cell.top + cell.height / 2;
    page.text({cell.left - 7, y}, matrix.names[row],
              {.name = "y", .anchor = "end", .width_max = kNameWidthMax});
    for (std::size_t column = 0; column < wrong.size(); ++column) {
      cell.left = left + static_cast<double>(column) * cell.width;
      const bool is_right = column == row && (matrix.others == 0 || row + 1 < wrong.size());
      const std::uint64_t count = is_right ? matrix.right[row] : wrong[column];
      if (count == 0) continue;
      page.begin_group("cell", fmt::format("{}, predicted as {}: {}", matrix.names[row],
                                           matrix.names[column], counted(count, "sample")));
      page.path({is_right ? "right" : "wrong", is_right ? kBlue : kOrange, Mark::Area,
                 0.06 + 0.64 * std::sqrt(static_cast<double>(count) / all)},
                path_around({cell.left + 1, cell.top + 1, cell.width - 2, cell.height - 2}));
      page.text({cell.left + cell.width / 2, y}, short_count(count),
                {.name = "count", .anchor = "middle", .size = cell.width < 40 ? 11.0 : 13.0});
      page.end_group();
    }
    const auto right = static_cast<double>(matrix.right[row]);
    page.text({cell.right() + 54, y}, all > 0 ? fmt::format("{:.1f} %", 100 * right / all) : "-",
              {.name = "recall", .anchor = "end"});
  }

  std::vector<std::string> names_;
  std::vector<TimeLine> lines_;
  std::map<std::pair<std::size_t, std::size_t>, std::uint64_t> counts_;  // by label and prediction
};

}  // namespace confusion_plot_detail

std::unique_ptr<Plot> make_confusion_plot(const ModelCard& card) {
  return std::make_unique<confusion_plot_detail::ConfusionPlot>(card);
}

}  // namespace signet::plot

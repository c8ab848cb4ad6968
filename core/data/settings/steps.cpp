#include "core/data/settings/steps.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>

#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/data/settings/key_types.hpp"

namespace signet {
namespace steps_detail {

class StepsReader {
 public:
  explicit StepsReader(std::string_view text) : text_(text) {}

  bool in_rows() const { return in_rows_.value_or(false); }

  Result<std::vector<std::int64_t>> read() {
    const std::size_t dots = text_.find("..");
    return dots == std::string_view::npos ? read_list() : read_range(dots);
  }

 private:
  Error refusal(const std::string& what, const std::string& remedy) const {
    return make_error(ErrorKind::Malformed, "is " + quoted_text(text_) + what, remedy);
  }
  Error unreadable() const {
    return refusal(
        "",
        "allowed: a range (1h..24h), a range with a step size (12h..36h/1h) or a list (1h,6h); "
        "write times with a unit on each value, and numbers of rows without units");
  }
  Error too_many(std::uint64_t count) const {
    return refusal(", which has " + std::to_string(count) + " steps, and the limit is " +
                       std::to_string(kCurveStepsMax),
                   "use longer steps, or a shorter range");
  }

  /// None if it is no step, or has another kind of unit than the earlier ones.
  std::optional<std::int64_t> value_of(std::string_view part) {
    while (part.starts_with(' ')) part.remove_prefix(1);
    while (part.ends_with(' ')) part.remove_suffix(1);
    const auto whole = from_text<std::int64_t>(part);
    const std::int64_t rows = whole.value_or(0);
    const bool is_rows = whole.has_value();
    if (in_rows_.value_or(is_rows) != is_rows) return std::nullopt;
    in_rows_ = is_rows;
    if (!is_rows) return parse_time_span(part);
    return rows >= 1 && rows <= key_type::TimeSpan::kRowsMax ? std::optional(rows) : std::nullopt;
  }

  Result<std::vector<std::int64_t>> read_list() {
    std::vector<std::int64_t> steps;
    for (std::size_t from = 0, to = 0; from <= text_.size(); from = to + 1) {
      to = std::min(text_.find(',', from), text_.size());
      const auto step = value_of(text_.substr(from, to - from));
      if (!step) return unreadable();
      if (!steps.empty() && *step <= steps.back())
        return refusal(", but the steps must be in increasing order",
                       "list each step once, the nearest one first");
      steps.push_back(*step);
    }
    if (steps.size() > kCurveStepsMax) return too_many(steps.size());
    return steps;
  }

  Result<std::vector<std::int64_t>> read_range(std::size_t dots) {
    const std::string_view rest = text_.substr(dots + 2);
    const std::size_t slash = rest.find('/');
    const auto first = value_of(text_.substr(0, dots)), last = value_of(rest.substr(0, slash));
    const auto distance =
        slash == std::string_view::npos ? first : value_of(rest.substr(slash + 1));
    if (!first || !last || !distance) return unreadable();
    const auto text = [&](std::int64_t step) {
      return in_rows() ? std::to_string(step) : time_span_text(step);
    };
    if (*last < *first)
      return refusal(", which ends before it begins", "write " + text(*last) + ".." + text(*first));
    if ((*last - *first) % *distance != 0)
      return refusal(", whose steps of " + text(*distance) + " do not reach its end",
                     "give their distance, as in " + text(*first) + ".." + text(*last) + "/" +
                         text(std::gcd(*first, *last)));
    const auto count = static_cast<std::uint64_t>((*last - *first) / *distance + 1);
    if (count > kCurveStepsMax) return too_many(count);
    std::vector<std::int64_t> steps;
    for (std::int64_t step = *first; step <= *last; step += *distance) steps.push_back(step);
    return steps;
  }

  std::string_view text_;
  std::optional<bool> in_rows_;
};

}  // namespace steps_detail

bool names_several_steps(std::string_view text) {
  return text.contains("..") || text.contains(',');
}

Status read_steps(std::string_view text, SeriesSpec& series) {
  steps_detail::StepsReader reader(text);
  const auto steps = reader.read();
  if (!steps) return steps.error();
  series.ahead_rows = reader.in_rows() ? static_cast<std::size_t>(steps->back()) : 0;
  series.ahead_ms = reader.in_rows() ? 0 : steps->back();
  series.earlier_steps.assign(steps->begin(), steps->end() - 1);
  return {};
}

std::string steps_text(const SeriesSpec& series) {
  const std::vector<std::int64_t> steps = steps_of(series);
  const auto text = [&](std::int64_t step) {
    return series.ahead_rows > 0 ? std::to_string(step) : time_span_text(step);
  };
  const auto is_uneven = [&](std::int64_t a, std::int64_t b) {
    return b - a != steps[1] - steps[0];
  };
  if (steps.size() > 2 && std::ranges::adjacent_find(steps, is_uneven) == steps.end()) {
    const std::int64_t distance = steps[1] - steps[0];
    return text(steps[0]) + ".." + text(steps.back()) +
           (distance == steps[0] ? "" : "/" + text(distance));
  }
  std::string list;
  for (const std::int64_t step : steps) list += (list.empty() ? "" : ",") + text(step);
  return list;
}

std::vector<std::int64_t> steps_of(const SeriesSpec& series) {
  std::vector<std::int64_t> steps = series.earlier_steps;
  steps.push_back(series.ahead_ms + static_cast<std::int64_t>(series.ahead_rows));
  return steps;
}

std::string step_text(const SeriesSpec& series, std::int64_t step) {
  return series.ahead_rows > 0 ? counted(static_cast<std::uint64_t>(step), "row")
                               : time_span_text(step);
}

std::int64_t finest_step(const SeriesSpec& series) {
  std::vector<std::int64_t> steps = steps_of(series);
  std::adjacent_difference(steps.begin(), steps.end(), steps.begin());
  return std::ranges::min(steps);
}

std::vector<std::size_t> main_steps(std::size_t count) {
  constexpr std::size_t kAbout = 48;
  const std::size_t stride = (count + kAbout - 1) / kAbout;
  std::vector<std::size_t> steps;
  // The errors change fastest over the first steps.
  for (std::size_t step = 0; step + 1 < count; step += std::clamp<std::size_t>(step, 1, stride))
    steps.push_back(step);
  steps.push_back(count - 1);
  return steps;
}

std::vector<std::string> output_names(const DataSpec& spec) {
  if (!spec.series.is_curve()) return spec.target_columns;
  std::vector<std::string> names;
  for (const std::int64_t step : steps_of(spec.series))
    for (const std::string& target : spec.target_columns)
      names.push_back(target + " +" + step_text(spec.series, step));
  return names;
}

}  // namespace signet

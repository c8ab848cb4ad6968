#include "cli/init/giveaways.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

#include "core/base/random.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace giveaways_detail {

constexpr std::size_t kRowsMin = 30;
constexpr double kErrorsMin = 10;  // that a guess of the classes must make
// Limits of unexplained().
constexpr double kOfClasses = 0.01, kOfNumbers = 0.001;

struct Pair {
  double input, answer;
  std::uint64_t order;  // random among equal inputs, because neighbouring rows are alike
};

std::vector<Pair> sorted_pairs(std::span<const double> inputs, std::span<const double> answers) {
  std::vector<Pair> pairs;
  for (std::size_t row = 0; row < inputs.size(); ++row)
    if (!std::isnan(inputs[row]) && !std::isnan(answers[row]))
      pairs.push_back({inputs[row], answers[row], mix(row, 1)});
  std::ranges::sort(pairs, {}, [](const Pair& pair) { return std::tie(pair.input, pair.order); });
  return pairs;
}

/// Each class needs one change of the label between neighbours, which does not count.
double unexplained_classes(const std::vector<Pair>& pairs) {
  std::map<double, double> counts;
  double changes = 0;
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    ++counts[pairs[i].answer];
    changes += i > 0 && pairs[i].answer != pairs[i - 1].answer ? 1 : 0;
  }
  const auto rows = static_cast<double>(pairs.size());
  double by_chance = rows;
  for (const auto& [label, count] : counts) by_chance -= count * count / rows;
  const auto needed = static_cast<double>(counts.size() - 1);
  return by_chance < kErrorsMin + needed ? 1 : (changes - needed) / (by_chance - needed);
}

/// The differences of neighbours that are sorted by the answer itself do not count.
double unexplained_numbers(const std::vector<Pair>& pairs) {
  std::vector<double> answers;
  double mean = 0, by_chance = 0;
  for (const Pair& pair : pairs) {
    answers.push_back(pair.answer);
    mean += pair.answer / static_cast<double>(pairs.size());
  }
  for (const double answer : answers) by_chance += 2 * (answer - mean) * (answer - mean);
  const auto differences = [&] {
    double sum = 0;
    for (std::size_t i = 1; i < answers.size(); ++i)
      sum += std::pow(answers[i] - answers[i - 1], 2);
    return sum;
  };
  const double found = differences();
  std::ranges::sort(answers);
  const double needed = differences();
  // Few rows, or a few extreme ones, make all orders look alike.
  return by_chance > 4 * needed && needed > 0 ? (found - needed) / (by_chance - needed) : 1;
}

/// How much the answers of rows with neighbouring inputs differ: 0 if the input determines them,
/// about 1 if it tells nothing, or if there are too few rows to know.
double unexplained(std::span<const double> inputs, std::span<const double> answers, bool classes) {
  const std::vector<Pair> pairs = sorted_pairs(inputs, answers);
  if (pairs.size() < kRowsMin) return 1;
  return classes ? unexplained_classes(pairs) : unexplained_numbers(pairs);
}

/// For each row, the value that is `ahead` intervals later in its series; without times, that many
/// rows later.
std::vector<double> later_values(const TableSurvey& survey, const TableTimes& times,
                                 const SurveyedColumn& column, std::size_t ahead) {
  if (ahead == 0) return column.values;
  using Place = std::pair<std::string_view, std::int64_t>;
  std::map<std::string_view, std::int64_t> lengths;
  std::map<Place, std::size_t> rows;
  for (std::size_t row = 0; row < survey.rows; ++row) {
    std::string_view series;
    if (times.group) series = survey.columns[*times.group].cells[row];
    const auto tick = times.ticks.empty() ? std::optional(lengths[series]++) : times.ticks[row];
    if (tick) rows.emplace(Place(series, *tick), row);
  }
  std::vector<double> later(survey.rows, NAN);
  for (const auto& [place, row] : rows) {
    const auto found = rows.find({place.first, place.second + static_cast<std::int64_t>(ahead)});
    if (found != rows.end()) later[row] = column.values[found->second];
  }
  return later;
}

std::string warning_of(const SurveyedColumn& input, const SurveyedColumn& answer, bool later) {
  return "the column " + quoted_text(input.name) +
         " gives the answer away: " + (later ? "the later value of " : "") +
         quoted_text(answer.name) + " can be derived from " + quoted_text(input.name) +
         " alone. If " + quoted_text(input.name) +
         " is not available at prediction time, leave it out with --ignore";
}

}  // namespace giveaways_detail

std::vector<std::string> find_giveaways(const TableSurvey& survey, const ColumnUses& uses,
                                        std::size_t ahead_rows) {
  using namespace giveaways_detail;
  const bool classes = !uses.with(ColumnUse::Label).empty();
  std::vector<std::string> warnings;
  for (const std::size_t place : uses.with(classes ? ColumnUse::Label : ColumnUse::Target)) {
    const SurveyedColumn& answer = survey.columns[place];
    const std::vector<double> answers = later_values(survey, uses.times, answer, ahead_rows);
    double limit = classes ? kOfClasses : kOfNumbers;
    if (ahead_rows > 0) limit = std::min(limit, unexplained(answer.values, answers, false) / 10);
    for (std::size_t i = 0; i < survey.columns.size(); ++i) {
      const bool input = uses.uses[i] == ColumnUse::Feature || uses.uses[i] == ColumnUse::Category;
      if (input && unexplained(survey.columns[i].values, answers, classes) < limit)
        warnings.push_back(warning_of(survey.columns[i], answer, ahead_rows > 0));
    }
  }
  return warnings;
}

}  // namespace signet

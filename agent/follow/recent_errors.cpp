#include "agent/follow/recent_errors.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/json.hpp"
#include "core/predict/intervals/intervals.hpp"

namespace signet {
namespace recent_errors_detail {

constexpr std::size_t kDaysKept = 8, kCount = 4;

bool is_list(const Json& json, std::size_t size) {
  return json.is_array() && json.size() == size;
}

bool are_sums(const Json& json) {
  return is_list(json, kCount + 1) &&
         std::all_of(json.begin(), json.end(),
                     [](const Json& sum) { return sum.is_number() && sum >= 0; }) &&
         json[kCount] < 1e15;
}

}  // namespace recent_errors_detail

void RecentErrors::use(const ModelCard& card) {
  const std::string before = std::exchange(outputs_, outputs_key(card.data));
  if (before != outputs_ || !card.forecasts_changes()) groups_.clear();
  series_ = card.data.series;
  main_ = card.forecasts_changes() ? main_outputs(series_, card.model.outputs)
                                   : std::vector<MainOutput>();
  targets_ = card.data.target_columns.size();
  trained_until_ms_ = card.trained_until_ms;
}

bool RecentErrors::counts(const Group& group, std::optional<std::int64_t> ms, bool is_old) const {
  // An empty optional is less than all others.
  const auto known_ms = std::max(group.until_ms, trained_until_ms_);
  return !is_old || (known_ms && ms > known_ms);
}

std::vector<RecentErrors::Sums>& RecentErrors::sums_of_day(Group& group,
                                                           std::int64_t utc_ms) const {
  const std::int64_t day = utc_ms / kMsPerDay;
  // Later days are from a wrong clock.
  group.days.erase(group.days.upper_bound(day + 1), group.days.end());
  std::vector<Sums>& sums = group.days.try_emplace(day, main_.size()).first->second;
  while (group.days.size() > recent_errors_detail::kDaysKept && group.days.begin()->first < day)
    group.days.erase(group.days.begin());
  return sums;
}

std::size_t RecentErrors::add(const Predictions& predictions, std::span<const SamplePlace> places,
                              bool are_old, const WallClock& clock) {
  std::size_t rows = 0;
  for (std::size_t sample = 0; !main_.empty() && sample < places.size(); ++sample) {
    const SamplePlace& place = places[sample];
    Group& group = groups_[group_key(place.group)];
    if (place.begins_series) group.awaited.clear();
    while (group.awaited.size() < main_.size())
      group.awaited.emplace_back(main_[group.awaited.size()].ahead);
    const auto now = moment_of(series_, place), ms = dated_ms(place);
    if (!now) continue;
    const bool is_counted = counts(group, ms, are_old);
    if (is_counted) group.until_ms = ms;
    const std::int64_t utc_ms = ms ? place.time->latest_utc_ms(clock.offset_ms) : clock.utc_ms;
    bool is_compared = false;
    for (std::size_t i = 0; i < main_.size(); ++i) {
      const std::size_t at = sample * (main_.back().output + 1) + main_[i].output;
      const float truth = predictions.last_values[at];
      group.awaited[i].arrive(*now, [&](const Answers& answers) {
        if (!is_counted || !std::ranges::all_of(answers, [](float x) { return std::isfinite(x); }))
          return;
        Sums& sums = sums_of_day(group, utc_ms)[i];
        for (std::size_t k = 0; k < answers.size(); ++k)
          sums[k] += std::abs(double{answers[k]} - double{truth});
        ++sums.back();
        is_compared = true;
        until_s_ = utc_ms / 1000;
      });
      group.awaited[i].expect(
          {predictions.outputs[at], truth, predictions.yesterday[at], predictions.last_week[at]});
    }
    rows += is_compared ? 1 : 0;
  }
  return rows;
}

/// Adds the sums of the main outputs first, first + stride, ...
void RecentErrors::add_sums(const Group& group, std::size_t first, std::size_t stride,
                            LiveError& total) {
  const std::size_t outputs = group.days.empty() ? 0 : group.days.begin()->second.size();
  for (std::size_t i = first; i < outputs; i += stride) {
    Sums all{};
    for (const auto& [day, sums] : group.days)
      for (std::size_t k = 0; k < all.size(); ++k) all[k] += sums[i][k];
    total.error += all[0];
    total.trivial_error += std::min({all[1], all[2], all[3]});
    total.count += static_cast<std::uint64_t>(all.back());
  }
}

std::optional<LiveError> RecentErrors::mean_of(LiveError total) const {
  if (total.count == 0) return std::nullopt;
  const auto count = static_cast<double>(total.count);
  return LiveError{total.error / count, total.trivial_error / count, total.count, until_s_};
}

std::optional<LiveError> RecentErrors::of(const std::string& group, std::size_t target) const {
  LiveError total;
  if (const auto found = groups_.find(group_key(group)); found != groups_.end())
    add_sums(found->second, target, targets_, total);
  return mean_of(total);
}

std::optional<LiveError> RecentErrors::of_all() const {
  LiveError total;
  for (const auto& [key, group] : groups_) add_sums(group, 0, 1, total);
  return mean_of(total);
}

// [UNTIL_S, [[GROUP_KEY, UNTIL_MS, DAY, [SUMS, ...]], ...]]
std::string RecentErrors::state() const {
  Json days = Json::array();
  for (const auto& [key, group] : groups_)
    for (const auto& [day, sums] : group.days)
      days.push_back(
          Json::array({key, group.until_ms ? Json(*group.until_ms) : Json(), day, sums}));
  return print_json(Json::array({until_s_, std::move(days)}));
}

bool RecentErrors::restore(std::string_view state) {
  using namespace recent_errors_detail;
  const Json json = parse_json(state);
  if (!is_list(json, 2) || !json[0].is_number_integer() || !json[1].is_array()) return false;
  std::map<std::uint32_t, Group> groups;
  for (const Json& day : json[1]) {
    if (!is_list(day, 4) || !day[0].is_number_unsigned() ||
        !(day[1].is_null() || day[1].is_number_integer()) || !day[2].is_number_integer() ||
        !is_list(day[3], main_.size()) || !std::all_of(day[3].begin(), day[3].end(), are_sums))
      return false;
    Group& group = groups[day[0].get<std::uint32_t>()];
    if (!day[1].is_null()) group.until_ms = day[1].get<std::int64_t>();
    group.days[day[2].get<std::int64_t>()] = day[3].get<std::vector<Sums>>();
  }
  until_s_ = json[0].get<std::int64_t>();
  groups_ = std::move(groups);
  return true;
}

}  // namespace signet

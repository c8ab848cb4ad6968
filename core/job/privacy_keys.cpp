#include "core/job/privacy_keys.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/text.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {

namespace privacy_keys_detail {

using config::Place;
using config::Value;

constexpr std::string_view kOtherColumns = "*";

void read_range(const std::string& column, const Value& value, const Place& place,
                std::vector<ColumnRange>& all) {
  const auto* pair = std::get_if<config::List>(&value.data);
  if (pair == nullptr || pair->size() != 2)
    return place.refuse("must be a list of two numbers, [lowest, highest], such as [-10, 40]");
  const config::NumberRange allowed{-1e30, 1e30, ""};
  const auto low = config::read_number(pair->front(), allowed, place);
  const auto high = config::read_number(pair->back(), allowed, place);
  if (!low || !high) return;
  if (*high - *low < 1e-30)
    return place.refuse("the first number must be less than the second, as in [0, 1]");
  all.push_back({column == kOtherColumns ? "" : column, *low, *high});
}

void read_ranges(Job& job, const Value& value, const Place& place) {
  std::vector<ColumnRange> all;
  if (const auto* table = std::get_if<config::Table>(&value.data)) {
    for (const config::Entry& entry : *table) {
      const Place inside{place.problems, place.path + "." + printable(entry.key), entry.line};
      if (entry.key.empty() || entry.key.size() > 256) {
        inside.refuse("the column name must be 1 to 256 bytes long");
        continue;
      }
      read_range(entry.key, entry.value, inside, all);
    }
  } else {
    read_range("", value, place, all);
  }
  std::ranges::sort(all, {}, &ColumnRange::column);
  job.privacy.ranges = std::move(all);
}

std::string ranges_text(const Job& job) {
  std::vector<std::string> entries;
  for (const auto& [column, low, high] : job.privacy.ranges)
    entries.push_back(config::toml_text(column.empty() ? kOtherColumns : column) + " = [" +
                      config::toml_number(low) + ", " + config::toml_number(high) + "]");
  return entries.empty() ? "" : "{ " + config::join(entries) + " }";
}

/// The columns with a range, but for the targets. A forecast adds these itself.
std::vector<std::string> columns_with_range(const Job& job) {
  std::vector<std::string> columns;
  for (const ColumnRange& range : job.privacy.ranges) {
    if (range.column.empty()) return {};
    if (job.data.series.forecasts() ||
        std::ranges::count(job.data.target_columns, range.column) == 0)
      columns.push_back(range.column);
  }
  return columns;
}

/// The shape of a sample if it follows from the job; else empty.
std::vector<std::size_t> shape_of(const DataSpec& data) {
  if (format_named(data.format).supports("sound")) return sound_shape(data.media.sound);
  const std::size_t columns = named_features(data).size();
  if (columns == 0) return {};
  if (data.series.windows()) return {columns, 1, data.series.rows};
  return {columns};
}

}  // namespace privacy_keys_detail

void add_privacy_keys(config::KeyTable<Job>& keys) {
  keys.number({"privacy.epsilon",
               "Enables differential privacy, with this epsilon for the whole run. A smaller value "
               "protects "
               "each sample better, and costs more accuracy.",
               "3"},
              {0.05, 100, ""}, [](auto& job) -> auto& { return job.privacy.epsilon; });
  keys.number(
          {"privacy.delta",
           "Probability that the privacy guarantee does not hold. Keep it below 1 / n, where n is "
           "the number of samples on a board.",
           "1e-6"},
          {1e-12, 0.01, ""}, [](auto& job) -> auto& { return job.privacy.delta; })
      .default_text = "1e-5";
  keys.number({"privacy.sample_rate",
               "Fraction of a board's samples that is drawn at random for each vote. Replaces "
               "training.batch.",
               "0.01"},
              {1e-6, 1, ""}, [](auto& job) -> auto& { return job.privacy.sample_rate; })
      .default_text = "40 / stop.rounds, at most 1";
  config::KeyInfo info{
      "privacy.ranges",
      "Usual lowest and highest value of each column. A private job uses these ranges to normalise "
      "the data; values outside them are allowed. \"*\" stands for all unlisted columns.",
      "{ celsius = [-10, 40], co2 = [400, 2000] }"};
  info.type = "table of ranges by column, or one range for all inputs";
  info.allowed = "each written as [lowest, highest]";
  info.default_text = "built in for pictures, sounds and backbones, otherwise not set";
  keys.custom({info, privacy_keys_detail::read_ranges, privacy_keys_detail::ranges_text});
}

void derive_privacy(Job& job) {
  if (!job.privacy.enabled()) return;
  if (job.distribution == Distribution::Auto) job.distribution = Distribution::Equal;
  if (!job.feedback) job.feedback = FeedbackKind::Carry;
  DataSpec& data = job.data;
  const Format& format = format_named(data.format);
  if (format.supports("outliers") && data.outliers == OutlierRule::Auto)
    data.outliers = OutlierRule::Keep;
  if (format.has_columns() && data.feature_columns.empty())
    data.feature_columns = privacy_keys_detail::columns_with_range(job);
  const std::vector<std::size_t> shape = privacy_keys_detail::shape_of(data);
  if (job.model.input.empty() && !shape.empty()) job.model.input = input_for(shape, job.model);
}

}  // namespace signet

#include "cli/init/known_rules.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/data/derived/changes.hpp"
#include "core/data/settings/keys.hpp"
#include "core/input/features/step.hpp"
#include "core/input/known_table.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/job/data_values.hpp"
#include "core/job/job.hpp"

namespace signet {
namespace known_rules_detail {

/// Correlates the steps of the target with those of each known column. Unlike the values, the steps
/// show a shift by one row.
class StepCorrelation final : public RowSink {
 public:
  explicit StepCorrelation(const DataSpec& spec) : spec_(spec) {}

  bool has_local_times = false;

  Status begin(const RowLayout& layout) override {
    for (std::size_t i = 0; i < layout.columns.size(); ++i)
      if (is_known_column(spec_, layout.columns[i])) sums_.try_emplace(i);
    return {};
  }

  Status add(InputRow& row) override {
    if (!row.has_features() || row.targets.empty()) return {};
    has_local_times = has_local_times || (row.time && !row.time->has_offset);
    std::vector<float> values;
    append_floats(row.features, values);
    values.push_back(row.targets[0]);
    const std::vector<float> before = std::exchange(last_[row.series], values);
    if (before.empty()) return {};
    for (auto& [i, sums] : sums_)
      sums.add(double{values[i] - before[i]}, double{values.back() - before.back()});
    return {};
  }

  double sum_of_squares() const {
    double sum = 0;
    for (const auto& [i, sums] : sums_)
      if (sums.xy != 0) sum += sums.xy * sums.xy / (sums.xx * sums.yy);
    return sum;
  }

 private:
  struct Sums {
    double xx = 0, xy = 0, yy = 0;
    void add(double x, double y) {
      if (!std::isfinite(x + y)) return;
      xx += x * x;
      xy += x * y;
      yy += y * y;
    }
  };

  const DataSpec& spec_;
  std::map<std::size_t, Sums> sums_;
  std::map<std::uint32_t, std::vector<float>> last_;
};

/// Only the downloads of Open-Meteo state an offset and a zone above the header.
ReadFindings stated_in(const std::string& path, DataFiles files) {
  files.encoding.clear();
  auto bytes = ByteStream::open(path, files);
  const DataSpec any;
  Reading reading{any, files};
  return bytes && CsvTable(reading, *bytes).read_start() ? reading.found : ReadFindings();
}

}  // namespace known_rules_detail

Status add_known_rules(JobDraft& draft, const std::string& known_file, const Sources& sources,
                       const DataFiles& files) {
  using namespace known_rules_detail;
  using enum KnownRule;
  constexpr double kClearGain = 0.05;
  auto job = parse_job(job_text(draft, 1), "the job for these data");
  if (!job) return job.error();
  std::vector<std::vector<KnownRule>> choices{{CoveredRows},
                                              {CoveredRows, FileZone, PrecedingMeans},
                                              {CoveredRows, FileZone},
                                              {CoveredRows, PrecedingMeans}};
  const ReadFindings stated = stated_in(known_file, files);
  if (stated.stated_offset_ms) std::rotate(choices.begin(), choices.begin() + 1, choices.end());
  DataSpec best = job->data;
  double best_fit = -1;
  for (const std::vector<KnownRule>& rules : choices) {
    job->data.series.known_rules = rules;
    Reading reading{job->data, files};
    StepCorrelation steps(job->data);
    if (auto read = read_rows(reading, sources, steps); !read) return read;
    if (steps.sum_of_squares() < best_fit + kClearGain) continue;
    best = job->data;
    best_fit = steps.sum_of_squares();
    if (!steps.has_local_times || !names_local_zone(stated.stated_zone))
      std::erase(best.series.known_rules, FileZone);
  }
  draft.data.push_back({"known_rules", toml_value(data_key("known_rules"), best)});
  return {};
}

}  // namespace signet

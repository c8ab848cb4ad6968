#include "core/input/survey.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace signet {
namespace {

class Surveyor final : public RowSink {
 public:
  explicit Surveyor(const Reading& reading) : reading_(reading) {}

  FileSurvey survey;
  bool finished = false;

  Status begin(const RowLayout& layout) override {
    survey.columns = layout.columns;
    survey.times_are_guessed = reading_.found.times_are_guessed;
    return {};
  }

  Status add(InputRow& row) override {
    ++survey.rows;
    if (row.problem && !row.unfinished && ++survey.unreadable == 1)
      survey.first_problem = row.problem->message;
    const bool usable = !row.problem && reading_.is_answered(row);
    survey.answered += usable ? 1 : 0;
    survey.samples += usable && row.ends_sample ? 1 : 0;
    if (!row.time || !row.time->has_date) return {};
    const std::int64_t at = row.time->latest_utc_ms(reading_.options.selection.local_offset_ms);
    if (at <= survey.oldest_ms.value_or(at)) survey.oldest = *row.time;
    if (at >= survey.newest_ms.value_or(at)) survey.newest = *row.time;
    survey.oldest_ms = std::min(at, survey.oldest_ms.value_or(at));
    survey.newest_ms = std::max(at, survey.newest_ms.value_or(at));
    survey.ambiguous_dates = survey.ambiguous_dates || row.time->is_ambiguous();
    return {};
  }

  Status finish() override {
    finished = true;
    return {};
  }

 private:
  const Reading& reading_;
};

}  // namespace

Result<FileSurvey> survey_file(const DataSpec& spec, const Source& source, const DataFiles& files,
                               ReadOptions options) {
  // This selection takes all rows, but needs their times.
  options.selection = {.since_ms = std::numeric_limits<std::int64_t>::min(),
                       .local_offset_ms = options.selection.local_offset_ms};
  options.several = true;
  Reading reading{spec, files, std::move(options)};
  Surveyor surveyor(reading);
  Source alone = source;
  alone.period_tables.clear();  // They change without the file.
  const Status read = read_rows(reading, {{alone}}, surveyor);
  // A file may be too short for a window.
  if (!read && !surveyor.finished) return read.error();
  return std::move(surveyor.survey);
}

}  // namespace signet

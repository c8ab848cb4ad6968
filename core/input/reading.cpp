#include "core/input/reading.hpp"

#include <algorithm>
#include <cmath>
#include <memory>
#include <new>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/features/step.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/known_table.hpp"
#include "core/input/media/aided_pass.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/reading_cache.hpp"
#include "core/input/stream.hpp"

namespace signet {
namespace {

/// True if the first bytes have control characters that tables do not have. Tables in UTF-16 have
/// them, but begin with a byte order mark.
bool is_binary(std::string_view start) {
  constexpr std::size_t examined = 256;
  if (start.starts_with("\xff\xfe") || start.starts_with("\xfe\xff")) return false;
  return std::ranges::any_of(start.substr(0, examined),
                             [](unsigned char c) { return c < '\t' || c == 0x7f; });
}

Status read_source(Reading& reading, const Format& of_job, const Source& source, RowSink& sink) {
  auto bytes = ByteStream::open(source.path, reading.files);
  if (!bytes) {
    if (!of_job.file_is_sample || !reading.several()) return bytes.error();
    InputRow row{.problem = bytes.error()};
    if (auto begun = sink.begin({source.path}); !begun) return begun;
    return sink.add(row);
  }
  const Format* found = format_of(source.path, bytes->start());
  if (found == nullptr && of_job.file_is_sample && is_binary(bytes->start())) found = &of_job;
  if (!reading.options.answers &&
      (found != nullptr || !of_job.file_is_sample || !reading.several()))
    return (found != nullptr ? *found : text_format()).read(reading, source, *bytes, sink);
  if (found != nullptr && found != &of_job && !of_job.file_is_sample &&
      (found->recognises(bytes->start()) || !of_job.has_columns()))
    return error_in({bytes->name()}, ErrorKind::Mismatch,
                    "has the format " + std::string(found->name) + ", but data.format is " +
                        reading.spec.format,
                    "correct data.format in the job, or correct the data path");
  return of_job.read(reading, source, *bytes, sink);
}

Status read_or_recall(Reading& reading, const Format& of_job, RowSink& sink) {
  const auto parse = [&](RowSink& to) { return read_source(reading, of_job, reading.source, to); };
  ReadingCache* const cache = reading.options.cache;
  return cache != nullptr ? cache->read(reading, sink, parse) : parse(sink);
}

/// True for errors that a single row of a file may have caused.
bool is_of_contents(const Error& error) {
  return (error.kind == ErrorKind::Malformed || error.kind == ErrorKind::Mismatch) &&
         !is_of_periods(error);
}

/// The result of a reading without rows. A wrong header comes first, because a board may report it.
Status check_left_out(const std::vector<Error>& failures, std::size_t files) {
  const auto header = std::ranges::find(failures, Cause::ColumnNotInHeader, &Error::cause);
  if (header != failures.end()) return *header;
  return failures.empty() || failures.size() < files ? Status() : failures.front();
}

/// Any file of a long table may lack the sensor of a label or a target, but one must have it.
Status check_sensors(const Reading& reading, const Sources& sources) {
  const DataSpec& spec = reading.spec;
  // A forecast also reads its targets when it predicts. In a followed log, they may still appear.
  const bool is_needed =
      reading.options.answers || (spec.series.forecasts() && !reading.options.is_followed);
  if (!is_needed || sources.files.size() < 2 || has_independent_rows(spec)) return {};
  std::vector<std::string> absent, present;
  for (const auto& [name, appeared] : reading.found.sensors) {
    if (appeared) {
      present.push_back(name);
    } else if (name == spec.label_column || std::ranges::count(spec.target_columns, name) > 0) {
      absent.push_back(name);
    }
  }
  if (absent.empty() || present.empty()) return {};
  const Error error = error_in(
      {sources.files.front().path}, ErrorKind::Mismatch,
      "none of the data files have the sensor " + quoted_text(absent[0]) + "; their sensors are " +
          names_text(present),
      "correct the job or the files (docs/home-assistant.md), or rename the sensor with `signet "
      "set BOARD data.rename.SENSOR NAME`",
      Cause::ColumnNotInHeader);
  return lacking_column(absent[0], error);
}

/// Reads the tables of periods, if the pass uses them. An anomaly model only minds an error in
/// them once its log has shown a date.
Status read_periods(Reading& reading, const Sources& sources) {
  const DataSpec& spec = reading.spec;
  const bool labels = reading.has_labels() && takes_labels_from_periods(spec);
  const auto marked = std::ranges::find_if(
      sources.files, [](const Source& file) { return !file.period_tables.empty(); });
  const bool leaves_out = reading.needs_normal_rows && marked != sources.files.end();
  if (!labels && !leaves_out) return {};
  if (!labels && has_independent_rows(spec)) {
    reading.remark(remark_on_ignored_table(marked->period_tables.front(),
                                           "each row is read on its own, as in a private job"));
    return {};
  }
  auto periods =
      std::make_shared<LogPeriods>(spec, sources.files, reading.files,
                                   labels ? LogPeriods::Use::Labels : LogPeriods::Use::LeaveOut);
  if (labels && !periods->problem()) return periods->problem();
  const bool is_needed = labels || !periods->tables().empty() || !periods->problem();
  if (is_needed) {
    reading.found.periods = std::move(periods);
  } else {
    for (const std::string& remark : periods->remarks()) reading.remark(remark);
  }
  return {};
}

}  // namespace

FilePlace Reading::origin_of(const FilePlace& place) const {
  return options.sink != nullptr ? options.sink->origin_of(place) : place;
}

bool Reading::is_old(std::uint64_t line) const {
  return options.sink != nullptr && (source.is_history || options.sink->is_old(line));
}

const KnownTable* Reading::given_known() const {
  return options.sink != nullptr ? options.sink->known_table() : nullptr;
}

Status Reading::count_interval(bool is_held) {
  HeldShare& share = found.held_share;
  ++share.rows;
  share.held += is_held ? 1 : 0;
  if (!share.explodes() || options.is_followed) return {};
  return with_place({source.path}, share.problem(spec));
}

void Reading::warn(const std::string& text) {
  options.sink != nullptr ? options.sink->warn(text) : remark(text);
}

std::string Reading::logger() const {
  return source.log > 0 ? std::to_string(source.log) : logger_of_name(source.path);
}

float Reading::known_value(const std::string& group, const std::string& column,
                           const WrittenTime& time, std::int64_t ahead_ms) const {
  float value = NAN;
  for (const KnownTable* table : {given_known(), found.known_beside.get()})
    if (table != nullptr && std::isnan(value))
      value = table->at(group, column, time, ahead_ms, (spec.series.row_interval_ms - 1) / 2);
  return value;
}

bool Reading::is_answered(const InputRow& row) const {
  if (has_labels()) return row.label >= 0;
  return std::ranges::none_of(row.targets, [](float target) { return std::isnan(target); });
}

void Reading::remark(const std::string& text) {
  constexpr std::size_t remarks_max = 100;
  std::vector<std::string>& all = found.notes.remarks;
  if (all.size() < remarks_max && std::ranges::count(all, text) == 0) all.push_back(text);
}

void Reading::remark(const FilePlace& place, const std::string& text) {
  remark(place_text(origin_of(place)) + ": " + text);
}

Error out_of_memory(const std::string& file) {
  return error_in(
      {file}, ErrorKind::Full, "there is not enough memory to read it",
      "use less data or, on a board, lower data.memory so that the data is kept on disk");
}

Status read_rows(Reading& reading, const Sources& sources, RowSink& sink) {
  const auto format = find_format(reading.spec.format);
  if (!format) return format.error();
  reading.sources_count = sources.files.size();
  for (const std::string& remark : sources.remarks) reading.remark(remark);
  if (reading.options.trained != nullptr) reading.found.units = reading.options.trained->rows.units;
  if (auto read = read_periods(reading, sources); !read) return read;
  std::vector<std::unique_ptr<RowSink>> steps;
  RowSink* first = &sink;
  for (std::size_t i = feature_steps().size(); i-- > 0;)
    if (auto step = feature_steps()[i].make(reading, *first))
      first = steps.emplace_back(std::move(step)).get();
  AidedPass pass(reading, **format, sources);
  std::vector<Error> failures;
  for (const Source& source : sources.files) {
    reading.source = source;
    try {
      const auto cached = pass.begin(source, *first);
      if (auto read = cached ? *cached : read_or_recall(reading, **format, *first); !read) {
        if (!(has_independent_rows(reading.spec) || source.is_rotated) ||
            !is_of_contents(read.error()))
          return read;
        reading.remark("the rest of a file is left out: " + read.error().message);
        failures.push_back(read.error());
      }
      if (auto ended = first->end(); !ended) return ended;
    } catch (const std::bad_alloc&) {
      return out_of_memory(source.path);
    }
  }
  reading.found.notes.rows.units = reading.found.units;
  if (reading.found.notes.lines == 0)
    if (auto read = check_left_out(failures, sources.files.size()); !read) return read;
  if (auto checked = check_sensors(reading, sources); !checked) return checked;
  Status finished = first->finish();
  if (const HeldShare& share = reading.found.held_share; share.is_large())
    reading.remark(share.problem(reading.spec).message);
  return finished;
}

}  // namespace signet

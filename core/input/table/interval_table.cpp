#include "core/input/table/interval_table.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <set>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/interval_rows.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

constexpr std::size_t kSensorsMax = 4096;
/// A pipe does not wait for a sensor beyond this number of the others' values.
constexpr std::size_t kWaitingMax = 200'000;

class IntervalTable final : public Table {
 public:
  IntervalTable(Reading& reading, ByteStream& bytes)
      : reading_(reading),
        spec_(reading.spec),
        bytes_(bytes),
        lines_(reading, bytes, reading_columns_wanted(spec_)) {}

  Result<TableStart> read_start() override {
    auto start = lines_.read_start();
    if (!start || start->header.empty()) return start;
    if (start->is_whole && start->below.empty()) return TableStart{.file = start->file};
    forms_ = NumberForms(start->separator);
    auto columns = find_reading_columns(*start, spec_, spec_.series.time_columns);
    if (!columns) return columns.error();
    for (const std::size_t column : columns->times) time_names_.push_back(columns->names[column]);
    if (auto taken = take(*std::move(columns)); !taken) return taken.error();
    if (auto continued = continue_series(); !continued) return continued.error();
    do {
      if (auto read = read_more(); !read) return read.error();
    } while (!select() && !ended_);
    return combined_start(start->header_line);
  }

  Status read_records(const VisitRecord& visit, const std::function<Status()>& idle) override {
    while (true) {
      for (auto& [name, group] : groups_) {
        if (auto done = group.rows.write(sensors_, name, state_->groups[name], visit); !done)
          return done;
        group.rows.drop();
      }
      if (ended_) return {};
      if (auto told = idle(); !told) return told;
      if (auto read = read_more(); !read) return read;
      select();
    }
  }

 private:
  struct Group {
    IntervalRows rows;
    std::map<std::uint32_t, std::string> tags = {};  ///< of each sensor's first reading
  };
  using Place = std::optional<std::uint32_t>;  // in sensors_; none if the sensor is not used

  /// Sensors keep their values from the previous file of the same logger.
  Status continue_series() {
    const std::string series = series_of_name(bytes_.name());
    if (!reading_.intervals || reading_.intervals->series != series)
      reading_.intervals = std::make_shared<IntervalState>(IntervalState{series});
    state_ = reading_.intervals;
    for (const auto& [group, end] : state_->groups)
      for (const auto& [name, value] : end.held)
        if (auto place = place_of(name); !place) return place.error();
    return {};
  }

  Status take(ReadingColumns columns) {
    columns_ = std::move(columns);
    wide_.clear();
    for (std::size_t i = 0; !columns_.is_long() && i < columns_.names.size(); ++i) {
      if (i == columns_.group || std::ranges::count(columns_.times, i) > 0) continue;
      const auto place = place_of(columns_.names[i]);
      if (!place) return place.error();
      if (*place) wide_.emplace_back(i, **place);
    }
    return {};
  }

  Result<Place> place_of(const std::string& written) {
    Cells names{written};
    spell_as(named_, names);
    const std::string& name = names[0];
    if (name.empty() || name.starts_with("Unnamed: ")) return Place();
    auto at = std::ranges::find(sensors_, name, &SensorColumn::name);
    if (at == sensors_.end()) {
      if (is_begun_) return Place();
      if (sensors_.size() == kSensorsMax) return too_many_sensors();
      Cells ignored{name};
      spell_as(spec_.ignored_columns, ignored);
      const bool is_used = spec_.feature_columns.empty()
                               ? std::ranges::count(spec_.ignored_columns, ignored[0]) == 0
                               : std::ranges::count(named_, name) > 0;
      const bool is_word = name == spec_.label_column ||
                           std::ranges::count(spec_.table.categories, name, &Category::column) > 0;
      at = sensors_.insert(at, {name, is_used, is_word});
    }
    return at->is_used ? Place(static_cast<std::uint32_t>(at - sensors_.begin())) : Place();
  }

  Error too_many_sensors() const {
    return error_in({bytes_.name()}, ErrorKind::Mismatch,
                    "has more than " + std::to_string(kSensorsMax) + " sensors, which is the limit",
                    "export fewer, or correct data.sensor_column");
  }

  Result<Place> sensor_of(const CsvRecord& record) {
    const std::string written = columns_.sensor_of(record.fields);
    if (const auto known = spellings_.find(written); known != spellings_.end())
      return known->second;
    Cells names{written};
    rename_columns(reading_.files, names);
    auto place = place_of(column_names(names, named_)[0]);
    if (place && spellings_.size() < 2 * kSensorsMax) spellings_.emplace(written, *place);
    return place;
  }

  /// Reads until the file ends, or a pipe has no more data.
  Status read_more() {
    do {
      const auto more = lines_.read_some([&](const CsvRecord& record) { return add(record); });
      if (!more) return more.error();
      ended_ = !*more;
    } while (!ended_ && !bytes_.idle());
    if (auto ambiguity = forms_.ambiguity(bytes_.name())) return *std::move(ambiguity);
    if (unreadable_ == 0) return {};
    const std::string count = std::to_string(unreadable_) + " of " + std::to_string(records_);
    const bool too_many =
        static_cast<double>(unreadable_) > spec_.unreadable_max * static_cast<double>(records_ + 1);
    if (ended_ && (unreadable_ == records_ || (too_many && reading_.answers)))
      return with_prefix(
          count + " lines cannot be used, more than data.bad_lines allows; the first error: ",
          first_problem_);
    reading_.remark(
        ended_ ? count + " lines cannot be used and are left out; the first error: " + first_remark_
               : first_remark_);
    return {};
  }

  Status leave_out(const CsvRecord& record, const Error& why) {
    // A logger at work leaves the last line unfinished.
    if (record.unfinished || ++unreadable_ > 1) return {};
    first_problem_ = with_place({bytes_.name(), record.line}, why);
    first_remark_ = with_place(reading_.origin_of(first_problem_.place), why).message;
    return {};
  }

  /// A line without a time may be a comment or another header, as between the tables of InfluxDB.
  Status add_timeless(const CsvRecord& record, const Error& why) {
    if (record.fields[0].starts_with('#') ||
        std::ranges::all_of(record.fields, &std::string_view::empty))
      return {};
    TableStart next{.file = bytes_.name(),
                    .header = {record.fields.begin(), record.fields.end()},
                    .header_line = record.line};
    rename_columns(reading_.files, next.header);
    if (record.unfinished || std::ranges::any_of(record.fields, is_value) ||
        std::ranges::count(column_names(next.header, time_names_), time_names_[0]) == 0)
      return ++records_, leave_out(record, why);
    auto columns = find_reading_columns(next, spec_, time_names_);
    return columns ? take(*std::move(columns)) : columns.error();
  }

  Status add(const CsvRecord& record) {
    if (record.problem) return ++records_, leave_out(record, *record.problem);
    const std::size_t width = columns_.names.size();
    if (record.fields.size() < width ||
        (record.fields.size() > width && !record.fields.back().empty()))
      return add_timeless(
          record, make_error(ErrorKind::Malformed,
                             std::to_string(record.fields.size()) + " columns, the header has " +
                                 std::to_string(width),
                             "correct the line, and quote fields that hold the separator"));
    const auto time = time_in(record.fields, columns_.times, spec_.series.dates);
    const std::string_view cell = record.fields[columns_.times[0]];
    if (!time || !time->has_date)
      return add_timeless(
          record,
          make_error(ErrorKind::Malformed,
                     quoted_text(cell) + " is not a date and time, which data.interval needs",
                     "correct it, or data.time_column"));
    ++records_;
    if (time->is_ambiguous() || time->against_order) return leave_out(record, ambiguous_date(cell));
    return add_readings(record, {.ms = time->latest_utc_ms(0),
                                 .line = static_cast<std::uint32_t>(record.line),
                                 .offset_ms = time->offset_ms,
                                 .has_offset = time->has_offset});
  }

  Status add_readings(const CsvRecord& record, const SensorReading& moment) {
    const std::string name(columns_.group ? record.fields[*columns_.group] : "");
    Group& group = groups_.try_emplace(name, Group{IntervalRows(spec_)}).first->second;
    std::optional<Error> problem;
    const auto add_cell = [&](std::size_t column, std::uint32_t sensor) {
      SensorReading reading = moment;
      reading.sensor = sensor;
      const Status parsed = parse(record.fields[column], reading);
      if (parsed) group.rows.add(reading);
      if (!parsed) problem = parsed.error();
    };
    for (const auto& [column, sensor] : wide_)
      if (!record.fields[column].empty()) add_cell(column, sensor);
    if (columns_.is_long()) {
      const auto sensor = sensor_of(record);
      if (!sensor) return sensor.error();
      if (!*sensor) return {};
      add_cell(columns_.value, **sensor);
      compare_tags(record, **sensor, group);
    }
    return problem ? leave_out(record, *problem) : Status();
  }

  Status parse(std::string_view cell, SensorReading& reading) {
    SensorColumn& sensor = sensors_[reading.sensor];
    auto number = sensor.is_word ? std::nullopt : forms_.parse(cell, reading.line);
    const auto quantity = sensor.is_word || number ? std::nullopt : split_unit(cell);
    if (quantity) number = forms_.parse(quantity->number, reading.line);
    // Home Assistant writes these two words for a sensor that it cannot reach.
    const bool missing = number ? std::isnan(*number) || missing_.has(*number)
                                : cell == "unavailable" || cell == "unknown";
    if (!number || missing) {
      reading.word = &*words_.emplace(missing ? "" : cell).first;
      return {};
    }
    const std::string_view unit = quantity ? quantity->unit : "";
    if (!sensor.unit) sensor.unit = unit;
    if (quantity && sensor.unit != unit)
      return make_error(ErrorKind::Malformed,
                        quoted_text(cell) + " has another unit than the first number of " +
                            quoted_text(sensor.name),
                        "convert its readings to one unit");
    reading.sum = reading.last = *number;
    reading.numbers = 1;
    return {};
  }

  void compare_tags(const CsvRecord& record, std::uint32_t sensor, Group& group) {
    if (columns_.tags.empty()) return;
    std::string tags;
    for (const std::size_t column : columns_.tags) tags.append(record.fields[column]).append(",");
    std::string& known = group.tags.try_emplace(sensor, tags).first->second;
    if (known == tags) return;
    known = tags;
    reading_.remark("the readings of " + quoted_text(sensors_[sensor].name) +
                    " have different tags, and are combined; to keep them apart, add the tag to "
                    "data.sensor_column, or name it in data.group");
  }

  /// Returns true if a group has complete intervals.
  bool select() {
    bool any = false;
    for (auto& [name, group] : groups_)
      if (ended_ || has_all_sensors(group.rows) || group.rows.size() > kWaitingMax)
        any = group.rows.select(ended_) || any;
    return any;
  }

  bool has_all_sensors(const IntervalRows& rows) const {
    return !spec_.feature_columns.empty() &&
           std::ranges::all_of(wanted_, [&](const std::string& name) {
             const auto at = std::ranges::find(sensors_, name, &SensorColumn::name);
             return std::ranges::count(named_, name) == 0 ||
                    (at != sensors_.end() &&
                     rows.has(static_cast<std::uint32_t>(at - sensors_.begin())));
           });
  }

  TableStart combined_start(std::size_t header_line) {
    is_begun_ = true;
    TableStart start{
        .file = bytes_.name(), .header = spec_.series.time_columns, .header_line = header_line};
    if (start.header.empty()) start.header.push_back(time_names_[0]);
    if (columns_.group) start.header.push_back(spec_.series.group_column);
    for (const SensorColumn& sensor : sensors_) start.header.push_back(sensor.name);
    const auto keep = [&](const CsvRecord& record) -> Status {
      start.below.push_back({record.line, {record.fields.begin(), record.fields.end()}});
      if (start.below.size() < kFirstLines) return {};
      return Error{ErrorKind::Full, "these are enough rows"};
    };
    for (const auto& [name, group] : groups_)
      if (IntervalEnd end = state_->groups[name]; !group.rows.write(sensors_, name, end, keep))
        return start;
    start.is_whole = ended_;
    return start;
  }

  Reading& reading_;
  const DataSpec& spec_;
  ByteStream& bytes_;
  CsvTable lines_;
  Cells named_ = sensors_named(spec_), wanted_ = wanted_columns(reading_), time_names_;
  MissingCodes missing_{spec_.missing_codes};
  NumberForms forms_{','};
  ReadingColumns columns_;
  std::vector<SensorColumn> sensors_;
  std::vector<std::pair<std::size_t, std::uint32_t>> wide_;  // columns and their sensors
  std::map<std::string, Place> spellings_;
  std::set<std::string> words_;  // to which readings point
  std::map<std::string, Group> groups_;
  std::shared_ptr<IntervalState> state_;
  Error first_problem_;
  std::string first_remark_;  // its message, with the place that remarks give
  std::uint64_t records_ = 0, unreadable_ = 0;
  bool ended_ = false, is_begun_ = false;
};

/// The smallest usual interval that is not much shorter than `ms`.
std::int64_t round_interval(std::int64_t ms) {
  constexpr auto seconds = std::to_array<std::int64_t>(
      {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 10'800, 21'600, 43'200, 86'400});
  if (ms < 500) return ms;
  const auto fitting = std::ranges::lower_bound(seconds.begin(), seconds.end() - 1, ms * 9 / 10, {},
                                                [](std::int64_t each) { return each * 1000; });
  return *fitting * 1000;
}

}  // namespace

std::unique_ptr<Table> open_interval_table(Reading& reading, ByteStream& bytes) {
  return std::make_unique<IntervalTable>(reading, bytes);
}

Result<std::int64_t> interval_of_long_table(const Source& source, const DataFiles& files) {
  constexpr std::int64_t minute_ms = 60'000;
  constexpr std::size_t intervals_max = 1'000'000;
  auto bytes = ByteStream::open(source.path, files);
  if (!bytes) return bytes.error();
  const DataSpec spec;
  Reading reading{.spec = spec, .files = files, .several = true};
  CsvTable table(reading, *bytes);
  const auto start = table.read_start();
  if (!start) return start.error();
  const auto columns = find_reading_columns(*start, spec, {});
  if (!columns || !columns->is_long()) return std::int64_t{0};
  std::map<std::string, std::int64_t> last_ms;
  std::vector<std::int64_t> intervals;
  const auto add = [&](const CsvRecord& record) {
    if (record.fields.size() < columns->names.size() || intervals.size() == intervals_max)
      return Status();
    const auto time = time_in(record.fields, columns->times, DateOrder::Unknown);
    if (!time) return Status();
    const std::int64_t ms = time->latest_utc_ms(0);
    std::int64_t& last = last_ms.try_emplace(columns->sensor_of(record.fields), ms).first->second;
    if (ms != last) intervals.push_back(std::abs(ms - last));
    last = ms;
    return Status();
  };
  if (auto read = table.read_records(add, [] { return Status(); }); !read) return read.error();
  if (intervals.empty()) return minute_ms;
  const auto median = intervals.begin() + static_cast<std::ptrdiff_t>(intervals.size() / 2);
  std::ranges::nth_element(intervals, median);
  return round_interval(*median);
}

}  // namespace signet

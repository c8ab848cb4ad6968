#include "core/input/table/interval_table.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/interval_rows.hpp"
#include "core/input/table/piece_index.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/reading_times.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

constexpr std::size_t kSensorsMax = 4096;
/// A pipe does not wait for a sensor beyond this number of the others' values.
constexpr std::size_t kWaitingMax = 200'000;
/// A file with more readings that are not in the order of time is read in several passes.
constexpr std::size_t kHeldMax = 500'000;
constexpr std::int64_t kLateMsMax = kMsPerHour, kNoInterval = INT64_MAX;
/// Limit of the sensors outside data.features that become columns, so that messages can name them.
constexpr std::size_t kOtherSensorsMax = 256;
/// Limit of the different texts that are kept of a sensor of numbers.
constexpr std::size_t kSensorTextBytesMax = std::size_t{1} << 16;

/// Finds a name as it is written, or else in any letter case.
class NameIndex {
 public:
  explicit NameIndex(const Cells& names) : exact_(names.begin(), names.end()) {
    for (const std::string& name : names) similar_.emplace(lower_case(name), name);
  }

  /// Null if there is no such name.
  const std::string* find(const std::string& name) const {
    if (const auto at = exact_.find(name); at != exact_.end()) return &*at;
    const auto at = similar_.find(lower_case(name));
    return at != similar_.end() ? &at->second : nullptr;
  }

 private:
  std::set<std::string> exact_;
  std::map<std::string, std::string> similar_;
};

/// Applies data.rename to the longest part of `sensor` that a dot follows, such as its MQTT topic.
std::string with_topic_renamed(const DataFiles& files, const std::string& sensor) {
  for (std::size_t dot = sensor.rfind('.'); dot != std::string::npos && dot > 0;
       dot = sensor.rfind('.', dot - 1))
    if (const auto at = files.renamed.find(sensor.substr(0, dot)); at != files.renamed.end())
      return at->second + sensor.substr(dot);
  return sensor;
}

class IntervalTable final : public Table {
 public:
  IntervalTable(Reading& reading, ByteStream& bytes)
      : reading_(reading),
        spec_(reading.spec),
        bytes_(bytes),
        lines_(std::make_unique<CsvTable>(reading, bytes, header_names())) {}

  Result<TableStart> read_start() override {
    auto start = lines_->read_start();
    if (!start || start->header.empty()) return start;
    if (start->is_whole && start->below.empty()) return TableStart{.file = start->file};
    forms_ = NumberForms(*start);
    auto columns = find_reading_columns(*start, spec_, spec_.series.time_columns);
    if (!columns) return columns.error();
    is_plain_ = spec_.table.resamples() && spec_.series.forecasts() && !columns->is_long();
    if (is_plain_) return start;
    for (const std::size_t column : columns->times) time_names_.push_back(columns->names[column]);
    first_columns_ = *columns;
    if (auto taken = take(*std::move(columns)); !taken) return taken.error();
    if (auto continued = continue_series(); !continued) return continued.error();
    do {
      if (auto read = read_more(); !read) return read.error();
    } while (!select() && !ended_);
    if (auto added = add_absent_sensors(); !added) return added.error();
    return combined_start(start->header_line);
  }

  Status read_records(const VisitRecord& visit, const std::function<Status()>& idle) override {
    if (is_plain_) return lines_->read_records(visit, idle);
    return visit_rows(
        [&](const SensorRow& row) {
          const Cells cells = shown(row);
          return visit({row.line, {cells.begin(), cells.end()}, {}});
        },
        idle);
  }

  Status parse_rows(RowParser& parser) override {
    if (is_plain_) return lines_->parse_rows(parser);
    return visit_rows([&](const SensorRow& row) { return parser.add(row, sensors_.size()); },
                      [&] { return parser.idle(); });
  }

 private:
  struct Group {
    IntervalRows rows;
    std::map<std::uint32_t, std::string> tags = {};  ///< of each sensor's first reading
  };
  using Place = std::optional<std::uint32_t>;  // in sensors_; none if the sensor is not used

  Cells header_names() const {
    const bool may_be_plain = spec_.table.resamples() && spec_.series.forecasts() &&
                              spec_.table.sensor_columns.empty() &&
                              spec_.table.value_column.empty();
    return may_be_plain ? wanted_columns(reading_) : reading_columns_wanted(spec_);
  }

  Status visit_rows(const IntervalRows::Visit& visit, const std::function<Status()>& idle) {
    while (true) {
      held_ = 0;
      for (auto& [name, group] : groups_) {
        if (auto done = group.rows.write(sensors_, name, state_->groups[name], visit); !done)
          return done;
        group.rows.drop();
        held_ += group.rows.size();
      }
      if (ended_ && until_ == kNoInterval) return {};
      if (auto done = ended_ ? read_again() : bytes_.idle() ? idle() : Status(); !done) return done;
      if (auto read = read_more(); !read) return read;
      select();
    }
  }

  /// Leaves the latest of the held readings, and all later ones, for another pass over the file.
  void defer_latest() {
    std::vector<std::int64_t> intervals;
    intervals.reserve(held_);
    for (const auto& [name, group] : groups_) group.rows.append_intervals(intervals);
    const auto last = intervals.begin() + std::ssize(intervals) * 3 / 4;
    std::ranges::nth_element(intervals, last);
    until_ = *last;
    for (auto& [name, group] : groups_) group.rows.drop_after(until_);
    held_ = kHeldMax * 3 / 4;
  }

  Status read_again() {
    auto bytes = ByteStream::open(bytes_.name(), reading_.files);
    if (!bytes) return bytes.error();
    lines_ =
        std::make_unique<CsvTable>(reading_, again_.emplace(*std::move(bytes)), header_names());
    if (auto start = lines_->read_start(); !start) return start.error();
    after_ = until_;
    until_ = end_of_pass();
    last_ms_ = 0;
    return take(first_columns_);
  }

  /// Begins a later pass in the index. A file in the order of time needs no end; see has_enough().
  std::int64_t end_of_pass() {
    const auto next = index_.begin_pass(after_);
    if (!next || back_ms_ == 0) return kNoInterval;
    // Whole rows, because each pass notes anew in which ones the logger has run.
    const std::int64_t row = IntervalRows::interval_of(spec_, spec_.table.interval_ms);
    const std::int64_t end = *next - *next % row - 1;
    return end > after_ ? end : end + row;
  }

  Result<bool> read_piece() {
    if (again_ && lines_->reader() != nullptr)
      index_.skip_others(after_, until_, *lines_->reader());
    auto more = lines_->read_some([&](const CsvRecord& record) { return add(record); });
    if (!again_ && lines_->reader() != nullptr && bytes_.expected() > 0)
      index_.end_piece(lines_->reader()->bookmark());
    return more;
  }

  /// Sensors keep their values from the previous file of the same logger.
  Status continue_series() {
    const std::string series =
        reading_.source.log > 0 ? reading_.logger() : series_of_name(bytes_.name());
    if (!reading_.found.intervals || reading_.found.intervals->series != series)
      reading_.found.intervals = std::make_shared<IntervalState>(IntervalState{series});
    state_ = reading_.found.intervals;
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
      note_sensor(columns_.names[i]);
      const auto place = place_of(columns_.names[i]);
      if (!place) return place.error();
      if (*place) wide_.emplace_back(i, **place);
    }
    return {};
  }

  void note_sensor(const std::string& written) {
    const std::string* named = named_index_.find(written);
    if (named != nullptr || reading_.found.sensors.size() < kOtherSensorsMax)
      reading_.found.sensors[named != nullptr ? *named : written] = true;
  }

  Result<Place> place_of(const std::string& written) {
    const std::string* named = named_index_.find(written);
    const std::string& name = named != nullptr ? *named : written;
    if (name.empty() || name.starts_with("Unnamed: ")) return Place();
    if (const auto at = places_.find(name); at != places_.end())
      return sensors_[at->second].is_used ? Place(at->second) : Place();
    const bool is_listed = !spec_.feature_columns.empty();
    const bool is_used = is_listed ? named != nullptr : ignored_index_.find(name) == nullptr;
    if (is_begun_ || (is_listed && !is_used && ++others_ > kOtherSensorsMax)) return Place();
    if (!is_listed && sensors_.size() == kSensorsMax) return too_many_sensors();
    const bool is_word = name == spec_.label_column ||
                         std::ranges::count(spec_.table.categories, name, &Category::column) > 0;
    const auto place = static_cast<std::uint32_t>(sensors_.size());
    places_.emplace(name, place);
    sensors_.push_back({name, is_used, is_word});
    return is_used ? Place(place) : Place();
  }

  /// A sensor that seldom reports may be absent from the first of several files.
  Status add_absent_sensors() {
    if (!reading_.several() || !columns_.is_long() || spec_.feature_columns.empty()) return {};
    Cells absent;  // a sensor that no file has had so far is named only once
    for (const std::string& name : wanted_) {
      if (named_index_.find(name) == nullptr || places_.contains(name)) continue;
      const auto [sensor, is_new] = reading_.found.sensors.try_emplace(name, false);
      if (is_new || sensor->second) absent.push_back(name);
      if (auto place = place_of(name); !place) return place.error();
    }
    if (!absent.empty())
      reading_.remark("the sensors " + names_text(absent) + " are not in " + bytes_.name() +
                      ", and count as missing values until they appear; check their names, and "
                      "keep sensors that cover the same time in one file");
    return {};
  }

  Error too_many_sensors() const {
    return error_in({bytes_.name()}, ErrorKind::Mismatch,
                    "has more than " + std::to_string(kSensorsMax) + " sensors, which is the limit",
                    "export fewer sensors, or correct data.sensor_column");
  }

  /// False if a sensor whose name has invalid bytes cannot be one that the job still lacks.
  bool may_use_garbled_sensor() const {
    return spec_.feature_columns.empty() || std::ranges::any_of(named_, [&](const auto& name) {
             const auto seen = reading_.found.sensors.find(name);
             return may_be_garbled(name, reading_.files) &&
                    (seen == reading_.found.sensors.end() || !seen->second);
           });
  }

  Result<Place> sensor_of(const std::string& written) {
    if (const auto known = spellings_.find(written); known != spellings_.end())
      return known->second;
    Cells names{written};
    rename_columns(reading_.files, names);
    if (names[0] == written && named_index_.find(written) == nullptr)
      names[0] = with_topic_renamed(reading_.files, written);
    if (named_index_.find(names[0]) == nullptr) names = column_names(names, {});
    note_sensor(names[0]);
    auto place = place_of(names[0]);
    if (place && spellings_.size() < 2 * kSensorsMax) spellings_.emplace(written, *place);
    return place;
  }

  /// The readings of a file that is in the order of time are passed on while it is read. A job
  /// without data.resample takes them in any order, so that only a whole pass can show this.
  bool has_enough() const {
    if (held_ <= kWaitingMax || until_ != kNoInterval) return false;
    if (again_ || is_begun_) return !again_ || back_ms_ == 0;
    return spec_.table.resamples() && back_ms_ <= kLateMsMax &&
           std::ranges::all_of(
               groups_, [&](const auto& group) { return has_all_sensors(group.second.rows); });
  }

  /// Reads until the file ends, or a pipe has no more data.
  Status read_more() {
    do {
      const auto more = read_piece();
      if (!more) return more.error();
      ended_ = !*more;
      // A pipe cannot be read again, and rows that are passed on must not be.
      if (held_ > kHeldMax && !has_enough() && bytes_.expected() > 0) defer_latest();
    } while (!ended_ && !bytes_.idle() && !has_enough());
    if (auto ambiguity = forms_.ambiguity(bytes_.name())) return *std::move(ambiguity);
    if (unreadable_ == 0 || again_) return {};
    const std::string count = std::to_string(unreadable_) + " of " + std::to_string(records_);
    const bool too_many =
        static_cast<double>(unreadable_) > spec_.unreadable_max * static_cast<double>(records_ + 1);
    if (ended_ && (unreadable_ == records_ || (too_many && reading_.options.answers)))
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
    index_.add_header();
    auto columns = find_reading_columns(next, spec_, time_names_);
    return columns ? take(*std::move(columns)) : columns.error();
  }

  Status add(const CsvRecord& record) {
    if (record.problem) return ++records_, leave_out(record, *record.problem);
    const std::size_t width = columns_.names.size();
    // The value of a line that was cut off may be incomplete.
    const bool ends_in_value = record.unfinished && record.fields.size() == columns_.value + 1;
    if (record.fields.size() < (ends_in_value ? width : columns_.width_min) ||
        (record.fields.size() > width && !record.fields.back().empty()))
      return add_timeless(record,
                          make_error(ErrorKind::Malformed,
                                     "the line has " + std::to_string(record.fields.size()) +
                                         " columns, but the header has " + std::to_string(width),
                                     "correct the line, and quote fields that hold the separator"));
    const auto time = time_in(record.fields, columns_.times, spec_.series.dates);
    const std::string_view cell = record.fields[columns_.times[0]];
    if (!time || !time->has_date)
      return add_timeless(
          record,
          make_error(ErrorKind::Malformed,
                     quoted_text(cell) + " is not a date and time, but data.interval needs both",
                     "correct the cell, or set data.time_column to the name of the time column"));
    ++records_;
    if (time->against_order) return leave_out(record, date_against_order(cell));
    if (time->is_ambiguous()) return leave_out(record, ambiguous_date(cell));
    return add_readings(record, {.ms = time->latest_utc_ms(0),
                                 .line = static_cast<std::uint32_t>(record.line),
                                 .offset_ms = time->offset_ms,
                                 .has_offset = time->has_offset,
                                 .is_retained = record.is_retained});
  }

  Status add_readings(const CsvRecord& record, const SensorReading& moment) {
    const std::string name(columns_.group ? record.fields[*columns_.group] : "");
    auto known = groups_.find(name);
    if (known == groups_.end()) known = groups_.emplace(name, Group{IntervalRows(spec_)}).first;
    Group& group = known->second;
    back_ms_ = std::max(back_ms_, std::exchange(last_ms_, moment.ms) - moment.ms);
    const std::int64_t interval = IntervalRows::interval_of(spec_, moment.ms);
    const bool is_wanted = interval > after_ && interval <= until_;
    if (again_ && !is_wanted) return {};
    index_.add_time(interval);
    std::optional<Error> problem;
    const auto add_cell = [&](std::size_t column, std::uint32_t sensor) {
      SensorReading reading = moment;
      reading.sensor = sensor;
      Status parsed = parse(record.fields[column], column, reading);
      if (const Status plain = reading_.options.is_followed ? forms_.judge_line() : Status();
          !plain)
        parsed = plain;
      if (parsed && is_wanted) held_ += group.rows.add(reading) ? 1 : 0;
      if (!parsed) problem = parsed.error();
    };
    for (const auto& [column, sensor] : wide_)
      if (!record.fields[column].empty()) add_cell(column, sensor);
    if (columns_.is_long()) {
      const std::string written = columns_.sensor_of(record.fields);
      if (!is_utf8(written) && may_use_garbled_sensor())
        return leave_out(record, invalid_text("the sensor", written, reading_.encoding()));
      const auto sensor = sensor_of(written);
      if (!sensor) return sensor.error();
      if (*sensor) add_cell(columns_.value, **sensor);
      if (!*sensor && is_wanted) held_ += group.rows.add_time(moment) ? 1 : 0;
      if (*sensor) compare_tags(record, **sensor, group);
      for (const std::size_t column : columns_.attributes) {
        if (column >= record.fields.size() || record.fields[column].empty()) continue;
        const auto attribute = sensor_of(written + "." + columns_.names[column]);
        if (!attribute) return attribute.error();
        if (*attribute) add_cell(column, **attribute);
      }
    }
    return problem ? leave_out(record, *problem) : Status();
  }

  Status parse(std::string_view cell, std::size_t column, SensorReading& reading) {
    SensorColumn& sensor = sensors_[reading.sensor];
    auto number = sensor.is_word ? std::nullopt : forms_.parse(cell, reading.line, column);
    const auto quantity = sensor.is_word || number ? std::nullopt : split_unit(cell);
    if (quantity) number = forms_.parse(quantity->number, reading.line, column);
    // Home Assistant writes these two words for a sensor that it cannot reach.
    const bool missing = number ? std::isnan(*number) || missing_.has(*number)
                                : cell == "unavailable" || cell == "unknown";
    if (!number || missing) {
      reading.word = kept_text(missing ? "" : cell, sensor);
      return {};
    }
    const std::string_view unit = quantity ? quantity->unit : "";
    if (!is_utf8(unit)) return invalid_text("the unit", unit, reading_.encoding());
    if (!sensor.unit) sensor.unit = unit;
    const auto factor = quantity ? unit_factor(unit, *sensor.unit) : std::optional(1.0);
    if (!factor)
      return make_error(ErrorKind::Malformed,
                        quoted_text(cell) +
                            " has a different unit than the first reading of sensor " +
                            quoted_text(sensor.name),
                        "convert the sensor's readings to one unit");
    if (const std::string_view digits = quantity ? quantity->number : cell;
        *factor == 1 && forms_.is_new_in_column(digits, *number, reading.sensor))
      forms_.add_to_column(digits, *number, reading.line, reading.sensor);
    reading.sum = reading.last = *number * *factor;
    reading.numbers = 1;
    return {};
  }

  const std::string* kept_text(std::string_view text, SensorColumn& sensor) {
    if (const auto known = words_.find(text); known != words_.end()) return &*known;
    sensor.text_bytes += std::min(text.size(), kSensorTextBytesMax);
    const bool matters = sensor.is_word || is_missing(text) || missing_.has(text);
    if (matters || sensor.text_bytes < kSensorTextBytesMax) return &*words_.emplace(text).first;
    sensor.text_bytes = kSensorTextBytesMax;
    return &*words_.emplace("(some text)").first;
  }

  void compare_tags(const CsvRecord& record, std::uint32_t sensor, Group& group) {
    if (columns_.tags.empty()) return;
    std::string tags;
    for (const std::size_t column : columns_.tags) tags.append(record.fields[column]).append(",");
    std::string& known = group.tags.try_emplace(sensor, tags).first->second;
    if (known == tags) return;
    known = tags;
    reading_.remark("the readings of " + quoted_text(sensors_[sensor].name) +
                    " have different tags in InfluxDB, but are treated as one sensor; to keep them "
                    "apart, name the tag column in data.sensor_column or data.group");
  }

  /// Returns true if a group has complete intervals.
  bool select() {
    bool any = false;
    for (auto& [name, group] : groups_)
      if (ended_ || has_all_sensors(group.rows) || held_ > kWaitingMax)
        any = group.rows.select(ended_) || any;
    return any;
  }

  bool has_all_sensors(const IntervalRows& rows) const {
    return !spec_.feature_columns.empty() &&
           std::ranges::all_of(wanted_, [&](const std::string& name) {
             const auto at = places_.find(name);
             return named_index_.find(name) == nullptr ||
                    (at != places_.end() && rows.has(at->second));
           });
  }

  /// The row as cells. With data.resample, they show the kind and unit of each column, also of
  /// sensors that report later.
  Cells shown(const SensorRow& row) const {
    Cells cells(std::max<std::size_t>(1, spec_.series.time_columns.size()), iso_text(row.time));
    if (columns_.group) cells.emplace_back(row.group);
    const std::size_t first = cells.size();
    cells.resize(first + sensors_.size());
    for (const auto& [sensor, value] : row.values) cells[first + sensor] = value.shown();
    for (std::size_t i = 0; spec_.table.resamples() && i < sensors_.size(); ++i)
      if (const auto& unit = sensors_[i].unit) cells[first + i] = SensorValue{0, *unit}.shown();
    return cells;
  }

  TableStart combined_start(std::size_t header_line) {
    is_begun_ = true;
    TableStart start{.file = bytes_.name(),
                     .header = spec_.series.time_columns,
                     .header_line = header_line,
                     .is_combined = true};
    if (start.header.empty()) start.header.push_back(time_names_[0]);
    if (columns_.group) start.header.push_back(spec_.series.group_column);
    for (const SensorColumn& sensor : sensors_) start.header.push_back(sensor.name);
    const auto keep = [&](const SensorRow& row) -> Status {
      start.below.push_back({row.line, shown(row)});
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
  std::optional<ByteStream> again_;  // of the later passes
  std::unique_ptr<CsvTable> lines_;
  PieceIndex index_;
  Cells named_ = sensors_named(spec_), wanted_ = wanted_columns(reading_), time_names_;
  NameIndex named_index_{named_}, ignored_index_{spec_.ignored_columns};
  MissingCodes missing_{spec_.missing_codes};
  NumberForms forms_;
  ReadingColumns columns_, first_columns_;
  std::vector<SensorColumn> sensors_;
  std::map<std::string, std::uint32_t> places_;              // in sensors_
  std::vector<std::pair<std::size_t, std::uint32_t>> wide_;  // columns and their sensors
  std::map<std::string, Place> spellings_;
  std::set<std::string, std::less<>> words_;  // to which readings point
  std::map<std::string, Group> groups_;
  std::shared_ptr<IntervalState> state_;
  Error first_problem_;
  std::string first_remark_;  // its message, with the place that remarks give
  std::uint64_t records_ = 0, unreadable_ = 0, others_ = 0;
  std::size_t held_ = 0;                    // the readings of all groups
  std::int64_t last_ms_ = 0, back_ms_ = 0;  // the latter is the longest step back in time
  std::int64_t after_ = -kNoInterval, until_ = kNoInterval;  // the intervals of this pass
  bool ended_ = false, is_begun_ = false;
  bool is_plain_ = false;  // the resampler takes the rows of a wide table as they are
};

}  // namespace

std::unique_ptr<Table> open_interval_table(Reading& reading, ByteStream& bytes) {
  return std::make_unique<IntervalTable>(reading, bytes);
}

Result<std::int64_t> interval_of_long_table(const Source& source, const DataFiles& files) {
  const auto times = scan_readings({&source, 1}, DataSpec(), files, ScannedTables::Long);
  if (!times) return times.error();
  return times->is_long ? times->usual_ms() : 0;
}

}  // namespace signet

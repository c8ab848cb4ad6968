#include "core/data/settings/keys.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/data/settings/time_pattern.hpp"

namespace signet {
namespace keys_detail {

/// The order of these rows is that of the canonical text, and must not change.
std::vector<DataKey> make_keys() {
  using namespace key_type;
  using enum DataKey::Written;
  return {
      {.path = "data.format",
       .type = Word{&DataSpec::format,
                    {{"idx", "idx"},
                     {"csv", "csv"},
                     {"npy", "npy"},
                     {"images", "images"},
                     {"audio", "audio"}}},
       .help = "Format of the data files on all boards.",
       .written = Always,
       .in_model = false},
      {.path = "data.label",
       .type = Text{&DataSpec::label_column,
                    {"\"\" or a column's name of at most 256 bytes",
                     [](std::string_view text) { return text.size() <= 256; }}},
       .formats = {"csv"},
       .help = "Column with the label, if there are classes.",
       .example = R"("species")",
       .written = Always},
      {.path = "data.targets",
       .type = Texts{&DataSpec::target_columns},
       .formats = {"csv", "npy"},
       .help = "Columns to predict when the loss is mean_squared_error or mean_absolute_error. For "
               "npy files, give a name for each target.",
       .example = R"(["temperature"])",
       .written = Always},
      {.path = "data.ignore",
       .type = Texts{&DataSpec::ignored_columns},
       .formats = {"csv"},
       .help = "Columns that are neither features nor labels.",
       .example = R"(["timestamp"])",
       .written = Always},
      {.path = "data.features",
       .type = Texts{.field = &DataSpec::feature_columns, .logarithms = &TableSpec::logarithms},
       .formats = {"csv"},
       .help = "Input columns; by default, all columns that have no other role. Write { log = "
               "\"NAME\" } for the logarithm of a column with a long tail.",
       .example = R"(["celsius", "pascal"])",
       .in_model = false},
      {.path = "data.missing",
       .type = Texts{.field = &DataSpec::missing_codes,
                     .limit = {"each of 1 to 256 bytes"},
                     .accepts_numbers = true},
       .formats = {"csv", "npy"},
       .help = "Values that mean \"missing\", besides an empty field, NA and similar texts.",
       .example = R"(["-200", "999.9"])",
       .model_name = "missing_codes"},
      {.path = "data.bad_lines",
       .type = Number{&DataSpec::unreadable_max, 0, 1},
       .formats = {"csv", "images", "audio"},
       .help = "Maximum fraction of lines or files that may be unreadable. A board skips them; if "
               "there are more, loading fails.",
       .example = "0.01",
       .may_change = true},
      {.path = "data.channels",
       .type = Word{&DataSpec::channels_last, {{"first", false}, {"last", true}}},
       .formats = {"npy"},
       .help = "Position of the channels in each sample of the files. \"first\": [channels, "
               "height, width]; \"last\": [height, width, channels].",
       .example = R"("last")"},
      {.path = "data.outliers",
       .type = Word{&DataSpec::outliers,
                    {{"auto", OutlierRule::Auto},
                     {"replace", OutlierRule::Replace},
                     {"keep", OutlierRule::Keep}}},
       .formats = {"csv", "npy"},
       .help = "How to treat extreme outliers in the training data. \"replace\": clip them to the "
               "range of the other values; \"keep\": leave them unchanged; \"auto\": clip them "
               "unless they look like rare events.",
       .example = R"("keep")"},

      {.path = "data.window",
       .type = Table{},
       .formats = {"csv", "npy"},
       .help = "Sliding window over the rows: `rows` is the number of consecutive rows in each "
               "sample, and `step` is the number of rows between the starts of samples. "
               "model.input is then [features, rows].",
       .example = "{ rows = 50, step = 10 }"},
      {.path = "data.window.rows",
       .type = Integer{&SeriesSpec::rows, 1, 65536, "rows"},
       .written = Always,
       .required = true},
      {.path = "data.window.step",
       .type = Integer{&SeriesSpec::step, 1, 65536, "rows"},
       .written = Always},
      {.path = "data.ahead",
       .type = TimeSpan{&SeriesSpec::ahead_ms, &SeriesSpec::ahead_rows},
       .formats = {"csv"},
       .since = 2,
       .changes_inputs = true,
       .help = "Forecast horizon: how far after a window's last row to predict the targets, as a "
               "time or a number of rows. A range such as 1h..24h predicts several steps. Past "
               "values of the "
               "targets are also inputs.",
       .example = R"("24h")"},
      {.path = "data.known",
       .type = Texts{&SeriesSpec::known_columns},
       .formats = {"csv"},
       .since = 4,
       .changes_inputs = true,
       .help = "Columns whose future values are known in advance, such as a weather forecast or a "
               "tariff. With data.derive = \"changes\", their values at the predicted times are "
               "also inputs.",
       .example = R"(["celsius"])"},
      {.path = "data.derive",
       .type = Word{&SeriesSpec::derive,
                    {{"changes", Derive::Changes},
                     {"statistics", Derive::Statistics},
                     {"running", Derive::Running}}},
       .formats = {"csv"},
       .since = 4,
       .changes_inputs = true,
       .help = "Replace the rows of a window with inputs computed from them. \"changes\" (for "
               "forecasts) uses and predicts differences from the last value. \"statistics\" (for "
               "classification or regression) uses the level, spread, band powers and correlations "
               "of the columns. \"running\" (for anomaly detection) uses the last value, a running "
               "mean and the typical change between rows.",
       .example = R"("changes")"},
      {.path = "data.row_interval",
       .type = TimeSpan{&SeriesSpec::row_interval_ms},
       .formats = {"csv"},
       .since = 4,
       .changes_inputs = true,
       .help = "Time between the rows of a window. Data logged more often are reduced to one row "
               "per interval; data logged less often are refused. If this key is set and "
               "data.derive is \"changes\", values from the last seven days are also inputs.",
       .example = R"("5min")"},
      {.path = "data.group",
       .type = Text{&SeriesSpec::group_column},
       .formats = {"csv"},
       .help = "Column that tells which time series a row belongs to, such as the name of a "
               "machine. A window never contains rows of different series.",
       .example = R"("machine")"},
      {.path = "data.gap_s",
       .type =
           Number{
               .field = &SeriesSpec::gap_s, .low = 0, .high = 1e9, .unit = "s", .above_low = true},
       .formats = {"csv"},
       .help = "Maximum time between two rows of a window; a longer gap begins a new series. With "
               "data.interval, shorter gaps are filled by repeating the last readings.",
       .example = "5",
       .default_text = "from the intervals of the log"},
      {.path = "data.time",
       .type = Word{&SeriesSpec::time_features,
                    {{"hour", TimeFeature::Hour}, {"weekday", TimeFeature::Weekday}}},
       .formats = {"csv"},
       .help = "Time inputs to add to each row, encoded as sine and cosine. \"hour\": the time of "
               "day; \"weekday\": the day of the week. Times are used as written in the file, "
               "without time zone conversion.",
       .example = R"(["hour", "weekday"])"},
      {.path = "data.time_column",
       .type = Texts{.field = &SeriesSpec::time_columns,
                     .limit = {"one or two names of columns", nullptr},
                     .single = Texts::Single::Written,
                     .count_max = 2},
       .formats = {"csv"},
       .help = "Column with each row's timestamp, or two columns with the date and the "
               "time of day. By default, the columns are detected from their contents.",
       .example = R"("timestamp")"},
      // Other formats than csv ignore this key, and jobs that have it there must stay valid.
      {.path = "data.dates",
       .type = Word{&SeriesSpec::dates,
                    {{"day_first", DateOrder::DayFirst},
                     {"month_first", DateOrder::MonthFirst},
                     {"year_first", DateOrder::YearFirst}}},
       .help = "Order of day and month in dates such as 05/06/2024 in csv files. It is required to "
               "derive the weekday from such dates. \"year_first\" is for 25-05-20 and 2025052023.",
       .example = R"("day_first")"},

      {.path = "data.categories",
       .type = Categories{&TableSpec::categories},
       .formats = {"csv"},
       .since = 2,
       .changes_inputs = true,
       .help = "Categorical columns and their values, which are one-hot encoded. If only the "
               "columns are listed, the values are collected from all boards before the run.",
       .example = R"({ wind = ["N", "E", "S", "W"] })"},
      {.path = "data.header",
       .type = Texts{&TableSpec::header},
       .formats = {"csv"},
       .since = 2,
       .help = "Names of all columns, in order, for files that have no header line.",
       .example = R"(["time", "celsius", "state"])"},
      {.path = "data.label_from",
       .type = Word{&TableSpec::label_from,
                    {{"column", LabelSource::Column},
                     {"file", LabelSource::File},
                     {"folder", LabelSource::Folder}}},
       .formats = {"csv", "images", "audio"},
       .since = 2,
       .help = "Source of the labels. \"column\": the column named by data.label; \"file\": the "
               "file name, such as walk_01.csv; \"folder\": the folder name.",
       .example = R"("file")"},
      {.path = "data.interval",
       .type = TimeSpan{&TableSpec::interval_ms},
       .formats = {"csv"},
       .since = 2,
       .changes_inputs = true,
       .help = "Combine the readings in each interval of this length into one row. A long table "
               "(one line per reading) gets one column per sensor.",
       .example = R"("5min")"},
      {.path = "data.sensor_column",
       .type = Texts{.field = &TableSpec::sensor_columns, .single = Texts::Single::Accepted},
       .formats = {"csv"},
       .since = 2,
       .help = "Column that names the sensor in a table with one line per reading. If several "
               "columns are listed, their values are joined with dots. By default, a column with a "
               "common name such as sensor or entity_id is used.",
       .example = R"("device")"},
      {.path = "data.value_column",
       .type = Text{&TableSpec::value_column},
       .formats = {"csv"},
       .since = 2,
       .help = "Column with the measured value in a table with one line per reading. By "
               "default, a column with a common name such as value or state is used.",
       .example = R"("measured")"},

      {.path = "data.stretch",
       .type = TimeSpan{&SeriesSpec::stretch_ms},
       .formats = {"csv"},
       .since = 5,
       .help =
           "Length of the stretches of time that evaluate.holdout holds out as a whole. Without "
           "this key, single rows are held out, which makes the result of a log look too good.",
       .example = R"("24h")"},
      {.path = "data.resample",
       .type = Word{&TableSpec::resampling,
                    {{"no", Resampling::None},
                     {"yes", Resampling::Means},
                     {"states", Resampling::States}}},
       .formats = {"csv"},
       .since = 5,
       .changes_inputs = true,
       .help = "Weight the means of data.interval, or of a forecast's data.row_interval, by time, "
               "and follow the log's clock. Forecasts also fill gaps that recur. With \"states\", "
               "a reading of a long table lasts until the next one, while any sensor reports.",
       .example = R"("yes")"},
      {.path = "data.known_file",
       .type = Text{&SeriesSpec::known_file,
                    {"a file's name without a folder",
                     [](std::string_view text) {
                       return !text.empty() && text.size() <= 255 && text[0] != '.' &&
                              text != "-" && !text.contains('/');
                     }}},
       .formats = {"csv"},
       .since = 5,
       .changes_inputs = true,
       .help = "Table in the folder of each board's log that has the columns of data.known, such "
               "as a download of weather.",
       .example = R"("weather.csv")"},
      {.path = "data.drift",
       .type = Word{&SeriesSpec::drifts, {{"no", false}, {"yes", true}}},
       .formats = {"csv"},
       .since = 5,
       .changes_inputs = true,
       .help = "For forecasts: other columns are inputs only as changes, and predictions are "
               "blended with the trivial answer while the model is poor.",
       .example = R"("yes")"},
      {.path = "data.recordings",
       .type = Word{&SeriesSpec::whole_recordings, {{"windows", false}, {"whole", true}}},
       .formats = {"csv"},
       .since = 5,
       .changes_inputs = true,
       .help = "With \"whole\", each file or group is one sample. It is brought to the length of "
               "data.window, and its statistics include patterns.",
       .example = R"("whole")"},
      {.path = "data.time_from",
       .type = Text{&TableSpec::time_from,
                    {"with the names of columns in braces",
                     [](std::string_view text) { return TimePattern::parse(text).has_value(); }}},
       .formats = {"csv"},
       .since = 6,
       .changes_inputs = true,
       .help = "Builds each row's time from several columns, which then are no inputs. Write "
               "{NAME:hhmm} or {NAME:hhmmss} for a clock without colons.",
       .example = R"("{date} {hour}:00")"},
      {.path = "data.known_rules",
       .type = Word{&SeriesSpec::known_rules,
                    {{"covered_rows", KnownRule::CoveredRows},
                     {"summer_time", KnownRule::SummerTime},
                     {"preceding_means", KnownRule::PrecedingMeans},
                     {"file_zone", KnownRule::FileZone}}},
       .formats = {"csv"},
       .since = 6,
       .changes_inputs = true,
       .help = "How data.known_file is matched with the log; see docs/forecasts.md.",
       .example = R"(["covered_rows"])"},
      {.path = "data.normal_class",
       .type = Text{&DataSpec::normal_class, TextLimit::of_classes()},
       .formats = {"csv"},
       .since = kFaultsSince,
       .help = "The class of a healthy machine; all others are faults. Without data.label, the "
               "faults come from a table of periods beside the log. See docs/faults.md.",
       .example = R"("normal")"},
      {.path = "data.encoding",
       .type = Text{&TableSpec::encoding, {"a name that `iconv -l` lists"}},
       .formats = {"csv"},
       .since = 10,
       .changes_inputs = true,
       .help = "Encoding of the test data and of all boards' logs, unless they have a byte order "
               "mark. If boards may differ, set it for each board with `signet set` instead, which "
               "overrides this key.",
       .example = R"("windows-1252")",
       .default_text = "UTF-8",
       .may_change = true},
      {.path = "data.sound",
       .type = Table{},
       .formats = {"audio"},
       .since = 2,
       .help = "How sound is turned into samples. `seconds`: clip length; `step_s`: time between "
               "clip starts; `rate`: sample rate; `bands`: number of mel bands; `loudness`: "
               "whether to keep or ignore the volume; `offset`: whether to keep or remove the "
               "microphone's constant offset. See docs/sound.md.",
       .example = "{ seconds = 2, rate = 8000 }",
       .written = WithItsFormats},
      {.path = "data.sound.seconds",
       .type = Number{&SoundSpec::seconds, kClipMinS, kClipMaxS, "s"},
       .written = Always},
      {.path = "data.sound.step_s",
       .type = Number{&SoundSpec::step_s, kClipStepMinS, kClipStepMaxS, "s"},
       .default_text = "seconds"},
      {.path = "data.sound.rate",
       .type = Integer{&SoundSpec::rate, kSoundRateMin, kSoundRateMax, "Hz"},
       .written = Always},
      {.path = "data.sound.bands",
       .type = Integer{&SoundSpec::bands, 1, kBandsMax, "bands"},
       .written = Always},
      {.path = "data.sound.loudness",
       .type = Word{&SoundSpec::keeps_loudness,
                    {{kLoudnessWords[0], false}, {kLoudnessWords[1], true}}},
       .written = Always},
      {.path = "data.sound.offset",
       .type = Word{&SoundSpec::removes_offset, {{"keep", false}, {"remove", true}}},
       .formats = {"audio"},
       .since = 4,
       .changes_inputs = true},

      {.path = "model.backbone",
       .type = Text{&MediaSpec::backbone_path,
                    {"a path of at most 4000 bytes",
                     [](std::string_view text) { return text.size() <= 4000; }}},
       .formats = {"images"},
       .since = 2,
       .help = "Pretrained network (.onnx) that turns each photo into input features; see "
               "docs/sound.md. The path is relative to the job file. Agents get the file from the "
               "coordinator.",
       .example = R"("mobilenet.onnx")",
       .in_model = false},
      {.path = "model.backbone_input",
       .type = Integers{&MediaSpec::backbone_input, 1, kBackboneSideMax,
                        "[3, height, width] for colour, or [1, height, width] for grey pictures",
                        [](std::span<const std::size_t> sizes) {
                          return sizes.size() == 3 && (sizes[0] == 1 || sizes[0] == 3);
                        }},
       .since = 2,
       .help = "Size to which photos are scaled for the backbone.",
       .example = "[3, 160, 160]",
       .default_text = "from the backbone file, else [3, 224, 224]",
       .in_model = false},
      {.path = "model.backbone_pixels",
       .type = Word{&MediaSpec::backbone_pixels,
                    {{kPixelScaleWords[0], PixelScale::Imagenet},
                     {kPixelScaleWords[1], PixelScale::Symmetric},
                     {kPixelScaleWords[2], PixelScale::Unit},
                     {kPixelScaleWords[3], PixelScale::Raw}}},
       .since = 2,
       .help = "Pixel scaling that the backbone was trained with: a range of values, or "
               "\"imagenet\", which standardises with the mean and standard deviation of ImageNet.",
       .example = R"("-1 to 1")",
       .default_text = "guessed from the backbone file",
       .in_model = false},
      {.path = "model.backbone_digest",
       .type = Text{&MediaSpec::backbone_digest,
                    {"16 hexadecimal digits",
                     [](std::string_view text) {
                       return text.size() == 16 &&
                              text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
                     }}},
       .since = 2,
       .help = "Expected checksum of the backbone file. The checksum is saved with the run.",
       .example = R"("0123456789abcdef")",
       .default_text = "computed from the file",
       .in_model = false},
  };
}

/// Tells whether a key has different values in two specs.
struct Differs {
  const DataKey& key;
  const DataSpec &a, &b;

  template <typename Type>
  bool operator()(const Type& type) const {
    return type.field.in(a) != type.field.in(b);
  }
  bool operator()(const key_type::Word& word) const { return word.chosen(a) != word.chosen(b); }
  bool operator()(const key_type::TimeSpan& span) const {
    return span.ms.in(a) != span.ms.in(b) || (span.rows && span.rows->in(a) != span.rows->in(b));
  }
  bool operator()(const key_type::Table& /*table*/) const {
    return std::ranges::any_of(key.members(), [this](const DataKey* member) {
      return std::visit(Differs{*member, a, b}, member->type);
    });
  }
};

}  // namespace keys_detail

std::vector<const DataKey*> DataKey::members() const {
  std::vector<const DataKey*> found;
  for (const DataKey& key : data_keys())
    if (key.path.substr(0, key.path.rfind('.')) == path) found.push_back(&key);
  return found;
}

bool DataKey::is_for(std::string_view format) const {
  return formats.empty() || std::ranges::count(formats, format) > 0;
}

bool DataKey::is_set(const DataSpec& data) const {
  static const DataSpec defaults{};
  return std::visit(keys_detail::Differs{*this, data, defaults}, type);
}

bool DataKey::is_written(const DataSpec& data) const {
  if (written == Written::WithItsFormats) return is_for(data.format);
  return written == Written::Always || is_set(data);
}

std::span<const DataKey> data_keys() {
  static const std::vector<DataKey> keys = keys_detail::make_keys();
  return keys;
}

std::int64_t resampled_interval_ms(const DataSpec& data) {
  return data.table.resamples() ? std::max(data.series.row_interval_ms, data.table.interval_ms) : 0;
}

const DataKey& data_key(std::string_view name) {
  const auto found = std::ranges::find(data_keys(), name, &DataKey::name);
  SIGNET_CHECK(found != data_keys().end(), std::string(name));
  return *found;
}

}  // namespace signet

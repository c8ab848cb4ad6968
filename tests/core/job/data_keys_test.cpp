#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/settings/keys.hpp"
#include "core/data/settings/steps.hpp"
#include "core/input/formats/format.hpp"
#include "core/job/data_values.hpp"
#include "core/job/job.hpp"
#include "core/job/job_card.hpp"
#include "core/model/file/safetensors.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace data_keys_test {

/// Gives a key a random value within its limits.
struct RandomValue {
  const DataKey& key;
  Rng& rng;
  DataSpec& data;

  void set() const { std::visit(*this, key.type); }

  /// As often small as large, and sometimes at a limit.
  std::size_t integer(std::int64_t low, std::int64_t high) const {
    const auto span = static_cast<std::uint64_t>(high - low);
    const std::uint64_t above = rng.below(8) == 0 ? span : rng.below(span + 1) >> rng.below(16);
    return static_cast<std::size_t>(static_cast<std::uint64_t>(low) + above);
  }
  std::string text(const key_type::TextLimit& limit) const {
    const std::vector<std::string> parts{"a", "Z", "7", " ", "\"", "\\", "\xc3\xa4", ",", "[", "="};
    std::string made;
    for (std::uint64_t count = 1 + rng.below(9); count > 0; --count)
      made += parts[static_cast<std::size_t>(rng.below(parts.size()))];
    const bool is_free = key.name() != "encoding";  // The system must know that one.
    if (is_free && (limit.accepts == nullptr || limit.accepts(made))) return made;
    const std::string_view quoted = key.example.substr(key.example.find('"') + 1);
    return std::string(quoted.substr(0, quoted.find('"')));
  }
  std::vector<std::string> texts(const key_type::TextLimit& limit, std::size_t count_max) const {
    std::vector<std::string> made;
    for (auto count = 1 + rng.below(std::min<std::size_t>(count_max, 4)); count > 0; --count)
      if (std::string one = text(limit); std::ranges::count(made, one) == 0) made.push_back(one);
    return made;
  }

  void operator()(const key_type::Word& type) const {
    const auto first = static_cast<std::size_t>(rng.below(type.words.size()));
    const std::uint64_t count = type.is_list ? 1 + rng.below(type.words.size()) : 1;
    for (std::size_t i = 0; i < count; ++i) type.choose(data, (first + i) % type.words.size());
  }
  void operator()(const key_type::Text& type) const { type.field.in(data) = text(type.limit); }
  void operator()(const key_type::Texts& type) const {
    type.field.in(data) = texts(type.limit, type.count_max);
  }
  void operator()(const key_type::Integer& type) const {
    type.field.in(data) = integer(type.low, type.high);
  }
  void operator()(const key_type::Integers& type) const {
    std::vector<std::size_t>& sizes = type.field.in(data);
    do {
      sizes.resize(static_cast<std::size_t>(1 + rng.below(4)));
      for (std::size_t& size : sizes) size = integer(type.low, type.high);
    } while (!type.accepts(sizes));
  }
  void operator()(const key_type::Number& type) const {
    const double part = 1 - double{rng.uniform()};
    type.field.in(data) = std::min(type.high, type.low + part * part * (type.high - type.low));
  }
  void operator()(const key_type::TimeSpan& type) const {
    if (type.rows && rng.below(2) == 0) {
      type.rows->in(data) = integer(1, key_type::TimeSpan::kRowsMax);
    } else {
      const std::int64_t units[] = {1, 1000, 60'000, 3'600'000};
      type.ms.in(data) = static_cast<std::int64_t>(integer(1, 5000)) * units[rng.below(4)];
    }
  }
  void operator()(const key_type::Categories& type) const {
    std::vector<std::string> columns = texts({}, 3);
    std::ranges::sort(columns);
    for (const std::string& column : columns) type.field.in(data).push_back({column, texts({}, 4)});
  }
  void operator()(const key_type::Table& /*type*/) const {
    for (const DataKey* member : key.members())
      if (member->required || rng.below(2) == 0) RandomValue{*member, rng, data}.set();
  }
};

/// A job with the loss that suits the data.
Job job_for(const DataSpec& data) {
  const bool has_labels = !data.label_column.empty() || data_key("label_from").is_set(data);
  Job job;
  job.name = "x";
  job.data = data;
  job.data.classes = has_labels ? 2 : 0;
  if (has_labels && !data.normal_class.empty()) job.data.normal_class = "1";  // one of these two
  job.model.loss = has_labels                     ? LossKind::SoftmaxCrossEntropy
                   : !data.target_columns.empty() ? LossKind::MeanSquaredError
                                                  : LossKind::Reconstruction;
  if (data.format == "images" && !data.media.has_backbone())
    job.model.input = job.data.input = {3, 8, 8};
  job.model.layers.resize(1);
  job.model.layers[0].units = 2;
  if (job.data.series.drifts) job.normalise = Normalise::Feature;
  return job;
}

/// Sets keys at random, and takes back each one that contradicts the others.
DataSpec random_data(Rng& rng) {
  DataSpec data;
  RandomValue{data_key("format"), rng, data}.set();
  if (data.format == "csv" && rng.below(4) == 0) {  // data.derive needs all of these
    data.target_columns = {"y"};
    data.series.rows = 3;
    const std::array steps{"3", "1..3", "1h..24h", "12h..36h/1h", "90min,6h"};
    REQUIRE(read_steps(steps[static_cast<std::size_t>(rng.below(steps.size()))], data.series));
    if (data.series.is_curve()) data.series.derive = Derive::Changes;
    if (data.series.ahead_ms > 0) data.series.row_interval_ms = 3'600'000;
    if (data.series.is_curve() && data.series.ahead_ms > 0 && rng.below(2) == 0) {
      data.series.known_columns = {"x"};  // data.known_file needs both
      data.feature_columns = {"y", "x"};
    }
  } else if (data.format == "csv" && rng.below(8) == 0) {
    data.target_columns = {"y"};
    data.series.rows = 3;
    data.series.derive = Derive::Statistics;
  }
  for (int pass = 0; pass < 2; ++pass)
    for (const DataKey& key : data_keys().subspan(1)) {
      if (key.is_member() || !key.is_for(data.format) || key.is_set(data) || rng.below(3) > 0)
        continue;
      DataSpec changed = data;
      RandomValue{key, rng, changed}.set();
      const auto job = parse_job(canonical_text(job_for(changed)), "random");
      if (job && (!changed.series.derives() || changed.series.rows < 1000)) data = changed;
      if (!job && job.error().kind != ErrorKind::Mismatch) FAIL(job.error().message);
    }
  // Reading the backbone's file completes these keys.
  for (const char* name : {"backbone_input", "backbone_pixels", "backbone_digest"})
    if (data.media.has_backbone()) RandomValue{data_key(name), rng, data}.set();
  return data;
}

Job require_job(const std::string& text) {
  auto job = parse_job(text, "x.toml");
  if (!job) FAIL(job.error().message);
  return *job;
}

Metadata metadata_of(const Job& job) {
  ModelCard card = model_card(job);
  card.model.input = {std::max<std::size_t>(1, job.data.series.rows)};
  if (!job.data.series.derives()) return to_metadata(card);
  std::vector<std::string> columns = job.data.target_columns;
  columns.emplace_back("x");
  card.feature_names = input_names(job.data, columns);
  card.model.input = {card.feature_names.size()};
  return to_metadata(card);
}

TEST_CASE("random data settings survive the canonical text and the model file",
          "[core][job][keys][slow]") {
  Rng rng(44);
  std::set<std::string_view> tried;
  for (int i = 0; i < 400; ++i) {
    const Job job = job_for(random_data(rng));
    const std::string text = canonical_text(job);
    INFO(text);
    const Job parsed = require_job(text);
    REQUIRE(parsed.data == job.data);
    CHECK(canonical_text(parsed) == text);
    const auto card = card_from_metadata(metadata_of(parsed), nullptr);
    if (!card) FAIL(card.error().message);
    DataSpec expected = job.data;
    expected.input = card->model.input;
    expected.feature_columns.clear();  // a model has the names of its run's features instead
    REQUIRE(card->data == expected);
    for (const DataKey& key : data_keys())
      if (key.is_set(job.data)) tried.insert(key.path);
  }
  for (const DataKey& key : data_keys()) {
    INFO(key.path);
    CHECK(tried.contains(key.path));
  }
}

TEST_CASE("each data key has a valid example that sets no other key", "[core][job][keys]") {
  for (const DataKey& key : data_keys()) {
    if (key.is_member() || key.name() == "format") continue;
    INFO(key.path);
    CHECK(key.help.ends_with('.'));
    const auto document = config::parse_document("key = " + std::string(key.example), "example");
    REQUIRE(document);
    Job job;
    config::Problems problems("example");
    job_key(key).read(job, document->front().value, {problems, std::string(key.path)});
    CHECK(problems.none());
    for (const DataKey& other : data_keys())
      if (!other.is_member() && &other != &key) CHECK_FALSE(other.is_set(job.data));
  }
}

TEST_CASE("the data keys name the formats that exist", "[core][job][keys]") {
  std::vector<std::string> names;
  for (const Format& format : formats()) names.emplace_back(format.name);
  CHECK(std::get<key_type::Word>(data_key("format").type).words == names);
  for (const DataKey& key : data_keys()) {
    INFO(key.path);
    for (const std::string_view format : key.formats) CHECK(find_format(format));
    CHECK((!key.changes_inputs || !key.formats.empty()));
  }
}

TEST_CASE(
    "a data key that released agents do not know has a later version, and is only written "
    "if it is set",
    "[core][job][keys]") {
  const std::string released =
      " format label targets ignore features missing bad_lines channels outliers window "
      "window.rows window.step ahead group gap_s time time_column dates categories header "
      "label_from interval sensor_column value_column sound sound.seconds sound.step_s sound.rate "
      "sound.bands sound.loudness backbone backbone_input backbone_pixels backbone_digest ";
  for (const DataKey& key : data_keys()) {
    INFO(key.path);
    if (released.find(" " + std::string(key.name()) + " ") != std::string::npos) {
      CHECK(key.since <= 2);
    } else {
      CHECK(key.since > 3);
      CHECK((key.written == DataKey::Written::IfSet || key.required));
    }
  }
}

Job job_with(const std::string& data, const std::string& model = "") {
  return require_job("name = \"x\"\n[data]\n" + data + "\n[model]\n" + model +
                     "\nlayers = [{ type = \"dense\", units = 2 }]\n");
}

/// The entries from data_format to the last one about the data, as lines.
std::string data_entries(const Job& job) {
  std::string text;
  for (const auto& [key, value] : metadata_of(job)) text += key + ": " + value + "\n";
  const std::size_t first = text.find("data_format: ");
  return text.substr(first, text.find("missing: ") - first);
}

constexpr const char* kForecast = R"(format = "csv"
classes = 0
label = ""
targets = ["kw"]
ignore = ["note"]
normalise = "feature"
distribution = "auto"
features = ["kw", "celsius"]
missing = ["-200"]
bad_lines = 1
outliers = "keep"
window = { rows = 4, step = 1 }
ahead = 3
group = "house"
gap_s = 900
time = ["weekday", "hour"]
time_column = "when"
dates = "month_first"
categories = { "wind" = ["S", "N"] }
header = ["when", "who", "what"]
interval = "5min"
sensor_column = ["who"]
value_column = "what"
)";
constexpr const char* kSound = "format = \"audio\"\nsound = { seconds = 2 }";
constexpr const char* kBackbone =
    "backbone = \"nets/b.onnx\"\nbackbone_input = [3, 9, 8]\nbackbone_pixels = \"0 to 1\"\n"
    "backbone_digest = \"0123456789abcdef\"\n";

TEST_CASE("data keys keep the order and the form that earlier versions wrote",
          "[core][job][keys]") {
  const Job forecast = job_with(kForecast, "loss = \"mean_squared_error\"");
  std::string lines;
  for (const char c : std::string(kForecast))
    lines += (lines.empty() || lines.back() == '\n' ? "data." : "") + std::string(1, c);
  CHECK(canonical_text(forecast).find(lines + "model.loss") != std::string::npos);
  CHECK(data_entries(forecast) == R"(data_format: table
targets: ["kw"]
ignore: ["note"]
window: {"rows":4,"step":1}
group: house
gap_s: 900.0
time: ["weekday","hour"]
dates: month_first
time_column: ["when"]
missing_codes: ["-200"]
bad_lines: 1.0
outliers: keep
ahead_rows: 3
categories: {"wind":["S","N"]}
header: ["when","who","what"]
interval: 5min
sensor_column: ["who"]
value_column: what
)");
  CHECK(data_entries(job_with(kSound)) == R"(data_format: audio
sound: {"seconds":2.0,"step_s":2.0,"rate":16000,"bands":32,"loudness":"ignore"}
)");
  CHECK(data_entries(job_with("format = \"images\"", kBackbone)) == R"(data_format: images
backbone: {"file":"b.onnx","digest":"0123456789abcdef","input":[3,9,8],"pixels":"0 to 1"}
)");
}

/// The error for the model of `job` with another value of one key.
Error error_with(const Job& job, const std::string& key, const std::string& value) {
  Metadata metadata = metadata_of(job);
  std::erase_if(metadata, [&](const auto& entry) { return entry.first == key; });
  if (!value.empty()) metadata.emplace_back(key, value);
  const auto card = card_from_metadata(metadata, nullptr);
  INFO(key << " = " << value);
  REQUIRE_FALSE(card);
  return card.error();
}

TEST_CASE("an unknown word in a model file is an error with key, word and remedy",
          "[core][job][keys]") {
  const Job job = job_with(kSound);
  const auto check = [&](const std::string& key, const std::string& value,
                         const std::string& member = "") {
    const Error error = error_with(job, key, value);
    INFO(error.message);
    CHECK(error.kind == ErrorKind::Malformed);
    CHECK(error.message.find(key + member + ": is 'sideways', but this version only knows ") !=
          std::string::npos);
    CHECK(error.remedy == "update Signet, or copy the file again");
    CHECK(error.message.ends_with(error.remedy));
  };
  for (const DataKey& key : data_keys())
    if (const auto* word = std::get_if<key_type::Word>(&key.type);
        word != nullptr && key.in_model && !key.is_member())
      check(std::string(key.name()), word->is_list ? R"(["sideways"])" : "sideways");
  for (const char* key : {"data_format", "loss", "trained", "normalise"}) check(key, "sideways");
  check("layers", R"([{"type":"sideways"}])", "[0].type");
  check("sound", R"({"seconds":1,"rate":8000,"bands":3,"loudness":"sideways"})", ".loudness");
  check("backbone", R"({"file":"b","digest":"0","input":[3,9,9],"pixels":"sideways"})", ".pixels");
}

TEST_CASE("invalid data settings in a model file are refused with their key", "[core][job][keys]") {
  const std::string deep = std::string(200'000, '[') + std::string(200'000, ']');
  const std::vector<std::vector<std::string>> cases{
      {"sound", "", "sound: is missing"},
      {"sound", "[]", "sound: is not a JSON object"},
      {"sound", R"({"seconds":0})", "sound.seconds: is not a number from 0.05 to 60"},
      {"window", R"({"rows":1})", "window.step: is missing"},
      {"window", R"({"rows":2,"step":1})", "window: does not fit the model's input"},
      {"window", R"({"rows":)" + deep + R"(,"step":1})", "window: is not a JSON object"},
      {"window", R"({"rows":[[]],"step":1})", "window.rows: is not an integer from 1"},
      {"gap_s", "0", "gap_s: is not a number above 0"},
      {"bad_lines", "many", "bad_lines: is not a number from 0 to 1"},
      {"header", "[1]", "header: is not a JSON list of strings"},
      {"ahead_rows", "-1", "ahead_rows: is not an integer from 1"},
      {"ahead_rows", "1", "ahead: does not fit the window"},
      {"backbone", R"({"file":1})", "backbone.file: is not a string"},
      {"backbone", R"({"file":"b","digest":"0","input":[2,9,9]})", "backbone.input: must be [3,"},
      {"backbone", R"({"file":"","digest":"0","input":[3,9,9],"pixels":"imagenet"})",
       "backbone: has an empty file name"}};
  for (const auto& each : cases) {
    const std::string message = error_with(job_with(kSound), each[0], each[1]).message;
    INFO(message);
    CHECK(message.find(each[2]) != std::string::npos);
  }
}

TEST_CASE("a job is told which of its data keys are wrong", "[core][job][keys]") {
  const auto check = [](const std::string& keys, const std::string& part) {
    const auto job = parse_job(
        "name = \"x\"\nmodel.layers = [{ type = \"dense\", units = 2 }]\n" + keys, "x.toml");
    REQUIRE_FALSE(job);
    INFO(job.error().message);
    CHECK(job.error().message.find(part) != std::string::npos);
  };
  check("data.outliers = \"keep\"", R"(only data.format = "csv" or "npy" uses it: leave it out)");
  check("data.classes = \"gather\"", R"(the labels of data.format = "idx" have no names)");
  check("data.window = { step = 2 }", "data.window: lacks rows, such as { rows = 50");
  check(R"(data.time_column = ["a", "b", "c"])", "has 3 texts; allowed: one or two names");
  check("model.type = \"extern\"", "model.type: is 'extern'; allowed: external");
  check("model.parameters = 3", "model.parameters: is given, but model.type is not \"external\"");
  CHECK(external_parameters(
            require_job("name = \"x\"\nmodel.type = \"External\"\nmodel.parameters = 3").model) ==
        3);
}

TEST_CASE("model.parameters follows from model.start, and errors name both keys", "[job]") {
  const auto load = [](const std::string& keys) {
    return load_job("jobs/x.toml", {}, [&](const std::string& path) -> Result<Bytes> {
      if (path == "jobs/x.toml")
        return to_bytes(view_bytes("name = \"x\"\nmodel.type = \"external\"\n" + keys));
      if (path == "jobs/empty") return to_safetensors({}, {}, {{"format", "pt"}});
      if (path != "jobs/start") return Error{ErrorKind::Missing, path + ": does not exist"};
      return to_safetensors({{"w", {2, 3}, 0, 6}, {"n.running_var", {1}, 6, 1}},
                            std::vector<float>(7), {});
    });
  };
  const auto job = load("model.start = \"start\"");
  REQUIRE(job);
  CHECK(external_parameters(job->model) == 6);
  for (const auto& [keys, message] : std::vector<std::pair<std::string, std::string>>{
           {"", "x.toml:2: model.parameters: is missing; set model.start"},
           {"model.parameters = 0", "x.toml:3: model.parameters: is 0"},
           {"model.start = \"other\"", "x.toml:3: model.start: jobs/other: does not exist"},
           {"model.start = \"empty\"", "model.start: jobs/empty: has 0 parameters"}}) {
    const auto failed = load(keys);
    REQUIRE_FALSE(failed);
    INFO(failed.error().message);
    CHECK(failed.error().message.find(message) != std::string::npos);
  }
}

}  // namespace data_keys_test
}  // namespace signet

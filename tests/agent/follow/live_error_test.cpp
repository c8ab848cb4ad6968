#include "agent/follow/live_error.hpp"

#include <cstdlib>
#include <filesystem>

#include <nlohmann/json.hpp>

#include "agent/follow/forecast_record.hpp"
#include "agent/follow/prediction_sensors.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/core/predict/some_curves.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace live_error_test {

/// A service on a value that rises by 1 each hour.
struct Served {
  ModelCard card = curve_card("1h,3h");
  std::vector<std::string> warnings;
  Intervals intervals;
  ForecastRecord record;

  explicit Served(const std::string& model)
      : record(options_for(model), intervals,
               [this](const std::string& text) { warnings.push_back(text); }) {
    use(card);
  }
  void use(const ModelCard& next) {
    record.end_before(next);
    record.use(next);
  }
  static PredictOptions options_for(const std::string& model) {
    PredictOptions options;
    options.model = model;
    return options;
  }

  /// Each forecast misses by `error`.
  void add(int first, int end, float error, bool are_old = false) {
    for (int hour = first; hour < end; ++hour) {
      const auto last = static_cast<float>(hour);
      Predictions found = curve_answer(last, {last + 1 + error, last + 3 + error});
      const SamplePlace place = curve_place(card, hour);
      record.add(found, {&place, 1}, are_old);
    }
  }
};

TEST_CASE("a packaged service keeps the errors of a model on another disk in its own folder",
          "[agent][follow]") {
  const TemporaryFolder disk;
  const TemporaryFolder state;
  const std::string model = disk / "model.safetensors";
  ::setenv("STATE_DIRECTORY", (state / "live").c_str(), 1);
  for (const int first : {0, 11}) {  // The second service goes on where the first has ended.
    Served service(model);
    service.add(first, first + 11, 0.5);
    service.record.save(Instant());
    CHECK(service.warnings.empty());
  }
  ::setenv("STATE_DIRECTORY", state.path().c_str(), 1);
  const auto of_agent = read_live_error(model, "kw");
  ::unsetenv("STATE_DIRECTORY");
  CHECK(std::filesystem::is_empty(disk.path()));
  REQUIRE(of_agent);
  CHECK(of_agent->count > 18);
}

TEST_CASE("the agent finds the live error of either name of a model", "[agent][follow]") {
  const TemporaryFolder folder;
  const std::string own = folder.path() + "/model.kw.safetensors";
  CHECK_FALSE(read_live_error(own, "kw"));
  Served service(folder.path() + "/model.safetensors");
  service.add(0, 11, 0.5);
  service.record.save(Instant());
  // The last value misses by 1 at 10 steps, and by 3 at 8.
  const LiveError first{0.5, (10 + 3 * 8) / 18.0, 18,
                        *curve_place(service.card, 10).series_ms / 1000};
  CHECK(read_live_error(own, "kw") == first);
  CHECK_FALSE(read_live_error(folder.path() + "/model.other.safetensors", "other"));
  service.add(11, 12, 0.5);
  service.record.save(Instant());
  CHECK(read_live_error(own, "kw") == first);
  service.record.save(Instant() + std::chrono::hours(1));
  // The difference between two figures would reveal the one new reading.
  CHECK(read_live_error(own, "kw")->count == 18);
  service.add(12, 21, 0.5);
  service.record.save(Instant() + std::chrono::hours(2));
  CHECK(read_live_error(own, "kw")->count == 38);
}

TEST_CASE("each true value counts once, and none that a model was trained on", "[agent][follow]") {
  const TemporaryFolder folder;
  const std::string model = folder.path() + "/model.kw.safetensors";
  Served before(model);
  before.add(0, 20, 9, true);
  before.add(20, 30, 9);
  before.record.save(kNever);
  Served after(model);
  after.add(0, 35, 9, true);
  CHECK(after.record.recent().of_all()->count == 30);
  after.card.trained_until_ms = curve_place(after.card, 39).series_ms;
  after.use(after.card);
  after.add(0, 45, 1, true);
  CHECK(after.record.recent().of("", 0)->error == (30 * 9 + 10 * 1) / 40.0);
  after.add(45, 300, 1);
  CHECK(after.record.recent().of_all()->error == 1);
  after.use(curve_card("1h,2h"));
  CHECK_FALSE(after.record.recent().of_all());
  CHECK(after.warnings.empty());
}

TEST_CASE("a damaged or unwritable file of errors costs one warning", "[agent][follow]") {
  const TemporaryFolder folder;
  const std::string model = folder.path() + "/model.kw.safetensors",
                    path = live_error_path(model, "kw");
  Served before(model);
  before.add(0, 9, 1);
  before.record.save(kNever);
  const Bytes whole = *read_file(path);
  REQUIRE(write_file_atomically(path, ByteView(whole).first(whole.size() - 5)));
  Served after(model);
  CHECK(after.warnings.at(0).find("is damaged") != std::string::npos);
  REQUIRE(write_file_atomically(path, ByteView(whole).first(20)));
  CHECK_FALSE(read_live_error(model, "kw"));
  std::filesystem::remove_all(folder_of(path));
  REQUIRE(write_file_atomically(folder_of(path), {}));
  for (int hour = 0; hour < 9; ++hour) {
    after.add(hour, hour + 1, 1);
    after.record.save(kNever);
  }
  REQUIRE(after.warnings.size() == 2);
  CHECK(after.warnings[1].find("will be lost at a restart") != std::string::npos);
}

TEST_CASE("only the target's sensor has the attributes of a curve", "[agent][follow]") {
  PredictionSensors sensors("attic", "kw");
  PredictionFormat format;
  format.intervals = true;
  sensors.set_model(curve_card("1h..24h"), format);
  std::map<std::string, bool> found;
  for (const MqttMessage& message : sensors.configurations(false)) {
    const auto config = nlohmann::json::parse(message.payload);
    found[config.at("name").get<std::string>()] = config.contains("json_attributes_topic");
  }
  CHECK(found == std::map<std::string, bool>{{"kw", true},
                                             {"kw_low", false},
                                             {"kw_high", false},
                                             {"kw_error", false},
                                             {"kw_trivial_error", false}});
}

}  // namespace live_error_test
}  // namespace signet::test

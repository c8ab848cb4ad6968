#include <fstream>
#include <tuple>

#include "core/base/random.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/core/predict/some_models.hpp"
#include "tests/system/broker.hpp"

namespace signet {
namespace system_follow_test {

using namespace test;
using nlohmann::json;

void append(const std::string& path, const std::string& text) {
  std::ofstream(path, std::ios::app) << text;
}

void put_model(const Scene& scene, const TrainedModel& trained) {
  write_text(scene.model(), to_text(file_of(trained)));
}

Process start_predictions(Scene& scene, const Words& options) {
  Words words = program(kAgentProgram);
  words.insert(words.end(), {"predict", scene.model()});
  words.insert(words.end(), options.begin(), options.end());
  return scene.start(words, "predict");
}

void await_words(const Scene& scene, const Process& process, const std::string& words) {
  require_soon(scene, [&] { return process.says(words); });
}

/// Gives the sum of the last `rows` values of a.
TrainedModel sum_model(std::size_t rows) {
  ModelCard card;
  card.model = model({1, 1, rows}, {flatten(), dense(1)}, 1, LossKind::MeanSquaredError);
  card.data.format = "csv";
  card.data.target_columns = {"sum"};
  card.data.input = card.model.input;
  card.data.series.rows = rows;
  card.feature_names = {"a"};
  card.job = "sums";
  card.round = rows;
  Network network = make(card.model);
  std::vector<float> parameters(rows, 1);
  parameters.push_back(0);
  return {std::move(card), std::move(network), std::move(parameters)};
}

std::string row(int minute, const std::string& values) {
  return "2025-03-01T10:0" + std::to_string(minute) + ":00," + values + "\n";
}

/// The lines of JSON that a process prints.
struct Output {
  const Scene& scene;
  const Process& process;
  std::size_t at = 0;

  json next() {
    require_soon(scene, [&] { return process.out().find('\n', at) != std::string::npos; });
    const std::string text = process.out();
    const std::size_t first = std::exchange(at, text.find('\n', at) + 1);
    return json::parse(text.substr(first, at - first));
  }
  void expect_sum(int sum, int minute, int line) {
    const json found = next();
    INFO(scene.story());
    CHECK(found.at("sum") == sum);
    CHECK(found.at("time").get<std::string>() + ",\n" == row(minute, ""));
    CHECK(found.at("line") == line);
  }
};

TEST_CASE("windows of a followed log continue through rotation and new models",
          "[system][follow]") {
  Scene scene;
  const std::string log = scene / "log.csv";
  write_text(log + ".1", "time,a\n" + row(0, "1"));
  write_text(log, row(1, "2"));
  auto service = start_predictions(scene, {"--follow", log, "--json"});
  await_words(scene, service, "there is no model");
  put_model(scene, sum_model(3));
  await_words(scene, service, "waiting for new samples");
  Output output{scene, service};
  append(log, row(2, "4"));
  output.expect_sum(7, 2, 2);

  std::filesystem::rename(log + ".1", log + ".2");
  std::filesystem::rename(log, log + ".1");
  append(log, "time,a\n" + row(3, "8"));
  output.expect_sum(14, 3, 2);

  put_model(scene, sum_model(4));
  await_words(scene, service, "round 4");
  append(log, row(4, "16"));
  output.expect_sum(30, 4, 3);

  put_model(scene, regression_model());
  await_words(scene, service, "it has other columns: 'a', 'b' instead of 'a'");
  write_text(scene.model(), "no model");
  await_words(scene, service, "the previous model stays in use");
  std::filesystem::resize_file(log, 0);
  append(log, row(5, "32"));
  output.expect_sum(60, 5, 1);

  service.signal(SIGTERM);
  require_exit(scene, service, 0);
  CHECK(service.out().size() == output.at);
}

TEST_CASE("bad lines and headers of a followed log are reported with their places",
          "[system][follow]") {
  Scene scene;
  const std::string log = scene / "log.csv";
  put_model(scene, regression_model());
  write_text(log, "a,b\n1,0\nold,0\nb,a\n0,2\n");
  write_text(scene / "agent.toml", "[data]\npath = \"log.csv\"\n");
  auto service = start_predictions(scene, {"--config", scene / "agent.toml", "--json"});
  await_words(scene, service, "waiting for new samples");
  Output output{scene, service};
  append(log, "0,11\n");
  const json first = output.next();
  CHECK(first.at("y") == 110);
  CHECK(first.at("time").is_string());

  write_text(log, "a,b\nx,0\n12,0\n");
  CHECK(output.next().at("y") == 120);
  await_words(scene, service, "log.csv:2: column 1 ('a')");
  append(log, "a,c\n13,0\n");
  await_words(scene, service, "log.csv:4: a second header lacks the columns 'b'");
  append(log, "14,0\nb,a\n0,15\n");
  CHECK(output.next().at("y") == 150);
  append(log, "a,b,c\n16,0,0\n");
  await_words(scene, service, "log.csv:9: a second header changes the columns");
  CHECK_FALSE(service.says("'old'"));
}

TEST_CASE("a new reading completes the last interval of a followed long table",
          "[system][follow]") {
  Scene scene;
  const std::string log = scene / "history.csv";
  TrainedModel trained = sum_model(2);
  trained.card.data.table.interval_ms = 60'000;
  put_model(scene, trained);
  write_text(log, "time,sensor,value\n" + row(0, "a,1") + row(1, "a,2") + row(2, "a,4"));
  auto service = start_predictions(scene, {"--follow", log, "--json"});
  await_words(scene, service, "waiting for new samples");
  append(log, row(3, "a,8"));
  Output{scene, service}.expect_sum(6, 2, 4);
}

TEST_CASE("new photos of a followed folder are predicted", "[system][follow]") {
  Scene scene;
  TrainedModel trained = threshold_model();
  trained.card.model = model({1, 1, 2}, {flatten(), dense(2)}, 2);
  trained.card.data = {};
  trained.card.data.format = "images";
  trained.card.data.classes = 2;
  trained.card.feature_names.clear();
  trained.network = make(trained.card.model);
  put_model(scene, trained);
  const Bytes dark = png_of({2, 1, 1, {8, 9}}), bright = png_of({2, 1, 1, {12, 9}});
  write_folder(scene / "photos", {{"old.png", dark}});
  auto service = start_predictions(scene, {"--follow", scene / "photos", "--json"});
  await_words(scene, service, "waiting for new samples");
  write_text(scene / "photos/torn.png", to_text(dark).substr(0, 30));
  await_words(scene, service, "torn.png");
  write_folder(scene / "photos/day", {{"new.png", bright}});
  const json found = Output{scene, service}.next();
  CHECK(found.at("file") == scene / "photos/day/new.png");
  CHECK(found.at("class") == "high");
  CHECK(found.at("time").is_string());
}

TEST_CASE("predictions reach a broker, also after its restart", "[system][follow]") {
  if (!exists(kBrokerProgram)) SKIP("there is no MQTT broker: install Debian's package mosquitto");
  Scene scene;
  const Broker broker(scene, "signet", "secret");
  const std::string log = scene / "log.csv", topic = "signet/attic/sums/prediction";
  put_model(scene, sum_model(2));
  write_text(log, "time,a\n" + row(0, "1") + row(1, "2"));
  auto service = start_predictions(
      scene, {"--follow", log, "--name", "attic",
              "--mqtt=mqtt://signet:secret@127.0.0.1:" + std::to_string(broker.port())});
  await_words(scene, service, "waiting for new samples");
  CHECK(text_of("/proc/" + std::to_string(service.pid()) + "/cmdline").find("secret") ==
        std::string::npos);
  await_words(scene, service, "no connection to an MQTT broker");

  for (const int minute : {2, 4}) {
    append(log, row(minute, "10"));  // while the broker is away
    await_words(scene, service, "10:0" + std::to_string(minute));
    auto running = broker.start();
    const Subscriber subscriber(broker);
    const auto last_sum = [&] {
      const json found = json::parse(subscriber.at(topic), nullptr, false);
      return found.is_object() ? found.at("sum").get<int>() : 0;
    };
    require_soon(scene, [&] { return last_sum() == (minute == 2 ? 12 : 30); });
    append(log, row(minute + 1, "20"));
    require_soon(scene, [&] {
      return subscriber.at(topic).find("10:0" + std::to_string(minute + 1)) != std::string::npos;
    });
    CHECK(last_sum() == 30);
    CHECK(json::parse(subscriber.at("/sum/config")).at("state_topic") == topic);
    CHECK(subscriber.at("signet/attic/sums/availability") == "online");
    if (minute == 4) {
      service.kill();
      require_soon(scene, [&] { return subscriber.at("/availability") == "offline"; });
    }
    running.kill();
    await_words(scene, service, "the connection to the MQTT broker was lost");
  }
}

TEST_CASE("a service ends at once with wrong options or a wrong first model", "[system][follow]") {
  Scene scene;
  write_text(scene.model(), "no model");
  const std::vector<std::tuple<Words, int, std::string>> cases{
      {{"--mqtt", "mqtt://broker"}, 2, "need --follow"},
      {{"--follow", "a.csv", "b.csv"}, 2, "put a pattern in quotes"},
      {{"--follow", "a.csv", "--mqtt", "me:secret@broker"}, 2, "is not the address of a broker"},
      {{"--config", scene.config(0)}, 3, "data.path: is not set"},
      {{"--follow", "a.csv"}, 3, scene.model()}};
  for (const auto& [options, code, words] : cases) {
    auto service = start_predictions(scene, options);
    require_exit(scene, service, code);
    CHECK(service.says(words));
    CHECK_FALSE(service.says("secret"));
  }
}

TEST_CASE("an anomaly model gets its threshold from the samples that boards hold out",
          "[system][follow]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  Rng rng(5);
  for (const char* name : {"train.csv", "new.csv"}) {
    std::string table = "a,b,c\n";
    for (int i = 0; i < 10'000; ++i) {
      const std::uint64_t common = rng.below(1000);
      for (const char end : {',', ',', '\n'})
        table += std::to_string(common + rng.below(200)) + end;
    }
    write_text(scene / name, table);
  }
  write_text(scene.job(), R"(name = "normal"
data.format = "csv"
data.normalise = "feature"
model.input = [3]
model.loss = "reconstruction"
model.layers = [{ type = "dense", units = 1 }, { type = "dense", units = 3 }]
round.agents = 1
stop.rounds = 50
evaluate.holdout = 0.4
)");
  auto coordinator = scene.start_coordinator({"--data", ""});
  std::vector<Process> agents;
  agents.push_back(scene.start_agent(0, {"--data", scene / "train.csv"}));
  require_finish(scene, coordinator, agents);
  auto predictions = start_predictions(scene, {scene / "new.csv", "--false-alarms", "5%"});
  require_exit(scene, predictions, 0);
  const std::string text = predictions.out();
  int alarms = 0;
  for (auto at = text.find(",1,"); at != std::string::npos; at = text.find(",1,", at + 1)) ++alarms;
  CHECK(alarms > 380);
  CHECK(alarms < 620);
}

}  // namespace system_follow_test
}  // namespace signet

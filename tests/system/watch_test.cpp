#include <sys/stat.h>

#include "core/platform/net/control_client.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/system/asking.hpp"

namespace signet {
namespace system_watch_test {

using namespace test;
using nlohmann::json;

bool is_socket(const std::string& path) {
  struct stat about = {};
  return ::lstat(path.c_str(), &about) == 0 && S_ISSOCK(about.st_mode);
}

JobKnobs watched_job() {
  auto knobs = endless_job();
  knobs.agents = 3;
  return knobs;
}

TEST_CASE("signet status and agents describe a run, a killed agent and a killed coordinator",
          "[system]") {
  auto knobs = watched_job();
  knobs.silence_s = 6;  // The test waits until an agent is lost.
  Scene scene(knobs);
  const std::string socket = scene.state() + ".control";
  auto coordinator = scene.start_coordinator();
  require_soon(scene, [&] { return is_socket(socket); });
  require_soon(scene, [&] { return coordinator.says("agents may join"); });
  CHECK(status(scene).at("state") == "waiting");
  CHECK(status(scene).at("waiting") == "waiting for 3 more agents");

  auto agents = scene.start_agents();
  const auto rounds = await_rounds(scene, coordinator, 0, 20);
  const json now = status(scene);
  INFO(now.dump());
  CHECK(now.at("job") == "blobs");
  CHECK(now.at("state") == "collecting");
  CHECK(now.at("round").get<std::uint64_t>() >= rounds);
  CHECK(now.at("agents_ready") == 3);
  CHECK(now.at("rate").get<double>() > 0);
  CHECK(now.at("train_loss").get<double>() > 0);
  CHECK(now.at("bytes_up").get<double>() > 0);
  for (std::size_t i = 0; i < 3; ++i) {
    const json one = agent(scene, i);
    INFO(one.dump());
    CHECK(one.at("votes").get<int>() > 0);
    CHECK(one.at("samples").get<int>() > 200);
    CHECK(one.at("response_s").get<double>() > 0);
  }

  agents[1].kill();
  // An agent that dies after its vote is lost at once, when the update finds no connection. One
  // that dies before it is lost after the silence. Either counts as live until the silence ends.
  require_soon(scene, [&] { return status(scene).at("agents_live") == 2; });
  const json lost = agent(scene, 1);
  CHECK(lost.at("state") == "lost");
  CHECK(lost.at("remark").get<std::string>().rfind("lost ", 0) == 0);
  CHECK(lost.at("heard_s").get<double>() >= knobs.silence_s);
  CHECK(agent(scene, 0).at("state") == "voting");

  coordinator.kill();
  CHECK(is_socket(socket));
  auto nobody = ask(scene, {"status", "--json", "--state", scene.state()});
  require_exit(scene, nobody, 11);
  const json killed = json::parse(nobody.out());
  CHECK(killed.at("state") == "killed");
  CHECK(killed.at("round").get<std::uint64_t>() >= rounds);
  CHECK(killed.at("agents_known") == 3);
  auto order = ask(scene, {"token", "--state", scene.state()});
  require_exit(scene, order, 6);
  CHECK(words_missing(order.err(), {socket, "was killed"}) == "");
  coordinator = scene.start_coordinator();
  require_soon(scene, [&] { return coordinator.says("the control socket is " + socket); });
  CHECK(status(scene).at("round").get<std::uint64_t>() >= rounds);
  CHECK(agent(scene, 1).at("state") == "lost");
  CHECK(agent(scene, 1).at("heard_s").is_null());

  stop_here(scene, coordinator);
  CHECK_FALSE(exists(socket));
}

TEST_CASE("the status of a run is available when no coordinator is running", "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  auto coordinator = scene.start_coordinator();
  require_soon(scene, [&] { return coordinator.says("agents may join"); });
  coordinator.signal(SIGTERM);
  require_exit(scene, coordinator, 0);
  CHECK_FALSE(exists(scene.model()));
  const auto left = [&](const char* question, int code) {
    auto asked = ask(scene, {question, "--json", "--state", scene.state()});
    require_exit(scene, asked, code);
    return json::parse(asked.out());
  };
  const json stopped = left("status", 10);
  CHECK(stopped.at("state") == "stopped");
  CHECK(stopped.at("round") == 0);
  CHECK(stopped.at("model") == "");
  const json figures = undisturbed(scene);
  const json done = left("status", 9);
  CHECK(done.at("state") == "done");
  CHECK(done.at("ended") == "60 rounds done");
  CHECK(done.at("round") == 60);
  CHECK(done.at("run") == figures.at("run"));
  CHECK(done.at("test_accuracy") == figures.at("test_accuracy"));
  CHECK(done.at("test_loss") == figures.at("test_loss"));
  CHECK(done.at("model") == scene.model());
  CHECK(done.at("bytes_up").is_null());
  const json agent = left("agents", 9).at("agents").at(0);
  CHECK(agent.at("name") == "agent-0");
  CHECK(agent.at("samples") == kTrain);
  CHECK(agent.at("votes").is_null());
}

TEST_CASE("the tables and the JSON of signet agree", "[system]") {
  auto knobs = watched_job();
  knobs.agents = 2;
  Scene scene(knobs);
  auto coordinator =
      scene.start_coordinator({"--progress", "line", "--control", scene / "questions"});
  auto agents = scene.start_agents();
  await_rounds(scene, coordinator, 0, 5);
  CHECK_FALSE(exists(scene.state() + ".control"));
  CHECK(words_missing(answer(scene, {"status", "--control", scene / "questions"}),
                      {"blobs", "collecting", "of 1000000 done", "2 live", "train loss"}) == "");
  CHECK(words_missing(answer(scene, {"agents", "--control", scene / "questions"}),
                      {"AGENT", "REMARK", "agent-0", "agent-1", "voting"}) == "");
  stop_here(scene, coordinator);
}

TEST_CASE("the status of a run is read from a disk that is read-only", "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  SmallDisk disk("size=1m");
  if (!disk.available()) SKIP("mounting a small disk needs a privilege");
  scene.set_state(disk / "run.signet");
  const json figures = undisturbed(scene);
  REQUIRE(disk.make_read_only());
  for (const char* question : {"status", "agents"}) {
    auto asked = ask(scene, {question, "--json", "--state", scene.state()});
    require_exit(scene, asked, 9);
    if (question == std::string("status"))
      CHECK(json::parse(asked.out()).at("run") == figures.at("run"));
  }
}

TEST_CASE("a killed coordinator's socket does not hide the one that runs in its folder",
          "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  auto killed = scene.start_coordinator({"--state", scene / "killed.signet"});
  require_soon(scene, [&] { return killed.says("the control socket is " + (scene / "killed")); });
  killed.kill();
  REQUIRE(is_socket(scene / "killed.signet.control"));
  auto coordinator = scene.start_coordinator();
  require_soon(scene, [&] { return coordinator.says("agents may join"); });
  Words in_folder{"/bin/sh", "-c", "cd \"$0\" && exec \"$@\"", scene / ""};
  for (const auto& word : program(kCliProgram)) in_folder.push_back(word);
  in_folder.emplace_back("status");
  auto asked = scene.start(in_folder, "signet");
  require_exit(scene, asked, 0);
  CHECK(words_missing(asked.out(), {"blobs", "waiting for agents"}) == "");
}

TEST_CASE("a path without a coordinator ends with 6, a folder with none as well", "[system]") {
  Scene scene;
  auto wrong = ask(scene, {"agents", "--control", scene / "nowhere"});
  require_exit(scene, wrong, 6);
  CHECK(words_missing(wrong.err(), {scene / "nowhere", "control socket not found"}) == "");
  auto file = ask(scene, {"status", "--control", scene.job()});
  require_exit(scene, file, 6);
  CHECK(words_missing(file.err(), {scene.job(), "is not a socket"}) == "");
}

TEST_CASE("a flood of questions, good and bad, neither stops nor changes a run", "[system]") {
  auto knobs = watched_job();
  knobs.rounds = 300;
  Scene scene(knobs);
  auto coordinator = scene.start_coordinator();
  require_soon(scene, [&] { return coordinator.says("agents may join"); });
  auto client = ControlClient::open(scene.state() + ".control");
  REQUIRE(client);
  auto agents = scene.start_agents();
  std::size_t answered = 0;
  const Words questions{"", "{", R"({"version": 9})", R"({"version": 1, "ask": "agents"})"};
  while (coordinator.running()) {
    const auto& question = questions[answered % questions.size()];
    if (!(*client)->ask(view_bytes(question), std::chrono::seconds(10))) break;  // It has ended.
    ++answered;
  }
  const auto figures = require_finish(scene, coordinator, agents);
  CHECK(answered > 300);
  check_as_undisturbed(knobs, figures);
}

TEST_CASE("an invalid control path causes a warning, and the run continues", "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  const std::string path = scene / std::string(150, 'x');
  auto coordinator = scene.start_coordinator({"--control", path});
  auto agents = scene.start_agents();
  require_finish(scene, coordinator, agents);
  CHECK(words_missing(coordinator.err(), {"the control socket is not available", path,
                                          "at most 107 bytes", "--control"}) == "");
}

}  // namespace system_watch_test
}  // namespace signet

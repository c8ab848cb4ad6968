// Real processes under a service manager that listens as systemd does.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <thread>

#include <sys/stat.h>

#include "tests/core/platform/service_manager.hpp"
#include "tests/system/scene.hpp"

namespace signet {
namespace system_service_test {

using namespace test;

/// Everything that was heard so far. It reads all the time, because a daemon blocks once ten of its
/// messages are unread.
class Listener {
 public:
  bool heard(const std::string& beginning) {
    const std::lock_guard lock(mutex_);
    read();
    return std::any_of(all_.begin(), all_.end(),
                       [&](const std::string& state) { return state.starts_with(beginning); });
  }
  void forget() {
    const std::lock_guard lock(mutex_);
    all_.clear();
  }

 private:
  void read() {
    for (auto& state : manager_.heard()) all_.push_back(std::move(state));
  }

  Manager manager_{"60000000"};
  std::mutex mutex_;
  Words all_;
  std::jthread reader_{[this](const std::stop_token& stop) {
    for (; !stop.stop_requested(); nap(20)) {
      const std::lock_guard lock(mutex_);
      read();
    }
  }};
};

std::string agent_file(const Scene& scene, const std::string& level) {
  return "coordinator = \"" + scene.address() + "\"\n[log]\nlevel = \"" + level + "\"\n";
}

TEST_CASE("the daemons of a scene run as an ordinary user, with keys", "[system][keys]") {
  if (programs_run_as_root()) SKIP("programs cannot run as another user here");
  Scene scene;
  auto coordinator = scene.start_coordinator();
  auto agent = scene.start_agent(0);
  require_soon(scene, [&] { return coordinator.says("agent agent-0 joined"); });
  CHECK(coordinator.says("encrypted; the fleet in"));
  for (const Process* process : {&coordinator, &agent}) {
    const std::string about = text_of("/proc/" + std::to_string(process->pid()) + "/status");
    CHECK(about.find("Uid:\t0\t") == std::string::npos);
    CHECK(about.find("CapEff:\t0000000000000000\n") != std::string::npos);
  }
}

TEST_CASE("an agent reports its status to the service manager, and reloads its log level",
          "[system]") {
  Listener manager;
  Scene scene;
  scene.configure(0, agent_file(scene, "info"));
  auto agent = scene.start_agent(0);
  require_soon(scene, [&] { return manager.heard("READY=1"); });
  require_soon(scene, [&] { return manager.heard("STATUS=looking for the coordinator"); });
  require_soon(scene, [&] { return manager.heard("WATCHDOG=1"); });

  manager.forget();
  scene.configure(0, agent_file(scene, "debug") + "[data]\npath = \"elsewhere\"\n");
  agent.signal(SIGHUP);
  require_soon(scene, [&] { return manager.heard("RELOADING=1\nMONOTONIC_USEC="); });
  require_soon(scene, [&] { return manager.heard("READY=1"); });
  CHECK(agent.says("the configuration was reloaded: log level debug"));
  CHECK_FALSE(agent.says("data.path: changed"));  // --data goes before the file

  scene.configure(0, "nmae = 1\n");
  agent.signal(SIGHUP);
  require_soon(scene, [&] { return agent.says("the configuration was not reloaded"); });
  CHECK(agent.says("did you mean name?"));

  agent.signal(SIGTERM);
  require_exit(scene, agent, 0);
  CHECK(manager.heard("STOPPING=1"));
}

TEST_CASE(
    "a coordinator reports to the service manager why it waits, and names keys that need a restart",
    "[system]") {
  Listener manager;
  Scene scene;
  const std::string file = scene / "coordinator.toml";
  write_text(file, "");
  auto coordinator = scene.start_coordinator({"--config", file});
  require_soon(scene, [&] { return manager.heard("READY=1"); });
  require_soon(scene, [&] { return manager.heard("STATUS=waiting for agents: 0 of 4"); });
  require_soon(scene, [&] { return manager.heard("WATCHDOG=1"); });

  write_text(file, "keep_runs = 3\n");
  coordinator.signal(SIGHUP);
  require_soon(scene, [&] { return manager.heard("RELOADING=1"); });
  require_soon(scene, [&] { return coordinator.says("keep_runs: changed; restart to apply"); });
  coordinator.signal(SIGTERM);
  require_exit(scene, coordinator, 0);
  CHECK(manager.heard("STOPPING=1"));
}

/// A file whose reader waits until somebody writes to it.
class SlowFile {
 public:
  explicit SlowFile(std::string path) : path_(std::move(path)), content_(*read_file(path_)) {
    std::filesystem::remove(path_);
    REQUIRE(::mkfifo(path_.c_str(), 0600) == 0);
  }
  void give() const {
    std::ofstream file(path_, std::ios::binary);
    file.write(reinterpret_cast<const char*>(content_.data()),
               static_cast<std::streamsize>(content_.size()));
  }

 private:
  std::string path_;
  Bytes content_;
};

TEST_CASE("a coordinator that loads data requests more time, and is ready when it listens",
          "[system]") {
  Listener manager;
  Scene scene;
  const TemporaryFolder runtime;
  ::setenv("RUNTIME_DIRECTORY", runtime.path().c_str(), 1);
  auto failed = scene.start_coordinator({"--data", scene / "nowhere"});
  require_exit(scene, failed, 4);
  manager.heard("");
  manager.forget();
  const SlowFile labels(scene.data() + "/t10k-labels-idx1-ubyte");
  auto coordinator = scene.start_coordinator();  // after a failure, and a wait of a second
  ::unsetenv("RUNTIME_DIRECTORY");
  require_soon(scene, [&] { return manager.heard("STATUS=waiting 1 s"); });
  require_soon(scene, [&] { return manager.heard("EXTEND_TIMEOUT_USEC="); });
  nap(1500);  // It has waited, and reads the labels.
  CHECK_FALSE(manager.heard("READY=1"));
  CHECK_FALSE(coordinator.says("agents may join"));
  labels.give();
  require_soon(scene, [&] { return manager.heard("READY=1"); });
  CHECK(coordinator.says("agents may join"));
  coordinator.signal(SIGTERM);
  require_exit(scene, coordinator, 0);
}

TEST_CASE("a service that fails again and again waits before each start", "[system]") {
  const TemporaryFolder runtime;
  ::setenv("RUNTIME_DIRECTORY", runtime.path().c_str(), 1);
  Scene scene;
  for (const char* words : {"", "waiting 1 s: the last start ended within a minute"}) {
    auto agent = scene.start_agent(0, {"--data", scene / "nowhere"});
    require_exit(scene, agent, 4);
    CHECK(agent.says(words));
  }
  ::unsetenv("RUNTIME_DIRECTORY");
}

TEST_CASE("a service that is stopped while it computes a gradient starts at once the next time",
          "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  knobs.hidden = 2048;
  knobs.depth = 3;
  knobs.batch = 8192;  // a gradient of seconds at least
  Listener manager;
  Scene scene(knobs);
  auto coordinator = scene.start_coordinator();
  const TemporaryFolder runtime;
  ::setenv("RUNTIME_DIRECTORY", runtime.path().c_str(), 1);
  auto agent = scene.start_agent(0);
  ::unsetenv("RUNTIME_DIRECTORY");
  require_soon(scene, [&] { return coordinator.says("joined with"); });
  CHECK(exists(runtime / "short-runs"));
  nap(1000);
  agent.signal(SIGTERM);
  require_exit(scene, agent, 0);
  CHECK_FALSE(exists(runtime / "short-runs"));
  CHECK(manager.heard("STOPPING=1"));
}

TEST_CASE("a run that ends within a minute is no failed start", "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  Scene scene(knobs);
  const TemporaryFolder coordinators, agents;
  ::setenv("RUNTIME_DIRECTORY", coordinators.path().c_str(), 1);
  auto coordinator = scene.start_coordinator();
  ::setenv("RUNTIME_DIRECTORY", agents.path().c_str(), 1);
  auto agent = scene.start_agent(0);
  ::unsetenv("RUNTIME_DIRECTORY");
  require_soon(scene, [&] { return coordinator.says("joined with"); });
  CHECK((exists(coordinators / "short-runs") && exists(agents / "short-runs")));
  require_exit(scene, coordinator, 0);
  require_exit(scene, agent, 0);
  CHECK_FALSE(exists(coordinators / "short-runs"));
  CHECK_FALSE(exists(agents / "short-runs"));
}

TEST_CASE("a program that is no service stops in order when its terminal is closed", "[system]") {
  auto knobs = endless_job();
  knobs.agents = 1;
  Scene scene(knobs);
  auto coordinator = scene.start_coordinator();
  auto agent = scene.start_agent(0);
  const auto rounds = await_rounds(scene, coordinator, 0, 5);
  coordinator.signal(SIGHUP);
  require_exit(scene, coordinator, 0);
  CHECK(scene.figures().at("rounds").get<std::uint64_t>() >= rounds);
  CHECK(scene.figures().at("model") == scene.model());
  CHECK(exists(scene.model()));
  agent.signal(SIGHUP);
  require_exit(scene, agent, 0);
}

}  // namespace system_service_test
}  // namespace signet

#include "core/platform/files/disk_use.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/system/asking.hpp"

namespace signet {
namespace system_disk_test {

using namespace test;

TEST_CASE("a coordinator with a full disk exits with code 5, and continues after space was freed",
          "[system]") {
  const auto knobs = endless_job();
  Scene scene(knobs);
  const SmallDisk disk("size=1m");
  if (!disk.available()) SKIP("mounting a small disk needs a privilege");
  scene.set_state(disk / "run.signet");
  auto coordinator = scene.start_coordinator();
  auto agents = scene.start_agents();
  const auto round = await_rounds(scene, coordinator, 0, 20);
  CHECK(coordinator.says("this run may need"));

  // Something else takes all the room that is left, to the last byte.
  const std::string hog = disk / "hog";
  const int fd = ::open(hog.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  REQUIRE(fd >= 0);
  const std::string block(1000, 'x');
  for (std::size_t size = block.size(); size > 0;)
    if (::write(fd, block.data(), size) <= 0) size /= 2;
  ::close(fd);
  require_exit(scene, coordinator, 5);
  INFO(scene.story());
  CHECK(words_missing(coordinator.err(),
                      {"cannot save the run", scene.state(), "; free some disk space"}) == "");

  REQUIRE(::unlink(hog.c_str()) == 0);
  coordinator = scene.start_coordinator();
  await_rounds(scene, coordinator, round, 50);
  const auto ending = finish_soon(scene, coordinator, agents);
  CHECK(coordinator.says("resuming run"));
  check_as_undisturbed(knobs, ending.stopped);
}

TEST_CASE("a short run with rare snapshots gives no warning about disk space", "[system]") {
  JobKnobs knobs;
  knobs.agents = 1;
  knobs.rounds = 5;
  knobs.snapshot_every = 1'000'000'000;
  Scene scene(knobs);
  auto coordinator = scene.start_coordinator();
  const auto agents = scene.start_agents();
  require_exit(scene, coordinator, 0);
  CHECK_FALSE(coordinator.says("this run may need"));
}

TEST_CASE("the limit of disk writes holds up the rounds of an ordinary user with keys",
          "[system][keys]") {
  auto knobs = endless_job();
  knobs.agents = 1;
  knobs.hidden = 1024;
  knobs.batch = 4;
  knobs.snapshot_every = 1;  // 280 kB
  knobs.rounds = 400;
  Scene scene(knobs);
  const TemporaryFolder disk("/var/tmp");
  if (!DiskWrites::are_counted() || disk.is_in_memory()) SKIP("writes are not counted here");
  scene.set_state(disk / "run.signet");
  write_text(scene / "coordinator.toml", "writes_gb_per_day = 0.1\n");
  auto coordinator = scene.start_coordinator({"--config", scene / "coordinator.toml"});
  auto agents = scene.start_agents();
  require_soon(scene,
               [&] { return coordinator.says("writes_gb_per_day") || !coordinator.running(); });
  INFO(scene.story());
  REQUIRE(coordinator.says("rounds are delayed"));
  // A fifth of the limit is written at once: 20 MB.
  const auto held = status(scene);
  CHECK(held.at("waiting").get<std::string>().find("writes_gb_per_day") != std::string::npos);
  CHECK(held.at("round") > 10);
  CHECK(held.at("round") < knobs.rounds);
  stop_here(scene, coordinator);
}

}  // namespace system_disk_test
}  // namespace signet

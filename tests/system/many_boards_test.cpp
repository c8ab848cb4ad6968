// Tokens for many boards, and token files on the boot partition, with real processes.
#include <set>
#include <thread>

#include "core/config/text.hpp"
#include "core/identity/join_key.hpp"
#include "core/identity/token.hpp"
#include "core/platform/net/enrolment_client.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/enrolment.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/system/keys_scene.hpp"

namespace signet::system_many_boards_test {

using namespace test;

/// `signet-agent join` without a name: all boards have this machine's host name.
Process join_unnamed(KeysScene& scene, std::size_t index, const Words& source) {
  Words command = program(kAgentProgram);
  command.insert(command.end(), {"join", "--config", scene.config(index), "--no-start"});
  command.insert(command.end(), source.begin(), source.end());
  return scene.start(command, "join-" + Scene::name_of(index));
}

/// A boot partition with `token`, which the ordinary user may change. Returns the token's file.
std::string flash_card(KeysScene& scene, const std::string& token) {
  auto writing = scene.start(
      {"/bin/sh", "-c", "mkdir -p boot && echo \"$0\" >boot/signet-token.txt", token}, "flash");
  require_exit(scene, writing, 0);
  return scene / "boot/signet-token.txt";
}

Process boot_card(KeysScene& scene, int code, const std::string& timeout_s = "60") {
  auto joining = join_unnamed(
      scene, 0,
      {"--boot-folder", scene / "none", "--boot-folder", scene / "boot", "--timeout-s", timeout_s});
  require_exit(scene, joining, code);
  return joining;
}

/// Asks to enrol a new key over the agents' port. Returns the refusal, or "" if it is enrolled.
std::string ask_to_join(const JoinToken& token) {
  const JoinKey key = join_key_of(hash_secret(token.secret));
  KeyPair keys;
  keys.public_key = key.public_key;
  keys.secret_key = key.secret_key;
  const EnrolRequest request{kEnrolmentProtocol, token.secret, "",
                             "raspberrypi",      "",           make_key_pair().public_key};
  const auto frame = request_enrolment({token.addresses.front(), token.server_key}, keys,
                                       encode(request), 2 * kLong);
  if (!frame) return frame.error().message;
  const auto answer = decode_enrol_answer(*frame);
  return answer ? answer->text : answer.error().message;
}

/// Each board is a thread with a connection of its own.
std::vector<std::string> enrol_at_once(const std::string& text, std::size_t boards) {
  const auto token = parse_token(text);
  REQUIRE(token);
  std::vector<std::string> answers(boards);
  std::vector<std::thread> threads;
  threads.reserve(boards);
  for (std::string& answer : answers)
    threads.emplace_back([&answer, &token] { answer = ask_to_join(*token); });
  for (std::thread& thread : threads) thread.join();
  return answers;
}

TEST_CASE("500 boards join at once with one token, and no round misses a vote", "[system][keys]") {
  constexpr std::size_t kBoards = SIGNET_EMULATED || kSanitized ? 20 : 500;
  if (raise_descriptor_limit() < 16 * kBoards)
    SKIP("the limit of open files is too low for 500 boards");
  JobKnobs knobs = endless_job();
  knobs.agents = 2;
  knobs.hidden = 0;
  KeysScene scene(knobs);
  auto coordinator = scene.start_and_wait();
  scene.enrol_all();
  auto agents = scene.start_all_joined();
  await_rounds(scene, coordinator, 0, 5);
  const std::string token = scene.token({"--uses", std::to_string(kBoards), "--expires", "7d"});
  const auto answers = enrol_at_once(token, kBoards + 3);
  const std::set texts(answers.begin(), answers.end());
  INFO(config::join(std::vector(texts.begin(), texts.end())));
  CHECK(std::ranges::count(answers, "") == kBoards);
  CHECK(std::ranges::count_if(answers, [](const std::string& text) {
          return text.starts_with("token 3 is used up");
        }) == 3);
  const auto listed = nlohmann::json::parse(scene.ordered({"agents", "--json"}));
  std::set<std::string> names;
  for (const auto& one : listed.at("agents")) names.insert(one.at("name").get<std::string>());
  CHECK(names.size() == kBoards + 2);
  const auto figures = stop_here(scene, coordinator);
  CHECK((*open_fleet_file(scene.fleet()))->load()->keys.size() == kBoards + 2);
  check_as_undisturbed(knobs, figures);
}

TEST_CASE("a token for many boards keeps its count over a restart, until it is withdrawn",
          "[system][keys]") {
  KeysScene scene(two_boards());
  auto coordinator = scene.start_and_wait();
  const std::string token = scene.token({"--uses", "5", "--expires", "7d"});
  auto joining = join_unnamed(scene, 0, {token});
  require_exit(scene, joining, 0);
  coordinator.kill();
  coordinator = scene.start_and_wait();
  // As if the answer had been lost.
  std::filesystem::remove(scene.config(0));
  for (const std::size_t index : {0U, 1U}) {
    joining = join_unnamed(scene, index, {token});
    require_exit(scene, joining, 0);
  }
  CHECK(joining.says("-2; its key is in"));
  CHECK(coordinator.says("is enrolled with token 1 (2 of 5)"));
  CHECK(scene.ordered({"token", "--list"}) == "1  used by 2 of 5 boards  expires in 7 days\n");
  scene.ordered({"token", "--revoke", "1"});
  joining = join_unnamed(scene, 2, {token});
  require_exit(scene, joining, 7);
  CHECK(joining.says("withdrawn"));
}

TEST_CASE("an expired token is refused with the reason, and stays on the card", "[system][keys]") {
  KeysScene scene(two_boards());
  auto coordinator = scene.start_and_wait();
  const std::string file = flash_card(scene, scene.token({"--expires", "1s"}));
  require_soon(scene, [&] { return scene.ordered({"token", "--list"}) == "1  expired\n"; });
  CHECK(words_missing(boot_card(scene, 7).err(), {"token 1 has expired", "signet token"}) == "");
  CHECK(exists(file));
  CHECK_FALSE(exists(scene.config(0)));
}

TEST_CASE("a card joins once, however often it is interrupted, and loses its token",
          "[system][keys]") {
  KeysScene scene(two_boards());
  auto coordinator = scene.start_and_wait();
  const std::string token = scene.token({"--uses", "5"});
  CHECK(boot_card(scene, 2).says("there is no signet-token.txt in"));
  const std::string file = flash_card(scene, token.substr(0, 50));
  CHECK(boot_card(scene, 2).says(file + ": the join token is damaged"));
  flash_card(scene, token);
  coordinator.signal(SIGSTOP);
  CHECK(boot_card(scene, 6, "0.5").says("no answer"));
  coordinator.signal(SIGCONT);
  std::filesystem::create_hard_link(file, scene / "blocks");
  boot_card(scene, 0);
  CHECK_FALSE(exists(file));
  CHECK(text_of(scene / "blocks") == std::string(token.size() + 1, '\0'));
  const std::string config = text_of(scene.config(0)), key = text_of(scene.key(0));
  CHECK(config.find("path = \"/var/lib/signet-agent/data\"") != std::string::npos);
  // The power failed before the file was overwritten, or before it was deleted.
  for (const std::string& left : {token, std::string()}) {
    flash_card(scene, left);
    CHECK(boot_card(scene, 0).says("has joined already"));
    CHECK_FALSE(exists(file));
  }
  CHECK(scene.ordered({"token", "--list"}) == "1  used by 1 of 5 boards\n");

  KeysScene other(two_boards());
  auto stranger = other.start_and_wait();
  flash_card(scene, other.token());
  CHECK(boot_card(scene, 3).says("has joined a fleet already"));
  CHECK(exists(file));
  CHECK((text_of(scene.config(0)) == config && text_of(scene.key(0)) == key));
}

TEST_CASE("a card says that it waits for its coordinator, and joins when that answers",
          "[system][keys]") {
  KeysScene scene(two_boards());
  auto coordinator = scene.start_and_wait();
  const std::string file = flash_card(scene, scene.token());
  coordinator.signal(SIGSTOP);
  auto joining = join_unnamed(scene, 0, {"--boot-folder", scene / "boot"});
  require_soon(scene, [&] { return joining.says("no answer yet; still trying"); });
  CHECK(exists(file));
  coordinator.signal(SIGCONT);
  require_exit(scene, joining, 0);
  CHECK_FALSE(exists(file));
}

TEST_CASE("a token file that cannot be deleted is reported", "[system][keys]") {
  KeysScene scene(two_boards());
  auto coordinator = scene.start_and_wait();
  const std::string file = flash_card(scene, scene.token());
  std::filesystem::permissions(file, std::filesystem::perms::owner_read);
  CHECK(boot_card(scene, 3).says("the board has joined, but the token is still in " + file));
}

}  // namespace signet::system_many_boards_test

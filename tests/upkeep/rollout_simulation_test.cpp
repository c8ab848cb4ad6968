// A roll-out with the real state machines of both sides, a model of the installer, and seeded
// faults.
#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <string>

#include "agent/upkeep/upgrade_client.hpp"
#include "coordinator/control/upkeep_protocol.hpp"
#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace {

using namespace std::chrono_literals;

constexpr const char *kOldVersion = "0.14.1", *kNewVersion = "0.15.1";
constexpr UpgradeFiles kPackageFiles{{{1, 1500}, {2, 900}, {3, 300'000}}};

struct RolloutBoard {
  std::string architecture, version = kOldVersion;
  SavedUpgrade saved = {};
  InstallerState installer = {};
  std::optional<UpgradeClient> client = {};  ///< none: it is off
  bool is_connected = false, has_heard = false;
  std::deque<UpkeepMessage> inbox = {};
  std::optional<UpgradeReport> told = {};
  Instant repeat_at{}, trial_end{};
  std::uint64_t asked = 0, stored_bytes = 0;
  std::multiset<std::uint64_t> tried = {};
};

class RolloutWorld {
 public:
  explicit RolloutWorld(std::uint64_t seed) : rng_(seed) {
    for (int i = 0; i < 6; ++i) {
      names_.push_back("board-" + std::to_string(i));
      boot(boards[names_.back()] = {i < 4 ? "arm64" : "armhf"});
    }
  }

  void order() {
    const UpgradePackage package{kNewVersion, "KEY", kPackageFiles};
    rollout->order(now_, {{"arm64", package}, {"armhf", package}}, names_, 1'800'000'000);
    save();
  }

  void run(Duration time, Duration step = 5s) {
    for (const Instant end = now_ + time; now_ < end; now_ += step) {
      if (happens(0.002)) rollout ? stop_coordinator() : start_coordinator();
      if (happens(0.003)) has_run = !has_run;
      if (rollout) rollout->set_run(has_run);
      for (auto& [name, board] : boards) turn(name, board);
      if (!rollout) continue;
      for (auto& [name, offer] : rollout->take_offers(now_))
        send(boards.at(name), std::move(offer));
      save();
    }
  }

  void stop_coordinator() {
    rollout.reset();
    for (auto& [name, board] : boards) disconnect(name, board);
  }
  void start_coordinator() {
    const auto saved = read_upkeep_text(file_);
    REQUIRE(saved);
    if (!rollout) rollout.emplace(saved->rollout, now_);
  }
  void switch_off(const std::string& name) {
    RolloutBoard& board = boards.at(name);
    disconnect(name, board);
    board.client.reset();
    if (board.installer.is_running) end_installer(board, false);
  }

  std::size_t count(const std::string& version) const {
    return static_cast<std::size_t>(std::ranges::count_if(boards, [&](const auto& one) {
      return one.second.version == version && !one.second.installer.is_busy();
    }));
  }
  std::size_t boards_tried() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(boards, [](const auto& one) { return !one.second.tried.empty(); }));
  }

  std::map<std::string, RolloutBoard> boards;
  std::optional<Rollout> rollout{std::in_place, RolloutRecord(), Instant()};
  std::set<std::string> kept_off;
  bool has_faults = false, has_run = false, new_agent_connects = true, is_away_in_trials = false;

 private:
  bool happens(double chance) { return has_faults && double{rng_.uniform()} < chance; }
  void save() {
    if (rollout->take_change()) file_ = upkeep_text({rollout->record()});
  }

  static void boot(RolloutBoard& board) {
    board.client.emplace(UpgradeReport{board.version, board.architecture, "KEY"}, board.saved,
                         board.installer);
  }
  void disconnect(const std::string& name, RolloutBoard& board) {
    board.inbox.clear();
    if (std::exchange(board.is_connected, false) && rollout) rollout->disconnect(name);
  }
  void send(RolloutBoard& board, UpkeepMessage message) {
    if (board.is_connected && !happens(0.05)) board.inbox.push_back(std::move(message));
  }

  static void end_installer(RolloutBoard& board, bool has_succeeded) {
    if (!has_succeeded) board.version = kOldVersion;
    board.installer = {false, false, false, board.asked,
                       has_succeeded ? "finished" : board.installer.step};
  }

  void install(const std::string& name, RolloutBoard& board) {
    InstallerState& installer = board.installer;
    if (installer.is_asked) {
      installer = {false, true, true, board.asked, "installation"};
      board.tried.insert(board.asked);
      REQUIRE(board.tried.count(board.asked) == 1);
      return;
    }
    if (!installer.is_running) return;
    if (board.has_heard && installer.step == "contact") return end_installer(board, true);
    if (installer.step == "installation") {
      board.version = kNewVersion;
      board.has_heard = false;
      board.trial_end = now_ + 15min;
      installer.step = "contact";
      if (is_away_in_trials) stop_coordinator();
    } else if (now_ >= board.trial_end) {
      end_installer(board, false);
      if (is_away_in_trials) start_coordinator();
    } else {
      return;
    }
    disconnect(name, board);
    boot(board);
  }

  static void perform(RolloutBoard& board) {
    using Client = UpgradeClient;
    for (auto all = board.client->take_actions(); !all.empty(); all = board.client->take_actions())
      for (const Client::Action& action : all) {
        if (const auto* save = std::get_if<Client::Save>(&action)) board.saved = save->saved;
        if (const auto* append = std::get_if<Client::Append>(&action)) {
          REQUIRE(append->piece.offset == board.saved.sizes.at(append->file));
          board.saved.sizes.at(append->file) += append->piece.data.size();
          board.stored_bytes += append->piece.data.size();
        }
        if (std::holds_alternative<Client::Verify>(action)) board.client->verified({});
        if (const auto* ask = std::get_if<Client::AskInstaller>(&action)) {
          REQUIRE(board.stored_bytes == total_bytes(kPackageFiles));
          board.installer.is_asked = true;
          board.asked = ask->attempt;
        }
        if (std::holds_alternative<Client::ConfirmContact>(action)) board.has_heard = true;
      }
  }

  void speak(const std::string& name, RolloutBoard& board) {
    UpgradeReport news = board.client->report();
    news.fetched = 0;
    if (board.told != news || now_ >= board.repeat_at) {
      board.told = news;
      board.repeat_at = now_ + (news.awaits_contact ? Duration(30s) : Duration(24h));
      if (!happens(0.05)) rollout->take_report(now_, name, board.client->report());
    }
    const auto request = board.client->next_request(now_);
    if (!request || happens(0.05) || !rollout->take_request(now_, name, *request)) return;
    REQUIRE(!has_run);
    const std::uint64_t rest = kPackageFiles.at(request->digest - 1).bytes - request->offset;
    send(board, UpgradePiece{request->digest, request->offset,
                             Bytes(std::min<std::size_t>(request->bytes_max,
                                                         static_cast<std::size_t>(rest)))});
  }

  void turn(const std::string& name, RolloutBoard& board) {
    if (happens(0.002) || kept_off.contains(name)) return switch_off(name);
    if (!board.client && has_faults && !happens(0.02)) return;
    if (!board.client) boot(board);
    install(name, board);
    if (happens(0.01)) disconnect(name, board);
    if (!board.is_connected && rollout && (new_agent_connects || board.version == kOldVersion)) {
      board.is_connected = true;
      board.told.reset();
      board.client->connected();
      rollout->connect(name);
    }
    for (UpkeepMessage& message : std::exchange(board.inbox, {})) {
      if (auto* piece = std::get_if<UpgradePiece>(&message))
        board.client->take(now_, std::move(*piece));
      if (auto* offer = std::get_if<UpgradeOffer>(&message)) {
        board.client->take(std::move(*offer));
        board.told.reset();
      }
      perform(board);
    }
    if (board.client->has_work()) board.client->look(now_, board.installer, !has_run);
    perform(board);
    if (board.is_connected) speak(name, board);
  }

  Rng rng_;
  Instant now_{};
  std::vector<std::string> names_;
  std::string file_ = upkeep_text({});
};

}  // namespace

TEST_CASE("a roll-out ends well despite lost messages, restarts, runs and boards that rest",
          "[upkeep]") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    INFO("seed " << seed);
    RolloutWorld world(seed);
    world.run(10s);
    world.kept_off = {"board-" + std::to_string(seed % 6)};
    world.order();
    world.has_faults = true;
    world.run(2h);
    world.has_faults = world.has_run = false;
    world.start_coordinator();
    world.run(3h);
    // A power cut during an installation is a failure, which the owner answers by a new order.
    if (problem_of_rollout(*world.rollout)) world.order();
    world.run(1h);
    CHECK(world.count(kNewVersion) == 5);
    world.run(21 * 24h, 3h);
    world.kept_off.clear();
    world.run(1h);
    CHECK(world.count(kNewVersion) == 6);
    CHECK(!problem_of_rollout(*world.rollout));
    for (const auto& [name, board] : world.boards) {
      CHECK(board.stored_bytes == total_bytes(kPackageFiles));
      CHECK(board.saved.offer.attempt == 0);
      CHECK(world.rollout->standing_of(name) == UpgradeStanding::Done);
    }
  }
}

TEST_CASE("a package whose agent never connects costs one board of each architecture a trial",
          "[upkeep]") {
  RolloutWorld world(1);
  world.new_agent_connects = false;
  world.run(10s);
  world.order();
  world.run(3h);
  world.stop_coordinator();
  world.start_coordinator();
  world.run(24h, 1min);
  CHECK(world.count(kOldVersion) == 6);
  CHECK(world.boards_tried() == 2);
  for (const auto& [name, board] : world.boards) CHECK(board.tried.size() <= 1);
  const auto problem = problem_of_rollout(*world.rollout);
  REQUIRE(problem);
  CHECK(problem->text.contains("rolled back: the new agent did not reach the coordinator"));

  world.new_agent_connects = true;
  world.order();
  world.run(1h);
  CHECK(world.count(kNewVersion) == 6);
  for (const auto& [name, board] : world.boards)
    CHECK(board.stored_bytes == total_bytes(kPackageFiles));
}

TEST_CASE("a coordinator that is away during each trial repeats the offer three times",
          "[upkeep]") {
  RolloutWorld world(1);
  world.run(10s);
  world.kept_off = {"board-1", "board-2", "board-3", "board-4", "board-5"};
  world.is_away_in_trials = true;
  world.order();
  world.run(6h);
  CHECK(world.boards.at("board-0").tried.size() == 4);
  CHECK(world.rollout->standing_of("board-0") == UpgradeStanding::Failed);
}

TEST_CASE("nothing is fetched during a run", "[upkeep]") {
  RolloutWorld world(1);
  world.run(10s);
  world.has_run = true;
  world.order();
  world.run(1h);
  for (const auto& [name, board] : world.boards) {
    CHECK(board.stored_bytes == 0);
    CHECK(world.rollout->standing_of(name) == UpgradeStanding::AfterRun);
  }
}

}  // namespace signet::test

#include "coordinator/daemon/upkeep_server.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>
#include <system_error>
#include <tuple>
#include <utility>

#include "coordinator/control/orders.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/base/version.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr const char *kUpkeepFile = "/signet.upkeep", *kPackagesFolder = "/signet.packages";

}  // namespace

Status UpkeepServer::keep_in(const std::string& folder, Instant now) {
  folder_ = std::filesystem::absolute(folder).lexically_normal();
  const std::string path = folder_ + kUpkeepFile;
  remove_unfinished_writes(path);
  const auto bytes = read_file(path);
  if (!bytes) return bytes.error().kind == ErrorKind::Missing ? Status() : bytes.error();
  auto saved = read_upkeep_text(to_text(*bytes));
  if (saved) {
    rollout_ = Rollout(std::move(saved->rollout), now);
    settings_ = SettingDesk(std::move(saved->settings));
    return {};
  }
  if (saved.error().kind != ErrorKind::Corrupt) return with_place({path}, saved.error());
  const auto kept = keep_under_date(path);
  if (!kept) return kept.error();
  log_warning(
      "{} is damaged, and was renamed to {}. The boards report their versions and settings again; "
      "repeat an unfinished `signet upgrade` or `signet set`",
      path, *kept);
  return {};
}

Status UpkeepServer::save(Instant now, bool at_once) {
  // The file grows with the fleet, so that it is written less often for a large one.
  const Duration wait = std::chrono::milliseconds(1000 + 10 * rollout_.record().boards.size());
  for (const bool has_changed : {rollout_.take_change(), settings_.take_change()})
    is_unsaved_ = is_unsaved_ || has_changed;
  if (folder_.empty() || !is_unsaved_ || (!at_once && now < saved_at_ + wait)) return {};
  saved_at_ = now;
  const Status saved = write_file_atomically(
      folder_ + kUpkeepFile, view_bytes(upkeep_text({rollout_.record(), settings_.boards()})));
  is_unsaved_ = !saved;
  if (!std::exchange(has_failed_, !saved) && !saved)
    log_warning("the boards' versions and settings were not saved: {}", saved.error().message);
  return saved;
}

// --- boards ---------------------------------------------------------------------------------

void UpkeepServer::hear(const PeerId& peer, const std::string& board) {
  if (board.empty() || std::exchange(peers_[board], peer) == peer) return;
  rollout_.connect(board);
  settings_.connect(board);
  if (known_.insert(board).second && known_.size() >= sweep_at_) forget_invented_boards(board);
}

/// Without keys, anybody can invent names.
void UpkeepServer::forget_invented_boards(const std::string& newest) {
  for (const std::string& name : std::set(known_))
    if (name != newest && !models_.knows(name)) forget(name);
  sweep_at_ = 2 * known_.size() + Deployments::kKeylessBoardsMax;
}

void UpkeepServer::forget(const std::string& board) {
  rollout_.forget(board);
  settings_.forget(board);
  peers_.erase(board);
  known_.erase(board);
}

Status UpkeepServer::receive(Instant now, const PeerId& peer, const std::string& board,
                             ByteView frame) {
  auto message = decode_upkeep_message(frame);
  if (!message) return message.error();
  hear(peer, board);
  if (auto* report = std::get_if<UpkeepReport>(&*message)) {
    if (board.empty()) {
      // Without keys, a board has no name before its hello, but its trial needs the answer.
      if (report->upgrade.awaits_contact)
        transport_.send(peer, {encode_upkeep_message(UpgradeOffer())});
      return {};
    }
    rollout_.take_report(now, board, std::move(report->upgrade));
    settings_.take_report(now, board, std::move(report->settings));
  } else if (const auto* request = std::get_if<UpgradeRequest>(&*message)) {
    if (rollout_.take_request(now, board, *request)) send_piece(board, *request);
  }
  return {};
}

void UpkeepServer::send_piece(const std::string& board, const UpgradeRequest& request) {
  auto data = read_file_part(path_of(request.digest), request.offset,
                             std::clamp<std::uint32_t>(request.bytes_max, 1, kUpgradePieceMax));
  if (!data) log_warning("the upgrade of {} cannot be sent: {}", board, data.error().message);
  send(board, UpgradePiece{request.digest, request.offset, data ? *std::move(data) : Bytes()});
}

void UpkeepServer::send(const std::string& board, const UpkeepMessage& message) {
  const auto peer = peers_.find(board);
  if (peer == peers_.end()) return;
  if (transport_.deliver(peer->second, {encode_upkeep_message(message)}) != Sent::NoPeer) return;
  peers_.erase(peer);
  rollout_.disconnect(board);
}

void UpkeepServer::note(const CoordinatorEvent& event) {
  if (const auto* revoked = std::get_if<AgentRevoked>(&event)) forget(revoked->name);
  const auto* renamed = std::get_if<AgentRenamed>(&event);
  if (renamed == nullptr) return;
  rollout_.rename(renamed->from, renamed->to);
  settings_.rename(renamed->from, renamed->to);
  if (const auto peer = peers_.extract(renamed->from)) peers_[renamed->to] = peer.mapped();
}

void UpkeepServer::turn(Instant now, bool has_run) {
  rollout_.set_run(has_run_ = has_run);
  for (const auto& [board, offer] : rollout_.take_offers(now)) send(board, offer);
  for (const auto& [board, changes] : settings_.take_changes(now)) send(board, changes);
  for (const std::string& board : rollout_.installing()) connections_.expect_upgraded(now, board);
  std::ignore = save(now);
}

// --- operators ------------------------------------------------------------------------------

std::vector<BoardUpgrade> UpkeepServer::upgrades() const {
  return folder_.empty() ? std::vector<BoardUpgrade>()
                         : answer_upgrades(rollout_, models_.boards());
}

std::string UpkeepServer::answer(const UpkeepRequest& request, Instant now) {
  if (folder_.empty())
    return order_failed({ErrorKind::Denied,
                         "a coordinator that trains a single run keeps no upgrades or settings; "
                         "use `signet-coordinator serve`"});
  auto answer = std::visit([&](const auto& one) { return carry_out(one, now); }, request);
  return answer ? *std::move(answer) : order_failed(answer.error());
}

/// An order that cannot be saved changes nothing.
Status UpkeepServer::adopt(Rollout rollout, SettingDesk settings, Instant now) {
  std::swap(rollout_, rollout);
  std::swap(settings_, settings);
  if (const Status saved = save(now, true); !saved) {
    rollout_ = std::move(rollout);
    settings_ = std::move(settings);
    return saved;
  }
  turn(now, has_run_);
  return {};
}

std::string UpkeepServer::path_of(std::uint64_t digest) const {
  return folder_ + kPackagesFolder + "/" + to_hex(digest);
}

Result<std::string> UpkeepServer::carry_out(const UpgradesQuestion& /*question*/,
                                            Instant /*now*/) const {
  return upgrades_answer({upgrades(), kVersion});
}

/// A file that is sent again keeps its bytes, so boards may go on fetching it.
Result<std::string> UpkeepServer::carry_out(const PackagePart& part, Instant /*now*/) const {
  const std::uint64_t most = std::ranges::max(kUpgradeFileBytesMax);
  if (part.offset > most || part.content.size() > most - part.offset)
    return Error{ErrorKind::Full, "a package may have at most 64 MiB"};
  std::error_code ignored;  // Opening the file reports it.
  std::filesystem::create_directory(folder_ + kPackagesFolder, ignored);
  auto file = PlainFile::open(path_of(part.digest));
  Status written =
      file ? file->write_at(part.offset, std::array{view_bytes(part.content)}) : file.error();
  if (written) written = file->synchronise();
  return written ? Result(order_done()) : written.error();
}

Status UpkeepServer::check_files(const UpgradePackages& packages) const {
  for (const auto& [architecture, package] : packages)
    for (const UpgradeFile& file : package.files) {
      const auto bytes =
          read_file_start(path_of(file.digest), static_cast<std::size_t>(file.bytes));
      if (!bytes || bytes->size() != file.bytes || digest(*bytes) != file.digest)
        return make_error(
            ErrorKind::Missing,
            "a file of the package for " + printable(architecture) + " has not arrived",
            "repeat the command");
    }
  return {};
}

void UpkeepServer::delete_unused_files() const {
  std::set<std::string> used;
  for (const auto& [architecture, package] : rollout_.record().packages)
    for (const UpgradeFile& file : package.files) used.insert(to_hex(file.digest));
  const std::string folder = folder_ + kPackagesFolder + "/";
  if (const auto names = names_in(folder, ""))
    for (const std::string& name : *names)
      if (!used.contains(name)) std::ignore = remove_file(folder + name);
}

Result<std::string> UpkeepServer::carry_out(const UpgradeOrder& order, Instant now) {
  for (const auto& [architecture, package] : order.packages)
    if (release_of(package.version) != release_of(kVersion))
      return make_error(ErrorKind::Mismatch,
                        "the package for " + printable(architecture) + " has the version " +
                            package.version + ", and the coordinator has " + kVersion,
                        is_later_version(package.version, kVersion)
                            ? "upgrade the coordinator first"
                            : "build that package again with `./dev cross`");
  for (const std::string& board : order.boards)
    if (!models_.knows(board)) return unknown_board(board);
  const std::set<std::string> named(order.boards.begin(), order.boards.end());
  const std::vector<std::string> boards =
      named.empty() ? models_.boards() : std::vector(named.begin(), named.end());
  const UpgradesAnswer preview{preview_upgrades(rollout_, order.packages, boards), kVersion};
  if (order.is_preview) return upgrades_answer(preview);
  if (const Status complete = check_files(order.packages); !complete) return complete.error();
  Rollout changed = rollout_;
  changed.order(now, order.packages, boards, unix_time());
  if (const Status saved = adopt(std::move(changed), settings_, now); !saved) return saved.error();
  delete_unused_files();
  log_info("an upgrade was ordered for {}",
           counted(static_cast<std::uint64_t>(
                       std::ranges::count(preview.boards, "planned", &BoardUpgrade::state)),
                   "board"));
  return upgrades_answer(preview);
}

Result<std::string> UpkeepServer::carry_out(const CancelUpgrade& /*order*/, Instant now) {
  Rollout changed = rollout_;
  changed.cancel();
  if (const Status saved = adopt(std::move(changed), settings_, now); !saved) return saved.error();
  delete_unused_files();
  return upgrades_answer({upgrades(), kVersion});
}

Result<std::string> UpkeepServer::carry_out(const SetOrder& order, Instant now) {
  if (!models_.knows(order.board)) return unknown_board(order.board);
  if (!order.key.empty()) {
    SettingDesk changed = settings_;
    Status done = changed.set(order.board, {order.key, order.value});
    if (done) done = adopt(rollout_, std::move(changed), now);
    if (!done) return done.error();
    log_info("{} of {} was {}", order.key, order.board, order.value.empty() ? "cleared" : "set");
  }
  return settings_answer(answer_settings(settings_, order.board));
}

}  // namespace signet

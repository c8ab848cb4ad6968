#include "coordinator/daemon/model_server.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/wire/codec.hpp"

namespace signet {
namespace model_server_detail {

// An agent without a run sends a message about every 30 s.
constexpr Duration kConnectedFor = std::chrono::seconds(75);
// An agent whose run has ended sends a report every second.
constexpr Duration kLeavingSilence = std::chrono::seconds(10);
// A service starts its agent again after a second.
constexpr Duration kRestart = std::chrono::seconds(5);
// The file grows with the fleet, so that it is written less often for a large one.
constexpr Duration kSaveWait = std::chrono::seconds(1), kSaveWaitPerBoard = kSaveWait / 100;
constexpr Duration kContactsEvery = std::chrono::hours(1);
// Agents of this version and later ones know offers.
constexpr std::uint16_t kJobVersionOfOffers = 4;

std::int64_t unix_time_of(Instant then, Instant now) {
  return unix_time() - std::chrono::duration_cast<std::chrono::seconds>(now - then).count();
}

void log_outcome(const std::string& board, const BoardModel& model, const SavedOffer& offered) {
  const std::string& run = offered.offer.run_name;
  if (model.outcome == OfferOutcome::Taken) log_info("{} uses the model of run {}", board, run);
  if (model.outcome == OfferOutcome::Declined)
    log_info("{} declines the model of run {}: {}", board, run, model.reason);
  if (model.outcome == OfferOutcome::Failed)
    log_warning("{} could not take the model of run {}: {}", board, run, model.reason);
}

}  // namespace model_server_detail

Status ModelServer::keep_in(const std::string& folder) {
  auto record = load_deployments(folder);
  if (!record && record.error().kind == ErrorKind::Corrupt) {
    const auto kept = keep_under_date(folder + "/" + kDeploymentsFile);
    if (!kept) return kept.error();
    log_warning(
        "{}; the file was renamed to {}. Boards keep their current models; run `signet deploy` to "
        "offer a model again",
        record.error().message, *kept);
    record = DeploymentRecord();
  }
  if (!record) return record.error();
  folder_ = std::filesystem::absolute(folder).lexically_normal();
  deployments_ = Deployments(*std::move(record));
  drop_missing_files();
  return {};
}

Status ModelServer::save(const Deployments& deployments) const {
  if (folder_.empty()) return {};
  return write_file_atomically(std::filesystem::path(folder_) / kDeploymentsFile,
                               view_bytes(deployments_text(deployments.record())));
}

void ModelServer::save_reports(Instant now, bool at_once) {
  using namespace model_server_detail;
  if (folder_.empty() || (!changed_ && links_.empty())) return;
  const Duration wait =
      changed_ ? kSaveWait + kSaveWaitPerBoard * std::ssize(links_) : kContactsEvery;
  if (!at_once && now < saved_at_ + wait) return;
  for (const auto& [board, link] : links_) deployments_.heard(board, unix_time_of(link.heard, now));
  saved_at_ = now;
  const Status saved = save(deployments_);
  changed_ = !saved;
  if (!saved && !save_failed_)
    log_warning("the boards' reports on their models were not saved: {}", saved.error().message);
  save_failed_ = !saved;
}

// --- messages -------------------------------------------------------------------------------

ModelServer::Links::value_type* ModelServer::find(const std::string& peer,
                                                  const std::string& key_name) {
  const auto name = names_.find(peer);
  // A new connection may have the routing id of a closed one.
  if (name == names_.end() || (!key_name.empty() && key_name != name->second)) return nullptr;
  return &*links_.find(name->second);
}

void ModelServer::note(Instant now, const std::string& peer, const std::string& key_name,
                       const Message& message) {
  if (const auto* hello = std::get_if<Hello>(&message)) return greet(now, peer, key_name, *hello);
  auto* entry = find(peer, key_name);
  if (entry == nullptr) return;
  Link& link = entry->second;
  link.heard = now;
  const auto* goodbye = std::get_if<Goodbye>(&message);
  if (goodbye != nullptr && goodbye->reason == GoodbyeReason::Finished && link.takes_offers)
    link.stage = AgentStage::Fetching;
}

void ModelServer::greet(Instant now, const std::string& peer, const std::string& key_name,
                        const Hello& hello) {
  using namespace model_server_detail;
  const std::string& board = key_name.empty() ? hello.name : key_name;
  if (!is_name(board)) return;
  const ModelSupport support = hello.takes_models                        ? ModelSupport::Offers
                               : hello.job_version < kJobVersionOfOffers ? ModelSupport::Older
                                                                         : ModelSupport::NoFiles;
  changed_ |= deployments_.hello(board, {printable(hello.software), unix_time(), support},
                                 !key_name.empty());
  if (auto* known = find(peer, ""); known == nullptr || known->first != board) {
    if (known != nullptr) {  // the connection belongs to another board now
      known->second.peer.clear();
      known->second.closed = true;
    }
    unlink(board);
    names_[peer] = board;
    links_[board].peer = peer;
  }
  if (links_.size() > deployments_.record().boards.size())
    for (auto at = links_.begin(); at != links_.end();)
      if (const std::string name = (at++)->first; !deployments_.record().boards.contains(name))
        unlink(name);
  Link& link = links_[board];
  link = {peer, now, hello.takes_models, AgentStage::Staying, link.report_digest};
  send_offers(board, link);
}

Status ModelServer::receive(Instant now, const std::string& peer, const std::string& key_name,
                            ByteView frame) {
  auto message = decode_model_message(frame);
  if (!message) return message.error();
  auto* entry = find(peer, key_name);
  if (entry == nullptr) return {};  // Its hello will follow, or it ends.
  auto& [board, link] = *entry;
  link.heard = now;
  if (auto* report = std::get_if<ModelReport>(&*message))
    take_report(board, link, std::move(*report));
  if (const auto* request = std::get_if<ModelRequest>(&*message)) send_chunk(board, link, *request);
  return {};
}

void ModelServer::take_report(const std::string& board, Link& link, ModelReport report) {
  const std::vector<BoardModel>& before = deployments_.record().boards.at(board).models;
  for (const BoardModel& model : report.models) {
    const auto known = std::ranges::find(before, model.job, &BoardModel::job);
    const SavedOffer* offered = deployments_.find(model.offer);
    if (offered != nullptr &&
        (known == before.end() || known->offer != model.offer || known->outcome != model.outcome))
      model_server_detail::log_outcome(board, model, *offered);
  }
  changed_ |= deployments_.report(board, std::move(report.models), report.budget);
  link.report_digest = report.digest;
  link.stage = report.stage;
  if (link.stage == AgentStage::Fetching) send_offers(board, link);
}

void ModelServer::send_chunk(const std::string& board, Link& link, const ModelRequest& request) {
  const SavedOffer* saved = deployments_.find(request.offer);
  if (saved == nullptr || !saved->is_for(board) || request.offset >= saved->offer.bytes) return;
  // A board that has the backbone stops where it begins.
  const std::uint64_t backbone = saved->offer.bytes - saved->offer.backbone_bytes;
  const std::uint64_t end = request.offset < backbone ? backbone : saved->offer.bytes;
  auto data = read_file_part(
      path_of(*saved), request.offset,
      static_cast<std::size_t>(std::min<std::uint64_t>(kChunkBytes, end - request.offset)));
  if (!data && std::exchange(unreadable_offer_, request.offer) != request.offer)
    log_warning("the model of run {} cannot be sent: {}", saved->offer.run_name,
                data.error().message);
  // An empty chunk tells the board that the file is cut off.
  send(link, ModelChunk{request.offer, request.offset, data ? *std::move(data) : Bytes(),
                        request.offset == 0 ? saved->job_text : ""});
}

void ModelServer::send_offers(const std::string& board, Link& link) {
  if (!link.takes_offers || link.closed) return;
  send(link, ModelOffers{board, open_run_, link.report_digest, deployments_.offers_for(board)});
}

void ModelServer::send_offers_to_all() {
  for (auto& [board, link] : links_) send_offers(board, link);
}

void ModelServer::send(Link& link, const ModelMessage& message) {
  if (transport_.deliver(link.peer, {encode_model_message(message)}) == Sent::NoPeer)
    link.closed = true;
}

void ModelServer::connection_closed(const std::string& peer) {
  if (auto* entry = find(peer, "")) entry->second.closed = true;
}

void ModelServer::unlink(const std::string& board) {
  const auto link = links_.find(board);
  if (link == links_.end()) return;
  names_.erase(link->second.peer);
  links_.erase(link);
}

// The next hello of the board has its new name.
void ModelServer::rename(const std::string& from, const std::string& to) {
  unlink(from);
  unlink(to);
  deployments_.rename(from, to);
  changed_ = true;
}

void ModelServer::forget(const std::string& board) {
  unlink(board);
  deployments_.forget(board);
  changed_ = true;
}

// --- offers ---------------------------------------------------------------------------------

void ModelServer::close_run() {
  if (std::exchange(open_run_, {}) != RunId{}) send_offers_to_all();
}

std::string ModelServer::path_of(const SavedOffer& offer) const {
  return std::filesystem::path(folder_) / offer.path;
}

Status ModelServer::offer(SavedOffer offer) {
  if (!folder_.empty()) offer.path = std::filesystem::path(offer.path).lexically_relative(folder_);
  Deployments changed = deployments_;
  if (!changed.add(std::move(offer), unix_time())) return {};
  if (auto saved = save(changed); !saved) return saved;
  deployments_ = std::move(changed);
  send_offers_to_all();
  return {};
}

void ModelServer::drop_missing_files() {
  std::set<std::string> runs;
  for (const SavedOffer& one : deployments_.record().offers)
    if (!exists(path_of(one))) runs.insert(one.offer.run_name);
  for (const std::string& run : runs) {
    log_info("run {} was deleted, so its model is not offered any more", run);
    changed_ |= deployments_.withdraw(run);
  }
  if (!runs.empty()) send_offers_to_all();
}

// --- questions ------------------------------------------------------------------------------

std::vector<std::string> ModelServer::peers() const {
  std::vector<std::string> peers;
  peers.reserve(names_.size());
  for (const auto& [peer, board] : names_) peers.push_back(peer);
  return peers;
}

bool ModelServer::knows(const std::string& board) const {
  return fleet_ != nullptr ? fleet_->names().contains(board)
                           : deployments_.record().boards.contains(board);
}

bool ModelServer::boards_fetch(Instant now) const {
  return std::ranges::any_of(links_, [now](const auto& entry) {
    const Link& link = entry.second;
    return link.stage == AgentStage::Fetching && !link.closed &&
           now - link.heard < model_server_detail::kLeavingSilence;
  });
}

bool ModelServer::boards_are_busy(Instant now) const {
  return std::ranges::any_of(links_, [now](const auto& entry) {
    const Link& link = entry.second;
    return (link.stage == AgentStage::Fetching || link.stage == AgentStage::Deciding) &&
           now - link.heard < model_server_detail::kLeavingSilence;
  });
}

ModelsAnswer ModelServer::answer(std::string_view after, std::size_t count_max, Instant now) const {
  using namespace model_server_detail;
  ModelsAnswer answer;
  const auto add = [&](const auto& by_name) {
    auto at = by_name.upper_bound(std::string(after));
    for (; at != by_name.end() && answer.boards.size() < count_max; ++at)
      answer.boards.push_back(answer_models(deployments_, at->first));
    answer.more = at != by_name.end();
  };
  fleet_ != nullptr ? add(fleet_->names()) : add(deployments_.record().boards);
  for (BoardModelsAnswer& board : answer.boards) {
    const auto found = links_.find(board.name);
    if (found == links_.end()) continue;
    const Link& link = found->second;
    board.heard = unix_time_of(link.heard, now);
    board.connected = link.stage == AgentStage::Gone
                          ? now - link.heard < kRestart
                          : !link.closed && now - link.heard < kConnectedFor;
  }
  return answer;
}

}  // namespace signet

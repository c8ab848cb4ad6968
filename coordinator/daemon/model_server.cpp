#include "coordinator/daemon/model_server.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>
#include <utility>

#include "coordinator/control/saved_deployments.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/daemon/log_note.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {
namespace model_server_detail {

// The file grows with the fleet, so that it is written less often for a large one.
constexpr Duration kSaveWait = std::chrono::seconds(1), kSaveWaitPerBoard = kSaveWait / 100;
constexpr Duration kContactsEvery = std::chrono::hours(1);

std::int64_t unix_time_of(Instant then, Instant now) {
  return unix_time() - std::chrono::duration_cast<std::chrono::seconds>(now - then).count();
}

/// The jobs' schedules have a copy, because no run and no board could restore them.
constexpr const char* kSchedulesFile = "signet.schedules";

DeploymentRecord saved_schedules(const std::string& folder) {
  const auto text = read_file(folder + "/" + kSchedulesFile);
  auto record = text ? read_deployments(to_text(*text)) : text.error();
  if (record) return *std::move(record);
  log_warning("{}; give --overdue-after again, and retire the retired jobs again",
              record.error().message);
  return {};
}

/// In the coordinator's time zone, which most logs without an offset share.
LogTime present_time() {
  const WallClock clock = wall_clock();
  return {(clock.utc_ms + clock.offset_ms) / 1000 * 1000,
          static_cast<std::int16_t>(clock.offset_ms / 60'000)};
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
    record = model_server_detail::saved_schedules(folder);
  }
  if (!record) return record.error();
  folder_ = std::filesystem::absolute(folder).lexically_normal();
  deployments_ = Deployments(*std::move(record));
  auto desk = alarm_folder_.emplace(folder_).load(AlarmFolder::Damaged::Rename);
  if (!desk) return desk.error();
  desk_ = *std::move(desk);
  server_.use_desk(desk_);
  drop_missing_files();
  return {};
}

Status ModelServer::save(const Deployments& deployments) {
  if (folder_.empty()) return {};
  const std::filesystem::path folder = folder_;
  DeploymentRecord copy;
  copy.schedules = deployments.record().schedules;
  const std::string schedules = deployments_text(copy);
  if (schedules != saved_schedules_ && !copy.schedules.empty()) {
    const Status written =
        write_file_atomically(folder / model_server_detail::kSchedulesFile, view_bytes(schedules));
    if (!written) return written;
    saved_schedules_ = schedules;
  }
  return write_file_atomically(folder / kDeploymentsFile,
                               view_bytes(deployments_text(deployments.record())));
}

Status ModelServer::save_reports(Instant now, bool at_once) {
  using namespace model_server_detail;
  const Connections::ByName& boards = connections_.by_name();
  if (alarm_folder_) alarm_folder_->look_at_damaged_files(desk_, now);
  Status books = alarm_folder_ ? alarm_folder_->save_changes(desk_, now, at_once) : Status();
  if (folder_.empty() || (!changed_ && boards.empty())) return books;
  const Duration wait =
      changed_ ? kSaveWait + kSaveWaitPerBoard * std::ssize(boards) : kContactsEvery;
  if (!at_once && now < saved_at_ + wait) return books;
  for (const auto& [board, connection] : boards)
    if (!connection.peer.empty()) deployments_.heard(board, unix_time_of(connection.heard, now));
  saved_at_ = now;
  const Status saved = save(deployments_);
  changed_ = !saved;
  if (!saved && !save_failed_)
    log_warning("the boards' reports on their models were not saved: {}", saved.error().message);
  save_failed_ = !saved;
  return saved ? books : saved;
}

Status ModelServer::prepare_rename(const AgentRenamed& rename) {
  const auto book = desk_.renamed(rename.from, rename.to, unix_time());
  if (!book) return book.error();
  Deployments changed = deployments_;
  changed.rename(rename.from, rename.to);
  Status saved = alarm_folder_ ? alarm_folder_->save(rename.to, *book) : Status();
  if (saved) saved = save(changed);
  if (!saved) cancel_rename(rename);
  return saved;
}

void ModelServer::cancel_rename(const AgentRenamed& rename) {
  desk_.note_unsaved(rename.to);
  changed_ = true;
  std::ignore = save_reports(steady_now(), true);
}

// --- messages -------------------------------------------------------------------------------

void ModelServer::note(const CoordinatorEvent& event) {
  if (const auto* message = std::get_if<PeerMessage>(&event)) {
    const auto* hello = std::get_if<Hello>(&message->message);
    if (hello == nullptr) return;
    changed_ |= server_.greet(message->peer, message->name, *hello, unix_time());
    return perform_actions();
  }
  const auto* renamed = std::get_if<AgentRenamed>(&event);
  const auto* revoked = std::get_if<AgentRevoked>(&event);
  if (renamed == nullptr && revoked == nullptr) return;
  if (renamed != nullptr) {
    auto book = desk_.renamed(renamed->from, renamed->to, unix_time());
    SIGNET_CHECK(book, "prepare_rename() has made this book");
    deployments_.rename(renamed->from, renamed->to);
    desk_.put(renamed->from, {});
    desk_.put(renamed->to, *std::move(book));
    server_.announce(renamed->to);
  } else {
    deployments_.revoke(revoked->name);
    desk_.forget(revoked->name, model_server_detail::present_time());
  }
  changed_ = true;
  // At once, because after a crash the jobs would wait for the old name.
  std::ignore = save_reports(steady_now(), true);
  perform_actions();
}

Status ModelServer::receive(Instant now, const std::string& peer, const std::string& key_name,
                            ByteView frame) {
  auto message = decode_model_message(frame);
  if (!message) return message.error();
  if (auto* alarms = std::get_if<BoardAlarms>(&*message)) {
    for (const NewAlarm& alarm :
         server_.take_alarms(now, peer, key_name, std::move(*alarms), unix_time()))
      if (tell_) tell_(alarm);
  } else if (const auto* marks = std::get_if<BoardMarks>(&*message)) {
    server_.take_marks(now, peer, key_name, *marks, unix_time());
  } else {
    changed_ |= server_.receive(now, peer, key_name, *std::move(message));
  }
  forget_invented_boards();
  perform_actions();
  return {};
}

/// Without keys, anybody can invent names.
void ModelServer::forget_invented_boards() {
  if (fleet_ != nullptr || desk_.books().size() <= Deployments::kKeylessBoardsMax) return;
  for (const auto& [board, book] : AlarmBooks(desk_.books()))
    if (!knows(board)) desk_.forget(board, model_server_detail::present_time());
}

Status ModelServer::mark(const std::string& board, std::vector<Mark> marks) {
  SIGNET_CHECK(alarm_folder_, "only `serve` takes marks");
  if (!knows(board)) return unknown_board(board);
  const auto known = deployments_.record().boards.find(board);
  if (known != deployments_.record().boards.end() && known->second.support != ModelSupport::Offers)
    return make_error(ErrorKind::Mismatch,
                      quoted_text(board) + " takes no marks, because it keeps no model files",
                      "mark the period on the board with `signet-agent label`");
  if (marks.empty()) return {};
  auto book = desk_.with_marks(board, std::move(marks), unix_time());
  if (!book) return book.error();
  if (auto saved = alarm_folder_->save(board, *book); !saved) return saved;
  desk_.put(board, *std::move(book));
  server_.announce(board);
  perform_actions();
  return {};
}

Result<std::size_t> ModelServer::import_marks(const std::string& board, std::vector<Mark> marks) {
  const MarkBook& known = desk_.book(board).marks;
  std::erase_if(marks, [&known](const Mark& one) { return known.has(one); });
  const std::size_t count = marks.size();
  const Status saved = mark(board, std::move(marks));
  return saved ? Result(count) : saved.error();
}

void ModelServer::perform_actions() {
  for (OfferAction& action : server_.take_actions()) {
    if (auto* offers = std::get_if<SendOffers>(&action))
      send(offers->peer, std::move(offers->offers));
    if (const auto* chunk = std::get_if<SendChunk>(&action)) send_chunk(*chunk);
    if (const auto* note = std::get_if<Note>(&action)) log_note(*note);
  }
  if (listener_ &&
      std::exchange(told_revision_, deployments_.revision()) != deployments_.revision())
    listener_();
}

void ModelServer::send_chunk(const SendChunk& chunk) {
  const ModelOffer& offer = chunk.offer->offer;
  auto data = read_file_part(path_of(*chunk.offer), chunk.offset, chunk.bytes);
  if (!data && std::exchange(unreadable_offer_, offer.id) != offer.id)
    log_warning("the model of run {} cannot be sent: {}", offer.run_name, data.error().message);
  // The board has usually trained the parameters itself, and needs no more than the header.
  if (const auto header = data && chunk.offset == 0 ? header_bytes(*data) : std::nullopt)
    data->resize(*header);
  // An empty chunk tells the board that the file is cut off.
  send(chunk.peer, ModelChunk{offer.id, chunk.offset, data ? *std::move(data) : Bytes(),
                              chunk.has_job_text ? chunk.offer->job_text : ""});
}

void ModelServer::send(const PeerId& peer, const ModelMessage& message) {
  const Sent sent = transport_.deliver(peer, {encode_model_message(message)});
  if (sent == Sent::NoPeer) connections_.close(peer);
  // A full queue may have dropped offers, which the next hello must then get.
  if (auto* board = sent == Sent::Lost ? connections_.sender(peer, "") : nullptr)
    board->second.offers_digest = 0;
}

// --- offers ---------------------------------------------------------------------------------

void ModelServer::close_reviews(Instant now) {
  changed_ |= server_.close_reviews(now, unix_time());
  perform_actions();
}

void ModelServer::close_run() {
  server_.close_run();
  perform_actions();
}

std::string ModelServer::path_of(const SavedOffer& offer) const {
  return std::filesystem::path(folder_) / offer.path;
}

void ModelServer::watch_standings(std::function<void()> listener) {
  listener_ = std::move(listener);
  if (listener_) listener_();
}

/// `model` is the file of a new offer, if `changed` has one.
Status ModelServer::adopt(Deployments changed, ByteView model) {
  const DeploymentRecord& record = changed.record();
  if (!model.empty() && record.last_id != deployments_.record().last_id)
    if (auto copied = write_file_atomically(path_of(record.offers.back()), model); !copied)
      return copied;
  if (auto saved = save(changed); !saved) return saved;
  const bool has_news = record.offers != deployments_.record().offers ||
                        record.schedules != deployments_.record().schedules;
  deployments_ = std::move(changed);
  if (has_news) server_.announce();
  perform_actions();
  return {};
}

void ModelServer::offer(SavedOffer offer) {
  deployments_.add(std::move(offer), unix_time());
  server_.announce();
  perform_actions();
}

Status ModelServer::end_run(const RunAttendance& run, OfferAndFile model) {
  model.offer.path = std::filesystem::path(model.offer.path).lexically_relative(folder_);
  Deployments changed = deployments_;
  changed.end_run(run, std::move(model.offer), unix_time());
  return adopt(std::move(changed), model.file);
}

Status ModelServer::deploy(const DeployRun& order, const RunAttendance& run, OfferAndFile model) {
  model.offer.path = std::filesystem::path(model.offer.path).lexically_relative(folder_);
  Deployments changed = deployments_;
  const Status allowed = changed.deploy(order, run, std::move(model.offer), unix_time());
  return allowed ? adopt(std::move(changed), model.file) : allowed;
}

void ModelServer::note(const std::string& job, const HistoryEvent& event) {
  deployments_.note(job, event);
  changed_ = true;
  perform_actions();
}

Result<Forgotten> ModelServer::forget(const ForgetBoard& order) {
  const auto& [board, job] = order;
  Deployments changed = deployments_;
  if (!changed.forget(order))
    return Error{ErrorKind::Missing, quoted_text(board) + " is not a board of " +
                                         (job.empty() ? "any job" : "the job " + quoted_text(job)) +
                                         "; `signet status` names the missing boards of each job"};
  Forgotten forgotten{deployments_.own_classes({board}, job)};
  for (const auto& [name, known] : changed.record().jobs) {
    if (deployments_.history(name).boards.size() == known.boards.size()) continue;
    const JudgedRun* last = known.find(known.last.number);
    if (last != nullptr && last->standing == Standing::Withheld &&
        !lost_class_names(known).empty()) {
      forgotten.withheld.push_back(std::to_string(last->number));
      forgotten.losses.push_back(losses_text(known, *last));
    }
    forgotten.may_lose_classes |= std::ranges::any_of(
        known.reference.classes.recalls, [](const ClassRecall& one) { return one.boards.empty(); });
  }
  if (auto saved = adopt(std::move(changed)); !saved) return saved.error();
  return forgotten;
}

void ModelServer::set_schedule(const std::string& job, const JobSchedule& schedule) {
  const JobSchedule before = deployments_.schedule(job);
  deployments_.set_schedule(job, schedule);
  if (deployments_.schedule(job) == before) return;
  changed_ = true;
  std::ignore = save_reports(steady_now(), true);
}

void ModelServer::note_start(const std::string& job, std::optional<std::int64_t> overdue_after_s) {
  const std::int64_t saved = deployments_.schedule(job).overdue_after_s;
  set_schedule(job, {.overdue_after_s = overdue_after_s.value_or(saved),
                     .started = unix_time(),
                     .last_offer = deployments_.record().last_id});
}

Status ModelServer::retire(const std::string& job) {
  Deployments changed = deployments_;
  changed.set_schedule(job, {.is_retired = true});
  return adopt(std::move(changed));
}

void ModelServer::drop_missing_files() {
  std::set<std::string> runs;
  for (const SavedOffer& one : deployments_.record().offers)
    if (!exists(path_of(one))) runs.insert(one.offer.run_name);
  for (const std::string& run : runs) {
    log_info("run {} was deleted, so its model is not offered any more", run);
    changed_ |= deployments_.withdraw(run);
  }
  if (!runs.empty()) server_.announce();
  perform_actions();
}

// --- questions ------------------------------------------------------------------------------

bool ModelServer::knows(const std::string& board) const {
  return fleet_ != nullptr ? fleet_->names().contains(board)
                           : deployments_.record().boards.contains(board);
}

std::vector<std::string> ModelServer::boards() const {
  std::vector<std::string> names;
  const auto add = [&names](const auto& by_name) {
    for (const auto& [name, ignored] : by_name) names.push_back(name);
  };
  fleet_ != nullptr ? add(fleet_->names()) : add(deployments_.record().boards);
  return names;
}

bool ModelServer::disk_is_full() const {
  constexpr std::uint64_t kRoomMin = 1'000'000;
  return !folder_.empty() &&
         room_for(folder_ + "/" + kDeploymentsFile).value_or(kRoomMin) < kRoomMin;
}

std::optional<std::string> ModelServer::undecided_board(const std::string& first,
                                                        Instant now) const {
  const Connections::ByName& boards = connections_.by_name();
  for (auto at = boards.lower_bound(first); at != boards.end(); ++at) {
    if (at->second.peer.empty() || !at->second.is_connected(now)) continue;
    const std::vector<ModelAnswer> models = answer_models(deployments_, at->first).models;
    if (std::ranges::count(models, ModelState::Pending, &ModelAnswer::state) > 0) return at->first;
  }
  return std::nullopt;
}

std::vector<AlarmSource> ModelServer::alarm_sources(Instant now) const {
  std::vector<AlarmSource> sources;
  if (!keeps_alarms()) return sources;
  for (const std::string& name : boards()) {
    AlarmSource& source =
        sources.emplace_back(alarm_source(deployments_, desk_, name, unix_time()));
    const Connection* connection = connections_.find(name);
    if (connection == nullptr || connection->peer.empty()) continue;
    source.heard = model_server_detail::unix_time_of(connection->heard, now);
    source.connected = connection->is_connected(now);
  }
  return sources;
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
    add_alarms(desk_.book(board.name), unix_time(), board);
    const Connection* connection = connections_.find(board.name);
    if (connection == nullptr || connection->peer.empty()) continue;
    board.heard = unix_time_of(connection->heard, now);
    board.connected = connection->is_connected(now);
  }
  return answer;
}

}  // namespace signet

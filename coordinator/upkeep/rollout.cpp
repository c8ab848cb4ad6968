#include "coordinator/upkeep/rollout.hpp"

#include <algorithm>
#include <set>

namespace signet {
namespace {

/// A board that has not answered an offer for so long no longer holds up the others.
constexpr Duration kOfferAnswerMax = std::chrono::minutes(2);
constexpr Duration kAskAfterMax = std::chrono::days(1);
constexpr Duration kPlanEvery = std::chrono::seconds(5);

bool is_upgrade_failure(UpgradeStanding standing) {
  return standing == UpgradeStanding::Failed || standing == UpgradeStanding::Stuck;
}

/// Of the board's present attempt.
bool has_stage(const RolloutRecord::Board& board, UpgradeStage stage) {
  return board.report && board.report->attempt == board.attempt && board.report->stage == stage;
}

}  // namespace

UpgradeRefusal refusal_of(const UpgradeReport& board, const UpgradePackages& packages) {
  const auto package = packages.find(board.architecture);
  const bool has_package = package != packages.end();
  if (has_package && !is_later_version(package->second.version, board.version))
    return is_later_version(board.version, package->second.version)
               ? UpgradeRefusal::HasLaterVersion
               : UpgradeRefusal::HasVersion;
  if (board.obstacle != UpgradeObstacle::None) return UpgradeRefusal::Obstacle;
  if (!has_package) return UpgradeRefusal::NoPackage;
  return package->second.signing_key == board.signing_key ? UpgradeRefusal::None
                                                          : UpgradeRefusal::OtherKey;
}

Rollout::Rollout(RolloutRecord saved, Instant now) : record_(std::move(saved)) {
  for (const auto& [name, board] : record_.boards) contacts_[name].installs_since = now;
}

// --- events ---------------------------------------------------------------------------------

void Rollout::connect(const std::string& board) {
  Contact& contact = contacts_[board];
  contact.is_connected = true;
  contact.sent.reset();
  contact.unanswered_since = kNever;
  contact.ask_after = kAskAfter;
  is_due_ = is_due_ || !record_.packages.empty();
}

void Rollout::disconnect(const std::string& board) {
  contacts_[board].is_connected = false;
  is_due_ = true;
}

void Rollout::hear(Instant now, Contact& contact) {
  contact.unanswered_since = kNever;
  contact.ask_after = kAskAfter;
  contact.ask_at = now + kAskAfter;
}

void Rollout::take_report(Instant now, const std::string& name, UpgradeReport report) {
  Board& board = record_.boards[name];
  Contact& contact = contacts_[name];
  hear(now, contact);
  contact.needs_answer = std::exchange(report.awaits_contact, false);
  const bool installed = board.report && board.report->stage == UpgradeStage::Installing;
  if (!installed) contact.installs_since = now;
  const bool is_news = board.report != report;
  board.report = std::move(report);
  has_changed_ = has_changed_ || is_news;
  is_due_ = is_due_ || is_news || contact.needs_answer || board.attempt != 0;
  // A board forgets its permit with the connection.
  if (!contact.sent || !has_stage(board, UpgradeStage::Fetched)) contact.may_install = false;
  if (board.attempt == 0 || board.report->stage == UpgradeStage::Installing) return;
  const UpgradeRefusal refusal = refusal_of(*board.report, record_.packages);
  if (refusal == UpgradeRefusal::HasVersion || refusal == UpgradeRefusal::HasLaterVersion) {
    board.attempt = 0;
    has_changed_ = true;
  } else if (has_stage(board, UpgradeStage::Failed) && board.report->failed_step == kContactStep &&
             contact.was_missed && board.repeats < kRepeatsMax) {
    ++board.repeats;
    begin_attempt(name);
  } else if (has_stage(board, UpgradeStage::Failed) && board.repeats < kRepeatsMax) {
    board.repeats = kRepeatsMax;  // A later restart must not take this failure for its own fault.
    has_changed_ = true;
  }
}

bool Rollout::take_request(Instant now, const std::string& name, const UpgradeRequest& request) {
  const auto found = record_.boards.find(name);
  if (found == record_.boards.end()) return false;
  Board& board = found->second;
  Contact& contact = contacts_[name];
  if (contact.standing != UpgradeStanding::Fetching || has_run_ || package_of(board) == nullptr)
    return false;
  hear(now, contact);
  std::uint64_t before = 0;
  for (const UpgradeFile& file : package_of(board)->files) {
    if (file.digest == request.digest && request.offset < file.bytes) {
      if (board.report) board.report->fetched = before + request.offset;
      return true;
    }
    before += file.bytes;
  }
  return false;
}

void Rollout::wake(Instant now) {
  for (auto& [name, contact] : contacts_) {
    contact.was_missed = true;
    contact.installs_since = now;
  }
  is_due_ = true;
}

void Rollout::rename(const std::string& from, const std::string& to) {
  forget(to);
  if (const auto board = record_.boards.extract(from)) record_.boards[to] = board.mapped();
  if (const auto contact = contacts_.extract(from)) contacts_[to] = contact.mapped();
  has_changed_ = true;
}

void Rollout::forget(const std::string& board) {
  has_changed_ = record_.boards.erase(board) > 0 || has_changed_;
  contacts_.erase(board);
  is_due_ = true;
}

// --- orders ---------------------------------------------------------------------------------

void Rollout::begin_attempt(const std::string& name) {
  record_.boards[name].attempt = ++record_.last_attempt;
  contacts_[name].may_install = false;
  is_due_ = has_changed_ = true;
}

void Rollout::order(Instant now, UpgradePackages packages, std::span<const std::string> boards,
                    std::int64_t time) {
  plan(now);
  const bool has_stopped = std::ranges::any_of(
      contacts_, [](const auto& one) { return is_upgrade_failure(one.second.standing); });
  if (has_stopped || packages != record_.packages) cancel();
  record_.packages = std::move(packages);
  record_.last_attempt = std::max(
      record_.last_attempt, static_cast<std::uint64_t>(std::max<std::int64_t>(time, 0)) * 1000);
  for (const std::string& name : boards) {
    Board& board = record_.boards[name];
    // The version of a board in its trial may yet be undone.
    const bool is_open = !board.report || board.report->stage == UpgradeStage::Installing;
    if (!is_open && refusal_of(*board.report, record_.packages) != UpgradeRefusal::None) continue;
    board.repeats = 0;
    begin_attempt(name);
  }
  is_due_ = has_changed_ = true;
}

void Rollout::cancel() {
  for (auto& [name, board] : record_.boards) board.attempt = 0;
  for (auto& [name, contact] : contacts_) contact.may_install = false;
  record_.packages.clear();
  is_due_ = has_changed_ = true;
}

// --- the plan -------------------------------------------------------------------------------

const UpgradePackage* Rollout::package_of(const Board& board) const {
  if (!board.report) return nullptr;
  const auto found = record_.packages.find(board.report->architecture);
  return found == record_.packages.end() ? nullptr : &found->second;
}

/// Without a look at the run or at other boards, so `Fetching` means that it could.
UpgradeStanding Rollout::own_standing(Instant now, const Board& board,
                                      const Contact& contact) const {
  using enum UpgradeStanding;
  if (!board.report) return board.attempt == 0 ? NotOrdered : Away;
  if (contact.may_install || board.report->stage == UpgradeStage::Installing) {
    if (now - contact.installs_since < kInstallMax) return Installing;
    return board.attempt == 0 ? NotOrdered : Stuck;
  }
  const UpgradeRefusal refusal = refusal_of(*board.report, record_.packages);
  if (refusal == UpgradeRefusal::HasVersion) return Done;
  if (board.attempt == 0) return NotOrdered;
  if (refusal != UpgradeRefusal::None) return Refused;
  if (has_stage(board, UpgradeStage::Failed)) return Failed;
  const bool answers =
      contact.unanswered_since == kNever || now - contact.unanswered_since < kOfferAnswerMax;
  return contact.is_connected && answers ? Fetching : Away;
}

/// For each architecture whose package no board runs yet: the board that installs it, or else the
/// one that has fetched most.
Rollout::ByArchitecture Rollout::first_boards() const {
  std::map<std::string, std::pair<std::pair<bool, std::uint64_t>, std::string>> best;
  std::set<std::string> proven;
  for (const auto& [name, board] : record_.boards) {
    if (!board.report) continue;
    const UpgradeStanding standing = contacts_.at(name).standing;
    if (standing == UpgradeStanding::Done) proven.insert(board.report->architecture);
    if (standing != UpgradeStanding::Fetching && standing != UpgradeStanding::Installing) continue;
    const std::pair rank(standing == UpgradeStanding::Installing, board.report->fetched);
    auto& known = best.try_emplace(board.report->architecture, rank, name).first->second;
    if (rank > known.first) known = {rank, name};
  }
  ByArchitecture first;
  for (const auto& [architecture, board] : best)
    if (!proven.contains(architecture)) first[architecture] = board.second;
  return first;
}

void Rollout::plan(Instant now) {
  using enum UpgradeStanding;
  bool has_stopped = false, has_work = false;
  for (const auto& [name, board] : record_.boards) {
    Contact& contact = contacts_[name];
    contact.standing = own_standing(now, board, contact);
    has_stopped = has_stopped || is_upgrade_failure(contact.standing);
    has_work = has_work || board.attempt != 0 || contact.standing == Installing;
  }
  const ByArchitecture first = first_boards();
  installing_.clear();
  for (const auto& [name, board] : record_.boards) {
    Contact& contact = contacts_.at(name);
    if (has_stopped && (contact.standing == Fetching || contact.standing == Away)) {
      contact.standing = Stopped;
    } else if (contact.standing == Fetching && board.report) {
      const auto leader = first.find(board.report->architecture);
      if (leader != first.end() && leader->second != name) contact.standing = AfterFirstBoard;
      if (has_run_) contact.standing = AfterRun;
    }
    if (contact.standing == Fetching && has_stage(board, UpgradeStage::Fetched)) {
      contact.standing = Installing;
      contact.may_install = true;
      contact.was_missed = false;
      contact.installs_since = now;
    }
    if (contact.standing == Installing) installing_.push_back(name);
  }
  next_plan_ = has_work ? now + kPlanEvery : kNever;
}

/// An empty offer asks a board for its report, or answers one in its trial.
std::optional<UpgradeOffer> Rollout::offer_for(Instant now, const Board& board, Contact& contact) {
  UpgradeOffer offer;
  const UpgradePackage* package = package_of(board);
  if (board.attempt != 0 && package != nullptr && contact.standing != UpgradeStanding::Refused) {
    offer = {board.attempt, UpgradePermit::Wait, package->version, package->files};
    if (contact.standing == UpgradeStanding::Fetching) offer.permit = UpgradePermit::Fetch;
    if (contact.may_install && !has_run_) offer.permit = UpgradePermit::Install;
  }
  const bool is_new = contact.sent ? *contact.sent != offer : board.attempt != 0;
  const bool awaits_news = contact.unanswered_since != kNever ||
                           contact.standing == UpgradeStanding::Fetching ||
                           contact.standing == UpgradeStanding::Installing;
  const bool repeats = board.attempt != 0 && awaits_news && now >= contact.ask_at;
  if (!std::exchange(contact.needs_answer, false) && !is_new && !repeats) return std::nullopt;
  contact.sent = offer;
  contact.unanswered_since = std::min(contact.unanswered_since, now);
  contact.ask_at = now + contact.ask_after;
  contact.ask_after = std::min(2 * contact.ask_after, kAskAfterMax);
  return offer;
}

std::vector<std::pair<std::string, UpgradeOffer>> Rollout::take_offers(Instant now) {
  if (!std::exchange(is_due_, false) && now < next_plan_) return {};
  plan(now);
  std::vector<std::pair<std::string, UpgradeOffer>> offers;
  for (const auto& [name, board] : record_.boards) {
    Contact& contact = contacts_.at(name);
    if (auto offer = contact.is_connected ? offer_for(now, board, contact) : std::nullopt)
      offers.emplace_back(name, *std::move(offer));
  }
  return offers;
}

UpgradeStanding Rollout::standing_of(const std::string& board) const {
  const auto contact = contacts_.find(board);
  return contact == contacts_.end() ? UpgradeStanding::NotOrdered : contact->second.standing;
}

}  // namespace signet

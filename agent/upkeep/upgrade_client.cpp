#include "agent/upkeep/upgrade_client.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace signet {

UpgradeClient::UpgradeClient(UpgradeReport package, SavedUpgrade saved, InstallerState installer)
    : package_(std::move(package)), saved_(std::move(saved)), installer_(std::move(installer)) {}

UpgradeStage UpgradeClient::stage() const {
  if (installer_.is_busy()) return UpgradeStage::Installing;
  const UpgradeOffer& offer = saved_.offer;
  if (offer.attempt == 0 || !is_later_version(offer.version, package_.version))
    return UpgradeStage::Idle;
  if (!own_failure_.empty() || offer.permit == UpgradePermit::Install) return UpgradeStage::Failed;
  return is_verified_ ? UpgradeStage::Fetched : UpgradeStage::Fetching;
}

std::optional<std::size_t> UpgradeClient::missing_file() const {
  for (std::size_t i = 0; i < saved_.sizes.size(); ++i)
    if (saved_.sizes.at(i) < saved_.offer.files.at(i).bytes) return i;
  return std::nullopt;
}

bool UpgradeClient::has_work() const {
  return installer_.is_busy() || is_active() ||
         (saved_.offer.attempt != 0 && stage() == UpgradeStage::Idle);
}

bool UpgradeClient::is_active() const {
  return permit_ != UpgradePermit::Wait &&
         (stage() == UpgradeStage::Fetching || stage() == UpgradeStage::Fetched);
}

void UpgradeClient::connected() {
  permit_ = UpgradePermit::Wait;
  request_at_ = Instant::min();
  has_confirmed_ = false;
  piece_.interrupted();
}

void UpgradeClient::take(UpgradeOffer offer) {
  if (installer_.has_backup && !std::exchange(has_confirmed_, true))
    actions_.emplace_back(ConfirmContact{package_.version});
  const bool is_wanted = offer.attempt != 0 && package_.obstacle == UpgradeObstacle::None &&
                         !installer_.is_busy() && is_later_version(offer.version, package_.version);
  const UpgradePermit permit = std::exchange(offer.permit, UpgradePermit::Wait);
  permit_ = is_wanted ? permit : UpgradePermit::Wait;
  if (!is_wanted || offer.attempt == saved_.offer.attempt) return;
  for (std::size_t i = 0; i < offer.files.size(); ++i)
    if (offer.files.at(i) != saved_.offer.files.at(i)) saved_.sizes.at(i) = 0;
  saved_.offer = std::move(offer);
  own_failure_.clear();
  is_verified_ = false;
  request_at_ = Instant::min();
  save();
}

void UpgradeClient::take(Instant now, UpgradePiece piece) {
  const auto next = stage() == UpgradeStage::Fetching ? missing_file() : std::nullopt;
  if (!next) return;
  const UpgradeFile& file = saved_.offer.files.at(*next);
  std::uint64_t& size = saved_.sizes.at(*next);
  if (piece.digest != file.digest || piece.offset != size) return;
  // A coordinator that has lost the file answers with an empty piece.
  if (piece.data.empty() || piece.data.size() > file.bytes - size) {
    own_failure_ = kDownloadStep;
    return;
  }
  size += piece.data.size();
  piece_.arrived(now);
  request_at_ = Instant::min();
  actions_.emplace_back(Append{*next, std::move(piece)});
}

void UpgradeClient::look(Instant now, InstallerState installer, bool is_free) {
  installer_ = std::move(installer);
  has_confirmed_ = has_confirmed_ && installer_.has_backup;
  withdraw_at_ = installer_.is_asked ? std::min(withdraw_at_, now + kStartMax) : kNever;
  if (now >= withdraw_at_) {
    withdraw_at_ = kNever;
    actions_.emplace_back(WithdrawRequest{});
  }
  if (stage() == UpgradeStage::Idle && saved_.offer.attempt != 0) {
    saved_ = {};
    save();
  } else if (stage() == UpgradeStage::Fetching && !missing_file()) {
    actions_.emplace_back(Verify{saved_.offer.files});
  } else if (stage() == UpgradeStage::Fetched && permit_ == UpgradePermit::Install && is_free) {
    // This is saved first, so that no power cut lets the board try an offer twice.
    saved_.offer.permit = UpgradePermit::Install;
    save();
    installer_.is_asked = true;
    actions_.emplace_back(AskInstaller{saved_.offer.attempt});
  }
}

void UpgradeClient::verified(std::optional<std::size_t> wrong) {
  is_verified_ = !wrong;
  if (!wrong) return;
  own_failure_ = kDownloadStep;
  saved_.sizes.at(*wrong) = 0;
  save();
}

void UpgradeClient::fail() {
  own_failure_ = kSavingStep;
  installer_.is_asked = false;
  // The files may lack their last piece, or belong to the offer before.
  saved_.sizes = {};
}

Instant UpgradeClient::due() const {
  return stage() == UpgradeStage::Fetching && permit_ != UpgradePermit::Wait ? request_at_ : kNever;
}

std::optional<UpgradeRequest> UpgradeClient::next_request(Instant now) {
  const auto next = missing_file();
  if (!next || now < due()) return std::nullopt;
  request_at_ = now + PieceSize::kRepeatAfter;
  piece_.requested(now);
  return UpgradeRequest{saved_.offer.files.at(*next).digest, saved_.sizes.at(*next),
                        std::min(piece_.bytes(), kUpgradePieceMax)};
}

UpgradeReport UpgradeClient::report() const {
  UpgradeReport report = package_;
  report.stage = stage();
  report.awaits_contact = installer_.has_backup && !has_confirmed_;
  if (report.stage == UpgradeStage::Idle) return report;
  report.attempt = saved_.offer.attempt;
  report.package_digest = saved_.offer.files.back().digest;
  report.fetched = std::accumulate(saved_.sizes.begin(), saved_.sizes.end(), std::uint64_t{0});
  if (report.stage != UpgradeStage::Failed) return report;
  report.failed_step = installer_.attempt == report.attempt ? installer_.step : kStartStep;
  if (!own_failure_.empty()) report.failed_step = own_failure_;
  return report;
}

}  // namespace signet

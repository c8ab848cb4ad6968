#include <algorithm>
#include <utility>

#include "core/base/text.hpp"
#include "core/wire/aligned_header.hpp"
#include "core/wire/upkeep_messages.hpp"
#include "schemas/upkeep_generated.h"

namespace signet {
namespace {

using UpkeepBuilder = flatbuffers::FlatBufferBuilder;
using StoredUpkeep = std::pair<fb::UpkeepBody, flatbuffers::Offset<void>>;
using StoredSettings = flatbuffers::Vector<flatbuffers::Offset<fb::Setting>>;

/// Empty texts and lists are left out, because each connection costs a report.
flatbuffers::Offset<flatbuffers::String> store_word(UpkeepBuilder& b, const std::string& text) {
  return text.empty() ? flatbuffers::Offset<flatbuffers::String>() : b.CreateString(text);
}

flatbuffers::Offset<StoredSettings> store_settings(UpkeepBuilder& b,
                                                   const std::vector<Setting>& settings) {
  if (settings.empty()) return {};
  std::vector<flatbuffers::Offset<fb::Setting>> list;
  for (const Setting& one : settings) {
    const auto key = b.CreateString(one.key), value = store_word(b, one.value);
    list.push_back(fb::CreateSetting(b, key, value, std::to_underlying(one.outcome)));
  }
  return b.CreateVector(list);
}

StoredUpkeep store_upkeep(UpkeepBuilder& b, const UpkeepReport& report) {
  const UpgradeReport& m = report.upgrade;
  const auto version = store_word(b, m.version), architecture = store_word(b, m.architecture);
  const auto key = store_word(b, m.signing_key), step = store_word(b, m.failed_step);
  const auto settings = store_settings(b, report.settings);
  return {fb::UpkeepBody::UpkeepReport,
          fb::CreateUpkeepReport(b, version, architecture, key, std::to_underlying(m.obstacle),
                                 m.attempt, std::to_underlying(m.stage), m.package_digest,
                                 m.fetched, step, m.awaits_contact, settings)
              .Union()};
}

StoredUpkeep store_upkeep(UpkeepBuilder& b, const UpgradeOffer& m) {
  if (m.attempt == 0) return {fb::UpkeepBody::UpgradeOffer, fb::CreateUpgradeOffer(b).Union()};
  std::vector<flatbuffers::Offset<fb::UpgradeFile>> files;
  for (const UpgradeFile& file : m.files)
    files.push_back(fb::CreateUpgradeFile(b, file.digest, file.bytes));
  return {fb::UpkeepBody::UpgradeOffer,
          fb::CreateUpgradeOfferDirect(b, m.attempt, std::to_underlying(m.permit),
                                       m.version.c_str(), &files)
              .Union()};
}

StoredUpkeep store_upkeep(UpkeepBuilder& b, const UpgradeRequest& m) {
  return {fb::UpkeepBody::UpgradeRequest,
          fb::CreateUpgradeRequest(b, m.digest, m.offset, m.bytes_max).Union()};
}

StoredUpkeep store_upkeep(UpkeepBuilder& b, const UpgradePiece& m) {
  const auto data =
      b.CreateVector(reinterpret_cast<const std::uint8_t*>(m.data.data()), m.data.size());
  return {fb::UpkeepBody::UpgradePiece,
          fb::CreateUpgradePiece(b, m.digest, m.offset, data).Union()};
}

StoredUpkeep store_upkeep(UpkeepBuilder& b, const SettingChanges& m) {
  return {fb::UpkeepBody::SettingChanges,
          fb::CreateSettingChanges(b, store_settings(b, m.settings)).Union()};
}

Error invalid_upkeep(const std::string& what) {
  return {ErrorKind::Malformed, "message about an upgrade or settings: " + what};
}

/// `other` stands for the numbers of later releases.
template <typename Enum>
Enum known_or(std::uint8_t number, Enum last, Enum other) {
  return number <= std::to_underlying(last) ? static_cast<Enum>(number) : other;
}

bool read_word(const flatbuffers::String* stored, std::string& word) {
  word = flatbuffers::GetString(stored);
  return is_package_word(word);
}

bool is_setting_text(const std::string& text) {
  return text.size() <= kSettingBytesMax && printable(text, text.size()) == text;
}

bool read_settings(const StoredSettings* list, std::vector<Setting>& settings) {
  if (list == nullptr) return true;
  if (list->size() > kSettingsMax) return false;
  for (const fb::Setting* t : *list)
    settings.push_back({t->key()->str(), flatbuffers::GetString(t->value()),
                        known_or(t->outcome(), SettingOutcome::NotSaved, SettingOutcome::Refused)});
  return std::ranges::all_of(settings, [](const Setting& one) {
    return is_setting_text(one.key) && is_setting_text(one.value);
  });
}

Result<UpkeepMessage> read_upkeep(const fb::UpkeepReport& t) {
  UpkeepReport report;
  UpgradeReport& m = report.upgrade = {
      .obstacle = known_or(t.obstacle(), UpgradeObstacle::RootInRam, UpgradeObstacle::Other),
      .attempt = t.attempt(),
      .stage = known_or(t.stage(), UpgradeStage::Failed, UpgradeStage::Idle),
      .package_digest = t.package_digest(),
      .fetched = t.fetched(),
      .awaits_contact = t.awaits_contact()};
  if (!read_word(t.version(), m.version) || !read_word(t.architecture(), m.architecture) ||
      !read_word(t.signing_key(), m.signing_key) || !read_word(t.failed_step(), m.failed_step))
    return invalid_upkeep("a report has an invalid word");
  if (!read_settings(t.settings(), report.settings))
    return invalid_upkeep("the settings are too many, too long or not printable");
  return UpkeepMessage{std::move(report)};
}

Result<UpkeepMessage> read_upkeep(const fb::UpgradeOffer& t) {
  if (t.attempt() == 0) return UpkeepMessage{UpgradeOffer()};
  UpgradeOffer m{t.attempt(), known_or(t.permit(), UpgradePermit::Install, UpgradePermit::Wait)};
  if (!read_word(t.version(), m.version) || m.version.empty())
    return invalid_upkeep("an offer has an invalid version");
  if (t.files() != nullptr && t.files()->size() == m.files.size())
    for (flatbuffers::uoffset_t i = 0; i < m.files.size(); ++i)
      m.files.at(i) = {t.files()->Get(i)->digest(), t.files()->Get(i)->bytes()};
  if (!are_within_limits(m.files))
    return invalid_upkeep("a file of an offer is missing, empty or too large");
  return UpkeepMessage{std::move(m)};
}

Result<UpkeepMessage> read_upkeep(const fb::UpgradePiece& t) {
  const std::span data(t.data()->data(), t.data()->size());
  if (data.size() > kUpgradePieceMax) return invalid_upkeep("a piece is too large");
  return UpkeepMessage{UpgradePiece{t.digest(), t.offset(), to_bytes(std::as_bytes(data))}};
}

Result<UpkeepMessage> read_upkeep(const fb::SettingChanges& t) {
  SettingChanges m;
  if (!read_settings(t.settings(), m.settings))
    return invalid_upkeep("the settings are too many, too long or not printable");
  return UpkeepMessage{std::move(m)};
}

}  // namespace

Bytes encode_upkeep_message(const UpkeepMessage& message) {
  UpkeepBuilder builder;
  const auto [type, body] =
      std::visit([&builder](const auto& one) { return store_upkeep(builder, one); }, message);
  builder.Finish(fb::CreateUpkeep(builder, type, body), fb::UpkeepIdentifier());
  return finish_frame(builder);
}

bool is_upkeep_frame(ByteView frame) {
  return frame.size() >= 8 && to_text(frame.subspan(4, 4)) == fb::UpkeepIdentifier();
}

Result<UpkeepMessage> decode_upkeep_message(ByteView frame) {
  if (frame.size() > std::size_t{2} * kUpgradePieceMax) return invalid_upkeep("it is too large");
  const AlignedHeader header(frame);
  const auto* root =
      is_upkeep_frame(frame) ? header.open<fb::Upkeep>(fb::UpkeepIdentifier()) : nullptr;
  if (root == nullptr) return invalid_upkeep("invalid FlatBuffers data");
  if (const auto* t = root->body_as_UpkeepReport()) return read_upkeep(*t);
  if (const auto* t = root->body_as_UpgradeOffer()) return read_upkeep(*t);
  if (const auto* t = root->body_as_UpgradeRequest())
    return UpkeepMessage{UpgradeRequest{t->digest(), t->offset(), t->bytes_max()}};
  if (const auto* t = root->body_as_UpgradePiece()) return read_upkeep(*t);
  if (const auto* t = root->body_as_SettingChanges()) return read_upkeep(*t);
  return invalid_upkeep("unknown kind");
}

}  // namespace signet

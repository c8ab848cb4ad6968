#include "coordinator/upkeep/setting_desk.hpp"

#include <algorithm>

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"

namespace signet {

std::vector<Setting> SettingDesk::Board::changes() const {
  std::vector<Setting> changes;
  for (const auto& [key, value] : wanted) {
    const auto known = std::ranges::find(reported, key, &Setting::key);
    const bool is_saved = known != reported.end() && known->outcome != SettingOutcome::NotSaved;
    if (!is_saved || known->value != value) changes.push_back({key, value});
  }
  return changes;
}

Status SettingDesk::set(const std::string& board, const Setting& setting) {
  Board changed = boards_.contains(board) ? boards_.at(board) : Board();
  const std::string list = "`signet set " + name_word(board) + "` lists them";
  const auto known = changed.wanted.find(setting.key);
  if (setting.value.empty() && known == changed.wanted.end())
    return make_error(ErrorKind::Missing,
                      quoted_text(board) + " has no setting " + quoted_text(setting.key), list);
  if (known == changed.wanted.end() && changed.wanted.size() >= kSettingsMax)
    return make_error(
        ErrorKind::Full,
        quoted_text(board) + " has " + counted(kSettingsMax, "setting") + ", which is the limit",
        "clear one; " + list);
  changed.wanted[setting.key] = setting.value;
  boards_[board] = std::move(changed);
  due_.insert(board);
  has_changed_ = true;
  return {};
}

void SettingDesk::connect(const std::string& board) {
  if (boards_.contains(board)) due_.insert(board);
}

void SettingDesk::take_report(Instant now, const std::string& name, std::vector<Setting> settings) {
  // The answer to a message that has changed nothing must not cause the next one.
  constexpr Duration kRepeatAfter = std::chrono::minutes(1);
  if (settings.empty() && !boards_.contains(name)) return;
  Board& board = boards_[name];
  const Board before = board;
  board.reported = std::move(settings);
  std::erase_if(board.wanted, [&board](const auto& one) {
    return one.second.empty() && std::ranges::count(board.reported, one.first, &Setting::key) == 0;
  });
  for (const Setting& one : board.reported)
    if (board.wanted.size() < kSettingsMax) board.wanted.emplace(one.key, one.value);
  has_changed_ = has_changed_ || board != before;
  const auto sent = sent_at_.find(name);
  if (sent == sent_at_.end() || now >= sent->second + kRepeatAfter) due_.insert(name);
  if (board == Board()) forget(name);
}

void SettingDesk::rename(const std::string& from, const std::string& to) {
  forget(to);
  if (const auto board = boards_.find(from); board != boards_.end()) boards_[to] = board->second;
  forget(from);
  connect(to);
}

void SettingDesk::forget(const std::string& board) {
  has_changed_ = boards_.erase(board) > 0 || has_changed_;
  due_.erase(board);
  sent_at_.erase(board);
}

std::vector<std::pair<std::string, SettingChanges>> SettingDesk::take_changes(Instant now) {
  std::vector<std::pair<std::string, SettingChanges>> messages;
  for (const std::string& name : std::exchange(due_, {})) {
    std::vector<Setting> changes = boards_.at(name).changes();
    if (changes.empty()) continue;
    sent_at_[name] = now;
    messages.emplace_back(name, SettingChanges{std::move(changes)});
  }
  return messages;
}

}  // namespace signet

#include "core/config/board_settings.hpp"

#include <optional>

#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/config/rules.hpp"
#include "core/input/bytes/file_text.hpp"

namespace signet::config {
namespace {

std::optional<BoardSetting> setting_named(std::string_view key) {
  using Kind = BoardSetting::Kind;
  constexpr std::string_view kRename = "data.rename.", kPaths = "data.paths.";
  if (key == "data.encoding") return BoardSetting{Kind::Encoding};
  if (key == "training.batch") return BoardSetting{Kind::Batch};
  if (key == "training.threads") return BoardSetting{Kind::Threads};
  if (key == "coordinator") return BoardSetting{Kind::Address};
  if (key.starts_with(kRename) && key != kRename)
    return BoardSetting{Kind::Rename, std::string(key.substr(kRename.size()))};
  if (key.starts_with(kPaths) && is_name(key.substr(kPaths.size())))
    return BoardSetting{Kind::JobPath, std::string(key.substr(kPaths.size()))};
  return std::nullopt;
}

/// Returns what is allowed if `value` is not, and else "".
std::string read_setting_value(std::string_view value, BoardSetting& setting) {
  using Kind = BoardSetting::Kind;
  constexpr std::size_t kColumnBytesMax = 256;
  const std::size_t most = setting.kind == Kind::Batch ? kBoardBatchMax : kBoardThreadsMax;
  switch (setting.kind) {
    case Kind::Encoding: return is_known_encoding(value) ? "" : kKnownEncodings;
    case Kind::Rename: return value.size() <= kColumnBytesMax ? "" : "a name of 1 to 256 bytes";
    case Kind::JobPath: return "";
    case Kind::Address: return connect_rule().accepts(value) ? "" : connect_rule().allowed;
    case Kind::Batch:
    case Kind::Threads: break;
  }
  setting.number = from_text<std::size_t>(value).value_or(0);
  return setting.number >= 1 && setting.number <= most ? "" : "1 to " + std::to_string(most);
}

}  // namespace

Result<BoardSetting> parse_board_setting(std::string_view key, std::string_view value) {
  auto setting = setting_named(key);
  if (!setting)
    return make_error(ErrorKind::Denied, quoted_text(key) + " cannot be set from the laptop",
                      std::string("the keys that can are ") + kBoardSettingKeys);
  const std::string allowed = value.empty() ? "" : read_setting_value(value, *setting);
  if (allowed.empty()) return *std::move(setting);
  return Error{ErrorKind::Malformed,
               printable(key) + ": is " + quoted_text(value) + "; allowed: " + allowed};
}

}  // namespace signet::config

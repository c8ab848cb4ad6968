#include "agent/doctor/judgements.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

namespace signet {

namespace judgements_detail {

using Level = Finding::Level;

// For warnings. The smallest example job needs 12 MB on an agent.
constexpr std::uint64_t kLittleMemory = 64'000'000, kLittleSpace = 1'000'000;
// 1 January 2026. An earlier date means that the clock is wrong.
constexpr std::int64_t kProgramWritten = 1'767'225'600;

/// The value of a line "KEY=VALUE"; "" if there is none.
std::string value_of(std::string_view shown, std::string_view key) {
  while (!shown.empty()) {
    const std::string_view line = shown.substr(0, shown.find('\n'));
    if (line.starts_with(key) && line.substr(key.size()).starts_with('='))
      return std::string(line.substr(key.size() + 1));
    shown.remove_prefix(std::min(shown.size(), line.size() + 1));
  }
  return "";
}

bool below_home(const std::string& path) {
  for (const char* folder : {"home", "root", "run/user"})
    if (path.starts_with(std::string("/") + folder + "/")) return true;
  return false;
}

Finding judge_handshake(const AddressCheck& seen, Handshake handshake) {
  const std::string at = seen.address + ", which is " + seen.reached->host + ", ";
  switch (handshake) {
    case Handshake::Opened:
      return {"coordinator", Level::Ok,
              at + (seen.encrypted ? "has the coordinator's key and accepts this board's"
                                   : "answers, not encrypted")};
    case Handshake::KeyDenied:
      return {"coordinator", Level::Problem, at + "rejects this board's key",
              "it was revoked, or the coordinator has another fleet file; join anew with a new "
              "token",
              ExitCode::Refused};
    case Handshake::NoCommonGround:
      return {"coordinator", Level::Problem,
              at + (seen.encrypted ? "does not have the key that server_key names"
                                   : "closes the connection: it requires keys"),
              seen.encrypted ? "is it another coordinator, or one that has made new keys? join "
                               "anew with a token of it"
                             : "join its fleet: signet-agent join TOKEN",
              ExitCode::Network};
    case Handshake::NoAnswer: break;
  }
  return {"coordinator", Level::Problem, at + "accepts the connection, but does not answer",
          "is this the coordinator's port? another program may have it, or the coordinator hangs",
          ExitCode::Network};
}

}  // namespace judgements_detail

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array<const char*, 5> units{"B", "kB", "MB", "GB", "TB"};
  auto size = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; size >= 999.5 && unit + 1 < units.size(); ++unit) size /= 1000;
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), unit > 0 && size < 9.95 ? "%.1f %s" : "%.0f %s", size,
                units.at(unit));
  return text.data();
}

Finding judge_memory(const Result<std::uint64_t>& available) {
  using judgements_detail::Level;
  if (!available) return {"memory", Level::Warning, available.error().message};
  const std::string millions =
      std::to_string(*available / kBytesPerParameter / 1'000'000) + " million parameters";
  const std::string text = bytes_text(*available) + " available: a model of " + millions + ", at " +
                           std::to_string(kBytesPerParameter) +
                           " bytes each, less what the data take";
  if (*available >= judgements_detail::kLittleMemory) return {"memory", Level::Ok, text};
  return {"memory", Level::Warning, text, "end other programs, or use a board with more"};
}

Finding judge_disk(const std::string& folder, const Result<std::uint64_t>& left,
                   const Status& writable) {
  using judgements_detail::Level;
  const std::string harmless = "; an agent keeps nothing, so that it votes all the same";
  if (!left)
    return {"disk", Level::Warning, left.error().message, "the package makes it: install it again"};
  if (!writable)
    return {"disk", Level::Warning, folder + " cannot be written to" + harmless,
            "is the disk mounted read-only? then it may be failing: look with dmesg"};
  const std::string text = folder + ": " + bytes_text(*left) + " left";
  if (*left >= judgements_detail::kLittleSpace) return {"disk", Level::Ok, text};
  return {"disk", Level::Warning, text + harmless, "make room: other programs may need it"};
}

Finding judge_clock(std::int64_t now, bool data_have_age) {
  const bool wrong = now < judgements_detail::kProgramWritten;
  if (data_have_age && wrong)
    return {"clock", Finding::Level::Warning,
            "is years off, so that data.keep finds no data too old",
            "let the board get its time from the network (timedatectl set-ntp true)"};
  if (data_have_age) return {"clock", Finding::Level::Ok, "is right enough for data.keep"};
  return {"clock", Finding::Level::Ok,
          std::string(wrong ? "is years off, which is harmless" : "need not be right") +
              ": no key has a date, and no wait uses the time of day"};
}

Finding judge_address(const AddressCheck& seen) {
  using judgements_detail::Level;
  const auto at_address = [&](Finding finding) {
    finding.text = seen.address + ": " + finding.text;
    return finding;
  };
  if (!seen.reached)
    return at_address(problem_of("coordinator", seen.reached.error(), ExitCode::Network));
  if (!seen.handshake)
    return {"coordinator", Level::Unseen,
            seen.address + ", which is " + seen.reached->host +
                ", takes connections; without the key " + "nobody can tell who it is"};
  if (!*seen.handshake)
    return problem_of("coordinator", seen.handshake->error(), ExitCode::Network);
  return judgements_detail::judge_handshake(seen, **seen.handshake);
}

void settle_addresses(Findings& results) {
  using judgements_detail::Level;
  const bool one_answers = std::ranges::find(results, Level::Ok, &Finding::level) != results.end();
  if (!one_answers) return;
  for (Finding& result : results)
    if (result.level == Level::Problem) result.level = Level::Warning;
}

Finding judge_service(std::string_view shown, const std::string& data_path) {
  using judgements_detail::Level;
  using judgements_detail::value_of;
  const std::string state = value_of(shown, "ActiveState"),
                    at_boot = value_of(shown, "UnitFileState");
  if (value_of(shown, "LoadState") != "loaded")
    return {"service", Level::Ok, "is not installed; signet-agent run serves as well"};
  if (value_of(shown, "ProtectHome") == "yes" && judgements_detail::below_home(data_path))
    return {"service", Level::Problem, "cannot see " + data_path,
            "put the data elsewhere, or set ProtectHome=read-only with systemctl edit signet-agent",
            ExitCode::Data};
  if (state == "failed")
    return {"service", Level::Warning,
            "has failed with exit code " + value_of(shown, "ExecMainStatus"),
            "see journalctl -u signet-agent, mend it, then: sudo systemctl restart signet-agent"};
  if (state != "active" && state != "activating")
    return {"service", Level::Warning, "is " + state + ", and " + at_boot,
            "start it: sudo systemctl enable --now signet-agent"};
  if (at_boot != "enabled")
    return {"service", Level::Warning, "runs, but does not start with the board",
            "sudo systemctl enable signet-agent"};
  return {"service", Level::Ok, "runs, and starts with the board"};
}

}  // namespace signet

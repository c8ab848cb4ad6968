#include "agent/doctor/last_refusal.hpp"

#include <filesystem>
#include <system_error>

#include "core/base/digest.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace last_refusal_detail {

constexpr std::size_t kNoteBytesMax = 4096;

std::string cache_folder() {
  const std::string caches = user_cache_folder();
  return caches.empty() ? "" : caches + "/signet-agent";
}

}  // namespace last_refusal_detail

LastRefusal::LastRefusal(const std::optional<std::string>& config_file,
                         const std::string& runtime_folder) {
  const std::string folder =
      runtime_folder.empty() ? last_refusal_detail::cache_folder() : runtime_folder;
  if (!config_file || folder.empty()) return;
  std::error_code failed;
  const std::string whole_path = std::filesystem::canonical(*config_file, failed).string();
  if (failed) return;
  if (const auto text = read_file(whole_path))
    path_ = folder + "/refusal-" + to_hex(digest(view_bytes(whole_path), *text));
}

void LastRefusal::forget() const {
  if (path_.empty() || !is_visible(path_)) return;
  if (const auto removed = remove_file(path_); !removed)
    log_warning(
        "cannot delete the record of an earlier problem, so `signet-agent doctor` may still report "
        "it: {}",
        removed.error().message);
}

void LastRefusal::record(ExitCode code, const std::string& reason) const {
  if (path_.empty() || (code != ExitCode::Data && code != ExitCode::Refused)) return;
  std::error_code failed;  // reported by the write
  std::filesystem::create_directories(folder_of(path_), failed);
  const std::string note =
      (code == ExitCode::Data ? "data\n" : "refused\n") + reason.substr(0, reason.find('\n'));
  // The reason may quote the data.
  if (const auto written = write_file_atomically(path_, view_bytes(note), 0600); !written)
    log_warning(
        "cannot record why the agent is stopping, so `signet-agent doctor` will not show the "
        "reason: {}",
        written.error().message);
}

std::optional<Finding> LastRefusal::finding() const {
  if (path_.empty()) return std::nullopt;
  const auto read = read_file_start(path_, last_refusal_detail::kNoteBytesMax);
  if (!read) return std::nullopt;
  const std::string note = to_text(*read);
  return Finding{
      "run", Finding::Level::Problem,
      "the agent's last attempt to join a run failed: " + note.substr(note.find('\n') + 1),
      "fix the cause, then start the agent again to clear this message",
      note.starts_with("data\n") ? ExitCode::Data : ExitCode::Refused};
}

}  // namespace signet

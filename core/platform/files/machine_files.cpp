#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>

#include "core/base/reading_aids.hpp"
#include "core/platform/board.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/feature_cache.hpp"
#include "core/platform/log.hpp"
#include "core/platform/terminal.hpp"
#include "core/platform/threads/team.hpp"

namespace signet {
namespace {

/// A bar on a terminal, and else a line in the log now and then. Short work shows neither.
class ReadingProgress {
 public:
  ReadingProgress(std::string_view items, std::size_t total) : items_(items), total_(total) {}
  ~ReadingProgress() {
    if (drawn_) draw("");
  }
  ReadingProgress(const ReadingProgress&) = delete;
  ReadingProgress& operator=(const ReadingProgress&) = delete;

  void show(std::size_t done) {
    const Instant now = steady_now();
    if (now < due_) return;
    due_ = now + interval_;
    const std::string text = fmt::format("reading {}: {} of {}", items_, done, total_);
    if (!on_terminal_) return log_info("{}", text);
    const std::size_t room = terminal_columns();
    const std::size_t width = std::min<std::size_t>(30, room - std::min(room, text.size() + 4));
    const std::size_t filled = width * done / total_;
    draw(
        fmt::format("[{}{}] {}", std::string(filled, '#'), std::string(width - filled, ' '), text));
    drawn_ = true;
  }

 private:
  /// The cursor stays at the start of the line, for the next line of the log.
  static void draw(const std::string& line) {
    std::fputs(("\r\x1b[K" + line + "\r").c_str(), stderr);
  }

  std::string items_;
  std::size_t total_;
  bool on_terminal_ = stderr_is_terminal() && log_enabled(LogLevel::Info), drawn_ = false;
  Duration interval_ = std::chrono::milliseconds(on_terminal_ ? 250 : 15'000);
  Instant due_ = steady_now() + interval_;
};

class MachineAids final : public ReadingAids {
 public:
  bool is_pipe(const std::string& path) const override {
    std::error_code absent;
    return std::filesystem::is_other(path, absent);
  }

  std::size_t threads() const override { return threads_; }

  void run(std::size_t count, const Task& task) override {
    Team(threads_).run(count, task, [](std::size_t /*task*/, std::size_t /*thread*/) {});
  }

  std::unique_ptr<FeatureCache> open_cache(std::string_view settings, std::size_t width,
                                           std::span<const std::string> paths) override {
    const auto folder = feature_cache_folder();
    auto cache = folder ? open_feature_cache(*folder, settings, width, paths) : folder.error();
    if (cache) return *std::move(cache);
    if (!std::exchange(reported_, true))
      log_warning(
          "cannot cache the features computed from the photos ({}); set XDG_CACHE_HOME to a "
          "writable folder",
          cache.error().message);
    return nullptr;
  }

  Progress show_progress(std::string_view items, std::size_t total) override {
    return [bar = std::make_shared<ReadingProgress>(items, total)](std::size_t done) {
      bar->show(done);
    };
  }

 private:
  std::size_t threads_ = processors_count();
  bool reported_ = false;
};

}  // namespace

DataFiles machine_files() {
  DataFiles files = plain_files();
  files.aids = std::make_shared<MachineAids>();
  return files;
}

}  // namespace signet

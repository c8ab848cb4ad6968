#include "core/platform/process/service.hpp"

#include <cstdlib>

#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/system_manager.hpp"

namespace signet {
namespace {

constexpr Duration kStatusEvery = std::chrono::seconds(1);
constexpr Duration kExtendEvery = std::chrono::seconds(5);
constexpr Duration kStatusFileEvery = std::chrono::seconds(2);
// Long enough for a busy machine.
constexpr const char* kExtension = "EXTEND_TIMEOUT_USEC=60000000";

}  // namespace

ServiceManager::ServiceManager() : present_(std::getenv("NOTIFY_SOCKET") != nullptr) {
  if (const char* file = std::getenv("SIGNET_STATUS_FILE"); file != nullptr && *file != '\0') {
    status_file_ = file;
    file_due_ = Instant{};
  }
  const auto timeout = watchdog_timeout();
  if (!present_ || !timeout) return;
  feed_every_ = *timeout / 3;
  due_ = Instant{};  // immediately; Instant::min() would overflow when it is subtracted
}

void ServiceManager::ready() const {
  if (present_) notify_service_manager("READY=1");
}

void ServiceManager::reloading(Instant now) const {
  if (!present_) return;
  const auto since_boot = std::chrono::duration_cast<std::chrono::microseconds>(now - Instant{});
  notify_service_manager("RELOADING=1\nMONOTONIC_USEC=" + std::to_string(since_boot.count()));
}

void ServiceManager::stopping() const {
  if (present_) notify_service_manager("STOPPING=1");
}

void ServiceManager::say(Instant now, const std::string& status) {
  if (!listens(now) || status == said_) return;
  next_status_ = now + kStatusEvery;
  said_ = status;
  if (present_) notify_service_manager("STATUS=" + status);
}

void ServiceManager::extend(Instant now) {
  if (!present_ || now < next_extension_) return;
  next_extension_ = now + kExtendEvery;
  notify_service_manager(kExtension);
}

void ServiceManager::write_status_file(Instant now) {
  file_due_ = now + kStatusFileEvery;
  const std::string line = said_ + "\n";
  const auto written = write_file_atomically(status_file_, view_bytes(line));
  if (!written && !file_failed_) log_warning("SIGNET_STATUS_FILE: {}", written.error().message);
  file_failed_ = !written;
}

void ServiceManager::alive(Instant now) {
  if (now >= file_due_ && file_due_ != kNever) write_status_file(now);
  if (now < due_ || due_ == kNever) return;
  due_ = now + feed_every_;
  notify_service_manager("WATCHDOG=1");
}

LongStart::LongStart() : thread_([this] { run(); }) {}

LongStart::~LongStart() {
  {
    const std::lock_guard lock(mutex_);
    over_ = true;
  }
  over_changed_.notify_one();
  thread_.join();
}

void LongStart::run() {
  ServiceManager manager;
  std::unique_lock lock(mutex_);
  while (manager.present() && !over_) {
    manager.extend(steady_now());
    over_changed_.wait_for(lock, kExtendEvery, [this] { return over_; });
  }
}

}  // namespace signet

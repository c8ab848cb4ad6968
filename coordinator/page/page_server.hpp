// The status page is a static web page (web/), compiled into the program, whose script polls a few
// JSON routes. The server answers them in its own threads, which never touch the event loop's
// state. They read a snapshot: an immutable copy of the fleet and the current run, which the loop
// hands over through the feed when someone asks. Earlier runs come from the archive, which reads
// their state files. /metrics prints the same snapshot for Prometheus.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "coordinator/page/alarm_view.hpp"
#include "coordinator/page/page_access.hpp"
#include "coordinator/page/page_feed.hpp"
#include "coordinator/page/run_archive.hpp"
#include "core/base/result.hpp"

// A type of civetweb, whose header is only included in page_server.cpp.
struct mg_connection;
struct mg_context;

namespace signet {

/// The read-only web server for browsers and Prometheus.
class PageServer {
 public:
  struct Setup {
    PageAddress address;  ///< with port 0, the system selects one
    std::vector<std::string> own_hosts;
    std::string key;          ///< see PageAccess
    bool as_service = false;  ///< see PageContext
    std::shared_ptr<RunArchive> archive = std::make_shared<RunArchive>();
  };
  /// `feed` must outlive the server. Fails with Unavailable if the port is in use, or Denied if the
  /// system refuses the address; the message names it.
  static Result<std::unique_ptr<PageServer>> open(Setup setup, PageFeed& feed);
  /// Waits some seconds for current answers.
  ~PageServer();
  PageServer(const PageServer&) = delete;
  PageServer& operator=(const PageServer&) = delete;

  const PageAddress& address() const { return address_; }

 private:
  PageServer(Setup setup, PageFeed& feed);
  static int on_request(mg_connection* connection);
  static int on_log(const mg_connection* connection, const char* message);
  void answer(mg_connection* connection) const;
  void answer_allowed(mg_connection* connection, const std::string& path) const;
  void send_run(mg_connection* connection, const SharedPageSnapshot& now) const;
  void send_model(mg_connection* connection, const SharedPageSnapshot& now) const;
  struct RunAnswer;
  std::shared_ptr<const RunAnswer> run_answer(const PageSnapshot& snapshot) const;

  PageAddress address_;
  PageAccess access_;
  PageFeed& feed_;
  bool as_service_;
  std::shared_ptr<RunArchive> archive_;
  mutable std::atomic<int> downloads_ = 0;  // in progress
  std::string why_not_;                     // messages of civetweb during its start
  mg_context* context_ = nullptr;
  mutable AlarmView alarms_;
  mutable std::mutex run_mutex_;
  mutable std::shared_ptr<const RunAnswer> run_;  // of the newest snapshot, created on request
};

}  // namespace signet

#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/config/config.hpp"
#include "coordinator/page/page_feed.hpp"
#include "coordinator/page/page_server.hpp"
#include "coordinator/store/store.hpp"
#include "core/platform/threads/waker.hpp"

namespace signet {

/// The page: the event loop updates the feed, and the server answers browsers.
struct OpenedPage {
  std::unique_ptr<PageFeed> feed;
  std::shared_ptr<RunArchive> archive = std::make_shared<RunArchive>();
  std::optional<PageServer::Setup> setup;  ///< none without a page
  Instant next_try = Instant::min();
  /// Null until its address can be used. It is destroyed first, because its threads use the feed.
  std::unique_ptr<PageServer> server;

  /// Opens the server if that has not been possible so far. Call it in each turn of the loop.
  void serve(Instant now);
  /// For browsers, at the machine's present addresses, and with the key.
  std::vector<std::string> links() const;
  /// Replaces the rounds in the feed by those of `store`.
  void show_rounds(Store& store) const;
  /// Gives open pages time to fetch the final state. Waits less than twenty seconds, and not at
  /// all if no page is open.
  void wait_for_viewers() const;
};

/// Null if neither the page nor anything else reads the feed. If the page cannot be opened, this is
/// logged, and the run continues without it until it can.
std::unique_ptr<OpenedPage> open_page(const CoordinatorConfig& config,
                                      const std::string& fleet_file, Waker& waker);

}  // namespace signet

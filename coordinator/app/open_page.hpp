#pragma once

#include <memory>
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
  std::unique_ptr<PageServer>
      server;  // null without a page; destroyed first, because its threads use the feed
  std::vector<std::string> links;  ///< for browsers, with the key if it is needed

  /// Replaces the rounds in the feed by those of `store`.
  void show_rounds(Store& store) const;
  /// Gives open pages time to fetch the final state. Waits at most two seconds, the interval of
  /// their requests, and not at all if no page is open.
  void wait_for_viewers() const;
};

/// Null if neither the page nor anything else reads the feed. If the page cannot be opened, this is
/// logged, and the run continues without it.
std::unique_ptr<OpenedPage> open_page(const CoordinatorConfig& config,
                                      const std::string& fleet_file, Waker& waker);

}  // namespace signet

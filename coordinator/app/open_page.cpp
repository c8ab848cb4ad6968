#include "coordinator/app/open_page.hpp"

#include <algorithm>
#include <limits>
#include <thread>
#include <utility>

#include "coordinator/config/page_address.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/net/own_addresses.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace {

constexpr std::size_t kKeyBytes = 16, kKeyFileMax = 256;
// So that several coordinators on a machine have pages without configuration.
constexpr int kFurtherPorts = 10;
constexpr Duration kTryEvery = std::chrono::seconds(5);

bool is_page_key(const std::string& text) {
  return text.size() == 2 * kKeyBytes &&
         text.find_first_not_of("0123456789abcdef") == std::string::npos;
}

std::string in_hexadecimal(ByteView bytes) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text;
  for (const std::byte one : bytes) {
    text += kDigits[std::to_integer<std::size_t>(one) >> 4U];
    text += kDigits[std::to_integer<std::size_t>(one) & 15U];
  }
  return text;
}

/// The saved key, so that links stay valid after a restart.
Result<std::string> page_key(const std::string& path) {
  if (!exists(path)) {
    const std::string made = in_hexadecimal(random_bytes(kKeyBytes)) + "\n";
    // Another coordinator in this folder may have created the file meanwhile; both then use its
    // key.
    if (auto created = create_private_file(path, view_bytes(made)); !created && !exists(path))
      return created.error();
  }
  const auto read = read_file_start(path, kKeyFileMax);
  if (!read) return read.error();
  std::string key = to_text(*read);
  while (key.ends_with('\n') || key.ends_with('\r') || key.ends_with(' ')) key.pop_back();
  if (!is_page_key(key))
    return Error{ErrorKind::Malformed,
                 path +
                     " holds no valid access key for the status page; delete the file and restart "
                     "the coordinator to create a new key"};
  return key;
}

/// Opens the server at the configured port, or at the next free one.
Result<std::unique_ptr<PageServer>> open_server(PageServer::Setup setup, PageFeed& feed) {
  const std::uint16_t wanted = setup.address.port;
  auto server = PageServer::open(setup, feed);
  for (int tried = 1; tried <= kFurtherPorts && wanted != 0; ++tried) {
    if (server || server.error().kind != ErrorKind::Unavailable ||
        wanted + tried > std::numeric_limits<std::uint16_t>::max())
      break;
    setup.address.port = static_cast<std::uint16_t>(wanted + tried);
    if (auto next = PageServer::open(setup, feed)) server = std::move(next);
  }
  return server;
}

std::vector<std::string> links_of(const PageAddress& address, const std::string& key) {
  const std::string end = ":" + std::to_string(address.port) + "/";
  std::vector<std::string> hosts{address.host};
  if (address.listens_at() == "0.0.0.0") {
    hosts = own_hosts();
    // The server only listens on IPv4, which names also resolve to.
    std::erase_if(hosts, [](const std::string& host) { return host.starts_with('['); });
    if (hosts.empty()) hosts = {host_name()};
  }
  std::vector<std::string> links;
  links.reserve(hosts.size());
  for (const std::string& host : hosts) links.push_back("http://" + host + end + "?key=" + key);
  return links;
}

void warn_of_no_page(const Error& why, const char* outlook) {
  log_warning(
      "cannot serve the status page: {}; {}to use another address, set "
      "`page = \"http://HOST:PORT\"` in the configuration or use --page. To turn the page off, "
      "set `page = \"\"`",
      why.message, outlook);
}

}  // namespace

// Wi-Fi or a VPN may give the machine the page's address long after the coordinator has started.
void OpenedPage::serve(Instant now) {
  if (server || !setup || now < next_try) return;
  const bool is_first = std::exchange(next_try, now + kTryEvery) == Instant::min();
  setup->own_hosts = own_hosts();
  setup->own_hosts.push_back(host_name());
  auto opened = open_server(*setup, *feed);
  if (!opened && is_first) warn_of_no_page(opened.error(), "the coordinator keeps trying; ");
  if (!opened) return;
  server = std::move(*opened);
  if (server->address().port != setup->address.port && setup->address.port != 0)
    log_info("port {} is in use, perhaps by another coordinator", setup->address.port);
  log_info("the status page is at {}; `signet page` prints a link that includes the access key",
           server->address().text());
}

std::vector<std::string> OpenedPage::links() const {
  return server && setup ? links_of(server->address(), setup->key) : std::vector<std::string>();
}

void OpenedPage::show_rounds(Store& store) const {
  const auto header = store.header();
  feed->begin_run(header && *header ? (*header)->dimension : 0, steady_now());
  if (const Status read = remember_rounds(store, *feed); !read)
    log_warning("the page cannot show earlier rounds: {}", read.error().message);
}

void OpenedPage::wait_for_viewers() const {
  // A page asks every two seconds, unless its device is busy, and then asks for its view's details.
  constexpr Duration kBetweenLooks = std::chrono::milliseconds(2500),
                     kGoneAfter = std::chrono::seconds(15);
  const Instant begun = steady_now();
  while (feed->is_awaited(steady_now(), kGoneAfter) && steady_now() < begun + kGoneAfter)
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  if (feed->requested_within(steady_now(), 2 * kBetweenLooks))
    std::this_thread::sleep_for(kBetweenLooks);
}

std::unique_ptr<OpenedPage> open_page(const CoordinatorConfig& config,
                                      const std::string& fleet_file, Waker& waker) {
  if (config.page.empty() && config.mqtt.empty()) return nullptr;
  auto page = std::make_unique<OpenedPage>();
  page->feed = std::make_unique<PageFeed>(0, steady_now(), [&waker] { waker.wake(); });
  if (config.page.empty()) return page;
  auto key = page_key(page_key_path(fleet_file));
  if (!key) {
    warn_of_no_page(key.error(), "");
    return config.mqtt.empty() ? nullptr : std::move(page);
  }
  page->setup = {*parse_page_address(config.page),
                 {},
                 *std::move(key),
                 !service_state_folder().empty(),
                 page->archive};
  page->serve(steady_now());
  return page;
}

}  // namespace signet

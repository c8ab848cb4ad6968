#include "coordinator/page/page_server.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <functional>
#include <optional>
#include <system_error>
#include <utility>

#include <civetweb.h>
#include <pthread.h>

#include "coordinator/page/compressed.hpp"
#include "coordinator/page/fleet_json.hpp"
#include "coordinator/page/metrics.hpp"
#include "coordinator/page/page_files.hpp"
#include "coordinator/page/page_json.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/socket_owner.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

namespace {

// Maximum wait for the event loop, which may be busy with an evaluation or have ended.
constexpr Duration kPatience = std::chrono::seconds(2);
// A connection has a thread while it waits for its request. Browsers open six ahead of need.
constexpr const char* kThreads = "16";
constexpr const char* kRequestTimeoutMs = "2500";
// Slow downloads must leave threads for the page and the metrics.
constexpr int kDownloadsMax = 4;
// Smaller answers are not compressed.
constexpr std::size_t kCompressFrom = 1024;

/// Forbids external content, and showing the page in a frame of another one.
constexpr const char* kSafety =
    "Content-Security-Policy: default-src 'none'; script-src 'self'; style-src 'self'; "
    "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'\r\n"
    "X-Content-Type-Options: nosniff\r\n"
    "Referrer-Policy: no-referrer\r\n"
    "Cache-Control: no-store\r\n"
    "Connection: close\r\n";

struct Reply {
  int code = 200;
  std::string_view reason = "OK";
  std::string_view type = "text/plain; charset=utf-8";
  std::string more = {};  ///< additional header lines
};

std::string_view header(const mg_connection* connection, const char* name) {
  const char* value = mg_get_header(connection, name);
  return value == nullptr ? std::string_view() : value;
}

bool is_of_owner(const mg_request_info& request, const PageAddress& page) {
  if (!page.is_loopback()) return false;
  std::string own = page.listens_at();
  std::erase_if(own, [](char one) { return one == '[' || one == ']'; });
  return is_own_peer({request.remote_addr, static_cast<std::uint16_t>(request.remote_port)},
                     {own, static_cast<std::uint16_t>(request.server_port)});
}

bool reads_gzip(const mg_connection* connection) {
  return accepts_gzip(header(connection, "Accept-Encoding"));
}

/// Returns false if the request is for the head alone.
bool send_head(mg_connection* connection, const Reply& reply, std::uint64_t length, bool packs) {
  std::string head = "HTTP/1.1 " + std::to_string(reply.code) + " " + std::string(reply.reason) +
                     "\r\nContent-Type: " + std::string(reply.type) +
                     "\r\nContent-Length: " + std::to_string(length) + "\r\n" +
                     (packs ? "Content-Encoding: gzip\r\n" : "") + reply.more + kSafety + "\r\n";
  mg_write(connection, head.data(), head.size());
  return std::strcmp(mg_get_request_info(connection)->request_method, "HEAD") != 0;
}

void send_body(mg_connection* connection, const Reply& reply, std::string_view body, bool packs) {
  if (send_head(connection, reply, body.size(), packs))
    mg_write(connection, body.data(), body.size());
}

void send(mg_connection* connection, const Reply& reply, std::string_view content) {
  if (content.size() >= kCompressFrom && reads_gzip(connection))
    send_body(connection, reply, compressed(content), true);
  else
    send_body(connection, reply, content, false);
}

void send_error(mg_connection* connection, const Error& error) {
  Reply reply{500, "Internal Server Error"};
  if (error.kind == ErrorKind::Missing) reply = {404, "Not Found"};
  if (error.kind == ErrorKind::Unavailable)
    reply = {503, "Service Unavailable", reply.type, "Retry-After: 1\r\n"};
  send(connection, reply, error.message + "\n");
}

/// Sends the file in parts, because a model may be larger than the free memory. A file that is
/// replaced meanwhile is sent as it was.
void send_download(mg_connection* connection, const ModelDownload& model) {
  std::ifstream file(model.path, std::ios::binary | std::ios::ate);
  const std::streamoff size = file.tellg();
  if (size < 0 || !file.seekg(0))
    return send_error(connection, {ErrorKind::Denied, model.path + " cannot be read"});
  const Reply reply{200, "OK", "application/octet-stream",
                    "Content-Disposition: attachment; filename=\"" + model.name + "\"\r\n"};
  if (!send_head(connection, reply, static_cast<std::uint64_t>(size), false)) return;
  std::vector<char> part(std::size_t{64} << 10U);
  while (file) {
    const std::streamsize count = file.read(part.data(), std::ssize(part)).gcount();
    if (mg_write(connection, part.data(), static_cast<std::size_t>(count)) != count) return;
  }
}

/// Runs `answer` in a new thread, and waits for it. The threads of civetweb may have stacks of only
/// 100 KiB, which is too little for reading state files and models.
void with_full_stack(mg_connection* connection, std::function<void()> answer) {
  const auto call = [](void* function) -> void* {
    (*static_cast<std::function<void()>*>(function))();
    return nullptr;
  };
  pthread_t thread{};
  if (::pthread_create(&thread, nullptr, call, &answer) != 0)
    return send_error(connection, {ErrorKind::Unavailable, "the coordinator has too many threads"});
  ::pthread_join(thread, nullptr);
}

/// The decoded value of a query field such as "name=a%20b"; nothing if there is none.
std::optional<std::string> field(const mg_connection* connection, const char* name) {
  const mg_request_info& request = *mg_get_request_info(connection);
  if (request.query_string == nullptr) return std::nullopt;
  std::vector<char> value(std::strlen(request.query_string) + 1);
  const int length = mg_get_var(request.query_string, std::strlen(request.query_string), name,
                                value.data(), value.size());
  if (length < 0) return std::nullopt;
  return std::string(value.data(), static_cast<std::size_t>(length));
}

FleetSelection selection_of(const mg_connection* connection) {
  FleetSelection selection{field(connection, "find").value_or(""),
                           field(connection, "name").value_or("")};
  selection.job = field(connection, "job");
  selection.count_max =
      from_text<std::size_t>(field(connection, "count").value_or("")).value_or(selection.count_max);
  return selection;
}

const PageFile* file_at(const std::string& path) {
  const auto files = page_files();
  const auto found = std::find_if(files.begin(), files.end(),
                                  [&](const PageFile& file) { return file.path == path; });
  return found == files.end() ? nullptr : &*found;
}

}  // namespace

/// The page's data from one snapshot, for all its viewers.
struct PageServer::RunAnswer {
  std::uint64_t number = 0;  ///< of the snapshot
  std::string text, packed;
};

PageServer::PageServer(Setup setup, PageFeed& feed)
    : address_(setup.address),
      access_(std::move(setup.address), std::move(setup.own_hosts), std::move(setup.key)),
      feed_(feed),
      as_service_(setup.as_service),
      archive_(std::move(setup.archive)) {}

Result<std::unique_ptr<PageServer>> PageServer::open(Setup setup, PageFeed& feed) {
  std::unique_ptr<PageServer> server(new PageServer(std::move(setup), feed));
  const PageAddress& address = server->address_;
  const std::string at = address.listens_at() + ":" + std::to_string(address.port);
  const std::array<const char*, 9> options{
      "listening_ports", at.c_str(),          "num_threads", kThreads, "request_timeout_ms",
      kRequestTimeoutMs, "enable_keep_alive", "no",          nullptr};
  mg_callbacks callbacks{};
  callbacks.begin_request = on_request;
  callbacks.log_message = on_log;
  server->context_ = mg_start(&callbacks, server.get(), const_cast<const char**>(options.data()));
  if (server->context_ == nullptr) {
    // civetweb reports the cause only in the text that it logs.
    const std::string taken = std::generic_category().message(EADDRINUSE);
    const bool in_use = server->why_not_.contains(taken);
    return Error{in_use ? ErrorKind::Unavailable : ErrorKind::Denied,
                 address.text() + ": " + (in_use ? "the port is in use" : server->why_not_)};
  }
  std::array<mg_server_port, 1> ports{};
  if (mg_get_server_ports(server->context_, 1, ports.data()) == 1)
    server->address_.port = static_cast<std::uint16_t>(ports[0].port);
  return server;
}

PageServer::~PageServer() {
  if (context_ != nullptr) mg_stop(context_);
}

int PageServer::on_log(const mg_connection* connection, const char* message) {
  if (connection == nullptr) return 1;
  auto* server = static_cast<PageServer*>(mg_get_user_data(mg_get_context(connection)));
  // Messages before the server has started are kept for the error; later ones are of no use.
  if (server != nullptr && server->context_ == nullptr && server->why_not_.empty())
    server->why_not_ = message;
  return 1;
}

int PageServer::on_request(mg_connection* connection) {
  static_cast<const PageServer*>(mg_get_request_info(connection)->user_data)->answer(connection);
  return 1;
}

void PageServer::answer(mg_connection* connection) const {
  const mg_request_info& request = *mg_get_request_info(connection);
  const std::string_view method = request.request_method;
  if (method != "GET" && method != "HEAD")
    return send(connection,
                {405, "Method Not Allowed", "text/plain; charset=utf-8", "Allow: GET, HEAD\r\n"},
                "this page is read-only\n");
  const std::string_view query = request.query_string == nullptr ? "" : request.query_string;
  const std::string path = request.local_uri == nullptr ? "" : request.local_uri;
  switch (access_.judge({header(connection, "Host"), header(connection, "Cookie"),
                         header(connection, "Authorization"), query, path == "/",
                         is_of_owner(request, address_)})) {
    case PageAccess::Verdict::Allowed: return answer_allowed(connection, path);
    case PageAccess::Verdict::Remember:  // relative, because a proxy may add a prefix
      return send(connection,
                  {303, "See Other", "text/plain; charset=utf-8",
                   "Location: ./\r\nSet-Cookie: " + access_.set_cookie() + "\r\n"},
                  "");
    case PageAccess::Verdict::WrongHost:
      return send(
          connection, {421, "Misdirected Request"},
          "the host in the URL is not a name or address of the coordinator's machine; use the "
          "link that `signet page` prints, or make your proxy send the header `Host: localhost`\n");
    case PageAccess::Verdict::NeedsKey:
      return send(
          connection,
          {401, "Unauthorized", "text/plain; charset=utf-8", "WWW-Authenticate: Bearer\r\n"},
          "this page requires an access key; run `signet page` on the coordinator's machine, and "
          "open the link that it prints\n");
  }
}

std::shared_ptr<const PageServer::RunAnswer> PageServer::run_answer(
    const PageSnapshot& snapshot) const {
  const std::lock_guard lock(run_mutex_);  // The others wait for the same text.
  if (run_ == nullptr || run_->number != snapshot.number) {
    std::string text = run_json(snapshot, context_of(snapshot, snapshot, as_service_));
    std::string packed = compressed(text);
    run_ = std::make_shared<const RunAnswer>(
        RunAnswer{snapshot.number, std::move(text), std::move(packed)});
  }
  return run_;
}

void PageServer::send_run(mg_connection* connection, const SharedPageSnapshot& now) const {
  const Reply json{200, "OK", "application/json"};
  const auto run = archive_->read(now, field(connection, "id").value_or(now->status.id));
  if (!run) return send_error(connection, run.error());
  if (*run != now)
    return send(connection, json, run_json(**run, context_of(**run, *now, as_service_)));
  const auto answer = run_answer(*now);
  const bool packs = reads_gzip(connection);
  send_body(connection, json, packs ? answer->packed : answer->text, packs);
}

void PageServer::send_model(mg_connection* connection, const SharedPageSnapshot& now) const {
  const auto run = archive_->read(now, field(connection, "id").value_or(now->status.id));
  const auto model = run ? model_download(**run) : run.error();
  if (!model) return send_error(connection, model.error());
  if (++downloads_ > kDownloadsMax)
    send_error(connection, {ErrorKind::Unavailable, "other downloads are in progress; try again"});
  else
    send_download(connection, *model);
  --downloads_;
}

void PageServer::answer_allowed(mg_connection* connection, const std::string& path) const {
  if (const PageFile* file = file_at(path))
    return send(connection, {200, "OK", file->type}, file->content);
  constexpr std::array<std::string_view, 7> kRoutes{"/data/alarms", "/data/run",   "/data/runs",
                                                    "/data/board",  "/data/fleet", "/data/model",
                                                    "/metrics"};
  if (std::ranges::count(kRoutes, path) == 0)
    return send_error(connection, {ErrorKind::Missing, "not found; the page is at /"});
  const SharedPageSnapshot snapshot =
      feed_.snapshot(steady_now(), kPatience, field(connection, "viewer").value_or(""));
  if (snapshot == nullptr)
    return send_error(connection, {ErrorKind::Unavailable, "the coordinator is still starting"});
  if (path == "/metrics")
    return send(connection, {200, "OK", kMetricsType}, metrics_text(*snapshot));
  if (path == "/data/run")
    return with_full_stack(connection, [&] { send_run(connection, snapshot); });
  if (path == "/data/model")
    return with_full_stack(connection, [&] { send_model(connection, snapshot); });
  const Reply json{200, "OK", "application/json"};
  if (path == "/data/runs")
    return send(connection, json, page_runs_json(*snapshot, field(connection, "id").value_or("")));
  if (path == "/data/alarms")
    return send(
        connection, json,
        alarms_.json(snapshot->alarms, selection_of(connection), wall_clock().utc_ms / 1000));
  if (path == "/data/fleet")
    return send(connection, json, fleet_json(*snapshot, selection_of(connection)));
  const auto name = field(connection, "name");
  const auto board = name ? board_json(*snapshot, *name) : std::nullopt;
  if (!board) return send_error(connection, {ErrorKind::Missing, "no board has this name"});
  send(connection, json, *board);
}

}  // namespace signet

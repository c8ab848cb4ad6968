#include <cstdio>
#include <cstring>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <nlohmann/json.hpp>
#include <sys/socket.h>
#include <unistd.h>

#include "coordinator/page/compressed.hpp"
#include "coordinator/page/page_server.hpp"
#include "core/platform/net/socket_owner.hpp"
#include "tests/coordinator/page/saved_scene.hpp"

namespace signet {
namespace page_server_test {

using test::PageScene;

const std::string kKey(32, 'a');

/// What a server of this machine answers to these bytes, until it hangs up.
std::string reply_to(std::uint16_t port, const std::string& request) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in at = {};
  at.sin_family = AF_INET;
  at.sin_port = htons(port);
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  sockaddr address = {};
  std::memcpy(&address, &at, sizeof at);
  REQUIRE(::connect(socket, &address, sizeof address) == 0);
  REQUIRE(::send(socket, request.data(), request.size(), 0) == ssize_t(request.size()));
  std::string answer;
  char part[4096];
  for (ssize_t n = 0; (n = ::recv(socket, part, sizeof part, 0)) > 0;)
    answer.append(part, static_cast<std::size_t>(n));
  ::close(socket);
  return answer;
}

struct ServedPage {
  explicit ServedPage(const std::string& address = "http://127.0.0.1:0") {
    scene.snapshot();
    auto opened = PageServer::open({*parse_page_address(address), {"attic"}, kKey}, scene.feed);
    REQUIRE(opened);
    server = std::move(*opened);
  }
  std::string get(const std::string& path, const std::string& more = "Host: localhost\r\n",
                  const std::string& method = "GET") const {
    // An emulator does not tell that this is the owner.
    const bool needs_key = server->address().is_loopback() && !tells_socket_owners();
    const std::string key = needs_key ? "Authorization: Bearer " + kKey + "\r\n" : "";
    return reply_to(server->address().port,
                    method + " " + path + " HTTP/1.1\r\n" + more + key + "\r\n");
  }

  PageScene scene;
  std::unique_ptr<PageServer> server;
};

bool says(const std::string& answer, const std::string& words) {
  INFO(answer.substr(0, 1000));
  CHECK(answer.find(words) != std::string::npos);
  return answer.find(words) != std::string::npos;
}

TEST_CASE("gzip is only sent to those who accept it", "[coordinator][page]") {
  for (const char* accepted : {"gzip", "br, GZIP;q=0.5", "deflate , gzip ; q=1.0", "*"})
    CHECK(accepts_gzip(accepted));
  for (const char* accepted : {"", "br", "gzip;q=0", "*, gzip; q=0.000", "*;q=0", "notgzip"})
    CHECK_FALSE(accepts_gzip(accepted));
}

TEST_CASE("the server gives the page, its scripts and its data", "[coordinator][page]") {
  const ServedPage page;
  CHECK(page.server->address().port != 0);
  const std::string html = page.get("/");
  says(html, "HTTP/1.1 200 OK\r\n");
  says(html, "Content-Type: text/html; charset=utf-8\r\n");
  says(html, "Content-Security-Policy: default-src 'none'");
  says(html, "</html>");
  says(page.get("/page.js"), "Content-Type: text/javascript; charset=utf-8\r\n");
  says(page.get("/page.css"), "Content-Type: text/css; charset=utf-8\r\n");
  const std::string run = page.get("/data/run");
  const auto body = nlohmann::json::parse(run.substr(run.find("\r\n\r\n") + 4));
  CHECK(body["status"]["round"] == 3);
  CHECK(page.get("/data/run") == run);
  says(page.get("/data/board?name=ada"), "\"name\":\"ada\"");
  says(page.get("/data/board?name=%3Cb%3E"), "HTTP/1.1 404 ");
  says(page.get("/data/board"), "HTTP/1.1 404 ");
  says(page.get("/data/fleet?count=x"), "\"total\":0");
  says(page.get("/../../etc/passwd"), "HTTP/1.1 404 ");
  says(page.get("/metrics"), "\r\nContent-Type: text/plain; version=0.0.4\r\n");
}

TEST_CASE("viewers receive the newest snapshot", "[coordinator][page]") {
  ServedPage page;
  says(page.get("/data/run"), "\"round\":3");
  for (const char* name : {"ada", "bob", "cid"}) page.scene.fixture.vote(name);
  page.scene.snapshot();
  says(page.get("/data/run"), "\"round\":4");
}

TEST_CASE("a browser that reads gzip gets fewer bytes", "[coordinator][page]") {
  const ServedPage page;
  for (const char* path : {"/", "/data/run"}) {
    const std::string packed = page.get(path, "Host: localhost\r\nAccept-Encoding: gzip, br\r\n");
    says(packed, "Content-Encoding: gzip\r\n");
    CHECK(packed.size() < page.get(path).size() * 3 / 4);
  }
}

TEST_CASE("the server changes nothing and refuses names of others", "[coordinator][page]") {
  const ServedPage page;
  for (const char* method : {"POST", "PUT", "DELETE"})
    says(page.get("/data/run", "Host: localhost\r\nContent-Length: 0\r\n", method),
         "HTTP/1.1 405 ");
  says(page.get("/data/run", "Host: evil.example\r\n"), "HTTP/1.1 421 ");
  const std::string head = page.get("/", "Host: localhost\r\n", "HEAD");
  CHECK(head.ends_with("\r\n\r\n"));
}

TEST_CASE("a link with the key opens the page for other machines", "[coordinator][page]") {
  const ServedPage page("http://0.0.0.0:0");
  const std::string refused = page.get("/data/run");
  says(refused, "HTTP/1.1 401 ");
  says(refused, "signet page");
  const std::string opened = page.get("/?key=" + kKey);
  says(opened, "HTTP/1.1 303 ");
  says(opened, "Location: ./\r\n");
  const auto at = opened.find("Set-Cookie: ") + 12;
  const std::string cookie = opened.substr(at, opened.find(';', at) - at);
  says(page.get("/data/run", "Host: localhost\r\nCookie: " + cookie + "\r\n"), "HTTP/1.1 200 ");
}

TEST_CASE("a model is downloaded by the id of a listed run, with the page's key",
          "[coordinator][page]") {
  const test::TemporaryFolder folder;
  const std::string with_key = "&key=" + kKey;
  ServedPage page("http://0.0.0.0:0");
  const std::string model = to_text(test::sample_bytes(200'000, 1));
  test::save_run(folder, "unlisted", 1);
  test::listing(page.scene, {test::save_run(folder, "a\"\r\nb", 5, model)});
  const std::string id = "?id=a%22%0D%0Ab";

  const std::string answer = page.get("/data/model" + id + with_key);
  says(answer, "\r\nContent-Disposition: attachment; filename=\"room-run-a___b.safetensors\"\r\n");
  says(answer, "\r\nContent-Length: 200000\r\n");
  CHECK(answer.ends_with("\r\n\r\n" + model));
  CHECK(page.get("/data/model" + id + with_key, "Host: localhost\r\n", "HEAD")
            .ends_with("close\r\n\r\n"));
  says(page.get("/data/run" + id + with_key), "\"earlier\":true");

  for (const std::string route : {"/data/model", "/data/run", "/data/fleet"}) {
    says(page.get(route + id), "HTTP/1.1 401 ");
    says(page.get(route + id + with_key, "Host: other.example\r\n"), "HTTP/1.1 421 ");
  }
  for (const std::string& other : {std::string("unlisted"), folder / "unlisted.safetensors"})
    says(page.get("/data/model?id=" + other + with_key), "there is no run");
  std::filesystem::remove(folder / "a\"\r\nb.safetensors");
  says(page.get("/data/model" + id + with_key), "was deleted or replaced");
}

TEST_CASE("the error names a port that is in use", "[coordinator][page]") {
  const ServedPage page;
  const std::string taken = page.server->address().text();
  PageScene other;
  const auto second = PageServer::open({*parse_page_address(taken), {}, kKey}, other.feed);
  REQUIRE_FALSE(second);
  CHECK(second.error().kind == ErrorKind::Unavailable);
  CHECK(second.error().message == taken + ": the port is in use");
}

// Hidden: tests/page/browser_test.mjs opens it in a browser.
TEST_CASE("a page of 1000 boards and a million rounds is served until the input ends",
          "[.][served]") {
  PageScene scene(test::many_boards(), 1);
  test::add_million_rounds(scene.feed);
  std::vector<BoardModelsAnswer> boards;
  for (const std::string& name : test::many_boards())
    boards.push_back(test::board_with_model(name));
  boards[900].models[0].state = ModelState::Failed;
  boards[900].models[0].reason = boards[900].software = "<b>the board's disk is full</b>";
  ModelAnswer& forecast = boards[800].models[0];
  forecast.score = {.mean_error = 12.5};
  forecast.live_error = 31;
  forecast.live_trivial_error = 20;
  forecast.live_forecasts = 96;
  scene.feed.set_models([boards] { return boards; });
  scene.snapshot();
  const auto server =
      PageServer::open({*parse_page_address("http://127.0.0.1:0"), {}, kKey}, scene.feed);
  REQUIRE(server);
  std::printf("%s\n", (*server)->address().text().c_str());
  std::fflush(stdout);
  while (std::getchar() != EOF) continue;
}

}  // namespace page_server_test
}  // namespace signet

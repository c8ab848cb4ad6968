#include "coordinator/config/page_address.hpp"
#include "coordinator/page/page_access.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace page_access_test {

using Verdict = PageAccess::Verdict;

const std::string kKey = "0123456789abcdef0123456789abcdef";

PageAccess local() {
  return {*parse_page_address("http://127.0.0.1:7380"), {"192.168.1.10", "attic"}, kKey};
}
PageAccess open_to_others() {
  return {*parse_page_address("http://0.0.0.0:7380"), {"192.168.1.10", "Attic"}, kKey};
}

TEST_CASE("the address of a page is taken apart", "[coordinator][page]") {
  const auto address = parse_page_address("http://0.0.0.0:80");
  REQUIRE(address);
  CHECK(address->host == "0.0.0.0");
  CHECK(address->port == 80);
  CHECK_FALSE(address->is_loopback());
  CHECK(parse_page_address("http://localhost/")->port == 7380);
  CHECK(parse_page_address("http://localhost/")->is_loopback());
  CHECK(parse_page_address("http://localhost/")->listens_at() == "127.0.0.1");
  CHECK(parse_page_address("http://[::1]")->text() == "http://[::1]:7380");
  CHECK(parse_page_address("http://[::1]:81")->port == 81);
  CHECK(parse_page_address("http://*:0")->listens_at() == "0.0.0.0");
  for (const char* wrong : {"", "127.0.0.1:7380", "https://127.0.0.1:7380", "http://", "http://:80",
                            "http://a:99999", "http://a:b", "http://a/b", "http://a b:80"})
    CHECK_FALSE(parse_page_address(wrong));
}

TEST_CASE("on this machine the owner may look, under its own names", "[coordinator][page]") {
  for (const char* host : {"127.0.0.1:7380", "localhost:9999", "LOCALHOST", "[::1]:7380", "attic",
                           "attic.local:80", "192.168.1.10"})
    CHECK(local().judge({host, "", "", "", true, true}) == Verdict::Allowed);
  CHECK(local().judge({"localhost", "", "", ""}) == Verdict::NeedsKey);
  CHECK(local().judge({"localhost", "", "", "key=" + kKey}) == Verdict::Remember);
  CHECK(open_to_others().judge({"localhost", "", "", "", true, true}) == Verdict::NeedsKey);
  // Their scripts would read the page through the browser of somebody who may look.
  for (const char* host : {"", "evil.example", "localhost.evil.example:7380",
                           "127.0.0.1.evil.example", "attic.evil.example", "192.168.1.11"})
    CHECK(local().judge({host, "", "", "", true, true}) == Verdict::WrongHost);
}

TEST_CASE("other machines need the key, once in the link and then as a cookie",
          "[coordinator][page]") {
  const PageAccess access = open_to_others();
  const char* host = "192.168.1.10:7380";
  CHECK(access.judge({host, "", "", ""}) == Verdict::NeedsKey);
  CHECK(access.judge({host, "", "", "a=b&key=" + kKey}) == Verdict::Remember);
  CHECK(access.judge({host, "", "", "key=" + kKey, false}) == Verdict::Allowed);
  const std::string cookie = access.set_cookie();
  CHECK(cookie.find("signet-7380=" + kKey + "; ") == 0);
  CHECK(cookie.find("HttpOnly") != std::string::npos);
  const std::string sent = "other=1; " + cookie.substr(0, cookie.find(';'));
  CHECK(access.judge({host, sent, "", ""}) == Verdict::Allowed);
  CHECK(access.judge({host, "", "Bearer " + kKey, ""}) == Verdict::Allowed);

  for (const std::string& wrong :
       {std::string(), std::string("0"), kKey.substr(1), kKey + "0", "1" + kKey.substr(1)}) {
    CHECK(access.judge({host, "signet-7380=" + wrong, "", ""}) == Verdict::NeedsKey);
    CHECK(access.judge({host, "", "Bearer " + wrong, ""}) == Verdict::NeedsKey);
    CHECK(access.judge({host, "", "", "key=" + wrong}) == Verdict::NeedsKey);
  }
  // Cookies do not tell ports apart: this one is another coordinator's.
  CHECK(access.judge({host, "signet-7381=" + kKey, "", ""}) == Verdict::NeedsKey);
}

TEST_CASE("a page for other machines knows its own names", "[coordinator][page]") {
  const PageAccess access = open_to_others();
  const std::string cookie = "signet-7380=" + kKey;
  for (const char* host : {"attic:7380", "attic.local", "ATTIC.fritz.box:7380", "attic.local.",
                           "10.0.0.7:7380", "[fe80::1]:7380", "localhost:7380"})
    CHECK(access.judge({host, cookie, "", ""}) == Verdict::Allowed);
  for (const char* host : {"attic.evil.example", "attic2", "evil.example:7380", ""})
    CHECK(access.judge({host, cookie, "", ""}) == Verdict::WrongHost);
}

}  // namespace page_access_test
}  // namespace signet

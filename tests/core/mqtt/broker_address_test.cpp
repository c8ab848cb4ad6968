#include "core/mqtt/broker_address.hpp"

#include "coordinator/config/config.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace broker_address_test {

TEST_CASE("the address of a broker has optional parts", "[coordinator][mqtt]") {
  CHECK(parse_broker_address("mqtt://lab") == BrokerAddress{"lab", 1883, false, "", ""});
  CHECK(parse_broker_address("mqtts://lab/") == BrokerAddress{"lab", 8883, true, "", ""});
  CHECK(parse_broker_address("mqtt://192.0.2.1:1884") ==
        BrokerAddress{"192.0.2.1", 1884, false, "", ""});
  CHECK(parse_broker_address("mqtt://ada@lab") == BrokerAddress{"lab", 1883, false, "ada", ""});
  CHECK(parse_broker_address("mqtts://ada:p%40%3a%2f@[2001:db8::1]:1") ==
        BrokerAddress{"2001:db8::1", 1, true, "ada", "p@:/"});
  CHECK(parse_broker_address("mqtts://ada:secret@[2001:db8::1]")->text() ==
        "mqtts://[2001:db8::1]:8883");
}

TEST_CASE("other texts are not addresses of a broker", "[coordinator][mqtt]") {
  for (const char* text : {"", "mqtt://", "http://lab", "lab:1883", "mqtt://lab:0", "mqtt://lab:x",
                           "mqtt://*", "mqtt://@lab", "mqtt://:secret@lab", "mqtt://a:%4@lab",
                           "mqtt://a:%zz@lab", "mqtt://a:%00@lab", "mqtt://a b@la b"}) {
    INFO(text);
    CHECK_FALSE(parse_broker_address(text));
  }
}

TEST_CASE("errors do not contain the password of the broker", "[coordinator][mqtt]") {
  const auto read = parse_coordinator_config("mqtt = \"mqtt:/ada:secret@lab\"\n", "c.toml");
  REQUIRE_FALSE(read);
  CHECK(read.error().message.find("c.toml:1: mqtt: ") == 0);
  CHECK(read.error().message.find("mqtt://USER:PASSWORD@HOST:PORT") != std::string::npos);
  CHECK(read.error().message.find("secret") == std::string::npos);
}

}  // namespace broker_address_test
}  // namespace signet

// Messages from a broker: a topic, a space and a payload.
#include <nlohmann/json.hpp>

#include "agent/record/record_line.hpp"
#include "core/base/check.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/targets.hpp"

namespace signet::test {

void fuzz_mqtt(ByteView input) {
  const std::string text = to_text(input);
  const std::size_t space = text.find(' ');
  const std::string line = record_line({}, {text.substr(0, space), text.substr(space + 1), false});
  SIGNET_CHECK(line.find_first_of(std::string("\n\r\0", 3)) == line.size() - 1, "it is one line");
  const auto object = nlohmann::json::parse(line, nullptr, false);
  SIGNET_CHECK(object.is_object() && object.size() == 3, "a payload adds no key");
}

std::vector<Bytes> mqtt_seeds() {
  return {bytes_of("tele/plug/SENSOR {\"ENERGY\":\r\n {\"Power\": [45, 1.5e3]}}"),
          bytes_of("room/state ON"), bytes_of("a \xEF\xBB\xBF\xEF\xBB\xBF 1"),
          bytes_of(R"(a 1,"topic":"b")"), bytes_of(std::string("a 1\0x", 5))};
}

}  // namespace signet::test

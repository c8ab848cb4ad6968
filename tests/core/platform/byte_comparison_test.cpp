#include <string>

#include "core/base/bytes.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace byte_comparison_test {

/// What a failed CHECK(left == right) prints.
template <typename T>
std::string printed(const T& left, const T& right) {
  Catch::ReusableStringStream out;
  ((Catch::Decomposer() <= left) == right).streamReconstructedExpression(out.get());
  return out.str();
}

TEST_CASE("a failed comparison of bytes prints their sizes and first difference", "[support]") {
  const std::string large(200'000, '\x1b'), other = large.substr(0, 70'000) + "ab";
  const std::string shown = printed(large, other);
  CHECK(shown.starts_with(R"(200000 bytes "...\x1b\x1b)"));
  CHECK(shown.ends_with(R"( == 70002 bytes "...ab", which first differ at byte 70000)"));
  CHECK(shown.size() < 200);
  CHECK(printed(to_bytes(view_bytes(large)), to_bytes(view_bytes(other))) == shown);
  CHECK(printed(Bytes(), Bytes(1)) ==
        R"(0 bytes "" == 1 bytes "\x00", which first differ at byte 0)");
  CHECK(printed<std::string>("a", "b") == R"("a" == "b")");
}

}  // namespace byte_comparison_test
}  // namespace signet

#include "core/privacy/ledger.hpp"

#include <cmath>
#include <string>

#include "tests/support/catch.hpp"

namespace signet {
namespace ledger_test {

// Format 1, which all later versions must read.
constexpr std::string_view kSaved =
    "signet privacy ledger 1\n"
    "run=00000000000000a1 sample_rate=0.04 noise=1.5 votes=2000\n"
    "run=00000000000000b2 sample_rate=0.04 noise=1.5 votes=250\n"
    "checksum=3765ea1ae21da4ec\n";

TEST_CASE("a saved ledger adds up its runs", "[privacy]") {
  Ledger ledger;
  REQUIRE(ledger.add(RunId{0xa1}, {0.04, 1.5}, 1999));
  REQUIRE(ledger.add(RunId{0xb2}, {0.04, 1.5}, 250));
  REQUIRE(ledger.add(RunId{0xa1}, {0.04, 1.5}, 1));
  CHECK(ledger.text() == kSaved);
  const auto read = Ledger::parse(kSaved);
  REQUIRE(read);
  CHECK(read->votes(RunId{0xb2}, {0.04, 1.5}) == 250);
  CHECK(read->votes(RunId{0xb2}, {0.04, 1.6}) == 0);
  CHECK(std::abs(read->loss().epsilon(1e-5) - 7.3291112) < 1e-5);
}

TEST_CASE("a ledger that is cut or changed in any byte is damaged", "[privacy]") {
  for (std::size_t at = 0; at < kSaved.size(); ++at) {
    CHECK_FALSE(Ledger::parse(kSaved.substr(0, at)));
    std::string changed(kSaved);
    changed[at] = static_cast<char>(changed[at] ^ 1);
    CHECK_FALSE(Ledger::parse(changed));
  }
}

TEST_CASE("a full ledger takes no further run", "[privacy]") {
  Ledger ledger;
  for (std::uint64_t run = 0; run < Ledger::kRunsMax; ++run)
    REQUIRE(ledger.add(RunId{run}, {1, 1}, 1));
  CHECK_FALSE(ledger.add(RunId{Ledger::kRunsMax}, {1, 1}, 1));
  CHECK(ledger.add(RunId{7}, {1, 1}, 1));
}

}  // namespace ledger_test
}  // namespace signet

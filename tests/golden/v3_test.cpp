// The fleet file, ledger, saved jobs and model files of version 3. v3_runs_test.py has its runs and
// predictions.
#include <array>
#include <filesystem>
#include <string>

#include "coordinator/store/fleet_file.hpp"
#include "core/privacy/ledger.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/fleet_values.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v3 {

using golden::hash;
using golden::key;

constexpr std::int64_t kExpires = 4'102'444'800;  // 1 January 2100
constexpr std::array kModels{"anomalies", "arrays", "forecast", "forecast-rows", "long",
                             "named",     "photos", "private",  "sounds"};

TEST_CASE("the fleet file of version 3 has its tokens with their limits", "[golden][store]") {
  const TemporaryFolder folder;
  std::filesystem::copy_file(golden_file("v3/signet.fleet"), folder / "signet.fleet");
  const auto fleet = open_fleet_file(folder / "signet.fleet");
  if (!fleet) FAIL(fleet.error().message);
  const auto record = (*fleet)->load();
  REQUIRE(record);
  CHECK(record->keys == std::vector<FleetKey>{{key('a'), "kitchen", false},
                                              {key('b'), "cellar", false},
                                              {key('c'), "attic", false}});
  CHECK(record->tokens ==
        std::vector<FleetToken>{{hash(1), 1, "", "", TokenLimits{50, 2, kExpires}},
                                {hash(2), 2, "cellar", key('b')},
                                {hash(3), 3, "", "", TokenLimits{3, 0}},
                                {hash(4), 4, "garage", "", TokenLimits{1, 0, kExpires}}});
  REQUIRE((*fleet)->save(BoardEnrolled{key('d'), "hall", hash(1)}));
  const auto later = (*fleet)->load();
  REQUIRE(later);
  CHECK(later->tokens.at(0).limits == TokenLimits{50, 3, kExpires});
}

// The board took part in two runs with epsilon 3, which docs/privacy.md adds up to 4.4.
TEST_CASE("the privacy ledger of version 3 has the budget that was spent", "[golden][privacy]") {
  const std::string text = to_text(golden_bytes("v3/privacy.ledger"));
  const auto ledger = Ledger::parse(text);
  if (!ledger) FAIL(ledger.error().message);
  CHECK(ledger->runs() == 2);
  CHECK(ledger->votes(RunId{0x3211023e9d3ed0df}, {1, 6.678}) == 20);
  CHECK(ledger->votes(RunId{0x84b36291f06e524b}, {0.8, 8.509}) == 50);
  CHECK(ledger->loss().epsilon(1e-5) == Approx(4.4).margin(0.05));
  CHECK(ledger->text() == text);
}

TEST_CASE("the saved jobs of version 3 keep their keys and values", "[golden][job]") {
  for (const std::string model : kModels)
    golden::check_saved_job("v3/models/" + model + "/saved-job.toml");
}

TEST_CASE("a model of version 3 keeps its metadata when it is written again", "[golden][model]") {
  for (const std::string model : kModels)
    golden::check_rewritten_model("v3/models/" + model + "/model.safetensors", {"test_"});
}

}  // namespace signet::test::v3

// The messages, fleet file, ledger, saved jobs and model files of version 3. v3_runs_test.py has
// its runs and predictions.
#include "tests/golden/v3.hpp"

#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>
#include <string>

#include "coordinator/store/fleet_file.hpp"
#include "core/job/job.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/privacy/ledger.hpp"
#include "core/wire/codec.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/golden/packed.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/same_message.hpp"

namespace signet::test::v3 {

constexpr std::array kModels{"anomalies", "arrays", "forecast", "forecast-rows", "long",
                             "named",     "photos", "private",  "sounds"};

Bytes model_bytes(const std::string& model, const std::string& file) {
  return golden_bytes("v3/models/" + model + "/" + file);
}

std::multiset<std::string> lines_of(const std::string& text) {
  std::multiset<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.insert(line);
  return lines;
}

Metadata metadata_of(ByteView file) {
  auto metadata = metadata_from_safetensors(file);
  if (!metadata) FAIL(metadata.error().message);
  return *std::move(metadata);
}

TEST_CASE("every message of version 3 is decoded with its original content", "[golden][wire]") {
  for (const auto& [name, message] : messages()) {
    INFO(name);
    const Bytes file = golden_bytes("v3/" + name + ".frames");
    const auto read = decode(unpacked(file));
    if (!read) FAIL(read.error().message);
    CHECK(same_message(*read, message));
  }
}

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

// Agents refuse a job with a key that they do not know, so the text must not get more keys either.
TEST_CASE("the saved jobs of version 3 keep their keys and values", "[golden][job]") {
  for (const char* model : kModels) {
    INFO(model);
    const std::string saved = to_text(model_bytes(model, "saved-job.toml"));
    const auto job = parse_job(saved, "saved-job.toml");
    if (!job) FAIL(job.error().message);
    CHECK(lines_of(canonical_text(*job)) == lines_of(saved));
  }
}

TEST_CASE("a model of version 3 keeps its metadata when it is written again", "[golden][model]") {
  for (const char* name : kModels) {
    INFO(name);
    const Bytes file = model_bytes(name, "model.safetensors");
    const auto model = read_model_file(file);
    if (!model) FAIL(model.error().message);
    const Metadata written =
        metadata_of(to_model_file(model->card, model->network.blocks(), model->parameters));
    std::map<std::string, std::string> now(written.begin(), written.end());
    for (const auto& [entry, value] : metadata_of(file)) {
      INFO(entry);
      // The coordinator adds its evaluation, which is no part of the card.
      if (entry.starts_with("test_")) continue;
      CHECK(now[entry] == value);
    }
  }
}

}  // namespace signet::test::v3

#pragma once

#include <fstream>
#include <string>

#include "coordinator/runs/saved_runs.hpp"
#include "tests/coordinator/page/page_scene.hpp"
#include "tests/coordinator/store/store_samples.hpp"
#include "tests/core/platform/temporary_folder.hpp"

namespace signet::test {

/// Writes a finished run of the job "room" with a model file that has the text `model`.
inline RunResult save_run(const TemporaryFolder& folder, const std::string& id,
                          std::uint64_t rounds, const std::string& model = "the model") {
  const auto job = parse_job(R"(name = "room"
data = { format = "csv", classes = 2, label = "state" }
model = { input = [2], layers = [{ type = "dense", units = 2 }] })",
                             "job");
  REQUIRE(job);
  const std::string state = folder / (id + ".signet"), path = folder / (id + ".safetensors");
  std::ofstream(path, std::ios::binary) << model;
  {
    const auto store = Store::open(state, Durability::Snapshot);
    REQUIRE(store);
    REQUIRE((*store)->begin_run({RunId{0xab}, canonical_text(*job), 6, {}}));
    for (std::uint64_t k = 0; k < rounds; ++k) REQUIRE((*store)->save_round(sample_round(k, 1)));
    REQUIRE((*store)->save_evaluation({RoundId{rounds}, {0.75, 0.5}}));
    REQUIRE((*store)->save_ending({StoredEnding::How::Done, "done", RoundId{rounds}, path}));
  }
  const auto saved = read_saved_run(state);
  REQUIRE(saved);
  return saved->result;
}

/// The snapshot of a page that lists these runs beside its own.
inline SharedPageSnapshot listing(PageScene& scene, std::vector<RunResult> runs) {
  scene.feed.set_runs(std::make_shared<const std::vector<RunResult>>(std::move(runs)));
  return scene.snapshot();
}

}  // namespace signet::test

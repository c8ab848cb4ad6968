// The saved jobs, model files and deployments of version 4. models_test.py has its predictions, and
// v4_fleet_test.py runs its coordinator and boards.
#include <string>
#include <vector>

#include "agent/model/board_models.hpp"
#include "coordinator/control/saved_deployments.hpp"
#include "core/base/digest.hpp"
#include "tests/golden/golden_checks.hpp"
#include "tests/golden/golden_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::v4 {

void check_reference(const BoardModels& files, const std::string& path) {
  INFO(path);
  const auto file = read_file(path);
  if (!file) FAIL(file.error().message);
  const auto model = read_model_file(*file);
  if (!model) FAIL(model.error().message);
  const auto reference = files.read_reference(*model).value_or(std::vector<float>());
  CHECK(reference.size() == model->parameters.size());
  CHECK(reference != model->parameters);
}

TEST_CASE("the saved jobs of version 4 keep their keys and values", "[golden][job]") {
  for (const std::string& folder : golden::folders_in("v4/models", 20))
    golden::check_saved_job(folder + "/saved-job.toml");
}

TEST_CASE("a model of version 4 keeps its metadata when it is written again", "[golden][model]") {
  for (const std::string& folder : golden::folders_in("v4/models", 20)) {
    golden::check_rewritten_model(folder + "/shared.safetensors", {"test_"});
    golden::check_rewritten_model(folder + "/board.safetensors",
                                  {"board_", "offered_digest", "private_job", "run_test_"});
  }
}

TEST_CASE("the offers of version 4 match their files and their jobs", "[golden][store]") {
  const auto record = read_deployments(to_text(golden_bytes("v4/serve/signet.deployments")));
  if (!record) FAIL(record.error().message);
  REQUIRE_FALSE(record->offers.empty());
  CHECK(record->last_id == record->offers.back().offer.id);
  for (const SavedOffer& saved : record->offers) {
    INFO(saved.path);
    const Bytes file = golden_bytes("v4/serve/" + saved.path);
    CHECK(saved.offer.bytes == file.size());
    CHECK(saved.offer.digest == digest(ByteView(file)));
    CHECK(saved.offer.forced == (saved.offer.run_name == "3" && !saved.automatic));
    const auto job = parse_job(saved.job_text, "the offer");
    if (!job) FAIL(job.error().message);
    CHECK(job->name == saved.offer.job);
  }
}

TEST_CASE("a board of version 4 finds its models and their reference copies", "[golden][model]") {
  const BoardModels files({.file = golden_file("v4/boards/attic/model.safetensors")}, "attic");
  const ModelLabels current = files.current("power").value_or(ModelLabels());
  const auto replaced = files.replaced("power");
  REQUIRE(replaced.size() == 1);
  check_reference(files, current.path);
  check_reference(files, replaced[0].path);
  CHECK(files.newest().value_or(ModelLabels()).run() == current.run());
  CHECK(files.in_use().size() == 2);
  golden::check_rewritten_model("v4/boards/attic/model.power.training.safetensors", {"board_"});
}

}  // namespace signet::test::v4

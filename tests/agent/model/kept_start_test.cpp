#include "agent/model/kept_start.hpp"

#include "core/base/digest.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::kept_start_test {

TEST_CASE("each job keeps its starting model, which serves only a run with its digest",
          "[agent][model]") {
  const test::TemporaryFolder folder;
  ModelRules rules;
  rules.file = folder / "model.safetensors";
  const BoardModels files(rules, "attic");
  const KeptStart kept(files, "mine"), other(files, "other");
  const std::vector<float> start{1, -2, 3};
  const std::uint64_t wanted = digest(std::span<const float>(start));
  CHECK(kept.parameters(wanted).empty());
  CHECK(kept.constants() == nullptr);
  kept.keep_parameters(start);
  kept.keep_constants(view_bytes("frozen"));
  other.keep_parameters(std::vector<float>{4});
  CHECK(kept.parameters(wanted) == start);
  CHECK(to_text(*kept.constants()) == "frozen");
  CHECK(kept.parameters(wanted + 1).empty());
  CHECK(files.list().empty());

  REQUIRE(write_file_atomically(folder / "model.mine.start", view_bytes("cut")));
  CHECK(kept.parameters(wanted).empty());
  kept.remove();
  CHECK(*names_in(folder / ".", "") == std::vector<std::string>{"model.other.start"});
}

}  // namespace signet::kept_start_test

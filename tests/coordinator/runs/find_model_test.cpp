#include "coordinator/runs/find_model.hpp"

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace find_model_test {

/// A safetensors file without tensors.
void write_model(const std::string& path, const std::string& run) {
  const std::string header = R"({"__metadata__":{"run":")" + run + R"("}})";
  std::string size(sizeof(std::uint64_t), '\0');
  size[0] = static_cast<char>(header.size());
  std::filesystem::create_directories(std::filesystem::path(path).parent_path());
  std::ofstream(path, std::ios::binary) << size << header;
}

TEST_CASE("a model is found in the new folder after a move or a copy", "[coordinator][runs]") {
  const bool copied = GENERATE(false, true);
  const std::string state = GENERATE("j.signet", "runs/1/j.signet");
  const std::string model =
      GENERATE("j.safetensors", "runs/1/j.best.safetensors", "models/all/m.safetensors");
  const TemporaryFolder folder;
  if (copied) write_model(folder / ("old/" + model), "ab");
  write_model(folder / ("disk/new/" + model), "ab");
  CHECK(find_model(folder / ("disk/new/" + state), folder / ("old/" + model), "ab") ==
        folder / ("disk/new/" + model));
}

TEST_CASE("a model outside the moved folder keeps its path", "[coordinator][runs]") {
  const TemporaryFolder folder;
  const std::string saved = folder / "www/j.safetensors";
  write_model(saved, "ab");
  write_model(folder / "new/j.safetensors", "of another run");
  CHECK(find_model(folder / "new/j.signet", saved, "ab") == saved);
}

TEST_CASE("a moved model is found under the dated name that a later run gave it",
          "[coordinator][runs]") {
  const TemporaryFolder folder;
  const std::string state = folder / "new/j.2026-03-04-050607.signet";
  write_model(folder / "new/j.safetensors", "later");
  CHECK(find_model(state, folder / "old/j.safetensors", "ab").empty());
  for (const std::string end : {".safetensors", ".best.safetensors"})
    write_model(folder / ("new/j.2026-03-04-050607" + end), "ab");
  for (const std::string end : {".safetensors", ".best.safetensors"})
    CHECK(find_model(state, folder / ("old/j" + end), "ab") ==
          folder / ("new/j.2026-03-04-050607" + end));
  CHECK(find_model(state, "", "ab").empty());
}

}  // namespace find_model_test
}  // namespace signet::test

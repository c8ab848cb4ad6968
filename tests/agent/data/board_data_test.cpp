#include "agent/data/board_data.hpp"

#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace main_data_test {

DataSpec two_columns() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "y";
  return spec;
}

void write(const std::string& path, const std::string& text) {
  REQUIRE(write_file_atomically(path, view_bytes(text)));
}

TEST_CASE("a board's data are read again only when they changed, or another job wants others",
          "[agent]") {
  const test::TemporaryFolder folder;
  const std::string file = folder / "train.csv";
  write(file, "a,b,y\n1,2,0\n3,4,1\n");
  BoardData data(folder.path(), "");
  const auto first = data.load(two_columns());
  REQUIRE(first);
  CHECK((*first)->size() == 2);
  CHECK(*data.load(two_columns()) == *first);

  DataSpec other = two_columns();
  other.ignored_columns = {"b"};
  const auto narrow = data.load(other);
  REQUIRE(narrow);
  CHECK((*narrow)->features_count() == 1);

  write(file, "a,b,y\n1,2,0\n3,4,1\n5,6,1\n");
  const auto grown = data.load(other);
  REQUIRE(grown);
  CHECK((*grown)->size() == 3);
}

TEST_CASE("a board reads its own names of columns as those of the job", "[agent]") {
  const test::TemporaryFolder folder;
  write(folder / "train.csv", "CO2_ppm,state\n2,0\n3,1\n");
  for (const KeepRules keep : {KeepRules{}, KeepRules{.samples = 2}}) {
    BoardData data(folder / "train.csv", "", keep, 0, {{"CO2_ppm", "co2"}, {"state", "y"}});
    const auto loaded = data.load(two_columns());
    if (!loaded) FAIL(loaded.error().message);
    CHECK((*loaded)->size() == 2);
    CHECK((*loaded)->notes().columns == std::vector<std::string>{"co2"});
  }
}

TEST_CASE("a board finds the tables in the folders of its classes", "[agent]") {
  const test::TemporaryFolder folder;
  DataSpec spec = two_columns();
  spec.label_column.clear();
  spec.table.label_from = LabelSource::Folder;
  BoardData data(folder.path(), "");
  for (const std::string label : {"0", "1"}) {
    std::filesystem::create_directory(folder / label);
    write(folder / (label + "/a.csv"), "x\n1\n");
    const auto loaded = data.load(spec);
    if (!loaded) FAIL(loaded.error().message);
    CHECK((*loaded)->labels().back() == std::stoi(label));
  }
}

TEST_CASE("a board's old data are gone before others are read", "[agent]") {
  const test::TemporaryFolder folder;
  write(folder / "train.csv", "a,y\n1,0\n");
  BoardData data(folder.path(), "");
  std::weak_ptr<const Dataset> old = *data.load(two_columns());
  CHECK_FALSE(old.expired());
  write(folder / "train.csv", "a,y\nnothing,0\n");
  CHECK_FALSE(data.load(two_columns()));
  CHECK(old.expired());
  write(folder / "train.csv", "a,y\n1,0\n2,1\n");
  CHECK((*data.load(two_columns()))->size() == 2);
}

TEST_CASE("a board with a shard loads its part of the data", "[agent]") {
  const test::TemporaryFolder folder;
  write(folder / "train.csv", "a,y\n1,0\n2,1\n3,0\n");
  BoardData data(folder.path(), "1/2");
  CHECK((*data.load(two_columns()))->size() == 1);
}

/// A state folder, as systemd provides it to a service.
class StateFolder {
 public:
  StateFolder() { ::setenv("STATE_DIRECTORY", folder_.path().c_str(), 1); }
  ~StateFolder() { ::unsetenv("STATE_DIRECTORY"); }
  StateFolder(const StateFolder&) = delete;
  StateFolder& operator=(const StateFolder&) = delete;

  std::vector<std::string> files() const { return *names_in(folder_.path(), ""); }

 private:
  test::TemporaryFolder folder_;
};

std::string long_table(int rows) {
  std::string text = "a,b,y\n";
  for (int i = 0; i < rows; ++i)
    text += std::to_string(i) + "," + std::to_string(i % 7) + "," + std::to_string(i % 2) + "\n";
  return text;
}

TEST_CASE("a service saves large data in a file, and uses it until they change", "[agent]") {
  const StateFolder state;
  const test::TemporaryFolder folder;
  write(folder / "train.csv", long_table(3000));
  const auto load = [&] {
    BoardData data(folder.path(), "", {}, 10'000);
    const auto loaded = data.load(two_columns());
    REQUIRE(loaded);
    CHECK((*loaded)->rows().in_memory() == nullptr);
    Batch batch;
    (*loaded)->gather(std::vector<std::size_t>{(*loaded)->size() - 1}, {}, batch);
    return batch.features[0];
  };
  CHECK(load() == 2999);
  CHECK(state.files() == std::vector<std::string>{"data.cache"});
  CHECK(load() == 2999);
  write(folder / "train.csv", long_table(5000));
  CHECK(load() == 4999);
  CHECK(state.files() == std::vector<std::string>{"data.cache"});

  BoardData roomy(folder.path(), "", {}, 1'000'000);
  const auto loaded = roomy.load(two_columns());
  REQUIRE(loaded);
  CHECK((*loaded)->rows().in_memory() != nullptr);
}

}  // namespace main_data_test
}  // namespace signet

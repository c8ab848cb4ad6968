#include "agent/follow/new_files.hpp"

#include <filesystem>
#include <fstream>

#include "core/platform/files/data_files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace new_files_test {

TEST_CASE("a file is new once, when it is complete", "[agent][follow]") {
  const test::TemporaryFolder folder;
  std::ofstream(folder / "old.png") << "old";
  DataSpec spec;
  spec.format = "images";
  FolderWatch watch;
  watch.add(folder.path());
  NewFiles files(
      {folder.path(), spec, machine_files(), [](const std::string& text) { FAIL(text); }}, watch);
  Instant now{};
  // Two scans, which are five seconds apart.
  const auto found = [&] {
    std::string names;
    for (const int seconds : {3600, 5}) {
      watch.read_events();
      for (const NewFile& file : files.next(now += std::chrono::seconds(seconds)))
        names += file.path.substr(folder.path().size());
    }
    return names;
  };
  CHECK(found().empty());

  std::ofstream open(folder / "a.png");
  open << "first half" << std::flush;
  std::ofstream(folder / "notes.txt") << "no picture";
  CHECK(found().empty());
  open << "second half";
  open.close();
  CHECK(found() == "/a.png");

  std::filesystem::create_directory(folder / "cats");
  std::filesystem::rename(folder / "a.png", folder / "cats/a.png");
  std::ofstream(folder / "cats/b.jpg") << "b";
  CHECK(found() == "/cats/b.jpg");

  std::ofstream(folder / "old.png") << "overwritten";
  CHECK(found() == "/old.png");
  CHECK(found().empty());
}

}  // namespace new_files_test
}  // namespace signet

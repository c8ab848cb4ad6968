#include "agent/follow/new_files.hpp"

#include <filesystem>
#include <fstream>

#include "agent/follow/file_state.hpp"
#include "core/platform/files/data_files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace new_files_test {

struct Photos {
  explicit Photos(const std::string& folder) : path(folder) {
    DataSpec spec;
    spec.format = "images";
    watch.add(path);
    files.emplace(
        FollowedPath{path, spec, machine_files(), [](const std::string& text) { FAIL(text); }},
        watch);
  }

  /// The new files of two scans, which are five seconds apart.
  std::string operator()() {
    std::string names;
    for (const int seconds : {3600, 5}) {
      watch.read_events();
      for (const NewFile& file : files->next(now += std::chrono::seconds(seconds)))
        names += file.path.substr(path.size());
    }
    return names;
  }

  std::string path;
  FolderWatch watch;
  std::optional<NewFiles> files;
  Instant now{};
};

TEST_CASE("photos that arrive with their disk are history", "[agent][follow]") {
  const test::TemporaryFolder folder, disk("/dev/shm");
  REQUIRE(nearest_folder(folder.path()).device != nearest_folder(disk.path()).device);
  const bool has_mount_point = GENERATE(false, true);
  if (has_mount_point) std::filesystem::create_directory(folder / "photos");
  Photos found(folder / "photos");
  CHECK(found().empty());
  std::ofstream(disk / "old.png") << "old";
  std::filesystem::remove(folder / "photos");
  std::filesystem::create_directory_symlink(disk.path(), folder / "photos");
  CHECK(found().empty());
  std::ofstream(folder / "photos/a.png") << "a";
  CHECK(found() == "/a.png");
}

TEST_CASE("the first photo of a newly made folder is new", "[agent][follow]") {
  const test::TemporaryFolder folder;
  Photos found(folder / "camera/photos");
  CHECK(found().empty());
  std::filesystem::create_directories(folder / "camera/photos");
  std::ofstream(folder / "camera/photos/first.png") << "first";
  CHECK(found() == "/first.png");
}

TEST_CASE("all photos that are written into an empty folder are new", "[agent][follow]") {
  const test::TemporaryFolder folder;
  Photos found(folder.path());
  std::ofstream(folder / "a.png") << "a";
  std::filesystem::create_directory(folder / "day");
  std::ofstream(folder / "day/b.png") << "b";
  CHECK(found() == "/a.png/day/b.png");
}

TEST_CASE("a file is new once, when it is complete", "[agent][follow]") {
  const test::TemporaryFolder folder;
  std::ofstream(folder / "old.png") << "old";
  Photos found(folder.path());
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

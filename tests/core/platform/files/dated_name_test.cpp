#include "core/platform/files/dated_name.hpp"

#include <cstdlib>
#include <ctime>

#include <fcntl.h>
#include <sys/stat.h>

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace dated_name_test {

constexpr std::time_t kEvening = 1766005722;  // 2025-12-17 21:08:42 UTC

/// The times of this test are those of Greenwich.
struct Greenwich {
  Greenwich() {
    ::setenv("TZ", "UTC0", 1);
    ::tzset();
  }
  ~Greenwich() {
    ::unsetenv("TZ");
    ::tzset();
  }
};

TEST_CASE("the date is inserted before the last suffix of a file's name", "[core][platform]") {
  const Greenwich time;
  const std::string date = "2025-12-17-210842";
  CHECK(dated_name("run.signet", kEvening) == "run." + date + ".signet");
  CHECK(dated_name("a.b/run", kEvening) == "a.b/run." + date);
  CHECK(dated_name("/x/.hidden", kEvening) == "/x/.hidden." + date);
  CHECK(dated_name("my.run.json", kEvening) == "my.run." + date + ".json");
  CHECK(is_dated_name("folder/run." + date + ".signet"));
  CHECK(is_dated_name("run." + date + "-2.signet"));
  for (const char* plain : {"run.signet", "run.2025-12-17.signet", "", "2025-12-17-210842",
                            "run.2025-12-17-210842/run.signet"})
    CHECK_FALSE(is_dated_name(plain));
}

TEST_CASE("files that are kept under their dates never replace each other", "[core][platform]") {
  const Greenwich time;
  const test::TemporaryFolder folder;
  const std::string path = folder / "run.json";
  CHECK(*keep_under_date(path) == "");
  for (const char* name : {"run.2025-12-17-210842.json", "run.2025-12-17-210842-2.json",
                           "run.2025-12-17-210842-3.json"}) {
    REQUIRE(write_file_atomically(path, view_bytes(std::string(name))));
    const timespec times[2] = {{kEvening, 0}, {kEvening, 0}};
    REQUIRE(::utimensat(AT_FDCWD, path.c_str(), times, 0) == 0);
    CHECK(*keep_under_date(path) == folder / name);
    CHECK_FALSE(exists(path));
    CHECK(to_text(*read_file(folder / name)) == name);
  }
}

}  // namespace dated_name_test
}  // namespace signet

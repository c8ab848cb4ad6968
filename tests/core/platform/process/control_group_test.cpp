#include "core/platform/process/control_group.hpp"

#include <filesystem>
#include <string>
#include <vector>

#include "core/platform/files/files.hpp"
#include "core/platform/files/mounts.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace control_group_test {

struct Root {
  test::TemporaryFolder folder;

  void write(const std::string& path, const std::string& text) const {
    std::filesystem::create_directories(folder_of(folder / path));
    REQUIRE(write_file_atomically(folder / path, view_bytes(text)));
  }
  MemoryCgroup cgroup() const { return memory_cgroup(folder.path()); }
};

constexpr const char* kUnified = "30 22 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw\n";

TEST_CASE("mounts are read with their escaped characters", "[core][platform]") {
  CHECK(parse_mounts(
            "damaged\n7 1 0:5 /a\\040b /c\\040 ro shared:1 - overlay  rw,upperdir=/x\\054y\n") ==
        std::vector<Mount>{{"/a b", "/c ", "overlay", {"rw", "upperdir=/x,y"}}});
}

TEST_CASE("the lowest limit of a cgroup and its parents counts", "[core][platform]") {
  const Root root;
  CHECK(root.cgroup() == MemoryCgroup{});
  root.write("proc/self/mountinfo", kUnified);
  root.write("proc/self/cgroup", "0::/system.slice/a.service\n");
  root.write("sys/fs/cgroup/cgroup.controllers", "cpu io memory pids\n");
  root.write("sys/fs/cgroup/system.slice/a.service/memory.max", "max\n");
  root.write("sys/fs/cgroup/system.slice/b.service/memory.max", "100\n");
  CHECK(root.cgroup() == MemoryCgroup{});
  root.write("sys/fs/cgroup/system.slice/a.service/memory.max", "400\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 400});
  root.write("sys/fs/cgroup/system.slice/memory.high", "300\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 300});
  root.write("proc/self/cgroup", "0::/\n");  // as in a container
  root.write("sys/fs/cgroup/memory.max", "500\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 500});
}

TEST_CASE("limits of cgroups of version 1 count, also in a container", "[core][platform]") {
  const Root root;
  const auto mount_at = [&](const std::string& top) {
    root.write("proc/self/mountinfo",
               "40 36 0:36 " + top + " /cg rw - cgroup cgroup rw,memory\n" + kUnified);
  };
  mount_at("/");
  root.write("proc/self/cgroup", "5:cpu,cpuacct:/\n4:memory:/pods/one\n0::/\n");
  root.write("sys/fs/cgroup/cgroup.controllers", "hugetlb\n");
  root.write("cg/pods/one/memory.limit_in_bytes", "9223372036854771712\n");
  CHECK(root.cgroup() == MemoryCgroup{});
  root.write("cg/pods/memory.limit_in_bytes", "400\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 400});
  mount_at("/pods/one");
  root.write("cg/memory.limit_in_bytes", "600\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 600});
  root.write("cg/memory.stat", "cache 1\nhierarchical_memory_limit 500\n");
  CHECK(root.cgroup() == MemoryCgroup{false, 500});
}

TEST_CASE("a disabled memory cgroup is noticed with old and new kernels", "[core][platform]") {
  const Root root;
  root.write("proc/self/mountinfo", kUnified);
  root.write("proc/self/cgroup", "0::/user.slice\n");
  root.write("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io pids\n");
  CHECK(root.cgroup().disabled);
  root.write("proc/cgroups", "cpu\t0\t60\t1\nmemory\t0\t60\t0\n");
  CHECK(root.cgroup().disabled);
  root.write("proc/cgroups", "cpu\t0\t60\t1\nmemory\t0\t60\t1\n");
  CHECK_FALSE(root.cgroup().disabled);
}

}  // namespace control_group_test
}  // namespace signet

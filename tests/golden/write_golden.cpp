// write_golden FOLDER: writes the messages and the fleet file of a release. See README.md here.
#include <cstdio>
#include <string>

#include "coordinator/store/fleet_file.hpp"
#include "core/platform/files/files.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/v3.hpp"

namespace signet::test {

namespace {

Status write_fleet(const std::string& path) {
  const auto fleet = open_fleet_file(path);
  if (!fleet) return fleet.error();
  for (const FleetChange& change : v3::fleet_changes())
    if (auto done = (*fleet)->save(change); !done) return done;
  return {};
}

Status write_all(const std::string& folder) {
  for (const auto& [name, message] : v3::messages()) {
    const Bytes file = packed(encode(message));
    if (auto done = write_file_atomically(folder + "/" + name + ".frames", file); !done)
      return done;
  }
  return write_fleet(folder + "/signet.fleet");
}

}  // namespace

}  // namespace signet::test

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fputs("usage: write_golden FOLDER, which must be there\n", stderr);
    return 2;
  }
  const auto done = signet::test::write_all(argv[1]);
  if (!done) std::fprintf(stderr, "%s\n", done.error().message.c_str());
  return done ? 0 : 1;
}

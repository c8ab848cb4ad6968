// write_golden FOLDER: writes the messages of a release. See README.md here.
#include <cstdio>
#include <string>

#include "core/platform/files/files.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/v8.hpp"

namespace signet::test {

namespace {

Status write_all(const std::string& folder) {
  return write_file_atomically(folder + "/model-report.frames",
                               packed({encode_model_message(v8::report())}));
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

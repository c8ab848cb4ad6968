// write_golden FOLDER: writes the messages of a release. See README.md here.
#include <cstdio>
#include <string>
#include <vector>

#include "core/platform/files/files.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/v14.hpp"

namespace signet::test {

namespace {

Status write_all(const std::string& folder) {
  Status written;
  const auto write = [&](const std::string& name, const std::vector<Bytes>& frames) {
    if (written) written = write_file_atomically(folder + "/" + name + ".frames", packed(frames));
  };
  for (const auto& [name, message] : v14::messages()) write(name, encode(message));
  write("enrol-request", {encode(v14::enrol_request())});
  write("enrol-answer", {encode(v14::enrol_answer())});
  for (const auto& [name, message] : v14::model_messages())
    write(name, {encode_model_message(message)});
  return written;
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

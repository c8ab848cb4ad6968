// write_golden FOLDER: writes the messages of a release. See README.md here.
#include <cstdio>
#include <map>
#include <string>
#include <vector>

#include "core/platform/files/files.hpp"
#include "core/wire/codec.hpp"
#include "tests/golden/packed.hpp"
#include "tests/golden/v5.hpp"

namespace signet::test {

namespace {

Status write_all(const std::string& folder) {
  std::map<std::string, std::vector<Bytes>> files;
  for (const auto& [name, message] : v5::messages()) files[name] = encode(message);
  for (const auto& [name, message] : v5::model_messages())
    files[name] = {encode_model_message(message)};
  for (const auto& [name, frames] : files)
    if (auto done = write_file_atomically(folder + "/" + name + ".frames", packed(frames)); !done)
      return done;
  return {};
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

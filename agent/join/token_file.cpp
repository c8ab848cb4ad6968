#include "agent/join/token_file.hpp"

#include <algorithm>
#include <array>

#include "core/base/error.hpp"
#include "core/config/text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {

namespace {

Status overwrite_token(const std::string& path) {
  auto file = PlainFile::open(path);
  if (!file) return file.error();
  const auto size = file->size();
  if (!size) return size.error();
  const Bytes zeros(static_cast<std::size_t>(std::min<std::uint64_t>(*size, kTokenTextMax)));
  if (auto written = file->write_at(0, std::array{ByteView(zeros)}); !written) return written;
  return file->synchronise();
}

}  // namespace

Result<std::string> find_token_file(const std::vector<std::string>& folders) {
  for (const std::string& folder : folders)
    for (const char* name : {"/signet-token.txt", "/signet-token"})
      if (exists(folder + name)) return folder + name;
  return Error{ErrorKind::Missing, "there is no signet-token.txt in " + config::join(folders) +
                                       "; write the output of `signet token` into that file"};
}

Result<JoinToken> read_token_file(const std::string& path) {
  auto bytes = read_file_start(path, kTokenTextMax);
  if (!bytes) return bytes.error();
  auto token = parse_token(to_text(*bytes));
  if (!token) return with_prefix(path + ": ", token.error());
  return token;
}

Status erase_token_file(const std::string& path) {
  if (auto overwritten = overwrite_token(path); !overwritten) return overwritten;
  return remove_file(path);
}

}  // namespace signet

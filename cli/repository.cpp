#include "cli/repository.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <string_view>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/identity/secret.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace {

constexpr const char* kBuildRemedy =
    "write it with `./dev cross ARCH --agent-only --repository DIR`";

/// The value of a field in a paragraph of apt's list; "" if there is none.
std::string field_in(std::string_view paragraph, const std::string& name) {
  const std::string lines = "\n" + std::string(paragraph) + "\n", start = "\n" + name + ": ";
  const std::size_t at = lines.find(start);
  if (at == std::string::npos) return "";
  return lines.substr(at + start.size(), lines.find('\n', at + 1) - at - start.size());
}

/// The paragraph of the agent that apt would install; "" if there is none.
std::string latest_agent_in(std::string_view list) {
  std::string latest;
  for (const auto part : std::views::split(list, std::string_view("\n\n"))) {
    const std::string_view paragraph(part.begin(), part.end());
    if (field_in(paragraph, "Package") == "signet-agent" &&
        is_later_version(field_in(paragraph, "Version"), field_in(latest, "Version")))
      latest = paragraph;
  }
  return latest;
}

Result<Bytes> read_up_to(const std::string& path, std::uint64_t bytes_max) {
  auto bytes = read_file_start(path, static_cast<std::size_t>(bytes_max) + 1);
  if (bytes && bytes->size() > bytes_max)
    return error_in(
        {path}, ErrorKind::Malformed,
        "has more than the " + std::to_string(bytes_max >> 20U) + " MiB that a board accepts");
  return bytes;
}

/// `sums` is the text that must have the file's checksum.
Result<Bytes> read_listed(const std::string& path, std::uint64_t bytes_max, std::string_view sums) {
  auto bytes = read_up_to(path, bytes_max);
  if (bytes && !sums.contains(sha256_text(*bytes)))
    return error_in({path}, ErrorKind::Malformed, "is not the file that the repository lists",
                    "copy the whole folder again, or " + std::string(kBuildRemedy));
  return bytes;
}

Status add_architecture(const std::string& folder, const std::string& architecture,
                        const Bytes& release, const std::string& key, Repository& repository) {
  constexpr std::uint64_t kListBytesMax = 64U << 20U;
  const std::string path = folder + "/dists/stable/main/binary-" + architecture + "/Packages";
  const auto list = read_listed(path, kListBytesMax, to_text(release));
  if (!list) return list.error();
  const std::string agent = latest_agent_in(to_text(*list));
  if (agent.empty()) return {};
  auto packed = read_listed(path + ".gz", kUpgradeFileBytesMax[1], to_text(release));
  auto package = packed ? read_listed(folder + "/" + field_in(agent, "Filename"),
                                      kUpgradeFileBytesMax[2], agent)
                        : packed.error();
  if (!package) return package.error();
  UpgradePackage& added = repository.packages[architecture] = {field_in(agent, "Version"), key};
  std::array contents{release, *std::move(packed), *std::move(package)};
  for (std::size_t i = 0; i < contents.size(); ++i) {
    added.files.at(i) = {digest(contents.at(i)), contents.at(i).size()};
    repository.files[added.files.at(i).digest] = std::move(contents.at(i));
  }
  return {};
}

}  // namespace

Result<Repository> read_repository(const std::string& folder) {
  const auto key = read_file(folder + "/signet.asc");
  const auto release =
      key ? read_up_to(folder + "/dists/stable/InRelease", kUpgradeFileBytesMax[0]) : key.error();
  const auto lists = release ? names_in(folder + "/dists/stable/main", "") : release.error();
  if (!lists && lists.error().kind != ErrorKind::Missing) return lists.error();
  const std::string fingerprint = lists ? signing_key_in(to_text(*key)) : "";
  if (fingerprint.empty())
    return error_in({folder}, ErrorKind::Missing, "is no repository of this release", kBuildRemedy);
  constexpr std::string_view kPrefix = "binary-";
  Repository repository;
  for (const std::string& name : *lists) {
    if (!name.starts_with(kPrefix)) continue;
    const Status added =
        add_architecture(folder, name.substr(kPrefix.size()), *release, fingerprint, repository);
    if (!added) return added.error();
  }
  if (repository.packages.empty())
    return error_in({folder}, ErrorKind::Missing, "has no package signet-agent", kBuildRemedy);
  return repository;
}

}  // namespace signet

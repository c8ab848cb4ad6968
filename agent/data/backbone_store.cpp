#include "agent/data/backbone_store.hpp"

#include <memory>
#include <string>
#include <utility>

#include "agent/data/data_file.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

constexpr std::string_view kBackboneEnding = ".backbone";

Status store_backbone(const std::string& folder, const std::string& name, ByteView file) {
  const auto names = names_in(folder, kBackboneEnding);
  if (!names) return names.error();
  for (const std::string& other : *names)
    if (other != name)
      if (auto removed = remove_file(std::string(folder).append("/").append(other)); !removed)
        return removed;
  return write_file_atomically(folder + "/" + name, file);
}

}  // namespace

bool keep_backbone(MediaSpec& media) {
  const auto folder = data_file_folder();
  const std::string name = media.backbone_digest + std::string(kBackboneEnding);
  if (media.backbone_file != nullptr) {
    const Status stored =
        folder ? store_backbone(*folder, name, *media.backbone_file) : folder.error();
    if (!stored)
      log_warning("cannot store the backbone, so it will be fetched again after a restart: {}",
                  stored.error().message);
    return true;
  }
  auto file = folder ? read_file(*folder + "/" + name) : folder.error();
  if (!file || digest_of_backbone(*file) != media.backbone_digest) return false;
  media.backbone_file = std::make_shared<const Bytes>(*std::move(file));
  return true;
}

}  // namespace signet

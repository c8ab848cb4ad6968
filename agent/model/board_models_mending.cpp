// Model files that the disk has damaged.
#include <algorithm>
#include <filesystem>

#include "agent/model/board_labels.hpp"
#include "agent/model/board_models.hpp"
#include "core/base/digest.hpp"
#include "core/base/name.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace mending_detail {

void set_aside(const std::string& path) {
  const std::string kept = path + ".damaged";
  if (const Status moved = rename_file(path, kept); !moved)
    return log_warning("{}", moved.error().message);
  log_warning("{} is damaged, and was renamed to {}; check the card", path, kept);
}

/// A file without a readable header may be the user's, so that no later one replaces it.
bool keep_if_unreadable(const std::string& path) {
  if (!exists(path) || read_labels(path) || !read_file_start(path, 1)) return false;
  const auto kept = keep_under_date(path);
  if (kept) log_warning("{} is no model file, and was renamed to {}", path, *kept);
  return static_cast<bool>(kept);
}

}  // namespace mending_detail

bool is_damaged(const ModelLabels& file) {
  const auto bytes = read_file(file.path);
  if (!bytes) return false;
  if (!tensors_in_safetensors(*bytes)) return true;
  // A later release may have written it. Earlier ones may have put the shared model's digest there.
  const auto card = card_from_metadata(file.metadata, nullptr);
  if (!card || external_parameters(card->model) > 0 || !holdout_of(file)) return false;
  const auto model = read_shared_model(*bytes);
  return !model || to_hex(digest(std::span<const float>(model->parameters))) != card->digest;
}

void BoardModels::mend(const std::function<bool(const ModelLabels&)>& damaged) const {
  using namespace mending_detail;
  bool job_lacks_file = false;
  for (const ModelLabels& file : in_use())
    if (damaged(file)) {
      set_aside(file.path);
      job_lacks_file = true;
    }
  const auto copy = newest();
  if (copy && !damaged(*copy)) {
    const std::string job = copy->text("job");
    if (job_lacks_file || (is_name(job) && keep_if_unreadable(job_path(job)))) secure_newest();
    return;
  }
  std::vector<ModelLabels> originals = in_use();
  std::erase_if(originals, [&](const ModelLabels& file) {
    return file.path == newest_.path() || (copy && file.text("job") != copy->text("job"));
  });
  if (copy) set_aside(copy->path);
  if (originals.empty() || !copies_newest_ || (!copy && !keep_if_unreadable(newest_.path())))
    return;
  const auto changed = [](const ModelLabels& file) {
    std::error_code ignored;  // It then counts as the oldest.
    return std::filesystem::last_write_time(file.path, ignored);
  };
  const auto content = read_file(std::ranges::max(originals, {}, changed).path);
  if (const Status written =
          content ? write_public_file(newest_.path(), *content) : content.error();
      !written)
    log_warning("{}", written.error().message);
}

}  // namespace signet

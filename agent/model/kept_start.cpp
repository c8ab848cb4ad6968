#include "agent/model/kept_start.hpp"

#include <cstring>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace kept_start_detail {

/// The name comes from the coordinator, and must not lead to another folder.
std::string path_of(const BoardModels& files, const std::string& job, const char* ending) {
  return is_name(job) ? files.path_with("." + job + ending) : "";
}

void keep(const std::string& path, ByteView bytes) {
  remove_unfinished_writes(path);
  if (auto written = write_file_atomically(path, bytes); !written)
    log_warning("cannot keep the starting model, so the next run will fetch it again: {}",
                written.error().message);
}

}  // namespace kept_start_detail

KeptStart::KeptStart(const BoardModels& files, const std::string& job)
    : parameters_path_(kept_start_detail::path_of(files, job, ".start")),
      constants_path_(kept_start_detail::path_of(files, job, ".frozen")) {}

std::vector<float> KeptStart::parameters(std::uint64_t wanted) const {
  const auto file = read_file(parameters_path_);
  if (!file || file->empty() || file->size() % sizeof(float) != 0) return {};
  std::vector<float> values(file->size() / sizeof(float));
  std::memcpy(values.data(), file->data(), file->size());
  if (digest(std::span<const float>(values)) != wanted) return {};
  return values;
}

std::shared_ptr<const Bytes> KeptStart::constants() const {
  auto file = read_file(constants_path_);
  return file ? std::make_shared<const Bytes>(*std::move(file)) : nullptr;
}

void KeptStart::keep_parameters(std::span<const float> parameters) const {
  kept_start_detail::keep(parameters_path_, std::as_bytes(parameters));
}

void KeptStart::keep_constants(ByteView file) const {
  kept_start_detail::keep(constants_path_, file);
}

void KeptStart::remove() const {
  for (const std::string& path : {parameters_path_, constants_path_})
    if (auto removed = exists(path) ? remove_file(path) : Status(); !removed)
      log_warning("{}", removed.error().message);
}

}  // namespace signet

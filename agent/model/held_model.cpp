#include "agent/model/held_model.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "agent/model/board_labels.hpp"
#include "core/base/digest.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace held_model_detail {

/// The files that claim to have these parameters. Only their digest can prove it.
std::vector<ModelLabels> files_with(const BoardModels& files, const std::string& job,
                                    const std::string& digest_text) {
  std::vector<ModelLabels> found;
  for (const std::string& path : files.list())
    if (auto labels = read_labels(path); labels && labels->text("job") == job &&
                                         labels->text("digest") == digest_text &&
                                         !is_of_private_job(*labels))
      found.push_back(*std::move(labels));
  return found;
}

/// Appends the values of the model file at `path` until `file` has so many bytes. Returns false if
/// it has fewer, or cannot be read.
bool add_values(const std::string& path, std::size_t bytes, Bytes& file) {
  constexpr std::size_t kPieceBytes = std::size_t{1} << 20U;
  std::uint64_t header = 0;
  const auto start = read_file_start(path, sizeof header);
  if (!start || start->size() < sizeof header) return false;
  std::memcpy(&header, start->data(), sizeof header);
  file.reserve(bytes);
  for (std::uint64_t at = sizeof header + header; file.size() < bytes;) {
    const auto piece = read_file_part(path, at, std::min(kPieceBytes, bytes - file.size()));
    if (!piece || piece->empty()) return false;
    file.insert(file.end(), piece->begin(), piece->end());
    at += piece->size();
  }
  return true;
}

/// Empty if the file cannot be read.
std::vector<float> parameters_in(const std::string& path, const Job& job) {
  const auto file = read_file(path);
  if (!file) return {};
  if (const std::size_t count = external_parameters(job.model); count > 0) {
    auto external = read_external_file(*file, count);
    return external ? std::move(external->parameters) : std::vector<float>();
  }
  auto model = read_model_file(*file);
  return model ? std::move(model->parameters) : std::vector<float>();
}

}  // namespace held_model_detail

std::vector<float> held_parameters(const BoardModels& files, const Job& job, std::uint64_t wanted) {
  for (const ModelLabels& own : held_model_detail::files_with(files, job.name, to_hex(wanted)))
    if (auto parameters = held_model_detail::parameters_in(own.path, job);
        digest(std::span<const float>(parameters)) == wanted)
      return parameters;
  return {};
}

std::optional<Bytes> file_with(ByteView start, std::span<const float> parameters,
                               std::uint64_t wanted) {
  const auto header = header_bytes(start);
  if (!header || digest(start.first(*header), std::as_bytes(parameters)) != wanted)
    return std::nullopt;
  Bytes file = to_bytes(start.first(*header));
  const auto values = std::as_bytes(parameters);
  file.insert(file.end(), values.begin(), values.end());
  return file;
}

std::optional<Bytes> held_file(const BoardModels& files, ByteView start, std::uint64_t bytes,
                               std::uint64_t wanted) {
  const auto header = header_bytes(start);
  auto metadata = metadata_from_safetensors(start);
  if (!header || !metadata) return std::nullopt;
  const ModelLabels offered{"", *std::move(metadata)};
  for (const ModelLabels& own :
       held_model_detail::files_with(files, offered.text("job"), offered.text("digest"))) {
    Bytes file = to_bytes(start.first(*header));
    if (held_model_detail::add_values(own.path, static_cast<std::size_t>(bytes), file) &&
        digest(ByteView(file)) == wanted)
      return file;
  }
  return std::nullopt;
}

}  // namespace signet

#include "core/job/media_checks.hpp"

#include <vector>

#include "core/config/text.hpp"
#include "core/data/array.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/media/backbone_file.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {

void check_media(const Job& job, const config::Given& given, config::Problems& problems) {
  const auto refuse = [&](const std::string& key, const std::string& what) {
    if (!problems.about(key) && !problems.about("data.format") && !problems.about("data.sound"))
      problems.contradict(given.line(key), key, what);
  };
  const MediaSpec& media = job.data.media;
  const Format& format = format_named(job.data.format);
  if (given.has("data.sound") && !format.supports("sound"))
    refuse("data.sound", "applies only to data.format = \"audio\"; remove the key");
  if (media.has_backbone() && !format.supports("backbone"))
    refuse("model.backbone", "applies only to data.format = \"images\"; remove the key");
  for (const char* key : {"model.backbone_input", "model.backbone_pixels", "model.backbone_digest"})
    if (given.has(key) && !media.has_backbone() && !problems.about("model.backbone"))
      refuse(key, "is given, but model.backbone is not; remove the key, or set model.backbone");
  if (!format.supports("sound") || job.model.input.empty()) return;
  const std::vector<std::size_t> shape = sound_shape(media.sound);
  const std::vector<std::size_t> flat{shape[0] * shape[2]}, picture{1, shape[0], shape[2]};
  if (job.model.input != shape && job.model.input != flat && job.model.input != picture)
    refuse("model.input",
           "does not match the shape of the sound clips (data.sound); remove model.input, or set "
           "it to " +
               config::toml_sizes(std::vector{shape[0], shape[2]}));
}

Status load_backbone(Job& job, const std::string& job_file, const ReadFile& read_file) {
  MediaSpec& media = job.data.media;
  if (!media.has_backbone()) return {};
  const std::string& path = media.backbone_path;
  const auto features = attach_backbone(
      media, path.starts_with('/') ? path : folder_part(job_file) + path, read_file);
  if (!features)
    return Error{features.error().kind, job_file + ": model.backbone: " + features.error().message};
  if (job.privacy.enabled() && job.model.input.empty()) {  // no board will send it
    job.model.input = job.data.input = {*features};
    derive_last_units(job);
    job = derived(job);
    return {};
  }
  if (job.model.input.empty() || job.model.input == std::vector{*features}) return {};
  return Error{ErrorKind::Mismatch,
               job_file + ": model.input: is " + shape_text(job.model.input) +
                   ", but the backbone gives " + std::to_string(*features) +
                   " features; remove model.input. To resize the photos, set model.backbone_input"};
}

}  // namespace signet

#include "core/input/media/aided_pass.hpp"

#include <span>
#include <string>
#include <vector>

#include "core/base/version.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/input/media/backbone_file.hpp"

namespace signet {

AidedPass::AidedPass(Reading& reading, const Format& format, const Sources& sources)
    : reading_(reading) {
  ReadingAids* const aids = reading.files.aids.get();
  if (aids == nullptr || !format.file_is_sample || !reading.options.answers) return;
  progress_ = aids->show_progress(format.items, sources.files.size());
  const MediaSpec& media = reading.spec.media;
  if (!media.has_backbone() || !media.backbone_pixels) return;
  const auto graph = backbone_graph_of(media);
  if (!graph) return;  // The step reports it.
  std::vector<std::string> paths;
  paths.reserve(sources.files.size());
  for (const Source& source : sources.files) paths.push_back(source.path);
  // Another version may scale pictures differently.
  const std::string settings = std::string(kVersion) + "," + media.backbone_digest + "," +
                               shape_text(media.backbone_input) + "," +
                               std::string(pixel_scale_name(*media.backbone_pixels));
  cache_ = aids->open_cache(settings, graph->features(), paths);
  reading.cache = cache_.get();
}

std::optional<Status> AidedPass::begin(const Source& source, RowSink& sink) {
  if (progress_) progress_(done_++);
  if (!cache_) return std::nullopt;
  const std::vector<float> features = cache_->find(source.path);
  if (features.empty()) return std::nullopt;
  if (auto begun = sink.begin({source.path, {features.size()}}); !begun) return begun;
  InputRow row{.line = 1, .features = std::span(features), .label_text = source.label};
  return sink.add(row);
}

}  // namespace signet

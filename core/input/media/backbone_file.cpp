#include "core/input/media/backbone_file.hpp"

#include <memory>
#include <utility>

#include "core/backbone/external_weights.hpp"
#include "core/backbone/trimmed_file.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/bytes/file_names.hpp"

namespace signet {
namespace {

Error about_backbone(const std::string& path, const Error& error) {
  return with_prefix("the backbone " + path + ": ", error);
}

}  // namespace

Result<std::size_t> attach_backbone(MediaSpec& media, const std::string& path,
                                    const ReadFile& read) {
  // Most networks were trained on pictures of this size.
  constexpr std::size_t usual_side = 224;
  auto file = read(path);
  if (!file) return file.error();
  file = without_classifier(*std::move(file));
  if (file)
    file = with_external_weights(
        *std::move(file), [&](const std::string& name) { return read(folder_part(path) + name); });
  const auto graph = file ? read_backbone_graph(*file) : file.error();
  if (!graph) return about_backbone(path, graph.error());
  const std::string found = digest_of_backbone(*file);
  if (!media.backbone_digest.empty() && media.backbone_digest != found)
    return about_backbone(
        path,
        make_error(
            ErrorKind::Mismatch,
            "has the digest " + found + ", but model.backbone_digest is " + media.backbone_digest,
            "use the backbone file that the job was written for, or remove model.backbone_digest"));
  media.backbone_digest = found;
  media.backbone_file = std::make_shared<const Bytes>(*std::move(file));
  if (media.backbone_input.empty())
    media.backbone_input = {graph->channels, graph->height > 0 ? graph->height : usual_side,
                            graph->width > 0 ? graph->width : usual_side};
  if (!media.backbone_pixels) media.backbone_pixels = graph->likely_pixels;
  MediaSpec named = media;
  named.backbone_path = path;
  const auto backbone = backbone_of(named);
  if (!backbone) return backbone.error();
  return backbone->features();
}

Result<BackboneGraph> backbone_graph_of(const MediaSpec& media) {
  const std::string& path = media.backbone_path;
  if (!media.backbone_file || media.backbone_input.size() != 3 || !media.backbone_pixels)
    return about_backbone(
        path,
        make_error(ErrorKind::Missing, "has not been read",
                   "load the job from its file, and keep the backbone file in the same folder"));
  auto graph = read_backbone_graph(*media.backbone_file);
  if (!graph) return about_backbone(path, graph.error());
  if (graph->channels == media.backbone_input[0]) return graph;
  return about_backbone(
      path,
      make_error(ErrorKind::Mismatch, "takes pictures with " + counted(graph->channels, "channel"),
                 "make this the first number of model.backbone_input"));
}

Result<Backbone> backbone_of(const MediaSpec& media) {
  const auto graph = backbone_graph_of(media);
  if (!graph) return graph.error();
  auto backbone = Backbone::create(*graph, media.backbone_input[1], media.backbone_input[2],
                                   media.backbone_pixels.value_or(graph->likely_pixels));
  if (!backbone) return about_backbone(media.backbone_path, backbone.error());
  return backbone;
}

}  // namespace signet

#include "cli/init/media_job.hpp"

#include <algorithm>
#include <set>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include "cli/init/fault_job.hpp"
#include "cli/init/networks.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/config/text.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/media/backbone_file.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/input/media/survey_sounds.hpp"
#include "core/job/data_values.hpp"
#include "core/job/media_checks.hpp"

namespace signet {
namespace media_job_detail {

/// A single file has no class, although it is in some folder.
bool has_classes(const InitCommand& command, const Sources& sources) {
  return !command.anomalies && sources.files.front().path != command.data &&
         std::ranges::any_of(sources.files, [](const Source& file) { return !file.label.empty(); });
}

/// Files outside the class folders have the class "".
ClassSamples count_files(const Sources& sources) {
  ClassSamples counts;
  for (const Source& file : sources.files) ++counts[file.label];
  return counts;
}

JobDraft begin_draft(const char* name, const char* format, bool classes, const Sources& sources) {
  JobDraft draft{name};
  draft.data.push_back({"format", config::toml_text(format)});
  if (classes) draft.data.push_back({"classes", R"("gather")", "the folders of all boards"});
  if (!classes) draft.loss = LossKind::Reconstruction;
  draft.training.push_back({"batch", "16"});
  draft.samples = sources.files.size();
  ClassSamples counts = count_files(sources);
  counts.erase("");
  draft.has_rare_classes = classes && has_rare_class({&counts, 1});
  return draft;
}

void describe_folders(bool classes, const Sources& sources, Findings& findings) {
  constexpr std::size_t kShown = 40;
  findings.warnings = sources.remarks;
  if (!classes) {
    findings.lines.emplace_back(
        "  the job trains an anomaly detector, and assumes that no file contains an anomaly");
    return;
  }
  ClassSamples counts = count_files(sources);
  if (const auto loose = counts.extract(""))
    findings.warnings.push_back("ignoring " + counted(loose.mapped(), "file") +
                                " outside the class folders");
  std::size_t shown = 0;
  for (const auto& [label, count] : counts)
    if (++shown <= kShown)
      findings.lines.push_back(
          fmt::format("  class {}: {}", quoted_text(label), counted(count, "file")));
  if (shown > kShown) findings.lines.push_back(fmt::format("  and {} more", shown - kShown));
  const auto is_date = [](const auto& entry) {
    return ::fnmatch("[12][0-9][0-9][0-9]-[01][0-9]-[0-3][0-9]", entry.first.c_str(), 0) == 0;
  };
  if (std::ranges::all_of(counts, is_date))
    findings.warnings.emplace_back(
        "the classes are dates; to use the subfolders of the date folders as classes, use a "
        "pattern such as 'DATA/*/*/*.wav' as the data path, both here and on the boards. To detect "
        "anomalies instead, add --anomalies");
}

void note_sounds(const InitCommand& command, const DataFiles& files, Findings& findings) {
  const Format& audio = format_named(kAudioFormat);
  const auto sounds =
      find_sources(std::string(audio.name), {command.data}, Part::Train, files.list);
  // Files and patterns are found for any format.
  if (!sounds || !audio.has_ending(sounds->files.front().path)) return;
  findings.warnings.push_back(
      "the job ignores " + counted(sounds->files.size(), "sound") +
      "; to train on sounds instead of photos, give init a pattern such as 'DATA/*/*.wav'");
}

std::string describe_sounds(const SoundSurvey& survey) {
  const std::string rates = survey.rate_min == survey.rate_max
                                ? std::to_string(survey.rate_min)
                                : fmt::format("{} to {}", survey.rate_min, survey.rate_max);
  return fmt::format("{} of {} Hz; the median has {:.1f} s, the longest {:.1f} s:",
                     counted(survey.files, "recording"), rates, survey.median_s, survey.longest_s);
}

Status add_backbone(const std::string& path, const DataFiles& files, JobDraft& draft,
                    Findings& findings) {
  MediaSpec media;
  media.backbone_path = path;
  const auto features = attach_backbone(media, path, files.read);
  if (!features) return with_prefix("--backbone: ", features.error());
  const auto pixels = pixel_scale_name(media.backbone_pixels.value_or(PixelScale::Imagenet));
  draft.model = {{"backbone", config::toml_text(path), "relative to this file"},
                 {"backbone_input", fmt::format("[{}]", fmt::join(media.backbone_input, ", "))},
                 {"backbone_pixels", config::toml_text(pixels),
                  R"(as in its training: "imagenet", "-1 to 1", "0 to 1" or "0 to 255")"}};
  draft.layers = draft.loss == LossKind::Reconstruction ? autoencoder(*features) : backbone_head();
  if (draft.loss != LossKind::Reconstruction) {  // Stored features make large batches cheap.
    draft.training = {{"batch", "160"}};
    draft.rounds = 200;
  }
  const bool scales =
      media.backbone_pixels == PixelScale::Raw || media.backbone_pixels == PixelScale::Unit;
  findings.lines.push_back(fmt::format(
      "the backbone outputs {} per photo{}; check that model.backbone_pixels = \"{}\" is the pixel "
      "range that the backbone expects",
      counted(*features, "feature"), scales ? " and normalises its input itself" : "", pixels));
  return {};
}

}  // namespace media_job_detail

std::size_t count_unrelated(const Sources& others, const Sources& sounds) {
  std::set<std::string_view> stems;
  for (const Source& sound : sounds.files)
    stems.insert(std::string_view(sound.path).substr(0, sound.path.rfind('.')));
  const auto is_unrelated = [&](std::string_view path) {
    for (auto dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.', dot + 1))
      if (stems.contains(path.substr(0, dot))) return false;
    return true;
  };
  return static_cast<std::size_t>(std::ranges::count_if(others.files, is_unrelated, &Source::path));
}

bool take_labels_from_names(const InitCommand& command, Sources& sources) {
  constexpr std::size_t kFilesPerClassMin = 4;
  if (command.has_task()) return command.label_from == LabelSource::File;
  std::set<std::string> labels;
  for (const Source& file : sources.files) {
    const std::string name = name_part(file.path);
    const bool is_dated = name.find_first_not_of("0123456789") >= 4;
    if (file.label != sources.files[0].label || is_dated || std::ranges::count(name, '.') < 2)
      return false;
    labels.insert(label_of_file(name, {}));
  }
  if (labels.size() < 2 || kFilesPerClassMin * labels.size() > sources.files.size()) return false;
  for (Source& file : sources.files) file.label = label_of_file(file.path, {});
  return true;
}

Result<JobDraft> draft_sound_job(const InitCommand& command, const Sources& sources,
                                 const DataFiles& files, Findings& findings) {
  using namespace media_job_detail;
  const auto survey = survey_sounds(sources, files);
  if (!survey) return survey.error();
  const bool classes = has_classes(command, sources);
  findings.lines.push_back(describe_sounds(*survey));
  describe_folders(classes, sources, findings);
  if (survey->unreadable > 0)
    findings.warnings.push_back(
        fmt::format("{} of {} files cannot be read; the agent's log lists them during training",
                    survey->unreadable, survey->files));
  const SoundSpec sound = suggested_sound(*survey, !classes);
  const std::vector<std::size_t> shape = sound_shape(sound);
  JobDraft draft = begin_draft("sounds", "audio", classes, sources);
  DataSpec data;
  data.media.sound = sound;
  draft.data.push_back({"sound", toml_value(data_key("sound"), data)});
  draft.samples =
      std::max(draft.samples, static_cast<std::size_t>(survey->total_s / sound.seconds));
  draft.layers = classes ? series_network(shape.back()) : autoencoder(shape.front() * shape.back());
  return draft;
}

Result<JobDraft> draft_photo_job(const InitCommand& command, const Sources& sources,
                                 const DataFiles& files, Findings& findings) {
  using namespace media_job_detail;
  const bool classes = has_classes(command, sources);
  findings.lines.push_back(counted(sources.files.size(), "photo") + ":");
  describe_folders(classes, sources, findings);
  JobDraft draft = begin_draft("photos", "images", classes, sources);
  if (command.backbone) {
    if (auto added = add_backbone(*command.backbone, files, draft, findings); !added)
      return added.error();
    return draft;
  }
  note_sounds(command, files, findings);
  if (!classes)
    return Error{
        ErrorKind::Mismatch,
        command.anomalies
            ? "anomaly detection on photos needs --backbone FILE.onnx (a pretrained network)"
            : "the photos are not in class folders; to classify them, use one folder per class, or "
              "--label-from file. "
              "Anomaly detection works without classes, but needs --backbone FILE.onnx"};
  draft.model.push_back({"input", fmt::format("[3, {0}, {0}]", kPictureSide),
                         "colour channels, height, width; photos are cropped and scaled"});
  draft.layers = picture_network();
  findings.lines.emplace_back(
      "a pretrained network (--backbone FILE.onnx) is usually more accurate; see docs/sound.md");
  return draft;
}

}  // namespace signet

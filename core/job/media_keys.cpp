#include "core/job/media_keys.hpp"

#include <algorithm>
#include <vector>

#include "core/config/rules.hpp"
#include "core/data/array.hpp"
#include "core/data/media_words.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/media/backbone_file.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/job/open_sizes.hpp"

namespace signet {
namespace media_keys_detail {

using config::Key;
using config::KeyInfo;
using config::Place;
using config::Value;

// The keys are written only if they are set, so that earlier versions can read all other jobs.

template <typename Words>
std::vector<std::string> as_strings(const Words& words) {
  return {words.begin(), words.end()};
}

void read_sound_entry(const config::Entry& entry, const Place& place, SoundSpec& sound) {
  const auto number = [&](double& field, double low, double high) {
    field = config::read_number(entry.value, {low, high, "s"}, place).value_or(field);
  };
  const auto integer = [&](std::size_t& field, const config::IntegerRange& range) {
    if (const auto read = config::read_integer(entry.value, range, place))
      field = static_cast<std::size_t>(*read);
  };
  if (entry.key == "seconds") return number(sound.seconds, kClipMinS, kClipMaxS);
  if (entry.key == "step_s") return number(sound.step_s, kClipStepMinS, kClipStepMaxS);
  if (entry.key == "rate") return integer(sound.rate, {kSoundRateMin, kSoundRateMax, "Hz"});
  if (entry.key == "bands") return integer(sound.bands, {1, kBandsMax, "bands"});
  if (entry.key != "loudness")
    return place.refuse(
        "unknown key of data.sound; it has seconds, step_s, rate, bands and loudness");
  sound.keeps_loudness = config::read_word(entry.value, as_strings(kLoudnessWords), place) == 1;
}

void read_sound(Job& job, const Value& value, const Place& place) {
  const auto* table = std::get_if<config::Table>(&value.data);
  if (table == nullptr)
    return place.refuse("is " + std::string(config::kind_name(value)) +
                        "; expected a table such as { seconds = 1, rate = 16000 }");
  for (const config::Entry& entry : *table)
    read_sound_entry(entry,
                     {place.problems, place.path + "." + config::printable(entry.key), entry.line},
                     job.data.media.sound);
}

Key<Job> text_key(KeyInfo info, const config::TextRule& rule, std::string MediaSpec::*field) {
  info.type = "text";
  info.allowed = rule.allowed;
  return {info,
          [rule, field](Job& job, const Value& value, const Place& place) {
            job.data.media.*field = config::read_text(value, rule, place).value_or("");
          },
          [field](const Job& job) {
            const std::string& text = job.data.media.*field;
            return text.empty() ? text : config::toml_text(text);
          }};
}

void read_backbone_input(Job& job, const Value& value, const Place& place) {
  const auto sizes = config::read_integers(value, {1, kBackboneSideMax, ""}, place);
  if (!sizes) return;
  if (sizes->size() != 3 || ((*sizes)[0] != 1 && (*sizes)[0] != 3))
    return place.refuse(
        "must be [3, height, width] for colour, or [1, height, width] for grey pictures");
  job.data.media.backbone_input.assign(sizes->begin(), sizes->end());
}

std::string sizes_text(const std::vector<std::size_t>& sizes) {
  std::vector<std::string> texts;
  texts.reserve(sizes.size());
  for (const std::size_t size : sizes) texts.push_back(std::to_string(size));
  return texts.empty() ? "" : "[" + config::join(texts) + "]";
}

Key<Job> backbone_input_key() {
  KeyInfo info{"model.backbone_input", "Size to which photos are scaled for the backbone.",
               "[3, 160, 160]"};
  info.type = "list of integers";
  info.allowed = "1 or 3 channels, and a height and width of 1 to 2048";
  info.default_text = "from the backbone file, else [3, 224, 224]";
  return {info, read_backbone_input,
          [](const Job& job) { return sizes_text(job.data.media.backbone_input); }};
}

Key<Job> backbone_pixels_key() {
  KeyInfo info{"model.backbone_pixels", "Pixel scaling that the backbone was trained with.",
               "\"-1 to 1\""};
  info.type = "word";
  info.allowed = config::join(as_strings(kPixelScaleWords));
  info.default_text = "imagenet, or -1 to 1 for a network from TensorFlow";
  return {info,
          [](Job& job, const Value& value, const Place& place) {
            if (const auto word = config::read_word(value, as_strings(kPixelScaleWords), place))
              job.data.media.backbone_pixels = static_cast<PixelScale>(*word);
          },
          [](const Job& job) {
            const auto scale = job.data.media.backbone_pixels;
            return scale ? config::toml_text(std::string(pixel_scale_name(*scale))) : "";
          }};
}

}  // namespace media_keys_detail

std::string sound_text(const SoundSpec& sound) {
  const std::string step =
      sound.step_s > 0 ? ", step_s = " + config::toml_number(sound.step_s) : "";
  return "{ seconds = " + config::toml_number(sound.seconds) + step +
         ", rate = " + std::to_string(sound.rate) + ", bands = " + std::to_string(sound.bands) +
         ", loudness = \"" + std::string(kLoudnessWords[sound.keeps_loudness ? 1 : 0]) + "\" }";
}

void add_sound_key(config::KeyTable<Job>& keys) {
  config::KeyInfo info{"data.sound",
                       "Audio settings: clip length (seconds), time between clip starts (step_s), "
                       "sample rate (rate) and number of mel bands (bands) (audio; docs/sound.md).",
                       "{ seconds = 2, rate = 8000 }"};
  info.type = "table";
  info.allowed =
      "seconds: 0.05 to 60; step_s: 0.01 to 3600, default: seconds; rate: 1000 to 96000 Hz; "
      "bands: 1 to 128; loudness: ignore, keep";
  info.default_text = sound_text({});
  keys.custom({info, media_keys_detail::read_sound, [](const Job& job) {
                 return job.data.format == kAudioFormat ? sound_text(job.data.media.sound) : "";
               }});
}

void add_backbone_keys(config::KeyTable<Job>& keys) {
  namespace detail = media_keys_detail;
  keys.custom(detail::text_key(
      {"model.backbone",
       "Pretrained network (.onnx) that turns each photo into input features; the path is relative "
       "to the job file (images; docs/photos.md). Agents get it from the coordinator.",
       "\"mobilenet.onnx\""},
      config::path_rule(), &MediaSpec::backbone_path));
  keys.custom(detail::backbone_input_key());
  keys.custom(detail::backbone_pixels_key());
  config::KeyInfo digest{"model.backbone_digest",
                         "Expected digest of the backbone file; it is saved with the run.",
                         "\"0123456789abcdef\""};
  digest.default_text = "computed from the file";
  const auto is_digest = [](std::string_view text) {
    return text.size() == 16 && text.find_first_not_of("0123456789abcdef") == text.npos;
  };
  keys.custom(
      detail::text_key(digest, {"16 hexadecimal digits", is_digest}, &MediaSpec::backbone_digest));
}

void check_media(const Job& job, const config::Given& given, config::Problems& problems) {
  const auto refuse = [&](const std::string& key, const std::string& what) {
    if (!problems.about(key) && !problems.about("data.format") && !problems.about("data.sound"))
      problems.contradict(given.line(key), key, what);
  };
  const MediaSpec& media = job.data.media;
  const Format& format = format_named(job.data.format);
  if (given.has("data.sound") && !format.supports("sound"))
    refuse("data.sound", "is given, but only data.format = \"audio\" has sounds: leave it out");
  if (media.has_backbone() && !format.supports("backbone"))
    refuse("model.backbone",
           "is given, but only data.format = \"images\" has photos: leave it out");
  for (const char* key : {"model.backbone_input", "model.backbone_pixels", "model.backbone_digest"})
    if (given.has(key) && !media.has_backbone() && !problems.about("model.backbone"))
      refuse(key, "is given, but model.backbone is not: leave it out");
  if (!format.supports("sound") || job.model.input.empty()) return;
  const std::vector<std::size_t> shape = sound_shape(media.sound);
  const std::vector<std::size_t> flat{shape[0] * shape[2]}, picture{1, shape[0], shape[2]};
  if (job.model.input != shape && job.model.input != flat && job.model.input != picture)
    refuse("model.input", "does not fit the clips of data.sound: leave it out, or give it as " +
                              media_keys_detail::sizes_text({shape[0], shape[2]}));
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
    job = decided(job, job.distribution);
    return {};
  }
  if (job.model.input.empty() || job.model.input == std::vector{*features}) return {};
  return Error{ErrorKind::Mismatch,
               job_file + ": model.input: is " + shape_text(job.model.input) +
                   ", but the backbone gives " + std::to_string(*features) +
                   " features: leave it out; the size of photos is model.backbone_input"};
}

}  // namespace signet

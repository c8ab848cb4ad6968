#include "core/model/file/media_card.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <span>
#include <string>

#include <nlohmann/json.hpp>

#include "core/data/media_words.hpp"

namespace signet {
namespace media_card_detail {

using Json = nlohmann::ordered_json;

/// Reads the members of a JSON object, and notes if one is missing or out of range.
class Members {
 public:
  explicit Members(const std::string& text) : object_(Json::parse(text, nullptr, false)) {}

  bool are_valid() const { return valid_; }

  double number(const char* key, double low, double high) { return checked(at(key), low, high); }
  std::size_t size(const char* key, std::size_t low, std::size_t high) {
    return whole(at(key), low, high);
  }
  std::string text(const char* key) {
    const Json& value = at(key);
    std::string found = value.is_string() ? value.get<std::string>() : "";
    valid_ = valid_ && !found.empty();
    return found;
  }
  std::size_t word(const char* key, std::span<const std::string_view> words) {
    const auto found = std::ranges::find(words, text(key));
    valid_ = valid_ && found != words.end();
    return valid_ ? static_cast<std::size_t>(found - words.begin()) : 0;
  }
  std::vector<std::size_t> picture(const char* key) {
    const Json& list = at(key);
    valid_ = valid_ && list.is_array() && list.size() == 3;
    if (!valid_) return {};
    return {whole(list[0], 1, 3), whole(list[1], 1, kBackboneSideMax),
            whole(list[2], 1, kBackboneSideMax)};
  }

 private:
  const Json& at(const char* key) const {
    const auto found = object_.find(key);
    return found == object_.end() ? absent_ : *found;
  }
  double checked(const Json& value, double low, double high) {
    const double found = value.is_number() ? value.get<double>() : std::nan("");
    valid_ = valid_ && found >= low && found <= high;
    return valid_ ? found : low;
  }
  std::size_t whole(const Json& value, std::size_t low, std::size_t high) {
    valid_ = valid_ && value.is_number_unsigned();
    return static_cast<std::size_t>(
        checked(value, static_cast<double>(low), static_cast<double>(high)));
  }

  Json object_, absent_;
  bool valid_ = true;
};

bool read_sound(const std::string& text, SoundSpec& sound) {
  Members members(text);
  sound.seconds = members.number("seconds", kClipMinS, kClipMaxS);
  sound.step_s = members.number("step_s", kClipStepMinS, kClipStepMaxS);
  if (sound.step_s == sound.seconds) sound.step_s = 0;
  sound.rate = members.size("rate", kSoundRateMin, kSoundRateMax);
  sound.bands = members.size("bands", 1, kBandsMax);
  sound.keeps_loudness = members.word("loudness", kLoudnessWords) == 1;
  return members.are_valid();
}

bool read_backbone(const std::string& text, MediaSpec& media) {
  Members members(text);
  media.backbone_path = members.text("file");
  media.backbone_digest = members.text("digest");
  media.backbone_input = members.picture("input");
  media.backbone_pixels = static_cast<PixelScale>(members.word("pixels", kPixelScaleWords));
  return members.are_valid();
}

Error invalid(const std::string& key) {
  return {ErrorKind::Malformed, "the model's metadata: " + key +
                                    ": has missing or invalid settings; the file is damaged or of "
                                    "a later version"};
}

}  // namespace media_card_detail

void add_media(Metadata& metadata, const DataSpec& data) {
  using media_card_detail::Json;
  const MediaSpec& media = data.media;
  const SoundSpec& sound = media.sound;
  if (data.format == kAudioFormat)
    metadata.emplace_back("sound", Json{{"seconds", sound.seconds},
                                        {"step_s", sound.step_s > 0 ? sound.step_s : sound.seconds},
                                        {"rate", sound.rate},
                                        {"bands", sound.bands},
                                        {"loudness", kLoudnessWords[sound.keeps_loudness ? 1 : 0]}}
                                       .dump());
  if (!media.has_backbone()) return;
  // The folders are those of the coordinator, and no concern of those who get the model.
  const Json backbone{
      {"file", media.backbone_path.substr(media.backbone_path.rfind('/') + 1)},
      {"digest", media.backbone_digest},
      {"input", media.backbone_input},
      {"pixels", pixel_scale_name(media.backbone_pixels.value_or(PixelScale::Imagenet))}};
  metadata.emplace_back("backbone", backbone.dump(-1, ' ', false, Json::error_handler_t::replace));
}

Status read_media(const Metadata& metadata, DataSpec& data) {
  namespace detail = media_card_detail;
  const auto find = [&](std::string_view key) {
    return std::ranges::find(metadata, key, &Metadata::value_type::first);
  };
  const auto sound = find("sound"), backbone = find("backbone");
  if (data.format == kAudioFormat &&
      (sound == metadata.end() || !detail::read_sound(sound->second, data.media.sound)))
    return detail::invalid("sound");
  if (backbone != metadata.end() && !detail::read_backbone(backbone->second, data.media))
    return detail::invalid("backbone");
  return {};
}

}  // namespace signet

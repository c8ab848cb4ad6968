#include "core/input/formats/format.hpp"

#include <algorithm>
#include <array>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/keys.hpp"
#include "core/input/bytes/file_names.hpp"

namespace signet {

Format idx_format();
Format csv_format();
Format npy_format();
Format images_format();
Format audio_format();

std::span<const Format> formats() {
  static const std::array table{idx_format(), csv_format(), npy_format(), images_format(),
                                audio_format()};
  return table;
}

bool Format::supports(std::string_view key) const {
  return data_key(key).is_for(name);
}

bool Format::has_ending(const std::string& path) const {
  const std::string plain = lower_case(without_gz(path));
  return std::ranges::any_of(endings, [&](auto ending) { return plain.ends_with(ending); });
}

Result<const Format*> find_format(std::string_view name) {
  for (const Format& format : formats())
    if (format.name == name) return &format;
  return make_error(ErrorKind::Mismatch, "the data format " + quoted_text(name) + " is not known",
                    "update Signet");
}

const Format* format_of(const std::string& path, std::string_view start) {
  for (const Format& format : formats())
    if (format.recognises(start)) return &format;
  for (const Format& format : formats())
    if (format.has_ending(path)) return &format;
  return nullptr;
}

const Format& text_format() {
  return format_named("csv");
}

}  // namespace signet

#include "core/predict/pictures.hpp"

#include <utility>

#include "core/input/formats/picture_folder.hpp"
#include "core/input/formats/picture_tree.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {

Result<std::vector<std::string>> named_pictures(const std::vector<std::string>& paths,
                                                const ListFolder& list) {
  std::vector<std::string> pictures;
  for (const std::string& path : paths) {
    if (list && list(path)) {
      auto below = pictures_below(path, list);
      if (!below) return below.error();
      if (below->empty())
        return Error{ErrorKind::Missing, path +
                                             ": there are no pictures in this folder; give a data "
                                             "file, or a folder with JPEG or PNG files"};
      pictures.insert(pictures.end(), below->begin(), below->end());
    } else if (paths.size() > 1 || is_picture_name(path)) {
      pictures.push_back(path);
    }
  }
  return pictures;
}

Result<Dataset> parse_picture(const ModelCard& card, ByteView bytes, const std::string& file) {
  auto values = picture_for(card.model.input, bytes, file);
  if (!values) return values.error();
  return Dataset(card.model.input, *std::move(values), {}, {});
}

std::string with_file(const std::string& file, const std::string& line, bool json) {
  if (!json) return csv_field(file) + "," + line;
  return "{\"file\": " + json_text(file) + ", " + line.substr(1);
}

std::string file_header(const std::string& header) {
  return header.empty() ? header : "file," + header;
}

}  // namespace signet

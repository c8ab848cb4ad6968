#pragma once

#include <string>
#include <vector>

#include "core/input/load.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The pictures at `paths`: files, and all pictures in folders and subfolders. Empty if there is
/// only one path, which is neither a folder nor named like a picture. Fails with Missing (a folder
/// without pictures) or like `list`.
Result<std::vector<std::string>> named_pictures(const std::vector<std::string>& paths,
                                                const ListFolder& list);

/// Converts one picture to a sample of the model. Fails like read_picture(), or with Mismatch if
/// the model is not for pictures.
Result<Dataset> parse_picture(const ModelCard& card, ByteView bytes, const std::string& file);

/// Adds the name of the file in front of a line of prediction_lines() or unreadable_line().
/// file_header() adds the name of this column in front of prediction_header().
std::string with_file(const std::string& file, const std::string& line, bool json);
std::string file_header(const std::string& header);

}  // namespace signet

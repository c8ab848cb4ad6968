#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// Description of an array in the header of a .npy file.
struct NpyHeader {
  bool big_endian = false;
  std::string type;  ///< kind and width, for example "f4"; for structured types the original text
  bool fortran_order = false;
  std::vector<std::size_t> shape;
};

/// Parses the text of a header: a literal Python dictionary with the keys descr, fortran_order and
/// shape, each once and in any order. Nothing if the text is anything else.
std::optional<NpyHeader> read_npy_header(std::string_view text);

}  // namespace signet

#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/input/row.hpp"

namespace signet {

/// Encodes rows of floats for this program's own later use, with the fields that formats and the
/// steps before the order of rows set. A row of a regular log takes two bytes besides its values.
/// The features of the last row are the last bytes.
class RowEncoder {
 public:
  void add(const InputRow& row);
  ByteView bytes() const { return view_bytes(bytes_); }

 private:
  std::string bytes_, head_, last_head_;
  std::uint64_t line_ = 0;
  std::uint32_t clock_ms_ = 0;
};

/// Visits the rows of RowEncoder::bytes(). Fails like `visit`, or with Corrupt.
Status decode_rows(ByteView bytes, const std::function<Status(InputRow& row)>& visit);

}  // namespace signet
